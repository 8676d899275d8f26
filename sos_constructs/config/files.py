"""Layer files: flat keys in YAML or TOML.

Every scalar of YAML stays the text that was written, and the catalogue decides what it means. Readers that guess types take ``010`` for 8 and
``1:30`` for 90. What is not flat, or stands there twice, is an error with its line.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Mapping
from itertools import takewhile
from pathlib import Path

from sos_constructs.core.errors import InvalidOption

from attrs import frozen

_NULL = ("", "~", "null", "Null", "NULL")
_NO_TEXT = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]")
"""What a flat file does not hold: control characters, and what some readers take for a line break or a byte order mark."""
_TOML_KEY = re.compile(r"""\s*["']?([A-Za-z0-9_-]+)["']?\s*=""")
_FOR_EDITORS = re.compile(r"yaml-language-server:|:schema |vim?:|-\*-|SPDX-|Copyright\b")


@frozen(eq=False, kw_only=True)
class LayerFile:
    """What stands in a layer file.

    :param values: key → text as written, or list of it; from TOML typed.
    :param lines: key → line, where it is known.
    :param errors: line → what is wrong with it; of the values, those of the lines that are right.
    :param comment: what the comment at the head of the file says: why its values are what they are.
    """

    values: dict[str, object]
    lines: dict[str, int]
    errors: dict[int, str]
    comment: str

    def origins(self, path: Path) -> dict[str, str]:
        """Key → where it is set: ``site.yaml:3``."""
        return {key: f"{path}:{self.lines[key]}" if key in self.lines else str(path) for key in self.values}


def scan(path: Path) -> LayerFile:
    """What stands in a layer file, right or wrong. ``-`` is YAML on standard input.

    :raises InvalidOption: for a file that does not exist, is not UTF-8, is neither ``.yaml``, ``.yml`` nor ``.toml``, or is not TOML.
    """
    scanners = {".yaml": _scan_yaml, ".yml": _scan_yaml, ".toml": _scan_toml}
    piped = path == Path("-")
    suffix = ".yaml" if piped else path.suffix
    if suffix not in scanners:
        raise InvalidOption("path", str(path), f"must end with one of {', '.join(scanners)}")
    try:
        text = _standard_input() if piped else path.read_text(encoding="utf-8-sig")
    except OSError as error:
        raise InvalidOption("path", str(path), f"cannot be read: {error.strerror}") from None
    except UnicodeDecodeError:
        raise InvalidOption("path", str(path), "is not UTF-8 text") from None
    return scanners[suffix](path, text)


def read_file(path: Path) -> LayerFile:
    """:func:`scan`, for a file that must be right.

    :raises InvalidOption: as there, and naming all lines that are wrong at once.
    """
    file = scan(path)
    if file.errors:
        raise InvalidOption(
            "path", str(path), "is not a layer file:\n  " + "\n  ".join(f"line {number}: {file.errors[number]}" for number in sorted(file.errors))
        )
    return file


def _standard_input() -> str:
    if sys.stdin.closed:
        raise InvalidOption("path", "-", "can be given once only: standard input has been read already")
    with sys.stdin:
        return sys.stdin.buffer.read().decode("utf-8-sig")


def _scan_yaml(_: Path, text: str) -> LayerFile:
    import yaml

    file = LayerFile(values={}, lines={}, errors={}, comment=_comment(text))
    for number, line in enumerate(text.split("\n"), start=1):
        if found := _NO_TEXT.search(line):
            file.errors[number] = f"contains U+{ord(found[0]):04X} in column {found.start() + 1}, which readers of YAML refuse or take for a line break"
    if file.errors:
        return file
    try:
        root = yaml.compose(text, Loader=yaml.BaseLoader)
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        file.errors[mark.line + 1 if mark else 1] = f"is not YAML: {error.problem}"
        return file
    except RecursionError:
        file.errors[1] = "is nested too deep to be read; layer files are flat"
        return file
    if root is not None and not isinstance(root, yaml.MappingNode):
        file.errors[root.start_mark.line + 1] = "is not 'KEY: value'; layer files are flat"
        return file
    for name, node in root.value if root else ():
        number, key = name.start_mark.line + 1, str(name.value)
        if key in file.lines:
            file.errors[number] = f"{key} is set on line {file.lines[key]} already; leave one out"
            continue
        file.lines[key] = number
        items = node.value if isinstance(node, yaml.SequenceNode) else [node]
        if not all(isinstance(each, yaml.ScalarNode) for each in (name, *items)):
            file.errors[number] = f"{key} is neither a value nor a list of values; layer files are flat"
        elif any(each.style is None and each.value in _NULL for each in items):
            file.errors[number] = f"{key} has no value; write one, or leave the key out"
        else:
            values = [each.value for each in items]
            file.values[key] = values if isinstance(node, yaml.SequenceNode) else values[0]
    return file


def _comment(text: str) -> str:
    """The comment at the head, but for what it tells an editor."""
    head = takewhile(lambda line: line.startswith("#") or line.rstrip() == "---", text.splitlines())
    words = (line.lstrip("#").strip() for line in head if line.startswith("#"))
    return " ".join(line for line in words if line and not _FOR_EDITORS.match(line))


def _scan_toml(path: Path, text: str) -> LayerFile:
    import tomllib

    try:
        values: dict[str, object] = tomllib.loads(text)
    except tomllib.TOMLDecodeError as error:
        raise InvalidOption("path", str(path), f"is not TOML: {error}") from None
    if tables := [key for key, value in values.items() if isinstance(value, Mapping)]:
        raise InvalidOption("path", str(path), f"has tables ({', '.join(tables)}); layer files are flat: write every key at the top level")
    # Readers of TOML tell no lines. A flat file sets a key once, at the beginning of a line.
    found = {match[1]: number for number, line in enumerate(text.splitlines(), start=1) if (match := _TOML_KEY.match(line))}
    return LayerFile(values=values, lines={key: found[key] for key in values if key in found}, errors={}, comment=_comment(text))
