"""The files by which the programs of one pod speak with each other. They lie beside Patroni's configuration.

The agent, the hooks and the first process share no memory, and the agent cannot signal a process of another container. A rolling update mixes
versions, so these names never change.
"""

from __future__ import annotations

from pathlib import Path

RESTARTABLE = "may-be-killed"
"""By the first process: while it exists, a Patroni that is killed is started again."""
HELD = "held"
"""By a hook, while it pauses Patroni. It holds the hook's process id and the monotonic time of the end."""
ENDING = "ending"
"""By the ``preStop`` hook: the container is about to end."""
HURRY = "hurry"
"""By the ``preStop`` hook: Patroni's ``before_stop`` has no time, and does nothing."""
HUNG = "hung"
"""By the agent: Patroni hangs, and the first process is to kill it."""
CLAIMED = "claimed"
"""By a takeover: the renewal that it made, so that it can tell that from the new Patroni's."""


def is_held(folder: Path) -> bool:
    """Whether a hook is at work. Then a Patroni that stands still must not be killed."""
    return any((folder / name).exists() for name in (HELD, ENDING))
