"""Every answer that was paid for, in one SQLite file that all jobs and runs share."""

from __future__ import annotations

import sqlite3
import zlib
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import astuple, dataclass, fields
from functools import partial
from pathlib import Path

from quorum.models.endpoint import answers as reading
from quorum.models.endpoint import storage
from quorum.models.endpoint.answers import Answer
from quorum.storage.formats import FORMATS

_VERSION = 6
_SCHEMA = """
CREATE TABLE answers (
    key BLOB NOT NULL UNIQUE,
    text TEXT NOT NULL,
    first TEXT NOT NULL,
    prompt_tokens INTEGER,
    completion_tokens INTEGER,
    fingerprint TEXT NOT NULL,
    answered_at REAL NOT NULL,
    request BLOB NOT NULL,
    response BLOB NOT NULL,
    unanswered TEXT NOT NULL DEFAULT '',
    model TEXT NOT NULL DEFAULT '',
    unusable TEXT NOT NULL DEFAULT '',
    made_by TEXT NOT NULL DEFAULT ''
);
CREATE TABLE imported (sha256 TEXT PRIMARY KEY)
"""
# The columns in the order of the fields of `Answer`, and with what is kept beside it.
_FIELDS = [field.name for field in fields(Answer)]
_ANSWER = ", ".join(_FIELDS)
_KEPT = f"key, request, response, answered_at, {_ANSWER}"
# Those that files of earlier versions may lack. unusable: why nothing is made of the answer; its key is then a longer
# one, which nobody asks for, so that another answer can come in its place. made_by: the commit that asked, if it is not
# of this format.
_ADDED = ("unanswered", "model", "unusable", "made_by")
_KEY_BYTES = 32
# Fewer than any SQLite allows in one statement.
_AT_ONCE = 500


@dataclass(frozen=True)
class Kept:
    """An answer with all that came with it. response: the whole body; answered_at: seconds since 1970, UTC."""

    key: bytes
    request: str
    response: str
    answer: Answer
    answered_at: float


