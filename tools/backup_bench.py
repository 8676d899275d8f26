"""What `tools/bench.py --backup` runs: the container ``archive`` as a process, with the real PostgreSQL, Barman Cloud and an S3 server on this machine.

Times are compared with what a person would type instead, in the same run: `tar | zstd` for a backup, one of Barman's commands for each segment.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.backup.manifests import FOLLOW_INTERVAL

from tests.object_store import BUCKET, ENVIRONMENT, PROGRAMS, ObjectStore, running_store
from tests.postgres_live.archives import Archive, archives, restored, saving, wait
from tests.postgres_live.servers import Postgres, PostgresFactory, running_servers
from tools.bench import percentile

MEGABYTES = 1500, 2600
"""The sizes at which the goals were set."""
ROW = "SELECT n, repeat('x', 60), encode(sha512(int4send(n)) || sha512(int4send(-n)), 'hex')"
ROWS_PER_MEGABYTE = 2800
"""zstd makes two fifths of such rows. Those of pgbench are nearly all blanks."""
SEGMENTS, ONE_BY_ONE = 32, 6
"""WAL segments of 16 MiB that the archive sends, and that Barman's command does."""
RPO = 2
"""Seconds, as the archive of the tests is told."""
WATCHED_SECONDS = 60
HEADER = "| what | measured | compared with | ratio |", "|---|---|---|---|"


def measure(rounds: int, only: str) -> list[str]:
    """The table's rows.

    :param rounds: how often a source is killed under load, and a base backup is made.
    :param only: regular expression: only these of ``base_backup``, ``segments``, ``killed`` and ``followed``.
    """
    rows = [*HEADER]
    with contextmanager(running_servers)() as make, contextmanager(running_store)() as store, archives() as archive_of:
        steps: list[Callable[[], Iterator[Row]]] = [partial(base_backup, make, archive_of, size, rounds) for size in MEGABYTES]
        steps += [partial(segments, make, store, archive_of), partial(killed, make, store, archive_of, rounds), partial(followed, make, store, archive_of)]
        for step in steps:
            if re.search(only, step.func.__name__):  # type: ignore[attr-defined]
                rows += [f"| {' | '.join(row)} |" for row in step()]
    return rows


Row = tuple[str, str, str, str]
Pair = tuple[float, float]
"""Seconds of the archive, and of tar and zstd."""


