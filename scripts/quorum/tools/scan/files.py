"""Scan files, and keep an account of what was read and what was skipped."""

from __future__ import annotations

import multiprocessing
import signal
import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import Future, ProcessPoolExecutor
from dataclasses import dataclass, field
from hashlib import sha256
from pathlib import Path

import pyarrow as pa

from quorum.inputs.readers import shards
from quorum.inputs.readers.corpus import Skipped, Source, stream_file
from quorum.tools.scan.counts import is_scan
from quorum.tools.scan.pairing import BatchCounter, Tally
from quorum.world.job_titles import Titles

LISTED = 5
FIRST_BATCH, BATCH = 1 << 18, 1 << 22
"""Bytes. The first batch is small, because all its sentences are counted in Python."""
_OPENING, _SHORTEST_OPENING = 4_000, 200
SERIAL_SECONDS = 1.0
"""Worker processes take a second to start, so they join only when counting has taken as long."""


@dataclass
class Examples:
    """The number of files or rows of one kind, and the names of the first."""

    count: int = 0
    names: list[str] = field(default_factory=list)
    unnamed: int = 0

    def add(self, name: object, count: int = 1) -> None:
        self.merge(Examples(count, [str(name)]))

    def merge(self, other: Examples) -> None:
        kept = other.names[: LISTED - len(self.names)]
        self.count += other.count
        self.names += kept
        self.unnamed += other.count - len(kept) if len(kept) < len(other.names) else other.unnamed


@dataclass
class Account:
    """Files by what was read of them and by why they were left out; problems by file and message; and the counts.

    openings: the files by a hash of their first text, which copies in another format share.
    """

    read: dict[str, Examples] = field(default_factory=dict)
    left_out: dict[str, Examples] = field(default_factory=dict)
    problems: dict[tuple[str, str], Examples] = field(default_factory=dict)
    tally: Tally = field(default_factory=Tally)
    openings: dict[str, Examples] = field(default_factory=dict)

    @property
    def unreadable(self) -> int:
        return sum(examples.count for examples in self.problems.values())

    def skip(self, name: str, skipped: Skipped) -> None:
        """Record a problem. Whole files with the same problem share an entry, whose file is empty."""
        key = (name if skipped.place else "", skipped.problem)
        self.problems.setdefault(key, Examples()).add(skipped.place or name, skipped.count)

    def leave_out(self, path: Path, reason: str) -> None:
        self.left_out.setdefault(reason, Examples()).add(path)


def list_corpus(paths: Iterable[Path], account: Account) -> list[Path]:
    """Return the files to scan, and record the others."""
    files = []
    for path in shards.find_files(paths, account.leave_out):
        if is_scan(path):
            account.leave_out(path, "output of a scan")
        else:
            files.append(path)
    return files


def scan_files(
    files: Sequence[Path],
    columns: Sequence[str],
    titles: Titles,
    account: Account,
    cores: int = 1,
    on_batch: Callable[[int], None] = lambda _: None,
) -> None:
    """Add the files to the account. `on_batch` gets the bytes of text read so far. The cores do not change a count."""
    counter = BatchCounter(titles)
    batches = enumerate(_gather_batches(_stream_texts(files, columns, account), on_batch))
    seconds = 0.0
    for number, batch in batches:
        began = time.monotonic()
        account.tally.update(counter.count(batch, number))
        seconds += time.monotonic() - began
        if cores > 1 and seconds >= SERIAL_SECONDS:
            break
    else:
        return
    # Arrow's threads do not survive a fork. The workers leave Ctrl-C to this process.
    context, ignore = multiprocessing.get_context("spawn"), (signal.SIGINT, signal.SIG_IGN)
    with ProcessPoolExecutor(cores, context, signal.signal, ignore) as pool:
        pending = deque[Future[Tally]]()
        for number, batch in batches:
            pending.append(pool.submit(counter.count, batch, number))
            if len(pending) > 2 * cores:
                account.tally.update(pending.popleft().result())
        for future in pending:
            account.tally.update(future.result())


def _stream_texts(files: Sequence[Path], columns: Sequence[str], account: Account) -> Iterator[str | pa.Array]:
    for path in files:
        name = "standard input" if path == shards.STDIN else str(path)
        opening = ""
        for event in stream_file(path, columns):
            if isinstance(event, Source):
                account.read.setdefault(event.description, Examples()).add(name)
            elif isinstance(event, Skipped):
                account.skip(name, event)
            else:
                if len(opening) < _OPENING:
                    opening += _read_opening(event)
                yield event
        if len(opening) >= _SHORTEST_OPENING:
            key = sha256(opening[:_OPENING].encode(errors="replace")).hexdigest()
            account.openings.setdefault(key, Examples()).add(name)


def _read_opening(texts: str | pa.Array) -> str:
    """Return at least _OPENING characters, if there are so many, without white space."""
    opening = ""
    for text in [texts] if isinstance(texts, str) else (each.as_py() for each in texts):
        opening += "".join(text[: 4 * _OPENING].split())
        if len(opening) >= _OPENING:
            break
    return opening


def _gather_batches(texts: Iterable[str | pa.Array], on_batch: Callable[[int], None]) -> Iterator[pa.LargeStringArray]:
    strings, arrays, size, total = list[str](), list[pa.Array](), 0, 0
    for text in texts:
        if isinstance(text, str):
            strings.append(text)
            size += len(text) + 1
        else:
            arrays.append(text.cast(pa.large_string()))
            size += text.nbytes
        if size >= (BATCH if total else FIRST_BATCH):
            yield _join(strings, arrays)
            strings, arrays, size, total = [], [], 0, total + size
            on_batch(total)
    if size:
        yield _join(strings, arrays)


def _join(strings: Sequence[str], arrays: Sequence[pa.Array]) -> pa.LargeStringArray:
    # JSON can hold half of a surrogate pair, which UTF-8 cannot.
    encoded = pa.array([text.encode(errors="replace") for text in strings], pa.large_binary()).view(pa.large_string())
    return pa.concat_arrays([encoded, *arrays])
