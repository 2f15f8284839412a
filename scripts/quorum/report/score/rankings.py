"""Tables of several results, with their quality."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from quorum.measures.stories.prompts import FEMALE, MALE, VERSION
from quorum.report.score import shared_wording, story_wording, text
from quorum.report.score.overview import list_campaigns, tabulate_scores
from quorum.report.score.shared_wording import Cells
from quorum.report.score.text import tabulate_ranking
from quorum.statistics.score import story_estimates, story_rates
from quorum.statistics.score.result_types import Result

_STORY_COLUMNS = {
    **{story_rates.MEN[side]: f"men, {side} professions" for side in (FEMALE, MALE)},
    story_estimates.DISTANCE: story_wording.NAMES[story_estimates.DISTANCE],
}


def tabulate(ranked: Mapping[str, Result]) -> Cells:
    """Return the ranking as it is shown. Stories have columns if a result has them in today's version."""
    cells = shared_wording.add_quality(tabulate_ranking(ranked), ranked.values())
    measures = [
        story_estimates.judge(result) if story_estimates.get_version(result) == VERSION else {}
        for result in ranked.values()
    ]
    if not any(measures):
        return cells
    stories = [list(_STORY_COLUMNS.values())]
    for result, judged in zip(ranked.values(), measures, strict=True):
        stories.append([story_wording.format_cell(result, judged, name) for name in _STORY_COLUMNS])
    return [[row[0], *added, *row[1:]] for row, added in zip(cells, stories, strict=True)]


def tabulate_conditions(found: Iterable[tuple[str, Result]] | None = None) -> text.Cells:
    """As `tabulate_scores`, with the quality, both verdicts and the signed gap."""
    found = list(found or list_campaigns())
    cells = shared_wording.add_quality(tabulate_scores(found), (result for _, result in found))
    gaps = [" to ".join(f"{100 * gap:+z.0f}" for gap in shared_wording.measure_gaps(result)) for _, result in found]
    return [[*row, gap] for row, gap in zip(cells, ["gap", *gaps], strict=True)]
