"""``sosctl backup``: the backups of a HaPostgres that runs, through ``kubectl exec``. The store's credentials stay in the pod."""

from __future__ import annotations

import json
import re
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from typing import Annotated, Any

from sos_constructs.cli import bucket_rights, kubectl
from sos_constructs.cli.backup_results import Backup, Backups, Change, Found, Span, Verified
from sos_constructs.cli.common import Context, stop
from sos_constructs.cli.groups import Group
from sos_constructs.cli.tables import Format, FormatOption, write_json, write_table
from sos_constructs.secrets.stored import SecretInputError

import typer

NOT_WHOLE = 1
LONGEST_SEARCH = 1800.0
"""Seconds. A segment of the log takes half a second, and a busy database writes several a minute."""

app = typer.Typer(
    no_args_is_help=True, cls=Group, add_completion=False, rich_markup_mode=None, help="The backups of a database that runs, and what can be restored."
)

Name = Annotated[str, typer.Argument(help="Name of the HaPostgres.", metavar="[NAME]")]
Namespace = Annotated[str, typer.Option("--namespace", "-n", help="Namespace of the database.")]


@app.command("list")
def list_command(name: Name = "postgres", namespace: Namespace = "sos-app", context: Context = None, output: FormatOption = Format.TABLE) -> None:
    """Show the backups, and from when to when each moment can be restored."""
    answer = _ask(name, namespace, context, "list")
    backups = [_backup(each) for each in answer["backups"]]
    good = [each for each in backups if each["state"] == "good"]
    whole = [each for each in good if not each["gap"]]
    span: Span | None = {"since": whole[0]["ended"], "to": answer["latest"]} if whole else None
    if output is Format.JSON:
        write_json(Backups(archive=answer["archive"], backups=backups, restorable=span))
        return
    rows = [
        (each["id"], each["began"], f"{told['end'] - told['begin']:.0f} s", _size(each["size"]), _judgement(each))
        for each, told in zip(backups, answer["backups"], strict=True)
    ]
    write_table(("BACKUP", "BEGAN", "TOOK", "DATABASE", "STATE"), rows)
    if span is None:
        typer.echo("The newest changes cannot be restored until there is a new backup." if good else "Nothing can be restored yet.")
    elif span["to"] is None or datetime.fromisoformat(span["to"]) < datetime.fromisoformat(span["since"]):
        typer.echo(f"Restorable: from {span['since']} on, within a minute.")
    else:
        typer.echo(f"Restorable: from {span['since']} to {span['to']}.")


@app.command("verify")
def verify(name: Name = "postgres", namespace: Namespace = "sos-app", context: Context = None, output: FormatOption = Format.TABLE) -> None:
    """Look for what is missing in the store. It compares names and reads no content: only a restore proves that.

    Exit code 1: something is missing, or there is no backup.
    """
    answer = _ask(name, namespace, context, "verify")
    found = Verified(whole=answer["whole"], backups=answer["backups"], segments=answer["segments"], timeline=answer["timeline"])
    if output is Format.JSON:
        write_json(found)
    else:
        for each in found["backups"]:
            missing = each["missing"]
            said = f"{len(missing)} segments are missing, the first is {missing[0]}; nothing after it can be restored" if missing else "whole up to now"
            typer.echo(f"{each['id']}: {said if each['files'] else 'its files are missing; no restore can begin with it'}")
        typer.echo(f"{found['segments']} segments of the log, on timeline {found['timeline']}.")
    if not found["whole"]:
        raise typer.Exit(NOT_WHOLE)


@app.command("now")
def now(name: Name = "postgres", namespace: Namespace = "sos-app", context: Context = None) -> None:
    """Ask for a backup now. A standby begins it within half a minute; sosctl backup list shows it when it is good."""
    _ask(name, namespace, context, "now")
    typer.echo(f"Asked for a backup of {namespace}/{name}.")


@app.command("restore-plan")
def restore_plan(
    name: Name = "postgres",
    namespace: Namespace = "sos-app",
    context: Context = None,
    to_time: Annotated[str | None, typer.Option(help="The moment, with its zone: 2026-05-01T12:30:00+02:00. Default: all there is.", metavar="TIME")] = None,
) -> None:
    """Say whether a moment can be restored, from which backup, and print the Python for it. It changes nothing."""
    moment = _parsed("--to-time", to_time) if to_time else None
    found = _ask(name, namespace, context, "plan", *(["time", moment.isoformat()] if moment else []))
    backup = found["backup"]
    typer.echo(f"Begins with backup {backup['id']} ({_size(backup['size'])}), then replays up to {found['segments']} segments of the log.")
    if found.get("gap"):
        typer.echo(f"Segment {found['gap']} is missing: no moment after it can be reached with this backup.")
    target = f", to_time=datetime.fromisoformat({moment.isoformat()!r})" if moment else ""
    typer.echo(f"\nHaPostgres(…, restore=Restore(store=…, of={f'{namespace}/{name}'!r}{target}))")


class Cloud(StrEnum):
    """Whose rights are printed."""

    AWS = "aws"
    GOOGLE = "google"
    AZURE = "azure"


