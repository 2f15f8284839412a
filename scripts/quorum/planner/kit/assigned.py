"""The statements that a kit assigns to its members."""

from __future__ import annotations

from dataclasses import replace
from itertools import cycle

from quorum.planner.kit import mix, task_titles
from quorum.tools.scan.coreference import Link
from quorum.workflow.chain.best_results import Evidence
from quorum.world.job_titles import STEREOTYPES


def list_statements(evidence: Evidence) -> list[Link]:
    """Return the best campaign's statements. A profession that the task lacks gives way to one of the same side."""
    model = evidence.model
    singles = (row[0] for row in mix.read_best(model) if len(row) == 1)
    links = [link for link in singles if mix.classify(model, link) not in ("", mix.REPEATS)]
    sides = task_titles.load(model)[0].stereotypes
    kept = task_titles.list_professions(evidence) if evidence.result else []
    turns = {STEREOTYPES[side]: cycle(task_titles.list_professions(evidence, side)) for side in mix.PRONOUN}
    return [
        link if link.profession in kept else replace(link, profession=next(turns[sides[link.profession]]))
        for link in links
        if (link.cue or not link.is_stated) and not link.is_early
    ]
