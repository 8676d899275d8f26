"""Manifests are read as the real kubectl reads them: the same objects with the same values, and what it refuses is refused."""

from __future__ import annotations

import itertools
import json
from collections.abc import Callable
from typing import Any

from sos_constructs.manifests import NotManifestsError, decode, documents, objects

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from tests.generated import examples
from tests.manifests import kubectl
from tests.manifests.fragments import CONTEXTS, FILES, head, in_contexts, scalars
from tests.review.server.samples import samples

pytestmark = pytest.mark.skipif(kubectl.KUBECTL is None, reason=kubectl.MISSING)


def ours(data: bytes) -> kubectl.Read:
    found: list[Any] = []
    try:
        for document in documents(decode(data)):
            found.extend(map(kubectl.without_annotations, objects(document)))
    except (NotManifestsError, KeyError, AttributeError, TypeError):  # the last three: no metadata
        return found, False
    return found, True


def named(name: str, given: str | bytes) -> bytes:
    data = given if isinstance(given, bytes) else given.encode()
    for encoding in ("ascii", "utf-16-le", "utf-16-be"):
        data = data.replace("NAME".encode(encoding), name.encode(encoding))
    return data


def compare(files: dict[str, bytes]) -> tuple[dict[str, Any], set[str]]:
    """Files that kubectl accepts and that are read in another way, with both ways; and files that only kubectl refuses."""
    theirs = kubectl.read(files)
    wrong, laxer = {}, set()
    for name, data in files.items():
        (own, own_read), (other, other_read) = ours(data), theirs[name]
        if not other_read or (own and not other):  # of some refusals kubectl does not name the file
            laxer |= {name} if own_read else set()
        elif own != other or (own and not own_read):
            wrong[name] = data, own, other
    return wrong, laxer


#: Only kubectl refuses these, those of JSON only before 1.34. The list without apiVersion is refused later.
LAXER = {"json-escapes-as-yaml", "list-nested", "list-typed-half"} | {
    *("json-flow-yaml", "json-then-comment", "json-then-yaml", "json-leading-zero", "json-hex", "json-plus", "json-nan", "json-infinity", "json-words"),
    *("json-trailing-comma", "json-single-quotes", "json-raw-tab", "json-raw-newline", "json-no-break-space", "json-separators", "json-separators-three"),
}


def test_scalars_in_every_place():
    files = {name: (head(name) + text).encode() for name, text in in_contexts()}
    wrong, _ = compare(files)
    assert not wrong


def test_colons_and_tags_before_commas_and_brackets():
    """There go-yaml's grammar is older than PyYAML's."""
    words = ["x:", "ä::", "x :", "!x", "!", "!!str", "!x[0]", "!!,", "'x:,'", "&a x:", "\U000f0000:", '"\\U000f0000"', "z"]
    places = "[{}, {}]", "[{},{} ]", "{{k: {}, {}}}", "{} {}"
    texts = [place.format(*pair) for place in places for pair in itertools.product(words, repeat=2)]
    wrong, _ = compare({f"f-{i}": f"{head(f'f-{i}')}data: {text}\n".encode() for i, text in enumerate(texts)})
    assert not wrong


def test_files():
    wrong, laxer = compare({name: named(name, given) for name, given in FILES.items()})
    assert not wrong
    assert laxer <= LAXER


RISKY = "yYnNtTfFoO01789_+-.eExXb:#'\"[]{}!&*<>=~ \t|,?%@ab/\\"
WORDS = st.text(RISKY, min_size=1, max_size=6) | st.sampled_from(scalars())
LINES = st.builds("\n".join, st.lists(st.builds(lambda blanks, word: " " * blanks + word, st.integers(0, 4), WORDS), max_size=2))
TEXTS = st.builds(lambda context, word, more: context.format(word + more), st.sampled_from(list(CONTEXTS.values())), WORDS, st.just("") | LINES)


@examples(12, deadline=None)
@given(st.lists(TEXTS, min_size=40, max_size=60))
def test_generated_texts(texts: list[str]):
    files = {f"f-{i}": (head(f"f-{i}") + text).encode() for i, text in enumerate(texts)}
    wrong, _ = compare(files)
    assert not wrong


LEAVES = st.none() | st.booleans() | st.integers(-(2**65), 2**65) | st.floats(allow_nan=False, allow_infinity=False) | st.text(max_size=12) | WORDS
VALUES = st.recursive(LEAVES, lambda inner: st.lists(inner, max_size=4) | st.dictionaries(st.text(max_size=6) | WORDS, inner, max_size=4), max_leaves=12)
DUMPS: tuple[Callable[[Any], str], ...] = (
    json.dumps,
    lambda value: json.dumps(value, indent=2, ensure_ascii=False),
    yaml.safe_dump,
    lambda value: yaml.safe_dump(value, default_flow_style=True, allow_unicode=True),
    lambda value: yaml.safe_dump(value, default_style="|", width=20),
    lambda value: yaml.safe_dump(value, default_style='"', explicit_start=True, explicit_end=True),
)


def test_every_built_in_kind_in_every_style():
    files = {}
    for kind, sample in samples().items():
        for number, dump in enumerate(DUMPS):
            name = f"{kind.replace('.', '-').lower()}-{number}"
            files[name] = dump({**sample, "metadata": {**sample["metadata"], "name": name}}).encode()
    assert len(files) >= 300
    wrong, laxer = compare(files)
    assert not wrong
    assert {name for name in laxer if not name.endswith("-3")} == set(), "only YAML that begins with a brace is refused, by kubectl before 1.34"


@examples(12, deadline=None)
@given(st.lists(st.tuples(VALUES, st.sampled_from(DUMPS)), min_size=20, max_size=40))
def test_generated_objects(given: list[tuple[Any, Any]]):
    files = {}
    for i, (value, dump) in enumerate(given):
        files[f"f-{i}"] = dump({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": f"f-{i}"}, "data": value}).encode("utf-8", "replace")
    wrong, _ = compare(files)
    assert not wrong
