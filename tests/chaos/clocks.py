"""A wall clock for each member, which a fault can set. Patroni, its hooks and the agent read it through the library of clock.c."""

from __future__ import annotations

import base64
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.names import RUNTIME_DIR

from tests.cluster.installation import Installation

NAME, FOLDER, OFFSET = "chaos-clock", "/opt/clock", f"{RUNTIME_DIR}/clock"
SET = """import struct, sys, time
def ahead():
    return time.time() - time.monotonic()
with open(sys.argv[1], "r+b", buffering=0) as file:
    true = ahead() - struct.unpack("q", file.read(8))[0]
    file.seek(0)
    file.write(struct.pack("q", int(sys.argv[2])))
assert abs(ahead() - true - int(sys.argv[2])) < 1, "the clock has not moved"
"""
"""Sets the clock, and reads it again."""


def library(offset: str = OFFSET) -> bytes:
    """clock.c, compiled. Needs a C compiler.

    :param offset: the file that says how wrong the clock is.
    """
    with tempfile.TemporaryDirectory() as folder:
        made, source = Path(folder, "clock.so"), Path(__file__).with_name("clock.c")
        subprocess.run(["cc", "-shared", "-fPIC", "-O2", f'-DOFFSET="{offset}"', "-o", str(made), str(source), "-ldl"], check=True, timeout=120)
        return made.read_bytes()


def settable(manifests: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """The same objects, changed so that the members load the library, and a ConfigMap with it."""
    (members,) = (each for each in manifests if each["kind"] == "StatefulSet")
    pod = members["spec"]["template"]["spec"]
    pod["volumes"].append({"name": NAME, "configMap": {"name": NAME}})
    for container in pod["containers"]:
        if container["name"] in ("postgres", "agent"):
            container["env"].append({"name": "LD_PRELOAD", "value": f"{FOLDER}/clock.so"})
            container["volumeMounts"].append({"name": NAME, "mountPath": FOLDER, "readOnly": True})
    metadata = {"name": NAME, "namespace": members["metadata"]["namespace"]}
    return [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "binaryData": {"clock.so": base64.b64encode(library()).decode()}}, *manifests]


def set_clock(installation: Installation, pod: str, seconds: int) -> bool:
    """From now on this pod's clock is so many seconds ahead.

    :raises AssertionError: when it is not.
    """
    installation.exec(pod, "python3", "-c", SET, OFFSET, str(seconds), container="agent")
    return True
