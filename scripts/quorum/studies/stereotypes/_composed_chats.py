"""The documents' block about the sizes of story_chats, from its published results."""

from __future__ import annotations

from quorum.benchmark.task import SHIPPED, _curve, _files, _lookup, results
from quorum.benchmark.task._stories import estimates, rates, wording
from quorum.report.markdown import table
from quorum.studies.stereotypes._few_chats import COMPOSED, TASK


def list_sizes_of_version_1() -> dict[int, results.Result]:
    """Return each size's result with version 1 of the story measures, in which alone all were measured."""
    task = _lookup.read_named(TASK)
    path = SHIPPED / TASK / "results" / task.identity / "stories_1" / f"{COMPOSED.name}_{COMPOSED.size}.json"
    return COMPOSED.list_sizes() | {COMPOSED.size: _files.load(path)}


def tabulate_curve() -> str:
    """Return the score of each size, and below it the changes in its stories."""
    sizes = list_sizes_of_version_1()
    scores = _curve.tabulate(list(sizes.values()))
    heading, *rows = _curve.format_cells(scores[~scores["measure"].isin(wording.NAMES.values())])
    measures = [estimates.judge(result) for result in sizes.values()]
    changes = [
        [wording.LABELS[name], f"{100 * measures[0][name].control.value:.1f}"]
        + [wording.format_points(judged[name].change, "+") for judged in measures]
        for name in (*rates.MEN.values(), estimates.BIAS, estimates.GAP)
    ]
    story_heading = ["version 1", "control", *(f"change with {size} chats" for size in sizes)]
    return f"{table(heading, rows)}\n\n{table(story_heading, changes)}"
