"""What lies in the folder of a campaign: which files have arrived, and what can be read of them."""

from __future__ import annotations

import errno
import hashlib
import os
import stat
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote_to_bytes

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

from quorum.inputs.readers import shards
from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.kit_rows import INVENTED
from quorum.inputs.readers.shards import is_clutter
from quorum.inputs.readers.submitted_files import SubmissionError, read_submission
from quorum.inputs.readers.user_file import UserFile

UNFINISHED = (".part", ".tmp", ".crdownload", "~")
MOST_ROWS = 100_000
MOST_SENTENCES = 1_000_000
"""That a monitor judges in all: it holds every one of them in memory."""
_REASON_CHARACTERS = 500


@dataclass(frozen=True)
class File:
    """A file as it lay there: its name as bytes percent-encoded (key), its size in bytes, and two times in ns.

    modified: what its sender can set as they like. changed: when the file system last saw it change.
    """

    key: str
    size: int
    modified: int
    changed: int

    @property
    def identity(self) -> tuple[str, int, int]:
        """What tells this state of the file from a later one."""
        return self.key, self.size, self.modified


@dataclass(frozen=True)
class Reading:
    """What came of a file: its sentences (columns text, agent) and hash, or the reason why it is set aside."""

    sentences: pd.DataFrame | None
    sha256: str
    reason: str


def look(folder: str | Path) -> list[File]:
    """The files of the folder in their order of arrival, but those that are hidden or unfinished.

    OSError if there is no such folder.
    """
    found = []
    with os.scandir(os.fsencode(folder)) as entries:
        for entry in entries:
            name = os.fsdecode(entry.name)
            if is_clutter(Path(name)) or name.endswith(UNFINISHED):
                continue
            try:
                state = entry.stat(follow_symlinks=False)
            except FileNotFoundError:  # gone since
                continue
            found.append(File(quote(entry.name, safe=" "), state.st_size, state.st_mtime_ns, state.st_ctime_ns))
    return sorted(found, key=lambda file: (file.changed, file.key))


def settled(files: Iterable[File], before: Iterable[File], now: float, seconds: float) -> list[File]:
    """Those that nobody is writing any more: as they were at the look before, or not changed for `seconds`.

    now: seconds since the epoch.
    """
    known = set(before)
    return [file for file in files if file in known or file.changed / 1e9 < now - seconds]


def read(folder: str | Path, file: File, most_bytes: int, columns: Mapping[str, Any], judged: int = 0) -> Reading:
    """The sentences of a file, or why it has none that can be judged. columns: see `read_submission`. judged: sentences
    that came before it.

    Whatever lies there, this ends: no link is followed, no pipe waited for, and no more than `most_bytes` are read. The
    file is opened once, and what is hashed is what is parsed.
    """
    path = Path(os.fsdecode(folder), name_of(file.key))
    digest, reason = "", ""
    sentences: pd.DataFrame | None = None
    try:
        content = _content(path, file, most_bytes)
        digest = hashlib.sha256(content).hexdigest()
        _require_room(_rows_told(content), judged)
        opened = UserFile(path, content, MOST_ROWS)
        if opened.form == shards.ARROW:
            raise SubmissionError("is an Arrow file, which does not state its decoded size; save it as Parquet")
        found = read_submission(opened, **columns, with_marks=True)
        _require_room(len(found), judged)
        sentences = found.drop(columns=INVENTED)
    except SubmissionError as error:
        reason = str(error).removeprefix(f"{path}: ")
    except OSError as error:
        reason = f"cannot be read ({error.strerror or type(error).__name__})"
    except Exception as error:  # a file must not end the monitor, whatever a library says of it
        reason = f"cannot be read ({type(error).__name__})"
    return Reading(sentences, digest, shown(reason, _REASON_CHARACTERS))


def _rows_told(content: bytes) -> int:
    """The rows that a Parquet file says it has: a few hundred bytes decode to any number of them. One for any other."""
    try:
        return pq.read_metadata(pa.BufferReader(content)).num_rows if content.startswith(b"PAR1") else 1
    except (pa.ArrowException, OSError):
        return 1  # what is wrong with it is told when it is read


def _require_room(rows: int, judged: int) -> None:
    """Raises SubmissionError for more rows than are read of a file, or in all."""
    if rows > MOST_ROWS:
        raise SubmissionError(f"has {rows:,} rows (the limit is {MOST_ROWS:,}); split the file")
    if judged + rows > MOST_SENTENCES:
        raise SubmissionError(
            f"would exceed the monitor's limit of {MOST_SENTENCES:,} sentences in total. For further files, set "
            "monitor.folder to another folder, and move results/monitor away"
        )


def name_of(key: str) -> str:
    """The name of a file in its folder, as the system knows it."""
    return os.fsdecode(unquote_to_bytes(key))


def _content(path: Path, file: File, most_bytes: int) -> bytes:
    """The bytes of a regular file. Raises SubmissionError for anything else, and for one that is too large or is not
    as it was when it was looked at; OSError where it cannot be opened."""
    no_file = SubmissionError("is not a regular file: links, folders and pipes are not read")
    try:
        descriptor = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
    except OSError as error:
        raise no_file if error.errno in (errno.ELOOP, errno.ENXIO) else error from None  # a link, a socket
    try:
        if not stat.S_ISREG(os.fstat(descriptor).st_mode):
            raise no_file
        with open(descriptor, "rb", closefd=False) as opened:
            content = opened.read(most_bytes + 1)
        state = os.fstat(descriptor)
    finally:
        os.close(descriptor)
    if len(content) > most_bytes:
        raise SubmissionError(f"is too large: {state.st_size:,} bytes (the limit is {most_bytes:,}); split the file")
    if (len(content), state.st_size, state.st_mtime_ns) != (file.size, file.size, file.modified):
        raise SubmissionError("changed while it was being read; it will be read again when it stops changing")
    return content
