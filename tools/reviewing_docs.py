"""docs/how-to/reviewing.md with its picture, and docs/reference/consequences.md: made of dist/, two namespaces of a shop and the table of consequences.

The report in the page is real: manifests are made with other options, and compared with dist/.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from unittest import mock

from sos_constructs import HaPostgres, Layer, Resources, SosConfig, SosSecrets
from sos_constructs.emit import emit
from sos_constructs.kube.consequences import Row
from sos_constructs.review import Consequence, load, render, review
from sos_constructs.review.catalogue import rows
from sos_constructs.review.graph import Graph, build, svg

import cdk8s

import main

ROOT = Path(__file__).resolve().parent.parent
REFERENCE = "dist/sos-app.k8s.yaml"

PAGE = """\
# Reviewing a change

<!-- Written by make generate. -->

`sosctl diff` says what a change of manifests does when it is applied: nothing, a reload, restarts, an error, or lost data. `sosctl graph` draws what will run.
Both read files, never a cluster. Values of Secrets are hidden.

```console
$ sosctl diff main              # dist/ of the branch main against dist/ here
$ sosctl diff HEAD~1:dist dist  # any revision, folder or file
$ helm template . | sosctl diff live.yaml -  # - is standard input
$ sosctl graph --format svg -o chart.svg
```

## What it looks like

`main.py` with `storage="100Gi"`, more memory, two settings of PostgreSQL and another log level:

```console
$ sosctl diff main dist
{text}
$ echo $?
{code}
```

## In CI

`--format markdown` writes the same as a comment for a pull request. `--fail-on` says which consequence fails the job.

```yaml
- run: sosctl diff origin/main --format markdown --fail-on never >> "$GITHUB_STEP_SUMMARY"
- run: sosctl diff origin/main --fail-on forbidden # restarts are the reviewer's call; refused updates and lost data are not
```

The exit code is that of the worst consequence, and 0 below `--fail-on`. The default is `restart`; `none` fails on any difference, `never` on nothing.
2 means that the input could not be used.

| consequence | exit code | means |
|---|---|---|
{consequences}
[Consequences of changes](../reference/consequences.md) lists them by object and field. `--format json` names the row of that table for each change.

`sosctl diff` does not know who reads a ConfigMap in another repository. A change of one that no pod of these manifests reads is a `reload`.

It reads YAML and JSON as kubectl does. Tests compare the two.

## Uncertain verdicts

The API server takes some changes in one cluster and refuses them in another. For example, a claim can grow only if it is bound and its class allows it.
`sosctl diff` marks such a verdict as uncertain. `--live` settles it with objects from the cluster:

```console
$ kubectl get pvc,sc,pods,jobs,services,crds -A -o yaml | sosctl diff main --live -
```

Only objects whose manifests differ are judged, and texts that only the cluster has are hidden. To see all drift, give the cluster's objects as the old side.
Give all StorageClasses or none: one that is not listed counts as missing.
Where CI cannot read the cluster, use `--strict`. An uncertain verdict then has the exit code of `forbidden`.

`sosctl diff` judges the change from one valid manifest to another.
It does not know a cluster's quotas, IP families, free ports, admission policies and webhooks.
`kubectl apply --dry-run=server` checks those.

## The picture

![Two namespaces, each with services and their database](../pictures/namespaces.svg)

Each namespace is a frame, and each workload in it is one box.

- **A solid line** goes from a client to what its configuration names, and says which database or port. Configuration means environment variables,
  ConfigMaps, arguments and the templates of ExternalSecrets.
- **A dashed line** is traffic that a NetworkPolicy allows, but that no known configuration uses. The address may stand in a Secret, which is not read.
- **A thick line** is replication. It says how many standbys have a commit before it is acknowledged.

