"""What several figures are made of: axes of shares and of names, looks of marks, panels."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import theme
from quorum.figures.theme import Looks, Rows, Style

_SIX = (
    {"color": theme.BLUE, "shape": "circle"},
    {"color": theme.ORANGE, "shape": "triangle-up", "strokeDash": [6, 3]},
    {"color": theme.GREEN, "shape": "diamond", "strokeDash": [2, 2]},
    {"color": theme.RED, "shape": "square", "strokeDash": [8, 3, 2, 3]},
    {"color": theme.PURPLE, "shape": "cross", "strokeDash": [1, 3]},
    {"color": theme.INK, "shape": "triangle-down", "strokeDash": [10, 4]},
)
BAND = {"color": theme.PALE, "shape": "M-1.6,-0.8H1.6V0.8H-1.6Z"}
PERCENT = "~%"
"""The format of an axis whose ticks follow from the data. It has as many decimals as tell the ticks apart."""


def band_label(margin: float) -> str:
    """The parity band in a legend: "parity band (40% to 60%)"."""
    return f"parity band ({50 - 100 * margin:g}% to {50 + 100 * margin:g}%)"


def tooltips(form: str = "", **titles: str) -> list[alt.Tooltip]:
    """What a mark tells when it is pointed at: fields by their titles; those with a format are numbers.

    A field without a title goes by its own name, with spaces for underscores.
    """
    kind = "Q" if form else "N"
    shown = {"format": form} if form else {}
    return [
        alt.Tooltip(f"{field}:{kind}", title=title or field.replace("_", " "), **shown)
        for field, title in titles.items()
    ]


def shares(channel: Any, field: str, title: Any, scale: alt.Scale | None = None, **axis: Any) -> Any:
    """A channel (alt.X, alt.Y) of shares in per cent, from nothing to all unless a scale says otherwise."""
    axis = {"format": ".0%", "values": [0, 0.25, 0.5, 0.75, 1], **axis}
    return channel(f"{field}:Q", title=title, scale=scale or alt.Scale(domain=[0, 1]), axis=alt.Axis(**axis))


def numbers(channel: Any, field: str, title: Any, ends: Sequence[float], **axis: Any) -> Any:
    """A channel (alt.X, alt.Y) of numbers whose axis has these ends."""
    return channel(f"{field}:Q", title=title, scale=alt.Scale(domain=ends, nice=False), axis=alt.Axis(**axis))


def beyond(cells: pd.Series, part: float) -> list[float]:
    """The ends of an axis that goes on beyond all cells by a part of their range."""
    low, high = float(cells.min()), float(cells.max())
    margin = part * (high - low) or 1.0
    return [low - margin, high + margin]


def plane(first: Sequence[float], second: Sequence[float]) -> list[Any]:
    """The axes of made-up points with two features, x1 and x2, by their ends."""
    channels = ((alt.X, "x1", "first feature", first), (alt.Y, "x2", "second feature", second))
    return [numbers(*channel, grid=False, tickCount=5) for channel in channels]


def plane_tooltips() -> list[alt.Tooltip]:
    """Return the tooltip of a point in a `plane`."""
    return [*tooltips(kind="point"), *tooltips(".2f", x1="first feature", x2="second feature")]


def names(
    channel: Any,
    field: str,
    order: Sequence[str],
    title: Any = None,
    scale: Mapping[str, Any] | None = None,
    **axis: Any,
) -> Any:
    """A channel (alt.X, alt.Y) of names in their order, without the line of an axis."""
    return channel(
        f"{field}:N",
        sort=order,
        scale=alt.Scale(domain=order, **(scale or {})),
        title=title,
        axis=alt.Axis(ticks=False, domain=False, **axis),
    )


def distinct(names: Sequence[str]) -> Looks:
    """A look for each name: there are six, then they repeat."""
    return {name: _SIX[place % len(_SIX)] for place, name in enumerate(names)}


def mark_styles(field: str, entries: Looks, legend: Any, *channels: str) -> list[Any]:
    """The channels by which marks of a field are told apart: value -> its color, shape, strokeDash, fill.

    Without a fill of its own a mark has that of its colour, and without a dash its line is whole.
    """
    whole = {value: {"strokeDash": [1, 0], "fill": look["color"], **look} for value, look in entries.items()}
    return [
        theme.keyed(field, {value: look[channel] for value, look in whole.items()}, channel, legend)
        for channel in channels
    ]


def dashes(field: str, entries: Looks) -> alt.StrokeDashValue:
    """The dashes of lines as conditions, not as a scale: its legend would break the outlines of the marks."""
    conditions = [
        {"test": alt.FieldOneOfPredicate(field=field, oneOf=[value]), "value": look.get("strokeDash", [1, 0])}
        for value, look in entries.items()
    ]
    return alt.StrokeDashValue([1, 0], condition=conditions)


def panel(
    layers: Iterable[Any], style: Style, height: Any = None, heading: Any = None, values: Rows | None = None
) -> alt.LayerChart:
    """Layers as one panel of the style's width and height. values: the rows of all layers without data of their own."""
    rows = alt.Undefined if values is None else theme.data(values)
    title = theme.heading(heading, style) if heading else alt.Undefined
    whole = alt.layer(*layers, data=rows, width=style["width"], height=height or style["height"], title=title)
    return theme.share(whole)


def facets(
    chart: alt.LayerChart, columns: Sequence[str], rows: Sequence[str] | None = None, spacing: Any = 24
) -> alt.FacetChart:
    """The chart for each value of its field `column`, side by side, and of its field `row`, under each other."""
    sides = {"column": alt.Column("column:N", sort=columns, title=None)}
    if rows is not None:
        sides["row"] = alt.Row("row:N", sort=rows, title=None)
    return theme.share(chart.facet(**sides, spacing=spacing))


def passing(field: str) -> alt.Color:
    """The colour of a share (0..1) that gets through, from pale to dark blue; cells say it in numbers too."""
    return alt.Color(f"{field}:Q", scale=alt.Scale(domain=[0, 1], range=list(theme.THROUGH)), legend=None)


def passing_ink(field: str) -> Any:
    """The colour of text on a cell in `passing` of the same field."""
    return alt.condition(f"datum['{field}'] > 0.7", alt.value("white"), alt.value(theme.INK))
