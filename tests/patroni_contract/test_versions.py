"""The table of versions in the reference is what the tests run."""

from __future__ import annotations

import re

from sos_constructs.engines.postgres.images import OFFICIAL

from tests.patroni_contract.conftest import Members
from tests.patroni_contract.versions import INSTALLED, VERSIONS
from tests.postgres_live.servers import MAJOR
from tests.programs import ROOT


def pinned() -> dict[str, str]:
    """The exact version for each parameter."""
    files = {version: "test.txt" if version == INSTALLED else f"patroni-{version}.txt" for version in VERSIONS}
    found = {version: re.search(r"^patroni==([0-9.]+)", (ROOT / "requirements" / name).read_text(), re.MULTILINE) for version, name in files.items()}
    return {version: match[1] for version, match in found.items() if match}


def test_the_table_names_each():
    page = (ROOT / "docs" / "reference" / "ha-postgres.md").read_text(encoding="utf-8")
    rows = re.findall(r"^\| ((?:Patroni|PostgreSQL) [0-9.]+) \|", page, re.MULTILINE)
    assert rows == [*(f"Patroni {version}" for version in pinned().values()), f"PostgreSQL {MAJOR}"]


def test_the_official_image_has_the_newest():
    assert OFFICIAL.image.endswith(f"-{pinned()[INSTALLED]}")
    assert f"'patroni=={pinned()[INSTALLED]}'" in (ROOT / "images" / "postgres" / "Containerfile").read_text()


def test_each_runs_as_what_it_is(version: str, members: Members):
    assert members.join("postgres-0").do("version") == pinned()[version]
