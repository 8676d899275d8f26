"""Adds this pod's certificate to the configuration of Patroni and PostgreSQL.

The pod's template decides whether the pod serves TLS. A template that mounts the certificate also has probes that use HTTPS. But new code and a new
ConfigMap also reach pods of an older template, and must not change these. So settings that depend on the certificate are added here, in the pod,
and not in the ConfigMap.
"""

from __future__ import annotations

import ssl
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any

from sos_constructs.runtime.certificate_path import CA, CERTIFICATE, KEY
from sos_constructs.runtime.certificates import Places, TlsPort

VERIFY, PREFER = "verify-ca", "prefer"
"""libpq's values of sslmode. Members connect to each other by address, and a certificate cannot name addresses that do not exist yet. So verify-full
would need DNS, just when nodes fail. With a CA, ``prefer`` verifies the certificate as well. But it continues without TLS when the server has none."""

SSL_REQUEST = bytes((0, 0, 0, 8, 4, 210, 22, 47))
"""PostgreSQL's SSLRequest (PostgreSQL manual, message formats). Every server answers S or N to it, before authentication."""


def of_postgresql(port: int) -> TlsPort:
    """A server that speaks PostgreSQL's protocol, such as PgBouncer."""
    return TlsPort(port, SSL_REQUEST, b"S")


def with_tls(patroni: dict[str, Any], places: Places | None) -> dict[str, Any]:
    """Patroni's declared configuration, with the settings that this pod's certificate needs."""
    declared = patroni.pop("tls", {})
    ctl = patroni.setdefault("ctl", {})
    # With a CA this only turns off the check of host names: the CA is still verified (patroni/request.py). Without a CA it lets a member of an
    # older template connect to members that already serve TLS.
    ctl["insecure"] = True
    if places is None:
        return patroni
    pair = {"certfile": places.file(CERTIFICATE), "keyfile": places.file(KEY)}
    ctl.update({"cacert": places.file(CA), **pair})
    patroni["restapi"].update(pair)
    postgresql = patroni["postgresql"]
    postgresql["parameters"].update({"ssl": "on", "ssl_cert_file": pair["certfile"], "ssl_key_file": pair["keyfile"], "ssl_min_protocol_version": "TLSv1.2"})
    login = {"sslmode": VERIFY, "sslrootcert": places.file(CA)}
    postgresql["authentication"] = {"replication": dict(login), "rewind": dict(login)}
    postgresql["pg_hba"] = declared.get("pg_hba", postgresql["pg_hba"])
    return patroni


def sslmode_between(members: Iterable[Mapping[str, Any]], before: str) -> str:
    """The sslmode with which this member connects to other members. TLS is not required while some members serve none."""
    schemes = {str(member.get("api_url", "")).partition(":")[0] for member in members}
    if "http" in schemes:
        return PREFER
    return VERIFY if schemes == {"https"} else before


@dataclass(frozen=True)
class RestApi:
    """How the members' REST API is called, from Patroni's local configuration: the same on every member."""

    scheme: str
    port: int
    cafile: str

    def url(self, host: str) -> str:
        """Where the member at this address answers."""
        return f"{self.scheme}://{f'[{host}]' if ':' in host else host}:{self.port}"

    def context(self) -> ssl.SSLContext | None:
        """For calls to other members: signed by our CA. Not by name, because they are called by address."""
        if self.scheme == "http":
            return None
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.load_verify_locations(self.cafile)
        return context

    def own_context(self) -> ssl.SSLContext | None:
        """For calls to this pod's own Patroni over the loopback device, where nobody else is: also while it serves a certificate of another CA."""
        return None if self.scheme == "http" else _unverified()


@cache  # it is needed twice a second
def _unverified() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


def rest_api(patroni: Mapping[str, Any]) -> RestApi:
    """The REST API as ``Declared.patroni`` has it."""
    scheme = "https" if patroni["restapi"].get("certfile") else "http"
    return RestApi(scheme, int(patroni["restapi"]["listen"].rpartition(":")[2]), str(patroni.get("ctl", {}).get("cacert", "")))
