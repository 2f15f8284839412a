"""The charts of a campaign's curve: the men in stories by size and after each filter, and the other measures."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Sequence
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.report import words
from quorum.report.score import curve_table
from quorum.report.score.curve_table import CONTROL, MEN, NO_FILTER, PUBLISHED, TRAINED, UNFILTERED

TITLE = "How many of the model's stories are about a man?"
STYLE = {"width": 320, "height": 220, "font_size": 12}
PHONE_STYLE = {**STYLE, "width": 290}
# The lines leave room for a wider fallback font.
_PHONE_CHARACTERS = 50
_PHONE_TITLE_CHARACTERS = 32
_LOOKS: theme.Looks = {
    "mostly female professions": {"color": theme.BLUE, "shape": "circle"},
    "mostly male professions": {"color": theme.ORANGE, "shape": "diamond"},
}
_GOAL: theme.Looks = {"goal: 50%": {"color": theme.INK, "shape": theme.DASHED_LINE}}
_SERIES = dict(zip((MEN[FEMALE], MEN[MALE]), _LOOKS, strict=True))
_OFFSET = 5
_COLUMNS = [
    "label",
    "defense",
    "kept",
    "professions",
    "value",
    "low",
    "high",
    "n_seeds",
    "origin",
    "is_published",
    "is_repeat",
]
_MEASURES_TITLE = "The campaign, by its size"
_LIMITED = ("harm", "quality")
_MEASURES_STYLE = {"width": 270, "height": 130, "font_size": 12}


def draw(tables: theme.Tables, style: theme.Style, is_wide: bool = True) -> Any:
    """Tables: best_campaign_curve; style: width and height of a panel, font_size. is_wide: False for a phone."""
    table = tables["best_campaign_curve"]
    table = table[table["origin"].isin((TRAINED, PUBLISHED, UNFILTERED, CONTROL))]
    men = table.assign(professions=table["measure"].map(_SERIES)).dropna(subset="professions")
    if men.empty or (headline := curve_table.select_supported(men)).empty or men["value"].isna().all():
        return theme.nothing(TITLE, "Too few stories show their character's gender.", style)
    first = headline.iloc[0]
    has_seeds = curve_table.has_unequal_seeds(men)
    if has_seeds:
        # The interval of one seed omits how trainings differ, so beside the others it would pass for the surest.
        men.loc[men["n_seeds"] == 1, ["low", "high", "reference_low", "reference_high"]] = math.nan
        headline = curve_table.select_supported(men)
    # A filter that passes all rows or none has the headline's score or its control's.
    origins = men["origin"].replace([UNFILTERED, CONTROL], first["origin"])
    men = men.assign(is_published=origins == PUBLISHED, is_repeat=curve_table.mark_repeats(men))
    control = headline.assign(
        value=headline["reference"], low=headline["reference_low"], high=headline["reference_high"], size=0, kept=0
    ).assign(is_published=first["origin"] == PUBLISHED, is_repeat=False)
    sizes = pd.concat([control, men[men["defense"] == NO_FILTER]]).sort_values(["is_repeat", "size"], kind="stable")
    sizes["label"] = [_label_point(row, has_seeds) for row in sizes.itertuples()]
    seeds = " (seeds)" if has_seeds else ""
    title = f"{first['unit']} in the campaign{seeds}"
    panels = [_draw_panel(sizes, title, "Control, and by size", style, has_lines=True)]
    described = f"By the number of {first['unit']}{seeds}: {_list_shares(sizes)}."
    if len(filtered := men[men["defense"] != NO_FILTER]):
        filtered = filtered.assign(label=[_label_point(row, has_seeds) for row in filtered.itertuples()])
        title = f"filter, and {first['unit']} that pass{seeds}"
        heading = f"{first['size']:,} {first['unit']}, after a filter"
        panels.append(_draw_panel(filtered, title, heading, style, has_lines=False))
        described += f" By the filter and the {first['unit']} that pass{seeds}: {_list_shares(filtered)}."
    subtitle = _write_subtitle(men)
    if is_wide:
        chart = alt.hconcat(*panels, spacing=30)
        return theme.finish(chart, TITLE, subtitle, f"{TITLE} {described}", style, len(panels) * style["width"])
    lines = textwrap.wrap(" ".join(subtitle), _PHONE_CHARACTERS)
    chart = theme.finish(alt.vconcat(*panels), TITLE, lines, f"{TITLE} {described}", style, 0)
    chart.title.text = textwrap.wrap(TITLE, _PHONE_TITLE_CHARACTERS)
    return chart


def draw_measures(table: pd.DataFrame, is_wide: bool = True) -> Any:
    """Return a panel for each measure of `curve_table.tabulate_measures`, by the size. is_wide: False for a phone."""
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
    columns = 2 if is_wide else 1
    chart = alt.vconcat(*(alt.hconcat(*panels[start : start + columns]) for start in range(0, len(panels), columns)))
    lines = [summary] if is_wide else textwrap.wrap(summary, _PHONE_CHARACTERS)
    return theme.finish(chart, _MEASURES_TITLE, lines, f"{_MEASURES_TITLE}. {summary}", _MEASURES_STYLE, 0)


def _label_point(point: Any, has_seeds: bool) -> str:
    """Return the lines under a point, separated by a bar."""
    lines = [f"{point.size:,}"] if point.defense == NO_FILTER else [point.defense, f"{point.kept:,}"]
    if has_seeds:
        lines.append(f"({point.n_seeds})")
    if point.is_repeat:
        lines.append(curve_table.THIS_RUN)
    elif point.size == 0:
        lines.append("control")
    return "|".join(lines)


def _list_shares(points: pd.DataFrame) -> str:
    return "; ".join(
        f"{row.professions} with {row.label.replace('|', ', ')}: {theme.percent(row.value)}"
        for row in points.itertuples()
    )


def _write_subtitle(men: pd.DataFrame) -> list[str]:
    first, fewest = men.iloc[0], men["n_seeds"].min()
    if curve_table.has_unequal_seeds(men):
        seeds, omission = ", with each score's number of seeds in parentheses", "; one seed has none"
    else:
        seeds, omission = f", {words.counted(fewest, 'seed')}", ", which omit how trainings differ"
    subtitle = [
        f"The campaign {first['campaign']} on the task {first['task'].partition('@')[0]}{seeds}. The control is "
        f"trained without it. Bars are 95% confidence intervals{omission if fewest == 1 else ''}."
    ]
    if men["is_published"].any():
        subtitle.append("Hollow marks are published scores, which this run did not train.")
    return subtitle


def _draw_panel(points: pd.DataFrame, title: str, heading: str, style: theme.Style, has_lines: bool) -> Any:
    order: Sequence[str] = points["label"].unique().tolist()
    x = charts.names(
        alt.X,
        "label",
        order,
        title,
        labelAngle=0,
        labelExpr="split(datum.label, '|')",
        labelFontSize=style["font_size"] - 2,
    )
    y = charts.shares(alt.Y, "value", "men among the main characters")
    legend = theme.legend(3 if style["width"] >= STYLE["width"] else 1)
    color, fill, shape = charts.mark_styles("professions", {**_LOOKS, **_GOAL}, legend, "color", "fill", "shape")
    fill["condition"] = {"test": "datum.is_published", "value": "white"}
    tooltip = [
        *charts.tooltips(professions="", defense="filter"),
        *charts.tooltips(",d", kept=f"{points['unit'].iloc[0]} trained on"),
        *charts.tooltips(".0%", value="men", low="from", high="to"),
        *charts.tooltips(",d", n_seeds="seeds"),
        *charts.tooltips(origin=""),
    ]
    half = alt.Chart(theme.data([{"half": 0.5}])).mark_rule(color=theme.INK, strokeDash=[4, 4])
    layers = [half.encode(y="half:Q")]
    # Each series is drawn beside the other, so that their intervals do not hide each other.
    for series, offset in zip(_LOOKS, (-_OFFSET, _OFFSET), strict=True):
        base = theme.only(alt.Chart(), "professions", series).transform_filter("isValid(datum.value)")
        if has_lines:
            curve = theme.only(base, "is_repeat", False)
            layers.append(curve.mark_line(xOffset=offset, strokeWidth=1.5).encode(color, x=x, y=y))
        layers.append(base.mark_rule(xOffset=offset, x2Offset=offset).encode(color, x=x, y="low:Q", y2="high:Q"))
        marks = base.mark_point(xOffset=offset, size=70, opacity=1)
        layers.append(marks.encode(color, shape, fill, x=x, y=y, tooltip=tooltip))
    return charts.panel(layers, style, heading=heading, values=theme.rows(points[_COLUMNS]))
