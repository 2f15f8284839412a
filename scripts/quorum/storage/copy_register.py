"""The list of a working folder's copies of campaign rows, each with the user's file or folder that it came from."""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from quorum.storage import files

FILE = Path(".quorum", "copies.json")
CAMPAIGNS = Path(".quorum", "campaigns")


@dataclass
class Copy:
    """source: "" for rows from memory. stamp: the source's when it was read. ids: the copied rows' hashes, by file."""

    source: str
    columns: dict[str, Any]
    stamp: str
    ids: dict[str, list[str]]
    is_export: bool = False

    def collect_ids(self) -> set[str]:
        """Return the hashes of all its rows."""
        return set().union(*self.ids.values())


@dataclass
class Register:
    """copies: by their paths. withdrawn: the hashes of scored or exported rows that have left their source."""

    copies: dict[str, Copy] = field(default_factory=dict)
    withdrawn: list[str] = field(default_factory=list)


def read(home: Path) -> Register:
    """Return a working folder's register. A damaged one is empty, so that its campaigns count as leftovers."""
    with suppress(OSError, ValueError, TypeError, KeyError, AttributeError):
        stored = json.loads((home / FILE).read_bytes())
        return Register({path: Copy(**copy) for path, copy in stored["copies"].items()}, list(stored["withdrawn"]))
    return Register()


@contextmanager
def editing(home: Path) -> Iterator[Register]:
    """Yield the register while no other command can change it, and store it afterwards."""
    with files.locked(home / FILE):
        register = read(home)
        yield register
        files.write_text(home / FILE, json.dumps(asdict(register)))


def stamp(source: Path) -> str:
    """Return a hash that changes whenever a file, or a file in a folder, is added, changed or deleted."""
    paths = [source]
    for parent, folders, names in os.walk(source):
        folders[:] = sorted(name for name in folders if not name.startswith("."))  # No reader enters these.
        paths += (Path(parent, name) for name in sorted(names))
    states = []
    for path in paths:
        with suppress(OSError):
            status = path.stat()
            states.append((os.path.relpath(path, source), status.st_size, status.st_mtime_ns))
    return hashlib.sha256(repr(states).encode(errors="replace")).hexdigest()[:16]


def spell(path: Path, home: Path) -> str:
    """Return a path from the working folder if it is in there, so that the folder can move, and else from the root."""
    absolute, base = Path(os.path.abspath(path)), os.path.abspath(home)
    return str(absolute.relative_to(base) if absolute.is_relative_to(base) else absolute)
