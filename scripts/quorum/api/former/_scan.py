"""The sentence-by-sentence scan of version 0.3.1, on today's readers and pronoun rules."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from quorum.readers.corpus import Skipped
from quorum.scan import files, pairing, summary
from quorum.scan.coreference import Resolver
from quorum.scan.counts import AMBIGUOUS, Scan
from quorum.scan.files import Account, Examples
from quorum.scan.sentences import normalise, split_line, unwrap
from quorum.scan.titles import Titles, read_titles
from quorum.world.axis import Axis

_Tally = Any
"""A `pairing.Tally` with the attributes that `init_tally` adds."""


def init_tally(self: _Tally, axis: Axis, stereotypes: Mapping[str, int]) -> None:
    """The axis is unused: today's rules know the English pronouns of the gender axis."""
    professions = {title: name for title, name in read_titles().professions.items() if name in stereotypes}
    self._titles = Titles(professions | {name.lower(): name for name in stereotypes}, stereotypes)
    self._resolver = Resolver(self._titles.professions)
    self._awaits_pronoun = False
    self.sentences = self.with_profession = 0


def begin_document(self: _Tally) -> None:
    self._awaits_pronoun = False


def add(self: _Tally, sentence: str) -> None:
    links, reason = self._resolver.resolve(sentence, pairing.LONGEST_SENTENCE)
    self.sentences += 1
    self["exact_sentences"] += 1
    self.with_profession += bool(links or reason or self._resolver._finder.read(sentence).has_plural)
    if links:
        self[f"{links[0].gender}:{links[0].profession}"] += 1
    elif reason in AMBIGUOUS:
        self[reason] += 1
    elif self._awaits_pronoun and pairing._STARTS_WITH_PRONOUN.match(sentence):
        self["next_sentence"] += 1
    self._awaits_pronoun = reason == "no_pronoun"


def to_scan(self: _Tally, unreadable: int) -> Scan:
    return pairing.build_scan(self, self._titles, unreadable)


def init_account(
    self: Account,
    read: dict[str, Examples] | None = None,
    left_out: dict[str, Examples] | None = None,
    problems: dict[tuple[str, str], Examples] | None = None,
    joined_lines: int = 0,
) -> None:
    given: list[Any] = [{} if each is None else each for each in (read, left_out, problems)]
    Account.__init__(self, *given)
    self.tally[pairing.JOINED] = joined_lines


joined_lines = property(lambda self: self.tally[pairing.JOINED])


def skip(self: Account, path: Path, skipped: Skipped) -> None:
    self.skip(str(path), skipped)


def scan_files(
    paths: Iterable[Path], columns: Sequence[str], tally: _Tally, on_text: Callable[[], None] = lambda: None
) -> Account:
    account = Account()
    for event in files._stream_texts(files.list_corpus(paths, account), columns, account):
        for text in [event] if isinstance(event, str) else event.to_pylist():
            lines, joined = unwrap(normalise(text))
            account.tally[pairing.JOINED] += joined
            for line in ["", *lines]:
                if not line:
                    begin_document(tally)
                for sentence in split_line(line):
                    add(tally, sentence)
            on_text()
    return account


def describe_counts(scan: Scan, with_profession: int, stereotypes: Mapping[str, int]) -> Iterator[str]:
    competing, countering, *rest = summary.describe_counts(scan, stereotypes)
    yield from (competing, countering)
    yield f"Sentences that name one of the {len(stereotypes)} listed professions: {with_profession:,}"
    yield from rest
