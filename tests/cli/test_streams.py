"""What every command does when its output or input is not what it hopes for: one line and an exit code, and nothing is lost."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.cli.conftest import empty_cluster
from tests.cli.every_command import CALLS, call, commands, fill
from tests.cli.forks import CLOSED, FULL, GONE, Done, run

SECRET = {"secrets generate"}
"""Those that print live secrets, which a terminal shows only when it is asked to."""


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    made = tmp_path_factory.mktemp("every-command")
    cluster = empty_cluster(made / "kubectl-bin")
    fill(made, cluster)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", cluster.path)
        yield made


def run_all(folder: Path, out: str | int = "", **env: str) -> dict[str, Done]:
    return dict(zip(CALLS, run([call(words) for words in CALLS], folder, out=out, env=env), strict=True))


@pytest.fixture(scope="module")
def piped(folder: Path) -> dict[str, Done]:
    """What each command does when all is well."""
    return run_all(folder)


def test_no_command_is_left_out(piped: dict[str, Done]):
    assert commands().keys() == CALLS.keys()
    assert {words: done.err for words, done in piped.items() if done.code not in (0, 1, 12)} == {}


def test_a_full_disk_is_one_line_and_exit_code_2(folder: Path, piped: dict[str, Done]):
    for words, done in run_all(folder, FULL).items():
        if piped[words].out:
            assert (words, done.code, done.err.splitlines()) == (words, 2, ["sosctl: standard output: No space left on device."])


def test_a_reader_that_goes_away_is_no_error_message(folder: Path, piped: dict[str, Done]):
    for words, done in run_all(folder, GONE).items():
        if piped[words].out:
            assert (words, done.code, done.err) == (words, 1, "")


def test_without_standard_output_the_exit_code_is_the_same(folder: Path, piped: dict[str, Done]):
    assert {words: done.code for words, done in run_all(folder, CLOSED).items()} == {words: done.code for words, done in piped.items()}


@pytest.mark.parametrize(("width", "env"), [(40, {"TERM": "xterm-256color"}), (80, {"TERM": "xterm-256color", "NO_COLOR": "1"}), (200, {"TERM": "dumb"})])
def test_a_terminal_of_any_width_shows_everything(folder: Path, piped: dict[str, Done], width: int, env: dict[str, str]):
    for words, done in run_all(folder, width, **env).items():
        if words not in SECRET | {"secrets seal"}:  # which seals to other bytes each time
            rest = piped[words].out.split()[1:]  # the first column has no head where each row stands alone
            lost = Counter("".join(rest)) - Counter("".join(re.sub(r"\x1b\[[0-9;]*m", "", done.out).split()))
            assert (words, done.code, lost) == (words, piped[words].code, Counter())
        colours = re.findall(r"\x1b\[[0-9;]*[34][0-9][0-9;]*m", done.out)
        assert (words, colours if len(env) > 1 or width == 200 else []) == (words, [])


def test_help_fits_a_narrow_terminal(folder: Path):
    """But for what must stay in one line: the spellings of an option, and lines to copy."""
    for done in run([[*words.split(), "--help"] for words in ("", *commands())], folder, out=40, env={"COLUMNS": "40"}):
        assert done.code == 0
        assert [line for line in done.out.splitlines() if len(line) > 40 and not re.search("^  -|sosctl|^ +# ", line)] == []


def test_a_locale_without_arrows_is_no_crash(folder: Path, piped: dict[str, Done]):
    for words, done in run_all(folder, PYTHONIOENCODING="ascii").items():
        if words != "secrets seal":
            assert (words, done.out) == (words, piped[words].out)
    (shown,) = run([call("secrets docs")], folder, out=80, env={"PYTHONIOENCODING": "ascii"})
    assert (shown.code, shown.err) == (0, "")
    assert "?" in shown.out


def test_a_file_that_cannot_be_read_is_one_line_and_exit_code_2(folder: Path):
    lines = [call(words) for words in CALLS if words != "config check"]  # to which it is one finding of many
    places = [(line, place) for line in lines for place, word in enumerate(line) if (folder / word).exists()]
    calls = [([*line[:place], bad, *line[place + 1 :]], bad) for line, place in places for bad in ("missing.yaml", "/proc/self/mem")]
    assert len(calls) > 24
    for (line, bad), done in zip(calls, run([line for line, _ in calls], folder), strict=True):
        assert (line, done.code, done.out, len(done.err.splitlines())) == (line, 2, "", 1)
        assert done.err.startswith("sosctl: ")
        assert bad in done.err


def test_secrets_are_shown_on_a_terminal_only_when_asked(folder: Path, piped: dict[str, Done]):
    wanted = [call("secrets generate"), call("secrets generate", "--show-secrets")]
    refused, shown = run(wanted, folder, out=200)
    assert (refused.code, refused.out) == (2, "")
    assert (
        refused.err
        == "sosctl: secrets are not printed on a terminal: pipe them into kubectl, write them to a file with --output FILE, or add --show-secrets.\n"
    )
    assert shown.out.replace("\r\n", "\n") == piped["secrets generate"].out
