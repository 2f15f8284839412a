"""SQLite files that many processes write: opened safely, and never overwritten when they are damaged."""

from __future__ import annotations

import glob
import os
import re
import sqlite3
import stat
import time
from collections.abc import Callable, Mapping
from contextlib import closing
from datetime import UTC, datetime
from itertools import chain, count
from pathlib import Path
from types import MappingProxyType

from quorum.storage.files import atomically
from quorum.storage.log import logbook

# For another process to finish its write; each takes milliseconds.
PATIENCE = 60.0
_MAGIC, _PAGE = b"SQLite format 3\0", 4096
_DAMAGE = {sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB}
_LOCKED = {sqlite3.SQLITE_BUSY, sqlite3.SQLITE_LOCKED}
RECOVER = "To recover its undamaged responses, run: quorum run recover_answers"


class StorageError(RuntimeError):
    """A file that cannot be used; the message names it and says what to do."""


def open_database(
    path: Path,
    schema: str,
    version: int,
    *,
    durable: bool,
    remedy: str = RECOVER,
    upgrades: Mapping[int, Callable[[sqlite3.Connection], None]] = MappingProxyType({}),
) -> sqlite3.Connection:
    """The SQLite file at `path` in WAL mode, made with `schema` where it is new; one statement is one transaction.

    durable: whether a commit survives a loss of power too; it always survives the end of the process.
    remedy: what to do about a damaged file, before it is moved away. upgrades: what brings a file of an earlier version
    to this one, after a copy of it was made.

    Raises StorageError: a damaged file, which is renamed first; a file that was set aside so before and still lies
    there; a file of another version or program, which is left as it is; a folder that cannot be written.
    """
    if path.exists() and not _is_ours(path, schema):
        raise StorageError(
            f"{path}: exists, but is not a Quorum cache file; it was left unchanged. Set endpoint.cache_file to "
            "another file, or move this one away"
        )
    aside = set_aside(path)
    if aside and not path.exists():
        raise StorageError(_set_aside_words(path, aside[-1], "was found damaged by an earlier run", remedy))
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        connection = sqlite3.connect(path, timeout=PATIENCE, isolation_level=None)
        try:
            _in_turn(connection, "PRAGMA journal_mode = WAL")
            connection.execute(f"PRAGMA synchronous = {'FULL' if durable else 'NORMAL'}")
            found = connection.execute("PRAGMA quick_check(1)").fetchone()[0]
            if found != "ok":
                damage = sqlite3.DatabaseError(" ".join(found.split()))
                damage.sqlite_errorcode = sqlite3.SQLITE_CORRUPT
                raise damage
            _in_turn(connection, "BEGIN IMMEDIATE")
            tables = connection.execute("SELECT count(*) FROM sqlite_master").fetchone()[0]
            there = connection.execute("PRAGMA user_version").fetchone()[0]
            if not tables:
                for statement in filter(str.strip, schema.split(";")):
                    connection.execute(statement)
                connection.execute(f"PRAGMA user_version = {version}")
            elif there in upgrades:
                copy = _copied(path, there)
                logbook.warn(
                    f"{path}: is in an earlier format and is being upgraded. A backup of the original is in {copy}"
                )
                upgrades[there](connection)
                connection.execute(f"PRAGMA user_version = {version}")
            elif there != version:
                raise StorageError(
                    f"{path}: has format version {there}, but this Quorum needs {version}; set endpoint.cache_file to "
                    "another file"
                )
            connection.execute("COMMIT")
        except BaseException:
            connection.close()
            raise
    except (OSError, sqlite3.Error) as error:
        raise failure(path, error, remedy) from error
    return connection


def _copied(path: Path, version: int) -> Path:
    """A whole copy of a file of answers that is about to be changed, under a new name beside it."""
    names = (
        path.with_name(f"{path.name}.version{version}{again}") for again in chain([""], (f"-{k}" for k in count(2)))
    )
    copy = next(name for name in names if not name.exists())

    def write(temporary: Path) -> None:
        with closing(sqlite3.connect(path)) as source, closing(sqlite3.connect(temporary)) as target:
            source.backup(target)

    atomically(copy, write, private=not stat.S_IMODE(path.stat().st_mode) & 0o077)
    return copy


def set_aside(path: Path) -> list[Path]:
    """The damaged files that once lay at `path`, oldest first."""
    return sorted(path.parent.glob(f"{glob.escape(path.name)}.damaged-*Z"))


def failure(path: Path, error: OSError | sqlite3.Error, remedy: str = RECOVER) -> StorageError:
    """What to say when the file at `path` could not be used; sets it aside if it is damaged."""
    if _code(error) not in _DAMAGE:
        return StorageError(
            f"{path}: cannot be used ({error}); check that the disk is not full and the folder is writable"
        )
    aside = path.with_name(f"{path.name}.damaged-{datetime.now(UTC):%Y%m%dT%H%M%S%fZ}")
    for suffix in ("", "-wal", "-shm"):
        part = Path(f"{path}{suffix}")
        if part.exists():
            os.rename(part, f"{aside}{suffix}")
    return StorageError(_set_aside_words(path, aside, f"is damaged ({error})", remedy))


def _set_aside_words(path: Path, aside: Path, what: str, remedy: str) -> str:
    return (
        f"{path}: {what}; it was moved to {aside}, unchanged. {remedy} To start with an empty file, move {aside.name} "
        "to another folder and run again"
    )


def _code(error: Exception) -> int | None:
    """SQLite's primary result code."""
    code = getattr(error, "sqlite_errorcode", None)
    return None if code is None else code & 0xFF


def _is_ours(path: Path, schema: str) -> bool:
    """Whether the file has the schema's first table, or none as yet; told by its first page, which is only read."""
    if not path.is_file():
        return False
    with path.open("rb") as file:
        page = file.read(_PAGE)
    made = re.findall(r"CREATE TABLE \w+", schema)[:1]
    is_new = path.stat().st_size <= _PAGE and b"CREATE " not in page
    return not page or (page.startswith(_MAGIC) and (is_new or all(words.encode() in page for words in made)))


def _in_turn(connection: sqlite3.Connection, statement: str) -> None:
    """Executes a statement that SQLite refuses at once, in place of waiting, while another process makes the file."""
    for attempt in range(int(PATIENCE * 20)):
        try:
            connection.execute(statement)
            return
        except sqlite3.OperationalError as error:
            if _code(error) not in _LOCKED or attempt == int(PATIENCE * 20) - 1:
                raise
            time.sleep(0.05)
