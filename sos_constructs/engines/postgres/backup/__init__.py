"""Backups of HaPostgres in an object store, and databases made of them. ``agent/`` is what runs in the pods."""

from __future__ import annotations

from sos_constructs.engines.postgres.backup.options import BARMAN_CLOUD, Backup, Drill, Promotion, Restore, Retention, StandbyOf
from sos_constructs.engines.postgres.backup.stores import S3, AzureBlob, Gcs, Volume

__all__ = ["BARMAN_CLOUD", "S3", "AzureBlob", "Backup", "Drill", "Gcs", "Promotion", "Restore", "Retention", "StandbyOf", "Volume"]