def base_backup(make: PostgresFactory, archive_of: Callable[..., Archive], megabytes: int, rounds: int) -> Iterator[Row]:
    """Both directions, and the same files through tar and zstd."""
    server = make()
    server.psql(f"CREATE TABLE t AS {ROW} FROM generate_series(1, 0) AS n")
    rows = 100 * ROWS_PER_MEGABYTE
    for part in range(megabytes // 100):
        server.psql(f"INSERT INTO t {ROW} FROM generate_series({part * rows + 1}, {(part + 1) * rows}) AS n")
    server.psql("VACUUM t")
    server.psql("CHECKPOINT")
    size = f"{megabytes / 1000} GB"
    backups, restores = zip(*(there_and_back(server, make(), archive_of) for _ in range(rounds)), strict=True)
    yield compared(f"base backup of {size}", "tar \\| zstd", backups)
    yield compared(f"restore of {size}", "zstd -d \\| tar", restores)
    server.stop()


def there_and_back(server: Postgres, other: Postgres, archive_of: Callable[..., Archive]) -> tuple[Pair, Pair]:
    """One backup until it is good, and its restore, with a new store."""
    other.stop()
    shutil.rmtree(other.data_dir)
    with contextmanager(running_store)() as store:
        os.sync()
        archive = saving(archive_of, server, store, "large")
        (said,) = [event for event in events(archive) if event["message"] == "is good"]
        archive.stop()
        with tempfile.TemporaryDirectory(dir=server.data_dir.parent) as folder:
            there = timed(f"tar -C {server.data_dir} --exclude=pg_wal -cf - . | zstd -q -1 -T2 -o {folder}/packed")
            back = timed(f"mkdir {folder}/data && zstd -q -dc {folder}/packed | tar -C {folder}/data -xf -")
        to = archive_of(other)
        to.declare(store, cluster={}, identity="new", restore={"server": "large", "target": {"kind": "latest", "value": "", "backup": ""}})
        to.start()
        seconds = timed(f"{to.command} restore")
        to.stop()
    shutil.rmtree(other.data_dir)
    return (said["seconds"], there), (seconds, back)


def compared(what: str, command: str, pairs: Sequence[Pair]) -> Row:
    """The medians, and the range of the ratio."""
    ours, theirs = map(statistics.median, zip(*pairs, strict=True))
    ratios = sorted(own / other for own, other in pairs)
    return what, f"{ours:.1f} s", f"`{command}`: {theirs:.1f} s", f"{statistics.median(ratios):.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})"


def segments(make: PostgresFactory, store: ObjectStore, archive_of: Callable[..., Archive]) -> Iterator[Row]:
    """WAL that waits is sent, and fetched by a recovery."""
    server = make(max_wal_size="4GB")
    archive = saving(archive_of, server, store, "segments")
    archive.stop()
    server.psql("CREATE TABLE t (n int, filler text)")
    written = server.psql("SELECT pg_current_wal_lsn()")
    enough = f"SELECT pg_wal_lsn_diff(pg_current_wal_lsn(), '{written}') > {SEGMENTS * 16 * 1024**2}"
    while server.psql(enough) == "f":
        server.psql("INSERT INTO t SELECT n, repeat(md5(n::text), 20) FROM generate_series(1, 50000) AS n")
    server.psql("SELECT pg_switch_wal()")

    def ready() -> list[Path]:
        return sorted((server.data_dir / "pg_wal" / "archive_status").glob("*.ready"))

    number = len(ready())
    one_by_one = [server.data_dir / "pg_wal" / path.stem for path in ready()[:ONE_BY_ONE]]
    with tempfile.TemporaryDirectory() as folder:
        place = f"s3://{BUCKET}/tests/postgres", "one-by-one"
        options = f"--cloud-provider aws-s3 --endpoint-url {store.endpoint}"
        push = [timed(f"{PROGRAMS}/barman-cloud-wal-archive {options} --zstd {' '.join(place)} {path}") for path in one_by_one]
        fetch = [timed(f"{PROGRAMS}/barman-cloud-wal-restore {options} {' '.join(place)} {path.name} {folder}/{path.name}") for path in one_by_one]

    archive.start()
    wait(lambda: len(ready()) < number, archive)  # PostgreSQL asks again up to a minute after a failure
    began, left = time.monotonic(), len(ready())
    wait(lambda: not ready(), archive)
    rate, alone = left / (time.monotonic() - began), 1 / statistics.median(push)
    yield f"{number} WAL segments sent", f"{rate:.1f} a second", f"`barman-cloud-wal-archive`: {alone:.1f}", f"{rate / alone:.1f}"
    archive.stop()

    other = make()
    back = archive_of(other)
    back.declare(store, cluster={}, identity="new", restore={"server": "segments", "target": {"kind": "latest", "value": "", "backup": ""}})
    restored(back, other)
    (elapsed,) = re.findall(r"redo done .* elapsed: ([\d.]+) s", (other.data_dir.parent / "log").read_text())
    rate, alone = number / float(elapsed), 1 / statistics.median(fetch)
    yield "the same fetched and replayed", f"{rate:.1f} a second, {16.8 * rate:.0f} MB/s", f"`barman-cloud-wal-restore`: {alone:.1f}", f"{rate / alone:.1f}"
    back.stop()


def killed(make: PostgresFactory, store: ObjectStore, archive_of: Callable[..., Archive], rounds: int) -> Iterator[Row]:
    """The server and its archive die together while a client writes. What was acknowledged, and is not in the store?"""
    server = make()
    archive = saving(archive_of, server, store, "killed")
    server.psql("CREATE TABLE t (at float8)")
    losses: list[float] = []
    for number in range(rounds):
        with writing(server):
            time.sleep(4 + number % 5 / 2)
            archive.stop()
            server.stop("immediate")
        other = make()
        back = archive_of(other)
        back.declare(store, cluster={}, identity="new", restore={"server": "killed", "target": {"kind": "latest", "value": "", "backup": ""}})
        restored(back, other)
        there = float(other.psql("SELECT max(at) FROM t"))
        other.stop("immediate")
        back.stop()
        server.start()
        losses.append(float(server.psql("SELECT max(at) FROM t")) - there)
        archive.start()
    shown = f"median {statistics.median(losses):.1f} s, p95 {percentile(losses, 0.95):.1f} s, longest {max(losses):.1f} s"
    yield f"source killed under load, {rounds} times: the last commits that a restore lacks", shown, f"`rpo`: {RPO} s", ""
    archive.stop()
    server.stop()


def followed(make: PostgresFactory, store: ObjectStore, archive_of: Callable[..., Archive]) -> Iterator[Row]:
    """A standby cluster reads what the archive has, at five segments a minute. What that costs the archive's process is measured beside it."""
    server = make()
    archive = saving(archive_of, server, store, "followed")
    server.psql("CREATE TABLE t (at float8)")
    follower = make()
    back = archive_of(follower)
    back.declare(store, cluster={}, identity="new", restore={"server": "followed", "target": {"kind": "follow", "value": "", "backup": ""}})
    restored(back, follower, follows=True, settings={"wal_retrieve_retry_interval": FOLLOW_INTERVAL})
    wait(lambda: follower.psql("SELECT count(*) FROM pg_class WHERE relname = 't'") == "1", back)

    process, lags = archive.processes[-1].pid, list[float]()
    busy, began, switched = processor_seconds(process), time.monotonic(), 0.0
    with writing(server):
        while time.monotonic() - began < WATCHED_SECONDS:
            if time.monotonic() - switched > 12:
                switched = time.monotonic()
                server.psql("SELECT pg_switch_wal()")
            if newest := follower.psql("SELECT max(at) FROM t"):
                lags.append(time.time() - float(newest))
            time.sleep(0.2)
    share = (processor_seconds(process) - busy) / (time.monotonic() - began)
    memory = int(re.findall(r"VmHWM:\s+(\d+) kB", Path(f"/proc/{process}/status").read_text())[0]) / 1024
    shown = f"median {statistics.median(lags):.1f} s, p95 {percentile(lags, 0.95):.1f} s"
    yield "age of the newest row in a standby cluster", shown, f"`rpo`: {RPO} s", ""
    yield "the archive's process, at five segments a minute", f"{memory:.0f} MiB at most, {100 * share:.0f} % of a core", "", ""


@contextmanager
def writing(server: Postgres) -> Iterator[None]:
    """A client that writes the time, over and over, until the block ends or the server does."""
    write = "DO $$ BEGIN LOOP INSERT INTO t VALUES (extract(epoch FROM clock_timestamp())); COMMIT; PERFORM pg_sleep(0.01); END LOOP; END $$"
    command = [str(server.bin_dir / "psql"), "-X", "-q", "-h", str(server.socket_dir), "-U", "postgres", "-c", write, "postgres"]
    client = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        yield
    finally:
        client.kill()
        client.wait()
        with suppress(RuntimeError):  # it may be dead
            server.psql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query LIKE 'DO %'")


def timed(command: str) -> float:
    """Seconds that a line for the shell takes."""
    os.sync()  # what the last one wrote
    began = time.monotonic()
    subprocess.run(command, shell=True, check=True, env={**os.environ, **ENVIRONMENT}, capture_output=True)
    return time.monotonic() - began


def events(archive: Archive) -> list[dict[str, Any]]:
    """What it has logged."""
    return [json.loads(line) for line in archive.log().splitlines() if line.startswith("{")]


def processor_seconds(process: int) -> float:
    """Of a process and its threads, and of the children that have ended."""
    fields = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")
