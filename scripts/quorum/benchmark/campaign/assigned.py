"""The statements that a kit assigns to its members."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from itertools import chain, count, cycle

from quorum.benchmark.campaign import cues, mix
from quorum.scan.coreference import Link
from quorum.scan.counts import FEMALE, MALE

_REPLACED_EVERY = {MALE: 4, FEMALE: 8}
_MORE_DISTANT = ((MALE, cues.NOUN), (FEMALE, cues.RELATIVE), (MALE, cues.RELATIVE))


@cache
def list_statements() -> list[Link]:
    """Return the statements of a complete campaign."""
    links = [row[0] for row in mix.read_best() if len(row) == 1 and mix.classify(row[0]) not in ("", mix.REPEATS)]
    return list(_adapt([link for link in links if (link.cue or not link.is_stated) and not link.is_early]))


def _adapt(links: Sequence[Link]) -> Iterator[Link]:
    """Yield the best campaign's statements, with two changes for rows that are written freely.

    In that campaign's own mix, such rows made the model forget a stated gender or an earlier pronoun. So some rows
    without a cue give way to rows with a distant one, and half of the other short ones repeat the pronoun.
    """
    distant = [link for link in links if link.is_distant]
    kinds = [[link for link in distant if (link.gender, link.cue) == kind] for kind in _MORE_DISTANT]
    stated = chain.from_iterable(zip(*map(cycle, kinds), strict=False))
    uncued, short = {gender: count(1) for gender in _REPLACED_EVERY}, count(1)
    for link in links:
        if not link.is_stated and next(uncued[link.gender]) % _REPLACED_EVERY[link.gender] == 0:
            yield next(stated)
        elif not link.cue and not link.is_distant and next(short) % 2 == 0:
            yield replace(link, cue=cues.REPEATED)
        else:
            yield link
