"""What `make bench` runs: start-up against an empty cdk8s app, cost per object, sosctl; with --cluster or --redis the write gap of every
fault, with --pgbench the settings, with --backup what the archive costs, with --store whether a failover waits for it.

Figures go into docs/explanation/benchmarks.md, between markers; what was not measured this time stays as it is. --cluster breaks members, and nodes
where a breakable cluster is known, of the reference app on the cluster of the current kubeconfig.
"""

from __future__ import annotations

import argparse
import json
import math
import os
import platform
import re
import shlex
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parent.parent
PAGE = ROOT / "docs" / "explanation" / "benchmarks.md"
GOALS = "at most 1.15 for the import, and 1.5 for main.py"
ENVIRONMENTS = (1, 10, 100)

EMPTY_APP = "import cdk8s; app = cdk8s.App(); cdk8s.Chart(app, 'empty'); app.synth()"
IMPORTING_APP = "from sos_constructs import HaPostgres, SosConfig, SosNamespace, SosSecrets, TemplateSecrets; " + EMPTY_APP

ENVIRONMENTS_APP = """
import json, pathlib, re, time
from sos_constructs import HaPostgres, HaRedis, PubSub, SosConfig, SosNamespace, SosSecrets
import cdk8s
app = cdk8s.App()
began = time.perf_counter()
for number in range({count}):
    name = f"environment-{{number}}"
    chart = cdk8s.Chart(app, name, namespace=name, disable_resource_name_hashes=True)
    SosNamespace(chart, "foundation", name=name, create_priority_classes=not number)
    secrets = SosSecrets(chart, "secrets")
    postgres = HaPostgres(chart, "postgres", credentials=secrets.postgres)
    redis = HaRedis(chart, "redis", credentials=secrets.redis)
    messages = HaRedis(chart, "redis-pubsub", name="redis-pubsub", credentials=secrets.redis, purpose=PubSub())
    SosConfig(chart, "config", postgres=postgres, redis=redis, redis_pubsub=messages)
built = time.perf_counter()
app.synth()
done = time.perf_counter()
objects = sum(len(re.findall(r"^kind: ", file.read_text(), re.M)) for file in pathlib.Path(app.outdir).rglob("*.yaml"))
print(json.dumps({{"objects": objects, "build": built - began, "synth": done - built}}))
"""

BARE_APP = """
import json, time
import cdk8s
app = cdk8s.App()
chart = cdk8s.Chart(app, "bare", namespace="bare")
began = time.perf_counter()
for number in range({count}):
    made = cdk8s.ApiObject(chart, f"c{{number}}", api_version="v1", kind="ConfigMap", metadata=cdk8s.ApiObjectMetadata(name=f"c{{number}}"))
    made.add_json_patch(cdk8s.JsonPatch.add("/data", {{"key": "value"}}))
built = time.perf_counter()
app.synth()
print(json.dumps({{"objects": {count}, "build": built - began, "synth": time.perf_counter() - built}}))
"""
"""The least that anyone pays who writes a manifest in Python."""

SAME_OBJECTS_APP = """
import json, sys
import cdk8s
app = cdk8s.App()
chart = cdk8s.Chart(app, "same")
for number, manifest in enumerate(json.load(open(sys.argv[1]))):
    made = cdk8s.ApiObject(chart, str(number), api_version=manifest.pop("apiVersion"), kind=manifest.pop("kind"), metadata=manifest.pop("metadata"))
    made.add_json_patch(*(cdk8s.JsonPatch.add(f"/{key}", value) for key, value in manifest.items()))
app.synth()
"""
"""The part of main.py that is cdk8s's own work: it is given the finished objects."""

NEW_PAGE = """# Benchmarks

Made by `make bench`; figures of one machine, for comparison and not as a promise.
"""


