"""Makes an archive of the last days, has it expire, and prints what is left. Runs as the container ``archive`` does: ``FOLDER OPTIONS DAYS STORY AHEAD``.

STORY has one letter for each day, the last one for today: ``d`` is a good backup, ``n`` one whose log never arrived, ``f`` a failed one, ``k`` one that was
killed, ``y`` a good one whose clock was a year ahead. A capital letter is the same on the next timeline. Each day has three segments of the log.
AHEAD says by how many days the clock is ahead now.
"""

from __future__ import annotations

import io
import json
import sys
from datetime import UTC, datetime, timedelta
from importlib import import_module
from pathlib import Path
from unittest.mock import patch

backups, stores, wal = (import_module(f"agent.{name}") for name in ("backups", "store", "wal"))  # they are in the pods' archive only

folder, options, days, story, ahead = sys.argv[1:]
store = stores.Store(stores.place(json.loads(options), Path(folder)), story)
now = datetime.now(UTC)


def put(key: str, content: str = "") -> None:
    store._cloud().upload_fileobj(io.BytesIO(content.encode()), f"{store.place.folder}/{store.server}/{key}")


names: dict[str, int] = {}
for day, what in enumerate(story):
    begin = now - timedelta(days=len(story) - 1 - day - 365 * (what == "y"), hours=1)
    timeline, id, segments = 2 if what.isupper() else 1, begin.strftime("%Y%m%dT%H%M%S"), range(3 * day, 3 * day + 3)
    names[id] = day
    put(f"base/{id}/data.tar.snappy")
    if what.lower() in "dnfy":
        first = {"begin_wal": wal.name(timeline, segments[0]), "begin_xlog": wal.lsn(segments[0] * wal.SEGMENT + 40), "begin_time": begin.isoformat()}
        last = {"end_wal": wal.name(timeline, segments[0]), "end_xlog": wal.lsn(segments[0] * wal.SEGMENT + 80), "end_time": begin.isoformat()}
        info = {**first, **last, "status": "FAILED" if what.lower() == "f" else "DONE", "timeline": timeline, "version": 150000, "size": 1}
        put(f"base/{id}/backup.info", "".join(f"{name}={value}\n" for name, value in info.items()))
    for number in segments[1 if what.lower() == "n" else 0 :]:
        put(f"wals/{wal.name(timeline, number)[:16]}/{wal.name(timeline, number)}.zst")

listed = store.backups()
with patch("barman.cloud.CloudBackupCatalog.get_backup_info", side_effect=OSError("the store fails for a moment")):
    assert store.backups() == listed, "no backup is overlooked"

store.write(backups.RUNNING, {})
backups.expire(store, backups.Plan("", int(days), 2), (now + timedelta(days=int(ahead))).timestamp())
left = {key.split("/base/")[1].split("/")[0] for key in store._list("base/")}
print(json.dumps([sorted(names[id] for id in left), sorted({wal.parse(name)[1] // 3 for name in store.wal_files()})]))
