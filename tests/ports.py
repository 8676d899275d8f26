"""TCP ports for servers of tests."""

from __future__ import annotations

import itertools
import random
import socket

_LOW, _HIGH = 20_000, 32_000
"""Below what systems hand out by themselves (Linux from 32768 on): no connection takes a port between the choice and its use."""
_PORTS = itertools.cycle(random.SystemRandom().sample(range(_LOW, _HIGH), _HIGH - _LOW))
"""Each comes once: a server with several ports listens only after all have been chosen."""


def free_port() -> int:
    """One that nobody listens on, at any address of this machine."""
    while True:
        port = next(_PORTS)
        with socket.socket() as probe:
            try:
                probe.bind(("", port))
            except OSError:
                continue
            return port
