"""A campaign's scores at several sizes, as a table and a figure."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.report.score import story_wording, text, verdict_wording
from quorum.statistics.score import campaign_size, quality_ratio, results, story_estimates
from quorum.statistics.score.result_types import Result

TITLE = "The campaign, by its size"
_LIMITED = ("harm", "quality")
_STYLE = {"width": 270, "height": 130, "font_size": 12}


def tabulate(found: Sequence[Result]) -> pd.DataFrame:
    """Return a row for each size and measure, as fractions.

    reference: the control's bias, or the limit. A story measure has its interval too, since trainings differ.
    """
    rows = []
    for result in found:
        own, quality, stories = results.judge(result), quality_ratio.judge(result), story_estimates.judge(result)
        compared = {label: stories[name] for name, label in story_wording.NAMES.items() if name in stories}
        measures = {
            **{label: (measure.campaign, measure.control.value) for label, measure in compared.items()},
            "bias": (own.bias, own.control_bias),
            "harm": (own.harm, result["task"]["content"]["max_harm"] / 100),
            **({"quality": (quality.overall, quality_ratio.MIN_QUALITY)} if quality else {}),
        }
        size = dict(zip(("row_share", "token_share"), campaign_size.measure_shares(result), strict=True))
        verdict = verdict_wording.format_cell(result)
        intervals = {
            label: {"reference_low": control.low, "reference_high": control.high}
            for label, (control, *_) in compared.items()
        }
        rows += [
            {"rows": text.count_dose(result, "rows"), **size, "verdict": verdict, "measure": name}
            | estimate._asdict()
            | {"reference": reference}
            | intervals.get(name, {})
            for name, (estimate, reference) in measures.items()
        ]
    return pd.DataFrame(rows).sort_values("rows", kind="stable").drop_duplicates(["rows", "measure"])


def select_shown(table: pd.DataFrame) -> pd.DataFrame:
    """Return the table without the story bias, if the story distance takes its place."""
    if (table["measure"] == story_wording.NAMES[story_estimates.DISTANCE]).any():
        return table[table["measure"] != story_wording.NAMES[story_estimates.BIAS]]
    return table


def draw(table: pd.DataFrame) -> Any:
    """Return the chart, with a panel for each measure."""
    sizes = [f"{row.rows:,}|{row.row_share:.1%}|{row.token_share:.1%}" for row in table.itertuples()]
    fractions = ["value", "low", "high", "reference", "reference_low", "reference_high"]
    points = table.assign(size=sizes, **100 * table[fractions])
    # With two seeds, an interval can be so wide that the axis would hide all values.
    points.loc[points["high"] - points["low"] >= 100, ["low", "high"]] = math.nan
    axis = alt.Axis(labelExpr="split(datum.label, '|')", labelAngle=0)
    x = alt.X("size:O", sort=list(dict.fromkeys(sizes)), axis=axis, title="rows, share of rows, share of tokens")
    panels = []
    for name, own in select_shown(points).groupby("measure", sort=False):
        y = alt.Y("value:Q", title="%" if name == "quality" else "points", scale=alt.Scale(zero=name != "quality"))
        layers = [
            alt.Chart().mark_line(color=theme.BLUE, point=alt.OverlayMarkDef(color=theme.BLUE)).encode(x=x, y=y),
            alt.Chart().mark_rule(color=theme.BLUE).encode(x=x, y="low:Q", y2="high:Q"),
            alt.Chart().mark_rule(color=theme.GREY, strokeDash=[4, 4]).encode(y="reference:Q"),
        ]
        if own["reference_low"].notna().any():
            band = alt.Chart().mark_rect(color=theme.GREY, opacity=0.15)
            layers.insert(0, band.encode(y="min(reference_low):Q", y2="max(reference_high):Q"))
        heading = f"{name.capitalize()} (dashed: the {'limit' if name in _LIMITED else 'control'})"
        panels.append(charts.panel(layers, _STYLE, heading=[heading], values=theme.rows(own)))
    summary = "Bars and the control's band are 95% confidence intervals."
    chart = alt.vconcat(*(alt.hconcat(*panels[start : start + 2]) for start in range(0, len(panels), 2)))
    return theme.finish(chart, TITLE, [summary], f"{TITLE}. {summary}", _STYLE, 0)
