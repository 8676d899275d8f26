"""The executor: the only code of a member that writes to the API server, tells Patroni to change something, or signals Patroni or its server.

* api_server.py: patches and evictions, by compare-and-set.
* patroni.py: the calls of Patroni's REST API that change something.
* processes.py: signals, and the hold of Patroni with its deadline.
* pg_hba.py: the fence.

The loop hands the actions of its rules to :class:`Executor`. Steps and hooks go on only after a change is made, so they call these modules themselves.
"""

from __future__ import annotations

from sos_constructs.runtime.files import write_whole
from sos_constructs.runtime.kube_api import Conflict, NotFound
from sos_constructs.runtime.log import log

from ..actions import Action, KillPatroni, Patch, SetFence
from ..clients import Clients
from ..marks import HUNG
from ..patroni_api import PatroniError
from .api_server import write
from .patroni import wake
from .pg_hba import Fence


class Executor:
    """Carries out what a rule has decided, and logs the reason."""

    def __init__(self) -> None:
        self._fence = Fence()

    def do(self, rule: str, action: Action, clients: Clients) -> None:
        """One action. A patch of an object that has changed or is gone does nothing: the next view knows more.

        :param rule: its name in the log.
        :raises KubeError: when the API server does not answer.
        :raises SqlError: when PostgreSQL does not answer.
        """
        if isinstance(action, SetFence):
            self._fence.set(action, clients.folder, clients.psql)
        elif isinstance(action, Patch):
            try:
                write(clients.kube, action)
            except (Conflict, NotFound):
                return
            log(action.level, rule, action.reason, object=action.path)
        elif isinstance(action, KillPatroni):
            write_whole(clients.folder / HUNG, action.reason)
            log("warning", rule, action.reason)
        else:
            try:
                wake(clients.patroni)
            except PatroniError:
                return  # without the API server, Patroni's next round notices
            log("warning", rule, action.reason)
