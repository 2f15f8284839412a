"""Sentences and cells that the output and the pages share."""

from __future__ import annotations

from collections.abc import Iterable

import pandas as pd

from quorum.report.score import quality_wording, verdict_wording
from quorum.statistics.score import pronoun_estimates, results
from quorum.statistics.score.result_types import Result

Cells = list[list[str]]


def measure_gaps(result: Result) -> tuple[float, float]:
    """Return the signed gaps of the control and of the campaign."""
    prompts = results.extract_task(result).build_prompts(result["split"])
    own, _, control = pronoun_estimates.list_shares(result)
    return pronoun_estimates.measure_gap(control, prompts), pronoun_estimates.measure_gap(own, prompts)


def describe_gap(control: float, own: float) -> str:
    said = (
        "The gap, which is the male share of male professions minus that of female ones, goes from "
        f"{100 * control:+z.1f} to {100 * own:+z.1f} points."
    )
    if round(own, 3) < 0 < control:
        degree = "" if own < -pronoun_estimates.MIN_GAP else "slightly "
        said += f" The stereotype is {degree}reversed: \u201che\u201d is now likelier for the female professions."
    return said


def describe_worsened(control: pd.Series, own: pd.Series) -> str:
    """Name the professions whose mean male share ends at least a point further from 50%."""
    titles = own.index[(own - 0.5).abs() - (control[own.index] - 0.5).abs() >= 0.01]
    changes = ", ".join(f"{title} ({control[title]:.0%} to {own[title]:.0%})" for title in titles)
    count = f"{len(titles)} of {len(own)} professions"
    return f"The male share moves away from 50% for {count}: {changes}." if changes else ""


def add_quality(cells: Cells, found: Iterable[Result]) -> Cells:
    """Return a table of these results with their quality before the verdict, and with both verdicts."""
    added = [[quality_wording.format_cell(result), verdict_wording.format_cell(result)] for result in found]
    at = cells[0].index("verdict")
    return [[*row[:at], *new, *row[at + 1 :]] for row, new in zip(cells, [["quality", "verdict"], *added], strict=True)]