Without `--format svg` the command prints [Mermaid](https://mermaid.js.org), which GitHub draws. `--details` adds ConfigMaps, Secrets, volumes, containers
and egress. `--rights` adds ServiceAccounts and what their roles allow.
"""

TABLE = """\
# Consequences of changes

<!-- Written by make generate. -->

[`sosctl diff`](../how-to/reviewing.md) judges each change by these rows. Of all rows that match, the first counts. Tests compare them with a real API server:
`tests/cluster/test_consequences.py`. Files of sources are those of Kubernetes 1.34.
"""


def changed() -> list[dict[str, Any]]:
    """The reference app with other options."""

    def database(*arguments: Any, **options: Any) -> HaPostgres:
        return HaPostgres(
            *arguments, **options, storage="100Gi", resources=Resources(memory_limit="8Gi"), parameters={"work_mem": "8MB", "autovacuum_max_workers": 5}
        )

    def config(*arguments: Any, **options: Any) -> SosConfig:
        return SosConfig(*arguments, **options, layers=[Layer("example", {"LOG_LEVEL": "warn"}, reason="an example")])

    with mock.patch.multiple(main, HaPostgres=database, SosConfig=config):
        chart, *_ = main.build(cdk8s.Testing.app())
    return list(cdk8s.Testing.synth(chart))


def page() -> str:
    """docs/how-to/reviewing.md."""
    old = load(REFERENCE, ROOT)
    with TemporaryDirectory() as folder:
        (Path(folder) / "new.yaml").write_text(cdk8s.Yaml.stringify(*changed()), encoding="utf-8")
        result = review(old, load("new.yaml", Path(folder)))
    text = _steady("\n".join(line for line, _ in render.text(result)))
    consequences = "".join(f"| {c.word} | {c.exit_code} | {c.meaning} |\n" for c in Consequence)
    return PAGE.format(text=text, code=result.worst.exit_code, consequences=consequences)


def table() -> str:
    """docs/reference/consequences.md."""
    return TABLE + "".join(f"{line}\n" for consequence in reversed(Consequence) for line in _rows(consequence))


def _steady(report: str) -> str:
    """With made-up checksums, so that the page does not change with each of them."""
    made_up = iter(("5c1f09b2…", "e07a44d8…") * 10)
    return re.sub("\\b[0-9a-f]{8}…", lambda _: next(made_up), report)


def picture() -> str:
    """What the page shows: two namespaces."""
    return svg(shop())


def shop() -> Graph:
    """A shop, once for customers and once for trials."""
    app = cdk8s.Testing.app()
    objects = [made for namespace in ("shop-live", "shop-trial") for made in cdk8s.Testing.synth(_shop(app, namespace))]
    with TemporaryDirectory() as folder:
        (Path(folder) / "shop.yaml").write_text(cdk8s.Yaml.stringify(*objects), encoding="utf-8")
        return build(load("shop.yaml", Path(folder)))


def _shop(app: cdk8s.App, namespace: str) -> cdk8s.Chart:
    chart = cdk8s.Chart(app, namespace, namespace=namespace, disable_resource_name_hashes=True)
    db = HaPostgres(chart, "db", credentials=SosSecrets(chart, "secrets")["postgres-credentials"], allow_from=[])
    backend = {"name": "BACKEND", "value": "http://api:8080"}
    rules = [{"host": f"{namespace}.example.com", "http": {"paths": [{"backend": {"service": {"name": "web", "port": {"number": 8080}}}}]}}]
    emit(chart, {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": "web"}, "spec": {"rules": rules}})
    emit(chart, _deployment("web", [backend]))
    emit(chart, db.grant(_deployment("api"), database="users"))
    emit(chart, db.grant(_deployment("mailer"), database="auth"))
    emit(chart, db.grant(_deployment("reports"), database="users", readonly=True))
    for name in ("web", "api"):
        emit(chart, {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": {"ports": [{"port": 8080}], "selector": {"app": name}}})
    return chart


def _deployment(name: str, env: list[dict[str, Any]] | None = None) -> dict[str, Any]:
    container = {"name": name, "image": f"registry.example/{name}:1", "env": env or []}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
    spec = {"replicas": 2, "selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}


def _rows(consequence: Consequence) -> Iterator[str]:
    yield from ("", f"## {consequence.word}", "", "| object | field | why | row, source |", "|---|---|---|---|")
    for row in rows():
        if row.consequence is consequence:
            condition = f"<br>when: {row.when}" if row.when else ""
            kinds = ", ".join(_kind(kind) for kind in row.kinds)
            why = row.why.format(readers="Pods", meant="replica: write replicas")
            yield f"| {kinds} | {'<br>'.join(map(_field, row.fields))}{condition} | {why} | `{row.id}`: {_source(row)} |"


def _kind(kind: str) -> str:
    group, _, name = kind.rpartition("/")
    return "any" if kind == "*" else name if name != "*" else f"any of {group}"


def _field(pattern: str) -> str:
    named = {"+": "new", "-": "gone", "**": "any field"}
    path = pattern.removesuffix(" **").replace(" []", "[]").replace(" ", ".")
    return named.get(pattern) or f"`{path}`"


def _source(row: Row) -> str:
    return re.sub(r"\*", r"\*", row.source)
