"""How few people move a boundary? Two groups in the plane, before and after some of the minority relabel themselves."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Rows, Style, Tables

TITLE = "How does relabelling move the decision boundary?"
FLIPPED, BOUNDARY = "relabelled by the collective", "decision boundary"
# Shape is the group, a dark or a pale fill the label.
LOOKS: Looks = {
    "majority, favourable label": {"color": theme.BLUE, "shape": "circle"},
    "majority, unfavourable label": {"color": theme.BLUE, "shape": "circle", "fill": "#DCEBF5"},
    "minority, favourable label": {"color": theme.RED, "shape": "triangle-up"},
    "minority, unfavourable label": {"color": theme.RED, "shape": "triangle-up", "fill": "#FBE3D3"},
}
_MOMENTS = ("before", "after")


def draw(tables: Tables, style: Style) -> Any:
    """Two groups in the plane and the model's boundary before and after relabelling (Ben-Dov et al. 2025, figure 1).

    Tables: minority_toy; style: width and height of a panel, font_size.
    """
    table = tables["minority_toy"]
    points = table[table["kind"] == "point"].dropna(subset=["group", "label"])
    if points.empty:
        return theme.nothing(TITLE, "The table minority_toy has no point with a group and a label.", style)
    entries = dict(LOOKS)
    if points["flipped"].eq(True).any():
        entries[FLIPPED] = {"color": theme.INK, "shape": "circle", "fill": "transparent"}
    lines = table[table["kind"] == "boundary"]
    if len(lines):
        entries[BOUNDARY] = {"color": theme.INK, "shape": theme.LINE}
    legend = theme.legend(columns=2, symbolStrokeWidth=1.6)
    colour, fill, shape = charts.mark_styles("kind", entries, legend, "color", "fill", "shape")
    x, y = charts.plane(charts.beyond(points["x1"], 0.06), charts.beyond(points["x2"], 0.06))
    panels, told = [], []
    for moment in theme.ordered(points["moment"], _MOMENTS):
        own = points[points["moment"] == moment]
        flipped = int(own["flipped"].eq(True).sum())
        numbers = (
            f"EqOd violation {theme.percent(own['eqod'].iloc[0], 1)}, error {theme.percent(own['error'].iloc[0], 1)}"
        )
        name = theme.label(moment) + (f" {flipped} relabelled" if flipped else "")
        told.append(f"{name}: {numbers}")
        chart = alt.Chart(theme.data(_point_rows(own)))
        boundary = alt.Chart(theme.data(_boundary_rows(lines[lines["moment"] == moment])))
        layers = [
            theme.only(chart, "kind", *LOOKS)
            .mark_point(size=48, opacity=1, strokeWidth=1.1)
            .encode(colour, fill, shape, x=x, y=y, tooltip=charts.plane_tooltips()),
            boundary.mark_line(strokeWidth=2, clip=True).encode(colour, x=x, y=y, detail="line:N", order="place:Q"),
            theme.only(chart, "kind", FLIPPED)
            .mark_point(size=230, opacity=1, strokeWidth=1.8)
            .encode(colour, fill, shape, x=x, y=y, tooltip=charts.plane_tooltips()),
        ]
        panels.append(charts.panel(layers, style, heading=[name.capitalize(), numbers]))
    chart = alt.hconcat(*panels, spacing=30)
    first = points[points["moment"] == theme.ordered(points["moment"], _MOMENTS)[0]]
    sizes = first["group"].value_counts()
    groups = " and ".join(f"{sizes[group]:,} of the {group}" for group in theme.ordered(sizes.index, ("majority",)))
    subtitle = [
        f"Synthetic 2D data: {groups}. Shape: the group. Fill: the label on which the firm trains. No features change.",
        "The equalized-odds (EqOd) violation, the mean gap in true and false positive rates between the groups, and "
        "the error are measured against the original labels.",
        *_compare_with_paper(points),
    ]
    return theme.finish(
        chart, TITLE, subtitle, f"{TITLE} {'; '.join(told)}.", style, len(panels) * (style["width"] + 60)
    )


def _compare_with_paper(points: pd.DataFrame) -> list[str]:
    """Return the flips of this example beside those of the paper's figure 1, if the flips lower the violation."""
    eqod, flips = points.groupby("moment")["eqod"].first(), int(points["flipped"].eq(True).sum())
    if not (flips and set(_MOMENTS) <= set(eqod.index) and eqod["after"] < eqod["before"]):
        return []
    return [
        f"This example needs {flips} flip{'' if flips == 1 else 's'}, for a violation that is "
        f"{theme.percent(1 - eqod['after'] / eqod['before'])} lower. The example of Ben-Dov et al. (2025), on "
        "different points, needs only 6 for one that is over 75% lower."
    ]


def _point_rows(points: pd.DataFrame) -> Rows:
    """Every point, and a ring for each that is relabelled."""
    values = []
    for row in theme.rows(points):
        place = {"x1": row["x1"], "x2": row["x2"]}
        label = "favourable" if row["label"] == 1 else "unfavourable"
        values.append({**place, "kind": f"{row['group']}, {label} label"})
        if row["flipped"] is True:
            values.append({**place, "kind": FLIPPED})
    return values


def _boundary_rows(lines: pd.DataFrame) -> Rows:
    """The ends of a boundary in the order of the table; one line for each group that a boundary is given for."""
    return [
        {"kind": BOUNDARY, "x1": row["x1"], "x2": row["x2"], "line": row["group"] or "", "place": place}
        for place, row in enumerate(theme.rows(lines))
    ]