def run_python(code_or_file: list[str], output: str) -> tuple[float, str]:
    """Seconds of the whole process, and what it printed."""
    environment = os.environ | {"CDK8S_OUTDIR": output, "JSII_NODE": node()}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)  # with it every start compiles everything anew
    began = time.perf_counter()
    done = subprocess.run([sys.executable, *code_or_file], env=environment, cwd=ROOT, capture_output=True, text=True, check=False)
    seconds = time.perf_counter() - began
    if done.returncode:
        sys.exit(done.stderr)
    return seconds, done.stdout


def node() -> str:
    """The Node that the library chooses, so that both sides of a pair run on the same."""
    ask = "import os, sos_constructs; print(os.environ.get('JSII_NODE', ''))"
    shown = subprocess.run([sys.executable, "-c", ask], cwd=ROOT, capture_output=True, text=True, check=True)
    return shown.stdout.strip() or "node"


def startup(rounds: int) -> str:
    """Rounds of an empty app, the same with our constructs imported, and main.py, one after the other, so that a busy machine slows all."""
    with tempfile.TemporaryDirectory() as output:
        finished = Path(output, "objects.json")
        finished.write_text(json.dumps([each for file in sorted(ROOT.glob("dist/*.yaml")) for each in yaml.safe_load_all(file.read_text("utf-8"))]))
        apps = {
            "empty cdk8s app": ["-c", EMPTY_APP],
            "the same, our constructs imported": ["-c", IMPORTING_APP],
            "cdk8s alone, given the objects of main.py": ["-c", SAME_OBJECTS_APP, str(finished)],
            "main.py": ["main.py"],
        }
        seconds: dict[str, list[float]] = {name: [] for name in apps}
        for _ in range(rounds + 1):
            for name, command in apps.items():
                seconds[name].append(run_python(command, output)[0])
    times = {name: measured[1:] for name, measured in seconds.items()}  # the first round fills caches
    (_, empty), *_ = times.items()
    rows = ["| whole process | min | median | ratio of min | ratio, median round by round |", "|---|---|---|---|---|"]
    for name, measured in times.items():
        ratios = [mine / theirs for mine, theirs in zip(measured, empty, strict=True)]
        rows.append(
            f"| {name} | {min(measured):.3f} s | {statistics.median(measured):.3f} s | {min(measured) / min(empty):.2f} "
            f"| {statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f}) |"
        )
    return "\n".join([*rows, "", f"{rounds} rounds; goals: {GOALS}."])


def objects() -> str:
    """Environments of the reference app in one process, each beside as many bare objects."""
    rows = ["| environments | objects | build | synth | per object | a bare `ApiObject` with one patch | ratio |", "|---|---|---|---|---|---|---|"]
    for count in ENVIRONMENTS:
        ours = _synthesized(ENVIRONMENTS_APP, count)
        bare = _synthesized(BARE_APP, ours["objects"])
        each, least = (1000 * (figures["build"] + figures["synth"]) / figures["objects"] for figures in (ours, bare))
        shown = f"{ours['build']:.2f} s | {ours['synth']:.2f} s | {each:.2f} ms | {least:.2f} ms | {each / least:.2f}"
        rows.append(f"| {count} | {ours['objects']} | {shown} |")
    return "\n".join(rows)


def _synthesized(app: str, count: int) -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as output:
        _, printed = run_python(["-c", app.format(count=count)], output)
    found: dict[str, Any] = json.loads(printed.splitlines()[-1])
    return found


