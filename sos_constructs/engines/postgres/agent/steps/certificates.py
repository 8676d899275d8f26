"""The certificate that PostgreSQL and Patroni serve: takes over a changed Secret without a restart."""

from __future__ import annotations

from collections.abc import Callable

from sos_constructs.runtime.certificates import InUse, Places, TlsPort

from ..executor.patroni import reload
from ..member import Member
from ..patroni_api import Status
from ..tls import of_postgresql, rest_api


class Renewal:
    """The step ``certificate``: take over a changed Secret, and load it in the servers that still present the old certificate.

    :param show: called in every round with the begin and the end of the certificate in use, for the metrics.
    """

    def __init__(self, show: Callable[[float, float], None], in_use: Callable[[Places], InUse] = InUse) -> None:
        self._show, self._new = show, in_use
        self._in_use: InUse | None = None

    def __call__(self, member: Member, status: Status) -> None:
        """Make the servers of this pod serve the mounted certificate.

        :raises CertificateError: the mounted certificate cannot be used, the one in use is not valid, or a server does not serve it yet.
        """
        if member.tls is None:
            return
        in_use = self._in_use = self._in_use or self._new(member.tls)
        in_use.take()
        self._show(in_use.certificate.begins, in_use.certificate.ends)
        if status.running:
            declared = member.declared()
            postgresql = int(declared.patroni["postgresql"]["listen"].rpartition(":")[2])
            servers = {"PostgreSQL": of_postgresql(postgresql), "Patroni": TlsPort(rest_api(declared.patroni).port)}
            if in_use.late(servers):
                reload(member.patroni(declared))
                in_use.loaded(servers)
        in_use.complain()
