"""Scan files and folders, and keep an account of what was read and what was skipped."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from quorum.readers.corpus import Skipped, Source, Text, stream_file
from quorum.scan.counts import is_scan
from quorum.scan.pairing import Tally
from quorum.scan.sentences import normalise, split_line, unwrap

LISTED = 5


@dataclass
class Examples:
    """The number of files or rows of one kind, and the names of the first."""

    count: int = 0
    names: list[str] = field(default_factory=list)
    unnamed: int = 0

    def add(self, name: object, count: int = 1) -> None:
        self.count += count
        if len(self.names) < LISTED:
            self.names.append(str(name))
        else:
            self.unnamed += count


@dataclass
class Account:
    """Files by what was read of them and by why they were left out; problems by file and message."""

    read: dict[str, Examples] = field(default_factory=dict)
    left_out: dict[str, Examples] = field(default_factory=dict)
    problems: dict[tuple[str, str], Examples] = field(default_factory=dict)
    joined_lines: int = 0

    @property
    def unreadable(self) -> int:
        return sum(examples.count for examples in self.problems.values())

    def skip(self, path: Path, skipped: Skipped) -> None:
        """Record a problem. Whole files with the same problem share an entry, whose file is empty."""
        key = (str(path) if skipped.place else "", skipped.problem)
        self.problems.setdefault(key, Examples()).add(skipped.place or path, skipped.count)

    def leave_out(self, path: Path, reason: str) -> None:
        self.left_out.setdefault(reason, Examples()).add(path)


def scan_files(
    paths: Iterable[Path], columns: Sequence[str], tally: Tally, on_text: Callable[[], None] = lambda: None
) -> Account:
    """Add the sentences of the files and folders to the tally. `on_text` is called after each document or block."""
    account = Account()
    for path in _find_files(paths, account, set()):
        for event in stream_file(path, columns):
            if isinstance(event, Text):
                account.joined_lines += _add_text(event, tally)
                on_text()
            elif isinstance(event, Source):
                account.read.setdefault(event.description, Examples()).add(path)
            else:
                account.skip(path, event)
    return account


def _add_text(text: Text, tally: Tally) -> int:
    if not text.continues:
        tally.begin_document()
    lines, joined = unwrap(normalise(text.content), text.continues)
    for line in lines:
        if not line:
            tally.begin_document()
        for sentence in split_line(line):
            tally.add(sentence)
    return joined


def _find_files(paths: Iterable[Path], account: Account, seen: set[str], is_nested: bool = False) -> Iterator[Path]:
    for path in paths:
        if is_nested and path.name.startswith((".", "__MACOSX")):
            account.leave_out(path, "hidden")
            continue
        try:
            path.stat()
            if (real := str(path.resolve())) in seen:
                account.leave_out(path, "already read")
                continue
            seen.add(real)
            if path.is_dir():
                yield from _find_files(sorted(path.iterdir()), account, seen, is_nested=True)
            elif is_scan(path):
                account.leave_out(path, "output of a scan")
            else:
                yield path
        except OSError as error:
            account.skip(path, Skipped(f"cannot be read ({error.strerror}); check the path and its permissions"))
