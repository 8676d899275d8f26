"""Every engine's archives: current, complete, and made of what an image must bring: Python 3.9 and its standard library."""

from __future__ import annotations

import ast
import io
import re
import subprocess
import sys
import tokenize
import zipfile
from pathlib import Path

from sos_constructs.kube.agent_code import AgentCode

import pytest

from tests.programs import python39
from tools.agent_code import DATE, ENGINES, SOURCES, codes, files, folder, packed, source_of, unpacked, without_comments

CODES = {f"{folder(code).name}/files/{code.archive}": code for code in codes()}
EACH = pytest.mark.parametrize("code", CODES.values(), ids=CODES)


def module(path: str) -> str:
    return path.removesuffix(".py").removesuffix("/__init__").replace("/", ".")


SOURCE = {f"{folder(code).name}/{path}": source_of(code, module(path)) for code in codes() for path in unpacked(code.data)}
"""Every file that travels, by engine and path."""

BROUGHT = {
    "azure_blob.py": ("azure", "barman"),
    "buffered_restore.py": ("barman",),
    "database.py": ("psycopg2",),
    "gcs.py": ("barman", "google", "requests"),
    "s3.py": ("barman", "boto3", "botocore"),
    "store.py": ("barman",),
    "volume_provider.py": ("barman",),
}
"""What the image of backups has beside Python; imported where it is used."""


@EACH
def test_the_archives_are_made_from_these_sources(code: AgentCode):
    assert unpacked(code.data) == files(code), "run: make generate"


def test_each_engine_has_the_archives_that_it_declares():
    assert CODES.keys() == {"/".join(path.parts[-3:]) for path in ENGINES.rglob("files/*.zip")}


@EACH
def test_the_same_sources_give_the_same_archive(code: AgentCode):
    texts = files(code)
    assert packed(texts) == packed(dict(texts))
    assert list(texts) == sorted(texts)
    with zipfile.ZipFile(io.BytesIO(packed(texts))) as archive:
        assert {entry.date_time for entry in archive.infolist()} == {DATE}


def test_every_file_travels():
    every = {*(SOURCES / "runtime").rglob("*.py")}.union(*((folder(code) / "agent").rglob("*.py") for code in codes()))
    assert {*SOURCE.values()} == every


@EACH
def test_what_is_started_finds_what_it_imports(code: AgentCode, tmp_path: Path):
    """With nothing else of the library in reach, and with the oldest Python that an image may have."""
    for path, text in files(code).items():
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text(text)
    program = f"import sys, importlib; sys.path.insert(0, {str(tmp_path)!r}); [importlib.import_module(name) for name in {list(code.starts)!r}]"
    for python in filter(None, (sys.executable, python39())):
        done = subprocess.run([python, "-I", "-S", "-X", "dev", "-W", "error", "-c", program], capture_output=True, text=True, check=False)
        assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.parametrize("path", SOURCE.values(), ids=SOURCE)
def test_only_the_standard_library_and_the_grammar_of_python_3_9(path: Path):
    text = path.read_text("utf-8")
    for node in ast.walk(ast.parse(text, feature_version=(3, 9))):
        if isinstance(node, ast.Import):
            assert {alias.name.partition(".")[0] for alias in node.names} <= {*sys.stdlib_module_names, *BROUGHT.get(path.name, ())}
        if isinstance(node, ast.ImportFrom) and not node.level:
            assert (node.module or "").partition(".")[0] in {*sys.stdlib_module_names, "sos_constructs", *BROUGHT.get(path.name, ())}
    assert re.search(r"^from __future__ import annotations$", text, re.MULTILINE) or path.name == "__init__.py"


def statements(text: str) -> list[str]:
    """All of a program with their lines, but docstrings and what stands in for one."""

    class Bare(ast.NodeTransformer):
        def visit_Expr(self, node: ast.Expr) -> ast.Expr | None:
            return None if isinstance(node.value, ast.Constant) else node

        def visit_Pass(self, node: ast.Pass) -> None:
            return None

    return ast.dump(Bare().visit(ast.parse(text)), include_attributes=True, indent=1).splitlines()


@pytest.mark.parametrize("path", SOURCE.values(), ids=SOURCE)
def test_only_comments_and_docstrings_stay_behind(path: Path):
    source = path.read_text("utf-8")
    travels = without_comments(source)
    end = re.compile(r"\bend_(lineno|col_offset)=\d+")  # of a block that ended in a docstring
    assert [end.sub("", line) for line in statements(travels)] == [end.sub("", line) for line in statements(source)]
    assert not [token for token in tokenize.generate_tokens(io.StringIO(travels).readline) if token.type == tokenize.COMMENT]
    assert travels.count("\n") == source.count("\n")


def test_a_string_that_looks_like_a_comment_stays():
    source = 'def f() -> str:\n    """Doc."""  # why\n    return """# no\n  comment"""  # ours\n\n\nclass Bare(Exception):\n    """Doc,\n\n    longer."""\n'
    assert without_comments(source) == 'def f() -> str:\n\n    return """# no\n  comment"""\n\n\nclass Bare(Exception):\n    pass\n\n\n'
