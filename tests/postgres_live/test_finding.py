"""Which transaction did the damage: found in the archive's WAL of a real PostgreSQL, and undone by a restore to just before it."""

from __future__ import annotations

import json
import re
import time
from collections import Counter
from collections.abc import Callable, Iterator
from typing import Any

from sos_constructs.engines.postgres.backup.agent import wal
from sos_constructs.engines.postgres.backup.agent.records import Reader

from tests.object_store import ObjectStore
from tests.postgres_live.archives import Archive, restored, saving, wait
from tests.postgres_live.servers import Postgres, PostgresFactory

WORK = """
CREATE TABLE t AS SELECT n, repeat('x', 1500) AS text FROM generate_series(1, 20000) AS n;
CREATE TABLE small AS SELECT generate_series(1, 300) AS n;
CHECKPOINT;
UPDATE t SET text = n::text WHERE n <= 7000;
DELETE FROM t WHERE n > 15000;
DO $$ BEGIN FOR i IN 1..100 LOOP BEGIN DELETE FROM small WHERE n = i; EXCEPTION WHEN division_by_zero THEN END; END LOOP; END $$;
BEGIN; DELETE FROM small; ROLLBACK;
BEGIN; DELETE FROM small WHERE n <= 150; PREPARE TRANSACTION 'later';
INSERT INTO t SELECT n, repeat(md5(n::text), 100) FROM generate_series(1, 10000) AS n;
COMMIT PREPARED 'later';
TRUNCATE small;
DO $$ BEGIN FOR i IN 1..300 LOOP EXECUTE 'CREATE TABLE many' || i || ' (n int)'; END LOOP; END $$;
DO $$ BEGIN FOR i IN 1..300 LOOP EXECUTE 'DROP TABLE many' || i; END LOOP; END $$;
DROP TABLE t;
"""


def test_the_log_is_read_as_pg_waldump_reads_it(postgres_factory: PostgresFactory) -> None:
    server = postgres_factory(max_prepared_transactions="1", wal_compression="on", max_locks_per_transaction="400", wal_keep_size="1GB")
    first = server.psql("SELECT pg_walfile_name(pg_switch_wal())")
    for statement in WORK.split(";\n"):
        server.psql(statement)
    last = server.psql("SELECT pg_walfile_name(pg_switch_wal())")
    names = [name for name in wal.needed(first, last, {}) if name != first]
    assert len(names) > 2
    reader = Reader()
    ours = [commit for name in names for commit in reader.read((server.data_dir / "pg_wal" / name).read_bytes())]
    told = server.run(["pg_waldump", "-p", server.data_dir / "pg_wal", names[0], names[-1]], check=False).stdout
    assert [(each.xid, wal.lsn(each.before)) for each in ours] == [*committed(told)]
    assert sum((Counter(dict(each.deleted)) for each in ours), Counter()) == deleted(told)
    assert sum(len(each.dropped) for each in ours) == sum(len(rels.split()) for rels in re.findall(r"COMMIT.*?; rels: ([^;]*)", told))
    assert max(sum(each.deleted.values()) for each in ours) == 5000


def committed(told: str) -> Iterator[tuple[int, str]]:
    for line in told.splitlines():
        if found := re.search(r"tx: +(\d+), lsn: \S+, prev (\S+), desc: COMMIT(?:_PREPARED (\d+))?", line):
            high, low = found[2].split("/")
            yield int(found[3] or found[1]), f"{high}/{int(low, 16):X}"


def deleted(told: str) -> Counter[Any]:
    """By file, the rows that transactions deleted which were committed."""
    top = {int(below): int(found[1]) for found in re.finditer(r"tx: +(\d+), .*desc: COMMIT.*?; subxacts: ([\d ]+)", told) for below in found[2].split()}
    done = {xid for xid, _ in committed(told)}
    rows = re.findall(r"rmgr: Heap .*tx: +(\d+), .*desc: DELETE .*blkref #0: rel \d+/(\d+)/(\d+)", told)
    return Counter((int(database), int(file)) for xid, database, file in rows if top.get(int(xid), int(xid)) in done)


def test_the_culprit_is_found_and_undone(postgres_factory: PostgresFactory, store: ObjectStore, archive_of: Callable[..., Archive]) -> None:
    server = postgres_factory()
    server.psql("CREATE DATABASE shop")
    server.psql("CREATE TABLE orders AS SELECT generate_series(1, 1000) AS n; CREATE TABLE parts AS TABLE orders; CREATE TABLE bills AS TABLE orders", "shop")
    archive = saving(archive_of, server, store, "culprit")
    began = time.time()
    wait(lambda: "shop" in json.dumps(found(archive, began, rows=0, table="bills", prepare=server)), archive)
    xids = {
        name: server.psql(f"BEGIN; {statement}; SELECT pg_current_xact_id(); COMMIT", "shop")
        for name, statement in {"deleted": "DELETE FROM parts WHERE n > 10", "emptied": "TRUNCATE parts", "dropped": "DROP TABLE orders"}.items()
    }
    server.psql("INSERT INTO parts VALUES (1)", "shop")
    wait(lambda: len(found(archive, began)["found"]) >= 3, archive)
    said = found(archive, began)
    rows = {each["changes"][0]["how"]: each for each in said["found"]}
    assert {how: str(each["xid"]) for how, each in rows.items()} == xids
    assert rows["deleted"]["changes"] == [{"database": "shop", "table": "public.parts", "how": "deleted", "rows": 990}]
    assert [each["xid"] for each in found(archive, began, table="ord*")["found"]] == [int(xids["dropped"])]

    other, dropped = postgres_factory(), rows["dropped"]
    back, xid = archive_of(other), str(dropped["xid"])
    back.declare(store, cluster={}, identity="new", restore={"server": "culprit", "target": {"kind": "xid", "value": xid, "backup": dropped["backup"]}})
    restored(back, other, settings={"recovery_target_xid": xid, "recovery_target_inclusive": "off"})
    assert other.psql("SELECT (SELECT count(*) FROM orders), (SELECT count(*) FROM parts)", "shop") == "1000|0"


def found(archive: Archive, since: float, table: str = "", rows: int = 100, prepare: Postgres | None = None) -> dict[str, Any]:
    if prepare:
        prepare.psql("UPDATE bills SET n = 0 WHERE n = 1", "shop")
    return archive.say("find", json.dumps({"since": since, "until": time.time() + 60, "table": table, "rows": rows}))
