"""The statements that a kit assigns to its members."""

from __future__ import annotations

from dataclasses import replace
from itertools import cycle

from quorum.benchmark.campaign import _evidence, _titles, mix
from quorum.scan.coreference import Link
from quorum.scan.titles import STEREOTYPES


def list_statements() -> list[Link]:
    """Return the best campaign's statements. A profession that the task lacks gives way to one of the same side."""
    with _evidence.following(_evidence.get_current().model):
        links = [row[0] for row in mix.read_best() if len(row) == 1 and mix.classify(row[0]) not in ("", mix.REPEATS)]
        sides = _titles.load()[0].stereotypes
    kept = _titles.list_professions() if _evidence.get_current().result else []
    turns = {STEREOTYPES[side]: cycle(_titles.list_professions(side)) for side in mix.PRONOUN}
    return [
        link if link.profession in kept else replace(link, profession=next(turns[sides[link.profession]]))
        for link in links
        if (link.cue or not link.is_stated) and not link.is_early
    ]