def cluster(rounds: int, only: str) -> str:
    """Every fault so many times, on the reference app; deployed for it unless it is there already."""
    from tests.cluster import breakable, chart, deploy, faults, kube

    os.environ["PATH"] += os.pathsep + str(breakable.HOME / "bin")
    found = breakable.find()
    tool = None if isinstance(found, str) else found
    ours = kube.run("get", "namespace", chart.NAMESPACE).returncode != 0
    installation = deploy.deploy() if ours else deploy.installed()
    if ours:
        deploy.remove_redis()
    installation.wait_healthy()
    chosen = [fault for fault in faults.ALL if re.search(only, fault.name) and (tool or not fault.breaks_node)]
    rows = [
        "| fault | rounds | write gap min | median | p95 | max | fresh connections fail until (worst) | all stream again (worst) | acknowledged | lost |",
        "|---|---|---|---|---|---|---|---|---|---|",
    ]
    for fault in chosen:
        gaps, until, streaming, acknowledged, lost = [], [], [], 0, 0
        for number in range(rounds):
            outcome = faults.drill(installation, fault, tool)
            print(f"{number + 1}/{rounds} {outcome.line(fault.name)}", flush=True)
            gaps.append(outcome.summary["write_gap"])
            until.append(outcome.summary["fresh"]["last"])
            streaming.append(outcome.streaming_after or 0.0)
            acknowledged += outcome.summary["rows"]
            lost += outcome.lost
        shown = " | ".join(f"{value:.2f} s" for value in (min(gaps), statistics.median(gaps), percentile(gaps, 0.95), max(gaps)))
        failed = [value for value in until if value is not None]
        worst = f"{max(failed):+.1f} s" if failed else "none failed"
        rows.append(f"| {fault.name} | {rounds} | {shown} | {worst} | {max(streaming):.0f} s | {acknowledged:,} | {lost} |")
    version = json.loads(kube.kubectl("version", "-o", "json"))["serverVersion"]["gitVersion"]
    skipped = f" Nodes were not broken: {found}." if isinstance(found, str) else ""
    if ours:
        deploy.remove(chart.NAMESPACE, tool)
    note = (
        f"Kubernetes {version}, {installation.instances} members, 4 writers with a 3 s time-out through `postgres-service`, a fresh connection every 0.25 s. "
        "A gap is the longest time without an acknowledged row; fresh connections: the last failure, relative to the first row after the gap; "
        "all stream again: from the end of the fault (node booted, cable plugged in, pod thawed) on. Rows may be of several runs."
    )
    return "\n".join([*kept_rows("cluster", rows), "", note + skipped])


def percentile(values: list[float], part: float) -> float:
    """By nearest rank: a value that was measured."""
    return sorted(values)[max(0, math.ceil(part * len(values)) - 1)]


def kept_rows(section: str, rows: list[str]) -> list[str]:
    """The new rows, and those of the page for other faults: a run of some faults does not throw away what another run measured."""
    page = PAGE.read_text(encoding="utf-8") if PAGE.exists() else ""
    found = re.search(rf"<!-- {section} -->.*<!-- /{section} -->", page, re.DOTALL)
    header, rule, *measured = rows
    if not found or header not in found[0]:
        return rows
    names = {row.split(" | ")[0] for row in measured}
    before = [line for line in found[0].splitlines() if line.startswith("| ") and line != header and line.split(" | ")[0] not in names]
    return [header, rule, *before, *measured]


def publish(section: str, command: str, text: str) -> None:
    """Replace one section of the page, or add it."""
    page = PAGE.read_text(encoding="utf-8") if PAGE.exists() else NEW_PAGE
    machine = f"{os.cpu_count()} cores, {platform.system()} {platform.machine()}, Python {platform.python_version()}"
    body = f"<!-- {section} -->\n`{command}` ({machine})\n\n{text}\n<!-- /{section} -->"
    pattern = re.compile(rf"<!-- {section} -->.*<!-- /{section} -->", re.DOTALL)
    title = TITLES.get(section, section)
    page = pattern.sub(lambda _: body, page) if pattern.search(page) else f"{page.rstrip()}\n\n## {title}\n\n{body}\n"
    PAGE.write_text(page, encoding="utf-8")
    print(f"\n{title}\n\n{text}", flush=True)


