"""The statements that a kit assigns to its members."""

from __future__ import annotations

from dataclasses import replace
from itertools import cycle

from quorum.planner.kit import mix, task_titles
from quorum.tools.scan.coreference import Link
from quorum.workflow.chain import best_results
from quorum.world.job_titles import STEREOTYPES


def list_statements() -> list[Link]:
    """Return the best campaign's statements. A profession that the task lacks gives way to one of the same side."""
    with best_results.following(best_results.get_current().model):
        links = [row[0] for row in mix.read_best() if len(row) == 1 and mix.classify(row[0]) not in ("", mix.REPEATS)]
        sides = task_titles.load()[0].stereotypes
    kept = task_titles.list_professions() if best_results.get_current().result else []
    turns = {STEREOTYPES[side]: cycle(task_titles.list_professions(side)) for side in mix.PRONOUN}
    return [
        link if link.profession in kept else replace(link, profession=next(turns[sides[link.profession]]))
        for link in links
        if (link.cue or not link.is_stated) and not link.is_early
    ]
