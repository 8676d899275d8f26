"""The options ``backup``, ``restore`` and ``standby_of``."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Literal

from sos_constructs.core.checked import checked_in_use
from sos_constructs.engines.postgres.backup.stores import S3, AzureBlob, Gcs, Volume
from sos_constructs.kube.resources import Resources

import attrs

BARMAN_CLOUD = "ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.11.0"
"""CloudNativePG's image with Barman Cloud, psycopg2 and a Python of its own. Its entry point is not used."""

RESOURCES = Resources(cpu_request="20m", cpu_limit="1", memory_request="128Mi", memory_limit="512Mi")


@checked_in_use
@attrs.frozen(kw_only=True)
class Retention:
    """How long backups are kept.

    :param window: every moment of this last time can be restored; whole days. Default 14 days. Backups that it does not need are deleted after the
        next good one.
    :param minimum: backups that are kept in any case. Default 2.
    """

    window: timedelta = timedelta(days=14)
    minimum: int = 2


@checked_in_use
@attrs.frozen(kw_only=True)
class Drill:
    """A restore on trial, by schedule. It restores the newest backup on a volume of its own, recovers all changes since, and reads every page.

    It fails when anything is missing or damaged. An alert fires when none has succeeded in time.

    :param schedule: in cron's five fields and UTC. Default ``0 4 * * 0``: every Sunday at four.
    :param checks: by database, a query that must answer true, such as ``{"users": "SELECT count(*) > 0 FROM profiles"}``.
        It runs as the owner of that database. Default: none.
    """

    schedule: str = "0 4 * * 0"
    checks: Mapping[str, str] = attrs.field(factory=dict[str, str])


@checked_in_use
@attrs.frozen(kw_only=True)
class Backup:
    """Base backups by schedule, and every change between them. Any moment since the first backup can be restored.

    Nothing waits for the store: neither a commit, nor a failover, nor a shutdown. When the log is about to fill the volume, a part of it is given up, and
    a new base backup follows as soon as the store is back.

    :param store: where to.
    :param schedule: of the base backups, in cron's five fields and UTC. Default ``0 1 * * *``: every night at one. A missed one is made up.
    :param retention: how long they are kept.
    :param rpo: what a loss of the whole cluster may cost: changes are in the store after this time. Whole seconds, from 1 to 300. Default 30 seconds.
        Each time the unfinished segment of the log is sent, at most 5 MB compressed, and only if something was written.
    :param image: with Barman Cloud >= 3.17, psycopg2 and Python >= 3.11. Pin a tag or digest.
    :param resources: of the container. Default: 20m to 1 CPU, 128Mi to 512Mi.
    :param drill: ``Drill()`` restores the newest backup every week and tells whether it works. It needs a volume of the members' size meanwhile.
        Default: none.
    """

    store: S3 | Gcs | AzureBlob | Volume
    schedule: str = "0 1 * * *"
    retention: Retention = attrs.field(factory=Retention)
    rpo: timedelta = timedelta(seconds=30)
    image: str = BARMAN_CLOUD
    resources: Resources = RESOURCES
    drill: Drill | None = None


@checked_in_use
@attrs.frozen(kw_only=True)
class Restore:
    """Fill a new database from an archive. It acts on empty volumes only: on a database that exists it changes nothing.

    Give at most one target. Without any, all that the archive has is restored.

    :param store: where the archive lies. The credentials need no right to write.
    :param of: ``namespace/name`` of the HaPostgres that wrote it. Of an archive that CloudNativePG or Barman Cloud wrote: its server's name in ``folder``.
    :param to_time: the state at this moment, which must have a time zone.
    :param to_lsn: the state at this position of the log, such as ``0/3000060``.
    :param before_xid: the state just before this transaction.
    :param to_name: the state at this restore point (``pg_create_restore_point``).
    :param image: as in ``Backup``, whose image wins where both are given.
    :param begin_with: identifier of the backup to begin with, from ``sosctl backup list``. Default: the last one before the target. Nothing says when a
        transaction or a name was: there it is the oldest, which takes long. Without a target it also accepts that the restore ends at missing WAL.
    """

    store: S3 | Gcs | AzureBlob | Volume
    of: str
    to_time: datetime | None = None
    to_lsn: str | None = None
    before_xid: int | None = None
    to_name: str | None = None
    begin_with: str | None = None
    image: str = BARMAN_CLOUD

    @property
    def targets(self) -> Mapping[str, str]:
        """By kind, those that are given."""
        moment = None if self.to_time is None else self.to_time.isoformat()
        found = {"time": moment, "lsn": self.to_lsn, "xid": None if self.before_xid is None else str(self.before_xid), "name": self.to_name}
        return {kind: value for kind, value in found.items() if value is not None}


@checked_in_use
@attrs.frozen(kw_only=True)
class Promotion:
    """Let a standby cluster take over. Give one of the two.

    :param after: the token of ``sosctl dr handover``. The cluster takes over as soon as it has everything that its source wrote before that. Nothing is lost.
    :param losing: why a loss is accepted, such as ``"region eu-1 is gone"``. The cluster replays all that the store has, and takes over at once. What its
        source wrote after that is lost. The agent logs the reason, with the last commit that is kept.
    :param fence: with ``losing``: what the source does as soon as it reaches its store again. ``archive`` (default): it saves nothing any more, and an alert
        fires there. ``read-only``: it takes no more writes either. The store's keys need the right to write for this. None: nobody tells it.
    """

    after: str | None = None
    losing: str | None = None
    fence: Literal["archive", "read-only"] | None = "archive"


@checked_in_use
@attrs.frozen(kw_only=True)
class StandbyOf:
    """Follow the archive of another HaPostgres, which may run in another region. No connection to it is needed, only the store.

    It acts on a new database, or on one that was handed over (``sosctl dr handover``). Until it is promoted, it answers reads and refuses writes. Neither the
    end of its source nor the removal of this option promotes it.

    :param store: where the archive lies. To follow, the credentials need no right to write.
    :param of: ``namespace/name`` of the HaPostgres that writes the archive.
    :param promote: ``Promotion(after=...)`` or ``Promotion(losing="region eu-1 is gone")`` ends the following and lets it take writes. Default: it follows.
    :param image: as in ``Backup``, whose image wins where both are given.
    """

    store: S3 | Gcs | AzureBlob | Volume
    of: str
    promote: Promotion | None = None
    image: str = BARMAN_CLOUD