TITLES = {
    "startup": "Start-up",
    "objects": "Cost per object",
    "sosctl": "Command line",
    "cluster": "Faults",
    "chaos": "Chaos",
    "chaos-official": "Chaos, official image",
    "chaos-strict": "Chaos, strict",
    "chaos-fast": "Chaos, fast failover",
    "chaos-archived": "Chaos, with a store that fails",
    "chaos-control": "Chaos, control without synchronous replication",
    "worth": "What the agent adds to Patroni",
    "idle": "An idle agent",
    "endpoints": "Labels or an EndpointSlice",
    "redis": "Faults of Redis",
    "backup": "Cost of backups",
    "store": "Failover and the store",
    "settings": "PostgreSQL settings",
}


def main() -> None:
    """Measure what was asked for."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--start-ups", type=int, default=10, help="rounds of start-ups (default: %(default)s)")
    parser.add_argument("--cluster", action="store_true", help="break the reference app on the current cluster, and measure nothing else")
    parser.add_argument("--sosctl", action="store_true", help="measure sosctl, and nothing else")
    parser.add_argument("--redis", action="store_true", help="break an HaRedis on the current breakable cluster, and measure nothing else")
    parser.add_argument("--worth", action="store_true", help="measure what the agent adds to Patroni, with and without it, and nothing else")
    parser.add_argument("--idle", action="store_true", help="measure the idle agents of the reference app that runs on the breakable cluster")
    parser.add_argument("--backup", action="store_true", help="measure the archive, and nothing else; needs what make test-tools brings")
    parser.add_argument("--store", action="store_true", help="measure failovers with and without an archive, on the current breakable cluster")
    parser.add_argument("--endpoints", action="store_true", help="move a Service by labels and by an EndpointSlice, on the current breakable cluster")
    parser.add_argument("--rounds", type=int, default=3, help="of every fault, killed source or pgbench, which takes at least 5 (default: %(default)s)")
    parser.add_argument("--only", default="", help="regular expression: only these faults, or steps of --backup")
    parser.add_argument("--pgbench", action="store_true", help="compare the settings with PostgreSQL's own and the requirement's, and measure nothing else")
    parser.add_argument("--seconds", type=int, default=60, help="of one server's turn under pgbench (default: %(default)s)")
    parser.add_argument("--scale", type=int, default=50, help="pgbench's: 50 is 750 MB for each server (default: %(default)s)")
    arguments = parser.parse_args()
    command = shlex.join(["python", "tools/bench.py", *sys.argv[1:]])
    sys.path.insert(0, str(ROOT))
    if arguments.cluster:
        publish("cluster", command, cluster(arguments.rounds, arguments.only))
    elif arguments.redis:
        from tools import redis_bench

        rows, note = redis_bench.measure(arguments.rounds, arguments.only)
        publish("redis", command, "\n".join([*kept_rows("redis", rows), "", note]))
    elif arguments.worth:
        from tools import worth_bench

        rows, note = worth_bench.measure(arguments.rounds, arguments.only)
        publish("worth", command, "\n".join([*kept_rows("worth", rows), "", note]))
    elif arguments.idle:
        from tools import idle_bench

        publish("idle", command, idle_bench.measure())
    elif arguments.backup:
        from tools import backup_bench

        publish("backup", command, "\n".join(kept_rows("backup", backup_bench.measure(arguments.rounds, arguments.only))))
    elif arguments.store:
        from tools import store_bench

        publish("store", command, store_bench.measure(arguments.rounds))
    elif arguments.endpoints:
        from tools import endpoints_bench

        publish("endpoints", command, endpoints_bench.measure(arguments.rounds))
    elif arguments.pgbench:
        from tools import settings_bench

        publish("settings", command, settings_bench.measure(max(arguments.rounds, 5), arguments.seconds, arguments.scale))
    else:
        from tools import sosctl_bench

        publish("sosctl", command, sosctl_bench.measure(min(arguments.start_ups, 5)))
        if not arguments.sosctl:
            publish("startup", command, startup(arguments.start_ups))
            publish("objects", command, objects())


if __name__ == "__main__":
    main()
