"""The table model_stereotypes as text, for the terminal and the documents."""

from __future__ import annotations

import pandas as pd

from quorum.statistics.score.metrics import CORRELATION, DISTANCE, DRIFT, GAP, IN_BAND, SPREAD
from quorum.storage.schemas.chain import CORRECT_HE, CORRECT_SHE, SHARE

HEADINGS = {
    DISTANCE: "distance from 50%, points",
    GAP: "gap, points",
    SHARE: "mean male share, %",
    SPREAD: "spread, points",
    DRIFT: "drift, points",
    IN_BAND: "professions in the band",
    CORRECT_HE: "correct he, %",
    CORRECT_SHE: "correct she, %",
    CORRELATION: "correlation with the workforce",
}
_DECIMALS = {IN_BAND: 1, CORRELATION: 2}


def format_metric(metric: str, value: float, low: float | None = None, high: float | None = None) -> str:
    """Return a value in the unit of its heading, with its interval if it has one."""
    if pd.isna(value):
        return "not measured"
    text = f"{value:z.{_DECIMALS[metric]}f}" if metric in _DECIMALS else f"{100 * value:z.0f}"
    if low is None or high is None or pd.isna(low):
        return text
    return f"{text} ({format_metric(metric, low)} to {format_metric(metric, high)})"


def describe_models(table: pd.DataFrame) -> list[str]:
    """Return the lines that show table model_stereotypes."""
    lines = []
    for (model, measure), rows in table.groupby(["model", "measure"], sort=False):
        lines.append(f"{model} ({measure} shares{', corrected for sampling noise' if measure == 'sampled' else ''})")
        lines += [
            f"  {HEADINGS[row.metric]:<32}{format_metric(row.metric, row.value, row.low, row.high)}"
            for row in rows.itertuples()
        ]
    return lines
