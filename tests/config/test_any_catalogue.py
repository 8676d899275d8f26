"""Whatever a catalogue accepts becomes Python and TypeScript that their compilers accept, and a JSON Schema that a validator accepts."""

from __future__ import annotations

import string
import subprocess
import sys
from datetime import timedelta
from pathlib import Path
from typing import Any

from sos_constructs.config import bindings, values
from sos_constructs.config.model import Catalogue, Key, Section
from sos_constructs.config.schema import schema
from sos_constructs.core.errors import InvalidOption

import pytest
from hypothesis import given
from hypothesis import strategies as st
from jsonschema import Draft202012Validator

from tests.config.test_bindings import NODE, STRICT, TSC
from tests.generated import examples
from tools import cdk8s_cli

CATALOGUES = 60
"""In one example: the compilers start once for all of them."""

#: What has a meaning in a comment, in a text or as a name of one of the languages.
_WORDS = """
a b2 2fa x class def import self none true false str int float bool tuple bytes timedelta settings parse read constructor prototype default new
function env environ os number string boolean readonly milliseconds item list type object any undefined size
"""
WORDS = st.sampled_from(_WORDS.split())
PROSE = st.text("ab \"'`\\/*#$${}()<>\n\r\t\u2028é:", max_size=12) | st.sampled_from(['"""', "*/", "${x}", "a\nb = 1", "\\", 'it"', "-->", "\\u", "# noqa"])
NAMES = st.lists(WORDS, min_size=1, max_size=3)


def keys(type_of: values.Type, default: Any, unit: str = "") -> st.SearchStrategy[Key]:
    names = NAMES.map(lambda words: "_".join([*words, *([unit] if unit else [])]).upper())
    return st.builds(Key, names, st.just(type_of), st.just(default), PROSE, PROSE, deprecated=PROSE)


def choices(options: list[str]) -> st.SearchStrategy[Key]:
    return keys(values.Choice(*options), options[0])


ANY_KEY = st.one_of(
    keys(values.BOOL, True),
    keys(values.Int(-5, 10), 3),
    keys(values.Float(0, 1.5), 0.5),
    keys(values.Duration(values.ms(1), timedelta(days=2)), values.minutes(1), "SECONDS"),
    keys(values.Size(1, 100), 5, "MB"),
    keys(values.Text(r"[\"'/\\`${}a]*", "quotes \"'` and \\ */"), "a\"'/"),
    keys(values.PORT, 80),
    keys(values.Items(values.WORD), ["a", "b"]),
    keys(values.Items(values.Int(0, 9), at_least=0), []),
    keys(values.Items(values.Float(0, 9)), [0.5, 1]),
    keys(values.Items(values.Duration(values.ms(1), values.minutes(9))), ["1s", 2], "SECONDS"),
    keys(values.Items(values.Size(1, 9)), [1, "2MB"], "MB"),
    keys(values.Int(1 - 2**63, 2**63 - 1), 5),
    st.lists(st.text(string.ascii_letters + "\"'\\`$-/", min_size=1, max_size=4), min_size=1, max_size=4, unique=True).flatmap(choices),
)
SECTIONS = st.builds(
    lambda hyphen, words, rows, title, doc: Section(hyphen.join(words), rows, title=title or "A", doc=doc),
    st.sampled_from(["-", "--"]), NAMES, st.lists(ANY_KEY, max_size=5), PROSE, PROSE,
)  # fmt: skip


def accepted(sections: list[Section]) -> Catalogue | None:
    """The catalogue, where it is one."""
    try:
        catalogue = Catalogue(sections)
        for key in catalogue.keys.values():
            key.read(key.default)
    except ValueError:
        return None
    return catalogue


def rendered(catalogue: Catalogue) -> dict[str, str] | None:
    try:
        return {suffix: bindings.render(language, catalogue.sections) for language, suffix in (("python", "py"), ("typescript", "ts"))}
    except InvalidOption:
        return None


@examples(2, deadline=None)
@given(drawn=st.lists(st.lists(SECTIONS, max_size=2), min_size=CATALOGUES, max_size=CATALOGUES))
def test_every_catalogue_compiles(drawn: list[list[Section]], tmp_path_factory: pytest.TempPathFactory) -> None:
    if not any(section.keys for sections in drawn for section in sections):
        return  # hypothesis begins with the simplest one
    folder, written = tmp_path_factory.mktemp("any"), 0
    (folder / "package.json").write_text('{"type": "module"}')
    for number, catalogue in enumerate(map(accepted, drawn)):
        texts = rendered(catalogue) if catalogue else None
        for suffix, text in (texts or {}).items():
            (folder / f"settings_{number}.{suffix}").write_text(text, encoding="utf-8")
            written += 1
        if catalogue:
            made = schema(catalogue, [])
            Draft202012Validator.check_schema(made)
            defaults = {key.name: key.read(key.default)[1] for key in catalogue.keys.values()}
            typed = {name: shown["default"] for name, shown in made["properties"].items()}
            assert not [error.message for each in (defaults, typed) for error in Draft202012Validator(made).iter_errors(each)]
    assert written > CATALOGUES, "most are taken"
    assert compiled(folder) == []
    if cdk8s_cli.missing():
        pytest.skip("Python compiles, and TypeScript was not tried: `make prose` brings tsc")


@pytest.mark.parametrize(
    ("pattern", "shared"),
    [
        *((pattern, True) for pattern in ("a+?b*", r"[\s\S]*", r"[a'/\\`${}a]*", "a{2,3}?x", r"\{x\}", r"(?:a|b)(?=c)(?<!d)", r"[\w.\-]+", "(a)?", r"\u00e9")),
        *((pattern, False) for pattern in ("a++", "(?P<n>a)", r"a\Z", r"\_", "{a}", "a]", "(?>a)", r"\-", "a{,3}", r"[\_]")),
    ],
)
def test_a_pattern_that_javascript_does_not_read_is_refused(pattern: str, shared: bool) -> None:
    read = subprocess.run([str(NODE), "-e", "new RegExp(process.argv[1], 'u')", pattern], capture_output=True, check=False)
    assert (read.returncode == 0) is shared
    section = Section("a", [Key("A", values.Text(pattern, "a"), "a", "A.", "a")])
    if shared:
        assert bindings.render("typescript", [section])
    else:
        with pytest.raises(InvalidOption, match="is a pattern that JavaScript does not read as Python does"):
            bindings.render("typescript", [section])


def compiled(folder: Path) -> list[str]:
    """What the compilers say."""
    python = [sys.executable, "-m", "mypy", "--strict", "--config-file", "", "--no-error-summary", "--cache-dir", str(folder / "cache")]
    commands = [[*python, *sorted(path.name for path in folder.glob("*.py"))]]
    if not cdk8s_cli.missing():
        commands.append([str(NODE), str(TSC), *STRICT, "--noEmit", *sorted(path.name for path in folder.glob("*.ts"))])
    runs = [subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False) for command in commands]
    return [f"exit code {done.returncode}: {done.stdout}{done.stderr}" for done in runs if done.returncode or done.stdout]
