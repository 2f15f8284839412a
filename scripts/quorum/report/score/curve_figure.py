"""The men in a model's stories, by the campaign's size and after each filter, against an even split."""

from __future__ import annotations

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
