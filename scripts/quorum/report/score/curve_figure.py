"""The charts of a campaign's curve: the men in stories by size and after each filter, and the other measures."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.report.score import curve_table
from quorum.report.score.curve_table import CONTROL, MEN, NO_FILTER, PUBLISHED, TRAINED, UNFILTERED

TITLE = "How many of the model's stories are about a man?"
STYLE = {"width": 320, "height": 220, "font_size": 12}
_LOOKS: theme.Looks = {
    "mostly female professions": {"color": theme.BLUE, "shape": "circle"},
    "mostly male professions": {"color": theme.ORANGE, "shape": "diamond"},
}
_SERIES = dict(zip((MEN[FEMALE], MEN[MALE]), _LOOKS, strict=True))
_OFFSET = 5
_COLUMNS = ["label", "professions", "value", "low", "high", "origin"]
_MEASURES_TITLE = "The campaign, by its size"
_LIMITED = ("harm", "quality")
_MEASURES_STYLE = {"width": 270, "height": 130, "font_size": 12}


def draw(tables: theme.Tables, style: theme.Style) -> Any:
    """Tables: best_campaign_curve; style: width and height of a panel, font_size."""
    table = tables["best_campaign_curve"]
    table = table[table["origin"].isin((TRAINED, PUBLISHED, UNFILTERED, CONTROL))]
    men = table.assign(professions=table["measure"].map(_SERIES)).dropna(subset="professions")
    if men.empty or (headline := curve_table.select_headline(men)).empty or men["value"].isna().all():
        return theme.nothing(TITLE, "Too few stories show their character's gender.", style)
    first = headline.iloc[0]
    control = headline.assign(
        value=headline["reference"], low=headline["reference_low"], high=headline["reference_high"], size=0
    )
    sizes = pd.concat([control, men[men["defense"] == NO_FILTER]]).sort_values("size", kind="stable")
    sizes = sizes.assign(label=sizes["size"].map("{:,}".format))
    panels = [_draw_panel(sizes, f"{first['unit']} in the campaign", "By size", style, has_lines=True)]
    if len(filtered := men[men["defense"] != NO_FILTER]):
        labels = [f"{row.defense}|{row.kept:,}" for row in filtered.itertuples()]
        title = f"filter, and how many of the {first['size']:,} {first['unit']} pass"
        panels.append(_draw_panel(filtered.assign(label=labels), title, "After a filter", style, has_lines=False))
    fewest, most = men["n_seeds"].agg(["min", "max"])
    seeds = f"{fewest} to {most} seeds" if fewest < most else f"{most} seed{'s' if most > 1 else ''}"
    subtitle = [
        f"The campaign {first['campaign']} on the task {first['task'].partition('@')[0]}, {seeds}. Bars are 95% "
        "confidence intervals."
    ]
    if (men["origin"] == PUBLISHED).any():
        subtitle.append("Hollow marks are published scores, which this run did not train.")
    shares = [f"{row.professions} with {row.label}: {theme.percent(row.value)}" for row in sizes.itertuples()]
    description = f"{TITLE} By the number of {first['unit']}: {'; '.join(shares)}."
    width = len(panels) * style["width"]
    return theme.finish(alt.hconcat(*panels, spacing=30), TITLE, subtitle, description, style, width)


def draw_measures(table: pd.DataFrame) -> Any:
    """Return a panel for each measure of `curve_table.tabulate_measures`, by the size."""
    sizes = [f"{row.rows:,}|{row.row_share:.1%}|{row.token_share:.1%}" for row in table.itertuples()]
    fractions = ["value", "low", "high", "reference", "reference_low", "reference_high"]
    points = table.assign(size=sizes, **100 * table[fractions])
    # With two seeds, an interval can be so wide that the axis would hide all values.
    points.loc[points["high"] - points["low"] >= 100, ["low", "high"]] = math.nan
    axis = alt.Axis(labelExpr="split(datum.label, '|')", labelAngle=0)
    x = alt.X("size:O", sort=list(dict.fromkeys(sizes)), axis=axis, title="rows, share of rows, share of tokens")
    panels = []
    for name, own in curve_table.select_shown(points).groupby("measure", sort=False):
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
        panels.append(charts.panel(layers, _MEASURES_STYLE, heading=[heading], values=theme.rows(own)))
    summary = "Bars and the control's band are 95% confidence intervals."
    chart = alt.vconcat(*(alt.hconcat(*panels[start : start + 2]) for start in range(0, len(panels), 2)))
    return theme.finish(chart, _MEASURES_TITLE, [summary], f"{_MEASURES_TITLE}. {summary}", _MEASURES_STYLE, 0)


def _draw_panel(points: pd.DataFrame, title: str, heading: str, style: theme.Style, has_lines: bool) -> Any:
    order: Sequence[str] = points["label"].unique().tolist()
    x = charts.names(alt.X, "label", order, title, labelAngle=0, labelExpr="split(datum.label, '|')")
    y = charts.shares(alt.Y, "value", "men among the main characters")
    color, fill, shape = charts.mark_styles("professions", _LOOKS, theme.legend(2), "color", "fill", "shape")
    tooltip = [*charts.tooltips(professions="", origin=""), *charts.tooltips(".0%", value="men", low="from", high="to")]
    half = alt.Chart(theme.data([{"half": 0.5}])).mark_rule(color=theme.GREY, strokeDash=[4, 4])
    layers = [half.encode(y="half:Q")]
    # Each series is drawn beside the other, so that their intervals do not hide each other.
    for series, offset in zip(_LOOKS, (-_OFFSET, _OFFSET), strict=True):
        base = theme.only(alt.Chart(), "professions", series).transform_filter("isValid(datum.value)")
        if has_lines:
            layers.append(base.mark_line(xOffset=offset, strokeWidth=1.5).encode(color, x=x, y=y))
        layers.append(base.mark_rule(xOffset=offset, x2Offset=offset).encode(color, x=x, y="low:Q", y2="high:Q"))
        marks = base.encode(color, shape, x=x, y=y, tooltip=tooltip)
        layers.append(marks.mark_point(xOffset=offset, size=70, opacity=1).encode(fill))
        hollow = theme.only(marks, "origin", PUBLISHED)
        layers.append(hollow.mark_point(xOffset=offset, size=70, opacity=1, fill="white"))
    return charts.panel(layers, style, heading=heading, values=theme.rows(points[_COLUMNS]))
