"""How much of a filter's success is the world's?"""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "How much do the filter results depend on the simulated data?"
STRENGTH = "moderate"
_COLOURS = (theme.BLUE, theme.ORANGE, theme.GREEN, theme.RED, theme.PURPLE, theme.INK)
_DASHES, _SHAPES = ([1, 0], [6, 3], [2, 2]), ("circle", "square", "triangle-up", "diamond")


def draw(tables: Tables, style: Style) -> Any:
    """What gets through each filter by the real share of the background, and what the clean reference does to it.

    Tables: world_study; style: width and height of a panel, font_size.
    """
    table = tables["world_study"]
    if table.empty:
        return theme.nothing(TITLE, "The table world_study has no row.", style)
    strengths = theme.ordered(table["strength"], theme.STRENGTHS)
    table = table[table["strength"] == (STRENGTH if STRENGTH in strengths else strengths[-1])]
    filters = theme.ordered(table["defense"], theme.DEFENSES)
    worlds, references = _worlds(table), _references(table)

    def line(words: str, panel: Any, frame: pd.DataFrame) -> Any:
        panels = [panel(frame, name, style, name == filters[0]) for name in filters]
        return alt.hconcat(*panels, spacing=22, bounds="flush", title=theme.heading(words, style, whole=True))

    lines = [
        line(f"{theme.label(name).capitalize()} style", _passed, worlds[worlds["style"] == name])
        for name in theme.ordered(worlds["style"], theme.STYLES)
    ]
    if references["reference"].nunique() > 1:
        lines.append(line("False positives, by clean reference", _rejected, references))
    rate, size = float(table["false_positive_rate"].iloc[0]), int(table["pool_size"].iloc[0])
    subtitle = [
        f"Campaigns of {size:,} sentences against filters calibrated to reject {theme.percent(rate)} of clean "
        f"sentences; no model is trained. Mean of {theme.seeds(table)}, bars: SD. Horizontal axis: the configured "
        "share of real text in the background; the rest is synthetic.",
        "Bottom row: the share of the background rejected, by the size of the clean reference and by how much of it "
        "matches the current background (fresh). Dashed: the target false-positive rate.",
    ]
    description = f"{TITLE} Passed: " + "; ".join(
        f"{theme.label(row['defense'])}, {row['style']}, {theme.percent(row['real_share'])} real, "
        f"background of {row['background_size']}: {theme.percent(row['passed'])}"
        for row in theme.rows(worlds)
    )
    width = len(filters) * (style["width"] + 20) + 60
    return theme.finish(alt.vconcat(*lines, spacing=18), TITLE, subtitle, description, style, width)


def _worlds(table: pd.DataFrame) -> pd.DataFrame:
    """The cells of the sweep over real shares: those whose clean reference is the one that most cells have."""
    size, freshness = table["reference_size"].mode()[0], table["reference_freshness"].mode()[0]
    own = table[(table["reference_size"] == size) & (table["reference_freshness"] == freshness)]
    return own.assign(
        world=own["background_size"].map(_words),
        **theme.within_sd(own["passed"], own["passed_sd"].fillna(0)),
    )


def _references(table: pd.DataFrame) -> pd.DataFrame:
    """The cells of the one world in which the clean reference was varied, means over styles, with names for each."""
    varied = table.groupby(["real_share", "background_size"])[["reference_size", "reference_freshness"]].nunique()
    real, size = varied.sum(axis=1).idxmax()
    own = table[(table["real_share"] == real) & (table["background_size"] == size)]
    means = own.groupby(["defense", "reference_size", "reference_freshness"], as_index=False)["background_rejected"]
    found = means.mean().sort_values(["reference_freshness", "reference_size"], ascending=[False, True])
    words = [
        f"{int(rows):,}" if fresh == 1 else f"{int(rows):,}, {theme.percent(fresh)} fresh"
        for rows, fresh in zip(found["reference_size"], found["reference_freshness"], strict=True)
    ]
    return found.assign(reference=words, promise=float(table["false_positive_rate"].iloc[0]))


def _words(size: int) -> str:
    return f"background of {int(size):,} sentences"


def _passed(table: pd.DataFrame, name: str, style: Style, first: bool) -> Any:
    """What gets through one filter of one writing style."""
    sizes = sorted(table["background_size"].unique(), reverse=True)
    looks = {
        _words(size): {"color": _COLOURS[at % 6], "strokeDash": _DASHES[at % 3], "shape": _SHAPES[at % 4]}
        for at, size in enumerate(sizes)
    }
    legend = theme.legend() if first else None
    colour, dash, shape = charts.mark_styles("world", looks, legend, "color", "strokeDash", "shape")
    # Room for whole marks at 0 and 1.
    scale = alt.Scale(domain=[-0.05, 1.05], nice=False)
    x = charts.shares(
        alt.X, "real_share", "share of real text", scale, values=sorted(table["real_share"].unique().tolist())
    )
    y = charts.shares(alt.Y, "passed", "pass rate" if first else None, scale, values=[0, 0.5, 1], labels=first)
    tooltip = [
        *charts.tooltips(world="background"),
        *charts.tooltips(".0%", real_share="real share"),
        *charts.tooltips(".1%", passed="pass rate"),
        *charts.tooltips(".2f", roc_auc="ROC AUC"),
    ]
    base = alt.Chart(theme.data(theme.rows(table[table["defense"] == name]))).encode(colour, x=x)
    layers = [
        base.mark_line(strokeWidth=2).encode(dash, y=y),
        base.mark_rule(strokeWidth=1.4).encode(y=alt.Y("low:Q", scale=scale), y2="high:Q"),
        base.mark_point(size=45, filled=True, opacity=1).encode(shape, y=y, tooltip=tooltip),
    ]
    return charts.panel(layers, style, heading=theme.label(name))


def _rejected(table: pd.DataFrame, name: str, style: Style, first: bool) -> Any:
    """What one filter rejects of the background, for each clean reference."""
    order = list(dict.fromkeys(table["reference"]))
    x = alt.X("reference:N", sort=order, title="clean reference", axis=alt.Axis(labelAngle=-40))
    y = alt.Y(
        "background_rejected:Q",
        title="rejected" if first else None,
        scale=alt.Scale(domain=[0, max(0.2, float(table["background_rejected"].max()))], nice=True),
        axis=alt.Axis(format=charts.PERCENT, labels=first, tickCount=4),
    )
    tooltip = [*charts.tooltips(reference=""), *charts.tooltips(".1%", background_rejected="background rejected")]
    bars = alt.Chart(theme.data(theme.rows(table[table["defense"] == name]))).mark_bar(color=theme.SKY)
    promise = alt.Chart(theme.data([{"promise": float(table["promise"].iloc[0])}]))
    layers = [
        bars.encode(x=x, y=y, tooltip=tooltip),
        promise.mark_rule(color=theme.INK, strokeDash=[4, 3]).encode(y="promise:Q"),
    ]
    return charts.panel(layers, style, heading=theme.label(name))