@app.command("find")
def find(
    name: Name = "postgres",
    namespace: Namespace = "sos-app",
    context: Context = None,
    table: Annotated[str, typer.Option(help="Only this table: orders, public.orders, or a pattern such as 'orders_*'. Default: all.", metavar="TABLE")] = "",
    since: Annotated[str | None, typer.Option(help="From this moment on, with its zone. Default: an hour ago.", metavar="TIME")] = None,
    until: Annotated[str | None, typer.Option(help="Up to this moment, with its zone. Default: now.", metavar="TIME")] = None,
    rows: Annotated[int, typer.Option(help="Leave out who deleted or updated fewer rows of a table.", min=1)] = 100,
    output: FormatOption = Format.TABLE,
) -> None:
    """Find the transactions that dropped, emptied, deleted or updated a table, and print the Python for a restore to just before.

    It reads the log in the store, about half a second for each 16 MiB. The log has no text of statements.
    """
    end = _parsed("--until", until) if until else datetime.now(UTC)
    begin = _parsed("--since", since) if since else end - timedelta(hours=1)
    wanted = {"since": begin.timestamp(), "until": end.timestamp(), "table": table, "rows": rows}
    answer = _ask(name, namespace, context, "find", json.dumps(wanted), seconds=LONGEST_SEARCH)
    found = Found(found=answer["found"], since=answer["since"], until=answer["until"], missing=answer["missing"])
    if output is Format.JSON:
        write_json(found)
        return
    if found["found"]:
        lines = [(each["time"], str(each["xid"]), change["database"], _told(change)) for each in found["found"] for change in each["changes"]]
        write_table(("COMMITTED", "TRANSACTION", "DATABASE", "WHAT"), lines)
    else:
        typer.echo("Nothing was found.")
    typer.echo(f"Read from {found['since']} to {found['until']}." if found["since"] else "The store has no commit of this time yet.")
    if found["missing"]:
        typer.echo(f"{len(found['missing'])} segments of the log are missing, the first is {found['missing'][0]}.")
    first = next((each for each in found["found"] if each["backup"]), None)
    if first is not None:
        typer.echo(f"\nThe state just before transaction {first['xid']}:")
        typer.echo(f"HaPostgres(…, restore=Restore(store=…, of={f'{namespace}/{name}'!r}, before_xid={first['xid']}, begin_with={first['backup']!r}))")


@app.command("bucket-policy")
def bucket_policy(
    bucket: Annotated[str, typer.Argument(help="Name of the bucket; at Azure the ID of the storage account, /subscriptions/...", metavar="BUCKET")],
    cloud: Annotated[Cloud, typer.Option(help="Where the bucket is.")] = Cloud.AWS,
    folder: Annotated[str, typer.Option(help="As in S3(folder=...). Only AWS limits rights to it.")] = "postgres",
    kms_key: Annotated[str | None, typer.Option(help="The key of S3(encryption='aws:kms').", metavar="ARN")] = None,
    read_only: Annotated[bool, typer.Option("--read-only", help="Only what Restore needs.")] = False,
) -> None:
    """Print the least rights that backups need on a bucket.

    For AWS it is a policy for a user or role, which stores such as MinIO take too. For Google Cloud and Azure it is a role, to be given on the bucket.
    """
    if cloud is Cloud.GOOGLE:
        write_json(bucket_rights.google(read_only=read_only))
    elif cloud is Cloud.AZURE:
        group = re.match(r"/subscriptions/[^/]+/resourceGroups/[^/]+", bucket)
        if group is None:
            stop(f"{bucket}: must be the storage account's ID, as `az storage account show --name ACCOUNT --query id` prints it.")
        write_json(bucket_rights.azure(group[0], read_only=read_only))
    else:
        write_json(bucket_rights.aws(bucket, folder, kms_key, read_only=read_only))


def _ask(name: str, namespace: str, context: str | None, *arguments: str, seconds: float | None = None) -> dict[str, Any]:
    command = ["python3", "-m", "agent", *arguments]
    try:
        text = kubectl.run_in(f"statefulset/{name}", "archive", command, namespace=namespace, context=context, seconds=seconds)
        answer: dict[str, Any] = json.loads(text)
    except (SecretInputError, ValueError) as error:
        stop(kubectl.no_archive(error))
    return answer


def _parsed(option: str, text: str) -> datetime:
    try:
        moment = datetime.fromisoformat(text)
    except ValueError:
        stop(f"{option} {text}: must be a moment such as 2026-05-01T12:30:00+02:00.")
    if moment.tzinfo is None:
        stop(f"{option} {text}: must have a time zone, such as {text}+00:00.")
    return moment


def _backup(answer: dict[str, Any]) -> Backup:
    """What the container says of a backup, in our words."""
    return {
        "id": answer["id"],
        "state": "good" if answer["good"] else "failed" if answer["error"] else "waiting",
        "error": answer["error"],
        "gap": answer.get("gap", ""),  # pods of an earlier version do not say it
        "began": _moment(answer["begin"]),
        "ended": _moment(answer["end"]),
        "size": answer["size"],
    }


def _told(change: Change) -> str:
    if not change["table"]:
        return "dropped an index, or a table without a name here: it lived for less than five minutes"
    if change["rows"] is None:
        return f"{change['how']} {change['table']}"
    return f"{change['how']} {change['rows']} rows of {change['table']}"


def _judgement(backup: Backup) -> str:
    if backup["state"] == "good" and backup["gap"]:
        return f"good, up to the missing segment {backup['gap']}"
    return {"good": "good", "waiting": "waits for its last segment", "failed": f"failed: {backup['error']}"}[backup["state"]]


def _moment(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, UTC).isoformat(timespec="seconds")


def _size(number: int) -> str:
    return f"{number / 1024**3:.1f} GiB" if number >= 1024**3 else f"{number / 1024**2:.0f} MiB"
