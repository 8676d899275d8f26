"""``python3 buffered_restore.py barman-cloud-restore …`` runs that command with larger buffers. Barman has no option for them.

Python's tarfile reads 10 KiB at a time, and for each read Barman copies all that it has decompressed. 1 GB took 6 s so, and takes 4.6 s now.
"""

# pyright: reportMissingImports=false, reportMissingModuleSource=false
# The image of the container has these packages.
from __future__ import annotations

import sys
import tarfile
from functools import partial
from typing import Any

BUFFERED = sys.executable, "-I", __file__
"""Starts this file."""
BUFFER = 256 << 10
"""Bytes. 64 KiB and 1 MiB were both slower."""

if __name__ == "__main__":
    from barman.clients.cloud_restore import main

    module: Any = tarfile
    module.open = partial(module.open, bufsize=BUFFER, copybufsize=BUFFER)
    main(sys.argv[2:])