class Cache:
    """The answers at `path`; every one is committed when it is stored, and one that is there is never replaced.

    A failed request is on record too, but is no answer: only a replay (`shows_failures`) finds it, and an answer that
    comes later takes its key. Every method raises storage.StorageError where the file cannot be used.
    """

    def __init__(self, path: str | Path, shows_failures: bool = False):
        self.path, self.shows_failures = Path(path), shows_failures
        self._connection = storage.open_database(self.path, _SCHEMA, _VERSION, durable=True, upgrades=_UPGRADES)

    def close(self) -> None:
        self._connection.close()

    def look_up(self, keys: Iterable[bytes]) -> dict[bytes, Answer]:
        """The answers that are there, by key."""
        found = {key: Answer(*values) for key, *values in self._rows(f"key, {_ANSWER}", keys)}
        return {key: own for key, own in found.items() if self.shows_failures or not reading.is_failure(own.unanswered)}

    def kept(self, keys: Iterable[bytes]) -> Iterator[Kept]:
        """The answers that are there with their requests and whole responses, in the order of their keys."""
        for key, request, response, answered_at, *values in self._rows(_KEPT, keys):
            try:
                asked, said = (zlib.decompress(part).decode() for part in (request, response))
            except (zlib.error, UnicodeDecodeError) as error:
                damage = sqlite3.DatabaseError(f"the stored response {key.hex()} is corrupt: {error}")
                damage.sqlite_errorcode = sqlite3.SQLITE_CORRUPT
                raise storage.failure(self.path, damage) from error
            yield Kept(key, asked, said, Answer(*values), answered_at)

    def earlier(self) -> dict[str, int]:
        """How many of the answers each earlier commit asked for."""
        return dict(self._execute("SELECT made_by, count(*) FROM answers WHERE made_by != '' GROUP BY made_by", []))

    def store(self, answers: Sequence[Kept], made_by: str = "") -> int:
        """Stores the answers in one transaction; returns how many were new. made_by: an earlier commit that asked."""
        rows = [
            (
                kept.key,
                zlib.compress(kept.request.encode()),
                zlib.compress(kept.response.encode(errors="replace")),
                kept.answered_at,
                *astuple(kept.answer),
                made_by,
            )
            for kept in answers
        ]
        try:
            self._connection.execute("BEGIN IMMEDIATE")
            with self._connection:
                self._set_failures_aside(kept.key for kept in answers if not reading.is_failure(kept.answer.unanswered))
                marks = ", ".join("?" * (5 + len(_FIELDS)))
                return self._connection.executemany(
                    f"INSERT OR IGNORE INTO answers ({_KEPT}, made_by) VALUES ({marks})", rows
                ).rowcount
        except sqlite3.Error as error:
            raise storage.failure(self.path, error) from error

    def has_imported(self, sha256: str) -> bool:
        """Whether the file with this hash has been imported."""
        return bool(self._execute("SELECT 1 FROM imported WHERE sha256 = ?", [sha256]))

    def note_import(self, sha256: str) -> None:
        """Remembers that the file with this hash has been imported."""
        self._execute("INSERT OR IGNORE INTO imported VALUES (?)", [sha256])

    def set_aside(self, keys: Iterable[bytes], why: str) -> None:
        """Keep these answers on record, but free their keys for other answers."""
        for row, key in list(self._rows("rowid, key", keys)):
            self._execute("UPDATE answers SET unusable = ?, key = ? WHERE rowid = ?", [why, key + row.to_bytes(8), row])

    def _set_failures_aside(self, keys: Iterable[bytes]) -> None:
        for key, why in list(self._rows("key, unanswered", keys)):
            if reading.is_failure(why):
                self.set_aside([key], why)

    def _rows(self, columns: str, keys: Iterable[bytes]) -> Iterator[tuple]:
        # In the order of the index, so that each of its pages is read once.
        ordered = sorted(set(keys))
        for start in range(0, len(ordered), _AT_ONCE):
            part = ordered[start : start + _AT_ONCE]
            marks = ", ".join("?" * len(part))
            yield from self._execute(f"SELECT {columns} FROM answers WHERE key IN ({marks}) ORDER BY key", part)

    def _execute(self, statement: str, values: Sequence[object]) -> list[tuple]:
        try:
            return self._connection.execute(statement, values).fetchall()
        except sqlite3.Error as error:
            raise storage.failure(self.path, error) from error


def _read_anew(connection: sqlite3.Connection, made_by: str, has_errors: bool) -> None:
    """Every kept response is read by today's rules.

    made_by: the commit that wrote files of the version. has_errors: whether it kept errors as answers: they are marked,
    to be asked for again. Else what cannot be read today stays as it was read, since it was paid for.
    """
    there = {column[1] for column in connection.execute("PRAGMA table_info(answers)")}
    for column in _ADDED:
        if column not in there:
            connection.execute(f"ALTER TABLE answers ADD COLUMN {column} TEXT NOT NULL DEFAULT ''")
    connection.execute("UPDATE answers SET made_by = ? WHERE made_by = ''", [made_by])
    for (row,) in connection.execute("SELECT rowid FROM answers").fetchall():
        kept = connection.execute("SELECT request, response, key FROM answers WHERE rowid = ?", [row]).fetchone()
        try:
            answer = reading.read_again(*(zlib.decompress(part).decode() for part in kept[:2]))
        except reading.MalformedError as error:
            if has_errors:
                key = kept[2][:_KEY_BYTES] + row.to_bytes(8)
                connection.execute("UPDATE answers SET unusable = ?, key = ? WHERE rowid = ?", [str(error), key, row])
        except (zlib.error, ValueError, LookupError, TypeError):
            continue  # damaged: `kept` tells of it
        else:
            connection.execute(
                f"UPDATE answers SET {' = ?, '.join(_FIELDS)} = ? WHERE rowid = ?", [*astuple(answer), row]
            )


_UPGRADES = {
    version: partial(_read_anew, made_by=FORMATS[1 if version == 1 else 2], has_errors=version < 4)
    for version in range(1, _VERSION)
}
"""What brings a file of each earlier version to this one."""
