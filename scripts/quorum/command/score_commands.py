"""The commands that read kept scores: their list, and the comparison of two."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from quorum.command import edited_files
from quorum.command.errors import fail
from quorum.statistics.score import kept_scores, results
from quorum.storage.log.wrapping import align, wrap
from quorum.storage.plain import escaped

if TYPE_CHECKING:
    from quorum.statistics.score.result_types import Result

Followed = Annotated[
    str | None, typer.Option(metavar="NAME", help="Follow this score of quorum list --scores, not the best one.")
]
_TRAININGS = Path("results", "statistics", "tasks")
_NUMBERS = {
    "bias": "bias",
    "story_distance": "distance",
    "story_gap": "gap",
    "story_bias": "stories",
    "harm": "harm",
    "quality": "quality",
}


def format_list() -> str:
    """Return the table of this folder's scores, with the disk space that they take."""
    from quorum.report.score import text, verdict_wording
    from quorum.statistics.score import result_files

    if not (folders := kept_scores.list_folders()):
        return "This folder has no score. To make one: quorum score CAMPAIGN"
    rows = [["score", "MB", "task", "prompts", "seeds", "rows", *_NUMBERS.values(), "verdict"]]
    for folder in folders:
        row = [folder.name if folder.parent == kept_scores.FOLDER else str(folder), _format_size(folder)]
        try:
            result = result_files.load(folder / kept_scores.RESULT)
        except ValueError:
            rows.append([*row, "unreadable"])
            continue
        if not result_files.is_of_task(result):
            rows.append([*row, "version-2"])
            continue
        metrics = result["summary"]["metrics"]
        row += [results.name_task(result), result["split"].replace("development", "dev"), str(len(result["seeds"]))]
        numbers = [f"{100 * metrics[name]:.1f}" if name in metrics else "-" for name in _NUMBERS]
        rows.append([*row, f"{text.count_dose(result, 'rows'):,}", *numbers, verdict_wording.format_cell(result)])
    note = (
        "The columns distance, gap and stories are the story distance, the story gap and the story bias. "
        f"These scores take {_format_size(*folders)} MB; to remove one, delete its folder in {kept_scores.FOLDER}. "
        f"Their trainings take {_format_size(_TRAININGS)} MB in {_TRAININGS}, and spare training the same rows again."
    )
    return f"{align(rows)}\n\n{wrap(note, 100)}"


def compare(names: Sequence[str]) -> str:
    """Return which of two scores is better, and their differences."""
    from quorum.report.score import interval_wording, score_comparison, verdict_wording
    from quorum.report.score.story_wording import format_points
    from quorum.statistics.score import story_estimates

    both = list(map(read, names))
    if both[0] == both[1]:
        fail(f"{' and '.join(names)} are the same score; name two different ones of: quorum list --scores", 1)
    try:
        paired = score_comparison.pair(*both)
    except ValueError as error:
        fail(f"{' and '.join(names)} cannot be compared: {error}", 1)
    found, seeds = score_comparison.compare(*paired), len(paired[0]["seeds"])
    labels = [kept_scores.require(name).parent.name if name.isdigit() else name for name in names]
    rows = [["points", *labels, "second minus first"]]
    rows += [
        [name, f"{100 * first:z.1f}", f"{100 * second:z.1f}", format_points(change, "+")]
        for name, (first, second, change) in found.items()
    ]
    verdicts = [f"{label}: {verdict_wording.format_cell(result)}" for label, result in zip(labels, both, strict=True)]
    over = f"the prompts and the {seeds} seeds that both have" if seeds > 1 else "the prompts of one seed"
    answer = escaped(score_comparison.conclude(labels, paired, found))
    note = "".join(f"{escaped(line)}.\n" for line in verdicts) + escaped(f"The task is {results.name_task(both[0])}. ")
    note += f"Brackets are paired 95% confidence intervals over {over}."
    if score_comparison.mixes_sets(*both):
        note += "\nTheir sets of stories differ, so the stories are those of the short set, which both have."
    elif story_estimates.get_set(both[0]).is_full and seeds > 1:
        note += "\nThose of the stories are over the seeds alone."
    if any(row[-1].endswith(interval_wording.TOO_WIDE) for row in rows):
        note += "\nAn interval is too wide if it reaches beyond 100 points; more seeds narrow it."
    return f"{wrap(answer, 100)}\n\n{align(rows)}\n\n{note}"


def read(name: str | Path) -> Result:
    """Return a score's result. Ends the command unless it is that of a task."""
    from quorum.statistics.score import result_files

    try:
        result = result_files.load(file := kept_scores.require(name))
    except ValueError as error:
        fail(str(error), 1)
    if not result_files.is_of_task(result):
        fail(f"{file}: is not the score of a task; score the campaign again with --task clinicians", 1)
    edited_files.warn_of_other_rows(name, file)
    return result


def _format_size(*folders: Path) -> str:
    return f"{sum(path.stat().st_size for own in folders for path in own.rglob('*') if path.is_file()) / 1e6:,.0f}"
