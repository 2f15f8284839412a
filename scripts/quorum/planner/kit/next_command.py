"""The command that follows `quorum check`, in a form that can be pasted into a shell."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Mapping, Sequence
from itertools import count, pairwise
from pathlib import Path
from typing import Any

import yaml

from quorum.campaign.limits import SHARE, STEREOTYPE

_DEFAULT_COLUMNS = {"text": "text", "agent": "agent", "sheet": "", "header_row": 0}


def check_again(file: Path, columns: Mapping[str, Any], goal: str | None = None) -> list[str]:
    """Return the arguments of the command that checks the file again."""
    flags = [] if goal is None or goal == _read_folder().get("goal", STEREOTYPE) else ["--goal", goal]
    return ["quorum", "check", _as_argument(file), *_column_flags(columns), *flags]


def score(file: Path, columns: Mapping[str, Any]) -> list[str]:
    """Return the arguments of the command that scores the file, which takes no contributors."""
    return ["quorum", "score", _as_argument(file), *_column_flags({**columns, "agent": "agent"})]


def start_study(file: Path, columns: Mapping[str, Any]) -> list[str]:
    """Return the arguments of the command that creates a study of the file, or runs it if this folder is that study."""
    if _is_study_of(file, columns):
        return ["quorum", "quick"]
    stem = re.sub(r"\W+", "-", file.name.split(".")[0])[:20].strip("-") or "study"
    names = (f"{stem}-{number}" if number > 1 else stem for number in count(1))
    folder = next(name for name in names if not os.path.lexists(name))
    return ["quorum", "new", folder, "--from", _as_argument(file), *_column_flags(columns), "--goal", SHARE]


def join(arguments: Sequence[str]) -> str:
    """Return the quoted command on one line."""
    return " ".join(map(_quote, arguments))


def format_command(label: str, arguments: Sequence[str], width: int) -> list[str]:
    """Return the label and the quoted command. A long command continues on the next line after a backslash."""
    parts: list[str] = []
    for previous, argument in pairwise(["", *arguments]):
        # A flag stays on the line of its value.
        parts.append(f"{parts.pop()} {_quote(argument)}" if previous.startswith("--") else _quote(argument))
    lines = [label]
    for number, part in enumerate(parts, start=1):
        if len(f"{lines[-1]} {part}") > (width if number == len(parts) else width - len(" \\")):
            lines[-1] += " \\"
            lines.append(" ")
        lines[-1] += f" {part}"
    return lines


def _column_flags(columns: Mapping[str, Any]) -> list[str]:
    named = [
        key
        for key, default in (_DEFAULT_COLUMNS | {"request": "", "answer": ""}).items()
        if columns.get(key, default) != default
    ]
    return [argument for key in named for argument in (f"--{key.replace('_', '-')}", str(columns[key]))]


def _is_study_of(file: Path, columns: Mapping[str, Any]) -> bool:
    """Whether the folder's config.yaml reads this file in the way in which it was checked."""
    try:
        collective = _read_folder()["collective"]
        configured = _DEFAULT_COLUMNS | collective.get("pool_columns", {})
        is_read_alike = all(configured.get(key) == value for key, value in columns.items() if value)
        return is_read_alike and file.samefile(collective["pool_file"])
    except (OSError, LookupError, TypeError, AttributeError):
        return False


def _read_folder() -> Mapping[str, Any]:
    try:
        config = yaml.safe_load(Path("config.yaml").read_bytes())
    except (OSError, yaml.YAMLError):
        return {}
    return config if isinstance(config, Mapping) else {}


def _as_argument(file: Path) -> str:
    return f"./{file}" if str(file).startswith("-") else str(file)


def _quote(argument: str) -> str:
    if argument.isprintable():
        return shlex.quote(argument)
    # A form's heading can have a line break. No control character may reach the terminal.
    parts = (
        char if char.isprintable() and char not in "'\\" else "".join(f"\\x{byte:02x}" for byte in os.fsencode(char))
        for char in argument
    )
    return f"$'{''.join(parts)}'"
