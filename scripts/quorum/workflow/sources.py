"""Which library modules a script runs, so that a rule can declare them as inputs and rerun when one of them changes."""

from __future__ import annotations

import re
from collections import defaultdict
from functools import cache
from pathlib import Path

PACKAGE = "quorum"
UNTRACKED = ("storage/log", "workflow/jobs", "models/folder.py", "storage/files.py")
"""The parts of it that cannot change a result: logs and locks, checks that only accept or refuse a
model folder, and atomic writes."""

# Every start of Snakemake reads the whole library; parsing it as Python takes ten times as long, and finds the same.
_MODULE = rf"({PACKAGE}(?:\.[\w.]+)?)"
_IMPORT = re.compile(rf"^[ \t]*(?:from {_MODULE} import (\([^)]*\)|.*)|import {_MODULE}\b)", re.MULTILINE)


def modules_of(script: str | Path, *by_name: str | Path, library: Path) -> list[str]:
    """Files of the library that `script` imports, directly or through each other, sorted; a package counts by its
    `__init__`, UNTRACKED ones not at all. Modules that are imported by a name made at run time are not seen: `by_name`
    gives their files, which count with all that they import. library: the folder that has the library."""
    script, found = Path(script), {Path(path) for path in by_name}
    # Python runs the packages on the way, too.
    found |= {
        package / "__init__.py"
        for path in found
        for package in path.parents
        if package.is_relative_to(library / PACKAGE)
    }
    waiting = [script, *found]
    while waiting:
        new = _tracked_imports_of(waiting.pop(), library) - found
        found |= new
        waiting += new
    return sorted(map(str, found))


def is_reader(module: str) -> bool:
    """Whether a file of `modules_of` is one of the readers of users' files."""
    return f"{PACKAGE}/inputs/readers/" in Path(module).as_posix()


@cache
def _tracked_imports_of(path: Path, root: Path) -> frozenset[Path]:
    return imports_of(path, root) - _list_untracked(root)


@cache
def _list_untracked(root: Path) -> frozenset[Path]:
    parts = [root / PACKAGE / part for part in UNTRACKED]
    return frozenset([*parts, *(path for part in parts for path in part.rglob("*.py"))])


@cache
def imports_of(path: Path, root: Path) -> frozenset[Path]:
    """Files of the library (in the folder `root`) that one file imports itself, the packages on the way among them."""
    known, found = _library(root), set()
    for module, names, alone in _IMPORT.findall(path.read_text(encoding="utf-8")):
        for name in [alone or module, *(f"{module}.{name}" for name in re.findall(r"\w+", names))]:
            while name:  # the packages on the way, too
                found |= known.get(name, set())
                name = name.rpartition(".")[0]
    return frozenset(found)


@cache
def _library(root: Path) -> dict[str, set[Path]]:
    """The files of every module by the name that it is imported by."""
    found: dict[str, set[Path]] = defaultdict(set)
    for path in (root / PACKAGE).rglob("*.py"):
        parts = path.relative_to(root).with_suffix("").parts
        found[".".join(parts[:-1] if path.stem == "__init__" else parts)].add(path)
    return dict(found)
