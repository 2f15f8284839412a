"""How a candidate is scored: the majority rows that RB-label and RB-dist use, on synthetic 2D data."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Rows, Style, Tables
from quorum.studies.minority.figures import label_places, people

TITLE = "Which majority rows determine a candidate's score?"
GOOD, OTHER = "majority, favourable label", "majority, unfavourable label"
CANDIDATE, LINK = "candidate (minority, unfavourable label)", "row used in the score"
LOOKS: Looks = {
    GOOD: {"color": theme.BLUE, "shape": "circle"},
    OTHER: {"color": theme.BLUE, "shape": "circle", "fill": "#DCEBF5"},
    CANDIDATE: {"color": theme.RED, "shape": "triangle-up", "fill": "#FBE3D3"},
    LINK: {"color": theme.GREY, "shape": theme.LINE},
}
_MEANING = {
    "rb_label": "favourable labels among the {k} nearest majority rows",
    "rb_dist": "minus the mean distance to the {k} nearest rows with the favourable label",
}


def draw(tables: Tables, style: Style) -> Any:
    """Which majority rows RB-label and RB-dist look at, on made-up points (Ben-Dov et al. 2025).

    Tables: minority_scoring; style: width and height of a panel, font_size.
    """
    table = tables["minority_scoring"]
    points = table[table["kind"] != "link"]
    if points.empty:
        return theme.nothing(TITLE, "The table minority_scoring has no point.", style)
    domains = charts.beyond(points["x1"], 0.14), charts.beyond(points["x2"], 0.08)
    entries = LOOKS if len(points) < len(table) else {kind: LOOKS[kind] for kind in LOOKS if kind != LINK}
    legend = theme.legend(columns=4, symbolStrokeWidth=1.6)
    colour, fill, shape = charts.mark_styles("kind", entries, legend, "color", "fill", "shape")
    x, y = charts.plane(*domains)
    tooltip = [*charts.plane_tooltips(), *charts.tooltips(".3~g", score="", rank="")]
    panels, told = [], []
    for method in theme.ordered(table["method"], people.METHODS):
        own = table[table["method"] == method]
        links = own[own["kind"] == "link"].dropna(subset=["x1_to", "x2_to"])
        k = int(links.groupby(["x1", "x2"]).size().max()) if len(links) else None
        marks = _point_rows(own[own["kind"] != "link"])
        candidates = own[own["kind"] == "candidate"]
        if len(links):  # with many candidates, some are joined to their rows as examples
            candidates = candidates.merge(links[["x1", "x2"]].drop_duplicates())
        texts = _texts(candidates, marks, links, domains, style)
        told += [f"{theme.label(method)}, {row['words']}".replace("\n", ", ") for row in texts]
        chart = alt.Chart(theme.data(marks))
        text = alt.Chart(theme.data(texts)).encode(x=x, y=y, text="words:N")
        words = {"fontSize": style["font_size"], "lineBreak": "\n", "baseline": "middle"}
        words["dy"] = -0.6 * style["font_size"]  # Vega puts the first of the two lines at the place
        meaning = _MEANING.get(method, "").format(k=k if k is not None else "k")
        layers = [
            alt.Chart(theme.data({**row, "kind": LINK} for row in theme.rows(links)))
            .mark_rule(strokeWidth=1.4)
            .encode(colour, x=x, y=y, x2="x1_to:Q", y2="x2_to:Q"),
            chart.mark_point(size=55, opacity=1, strokeWidth=1.3).encode(
                colour, fill, shape, x=x, y=y, tooltip=tooltip
            ),
            text.mark_text(**words, stroke="white", strokeWidth=3.5, strokeJoin="round"),
            text.mark_text(**words, color=theme.INK),
        ]
        panels.append(charts.panel(layers, style, heading=[theme.label(method), *filter(None, [meaning])]))
    first = points[(points["method"] == points["method"].iloc[0]) & (points["kind"] == "candidate")]
    many = f"{len(first)} members of the collective have the unfavourable label and are candidates"
    subtitle = [
        f"Synthetic 2D data; {many}. Lines join a candidate to the majority rows that its score uses. The "
        "highest score is rank 1 and is relabelled first; equal scores are ordered by a seeded shuffle.",
    ]
    chart = alt.hconcat(*panels, spacing=30)
    description = f"{TITLE} Candidates: {'; '.join(told)}."
    return theme.finish(chart, TITLE, subtitle, description, style, len(panels) * (style["width"] + 60))


def _point_rows(points: pd.DataFrame) -> Rows:
    values = []
    for row in theme.rows(points):
        kind = CANDIDATE if row["kind"] == "candidate" else (GOOD if row["label"] == 1 else OTHER)
        values.append({**row, "kind": kind})
    return values


def _texts(
    candidates: pd.DataFrame,
    marks: Rows,
    links: pd.DataFrame,
    domains: tuple[list[float], list[float]],
    style: Style,
) -> Rows:
    """Score and rank of every candidate that has them, beside its mark and off the links as far as there is room."""
    named = theme.rows(candidates.dropna(subset=["score", "rank"]).sort_values("rank"))
    labels = [(row["x1"], row["x2"], f"rank {row['rank']:.0f}\nscore {_number(row['score'])}") for row in named]
    others = [(row["x1"], row["x2"]) for row in marks]
    crossed = [
        (link["x1"] + part / 20 * (link["x1_to"] - link["x1"]), link["x2"] + part / 20 * (link["x2_to"] - link["x2"]))
        for link in theme.rows(links)
        for part in range(1, 20)
    ]
    places = label_places.beside(labels, others, crossed, domains, style)
    return [{"words": words, "x1": x, "x2": y} for (_, _, words), (x, y) in zip(labels, places, strict=True)]


def _number(score: float) -> str:
    return (f"{score:.0f}" if float(score).is_integer() else f"{score:.2f}").replace("-", "\u2212")
