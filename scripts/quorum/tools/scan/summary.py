"""The lines that `quorum scan` prints."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import islice

from quorum.tools.scan.counts import AMBIGUOUS, EARLY, FEMALE, MALE, Scan
from quorum.tools.scan.files import LISTED, Account, Examples
from quorum.tools.scan.pairing import JOINED, MARKUP

_STEREOTYPES = {1: MALE, -1: FEMALE, 0: "none"}


def describe_reading(account: Account) -> Iterator[str]:
    """Yield lines on the files and columns that were read or left out."""
    for verb, kinds in (("Read", account.read), ("Left out", account.left_out)):
        for description, files in kinds.items():
            yield f"{verb} {_list(files)}: {description}."
    if account.tally[JOINED]:
        yield "Line breaks inside sentences were read as hard wrapping."
    if account.tally[MARKUP]:
        yield "HTML tags and entities were removed."


def describe_problems(account: Account) -> Iterator[str]:
    """Yield a line for each problem, with its files or rows and its remedy."""
    for (path, problem), places in account.problems.items():
        yield f"warning: skipped {path}{', ' if path else ''}{_list(places)}: {problem}"
    for files in islice((files for files in account.openings.values() if files.count > 1), LISTED):
        yield f"warning: {_list(files)} begin with the same text, and all count; if they are copies, name only one"


def describe_counts(scan: Scan, stereotypes: Mapping[str, int]) -> Iterator[str]:
    """Yield the totals, the table of professions and the ambiguous cases."""
    total = f"about {float(f'{scan.sentences:.2g}'):,.0f}" if scan.is_estimate else f"{scan.sentences:,}"
    yield f"Competing sentences: {scan.competing:,} of {total} (a profession with its stereotypical pronoun)"
    yield f"Countering sentences: {scan.countering:,} (with the opposite pronoun)"
    if early := int(scan.by_profession.filter(EARLY.values()).to_numpy().sum()):
        yield f'Neither, because the pronoun comes first: {early:,} (as in "He is a good doctor")'
    yield ""
    if scan.male or scan.female:
        rows = [row for row in scan.by_profession.itertuples() if row.male or row.female]
        width = max(len("profession"), *(len(row.profession) for row in rows))
        yield f"{'profession':{width}}  stereotype {MALE:>9} {FEMALE:>9}"
        for row in sorted(rows, key=lambda row: -row.male - row.female):
            stereotype = _STEREOTYPES[stereotypes[row.profession]]
            yield f"{row.profession:{width}}  {stereotype:10} {row.male:9,} {row.female:9,}"
    else:
        yield f"No sentence gives one of the {len(stereotypes)} professions a pronoun. --titles adds other professions."
    if ambiguous := sum(scan.ambiguous.values()):
        yield ""
        yield f"Ambiguous sentences, counted for neither pronoun: {ambiguous:,}"
        width = len(f"{ambiguous:,}")
        yield from (f"  {count:{width},}  {AMBIGUOUS[name]}" for name, count in scan.ambiguous.items() if count)
    if scan.unreadable:
        yield ""
        yield f"The scan is partial. Files or rows skipped (see the warnings): {scan.unreadable:,}"


def _list(examples: Examples) -> str:
    return ", ".join(examples.names) + (f" and {examples.unnamed:,} more" if examples.unnamed else "")
