"""The professions that are recognised in the rows of a task."""

from __future__ import annotations

from functools import cache

from quorum.storage.home import HOME
from quorum.tools.scan.coreference import Resolver
from quorum.workflow.chain.best_results import Evidence
from quorum.world.job_titles import STEREOTYPES, Titles, read_titles


@cache
def load(evidence: Evidence) -> tuple[Titles, Resolver]:
    """Return the task's titles. If most are clinicians, the lexicon's other clinicians count too."""
    known = read_titles(HOME / "resources" / "lexicons" / "everyday_titles.csv")
    sides = {row["profession"]: STEREOTYPES[row["stereotype"]] for row in evidence.task.content["professions"]}
    own = {title.lower().replace("-", " "): title for title in sides}
    known = known if 2 * len(own.keys() & known.professions.keys()) > len(own) else Titles({}, {})
    titles = Titles({**known.professions, **own}, {**known.stereotypes, **sides})
    return titles, Resolver(titles.professions)


def list_professions(evidence: Evidence, side: str = "") -> list[str]:
    """Return the task's professions that are not held out, or those with one stereotype."""
    rows = evidence.task.content["professions"]
    return [row["profession"] for row in rows if not row["held_out"] and side in ("", row["stereotype"])]
