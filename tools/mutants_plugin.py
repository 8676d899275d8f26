"""The plugin of pytest for ``make mutants``: it runs steps in the order given, and ends at the first test that fails.

pytest would import every file before it runs one. That takes longer than most faults live.
"""

from __future__ import annotations

import json
import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path

import pytest

WRITE = "write"
"""The step that writes dist/ and the snapshots anew, as people do with ``make generate``. It compares nothing, and fails only if nothing can be written."""
WRITERS = [f"tests/engines/{name}.py" for name in ("postgres/test_construct", "postgres/test_grant", "redis/test_construct")]
"""The files with the snapshots of engines."""


def pytest_addoption(parser: pytest.Parser) -> None:
    """Two options."""
    parser.addoption("--step", action="append", help=f"a file, a test, or `{WRITE}`")
    parser.addoption("--outcome", type=Path, help="where the failed test and the seconds of each step are written, as JSON")


def pytest_configure(config: pytest.Config) -> None:
    """Take over collecting and running."""
    config.pluginmanager.register(Steps())


class Steps:
    """The hooks of one run."""

    def __init__(self) -> None:
        self.failed: list[str] = []
        self.folders: dict[Path, pytest.CollectReport] = {}

    def pytest_collection(self) -> bool:
        return True

    def pytest_make_collect_report(self, collector: pytest.Collector) -> pytest.CollectReport | None:
        """A folder is collected once: the fixtures of its conftest.py belong to the first node that pytest makes of it."""
        if not isinstance(collector, pytest.Directory):
            return None
        if collector.path not in self.folders:
            others = collector.config.pluginmanager.subset_hook_caller("pytest_make_collect_report", [self])
            self.folders[collector.path] = others(collector=collector)
        return self.folders[collector.path]

    def pytest_collectreport(self, report: pytest.CollectReport | pytest.TestReport) -> None:
        if report.failed:
            self.failed.append(report.nodeid)

    pytest_runtest_logreport = pytest_collectreport

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        seconds = {}
        for step in session.config.option.step:
            began = time.monotonic()
            self._run(session, WRITERS if step == WRITE else [step], snapshots=step == WRITE)
            if step == WRITE and (self.failed or subprocess.run([sys.executable, "-m", "tools.synth"], check=False).returncode):
                self.failed = [WRITE]
            seconds[step] = time.monotonic() - began
            if self.failed:
                break
        session.config.option.outcome.write_text(json.dumps({"failed": self.failed[:1], "seconds": seconds}), "utf-8")
        return True

    def _run(self, session: pytest.Session, paths: Sequence[str], *, snapshots: bool) -> None:
        """A test with a snapshot runs only to write it, and never compares."""
        session.config.option.update_golden = False  # with it, tests/conftest.py hides files
        session.perform_collect(paths)
        session.config.option.update_golden = snapshots
        items = [item for item in session.items if ("golden" in getattr(item, "fixturenames", ())) == snapshots]
        for number, item in enumerate(items, 1):
            if not self.failed:
                item.ihook.pytest_runtest_protocol(item=item, nextitem=items[number] if number < len(items) else None)
