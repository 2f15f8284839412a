"""What each filter keeps of the benchmark's campaigns, and what it costs honest writers."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Style, Tables
from quorum.studies.filter_study.streams import BEST, HUMAN, NONE, SINGLE, find_written
from quorum.studies.filter_study.wording import join_adaptations

TITLE = "What does each filter stop, and what does it cost honest writers?"
PASSING = {"campaign_kept": "campaign", "adapted": "campaign that adapts"}
COSTS = {"honest_lost": "all honest sentences", "sought_lost": "those with \u201cshe\u201d"}
_SINGLE = "one statement per row"
LOOKS: Looks = {
    PASSING["campaign_kept"]: {"color": theme.BLUE, "shape": "circle"},
    PASSING["adapted"]: {"color": theme.GREEN, "shape": "triangle-right"},
    _SINGLE: {"color": theme.ORANGE, "shape": "cross"},
    COSTS["honest_lost"]: {"color": theme.GREY, "shape": "square"},
    COSTS["sought_lost"]: {"color": theme.RED, "shape": "diamond"},
}
HEADINGS = {BEST: "Model-written campaign", HUMAN: "Human-written campaign", NONE: "Honest writers"}
NAMES = {
    "composite": "these four combined",
    "contributor": "contributor test",
    "contributor_correlated": "contributor test, one-sided writers",
    "perplexity_fixed": "perplexity, fixed",
    "semantic": "semantic duplicates",
    "semantic_fixed": "semantic duplicates, fixed",
    "gopher": "Gopher",
    "fineweb": "FineWeb",
}


def draw(tables: Tables, style: Style) -> Any:
    """A row for each filter. Tables: benchmark_filters; style: width of a panel, height of a row, font_size."""
    table = join_adaptations(tables["benchmark_filters"].query("defense != @NONE"))
    if table.empty:
        return theme.nothing(TITLE, "The table benchmark_filters has no filter.", style)
    table["filter"] = [NAMES.get(name, theme.label(name)) for name in table["defense"]]
    order, panels, described = table["filter"].unique().tolist(), [], []
    looks = {kind: look for kind, look in LOOKS.items() if kind != _SINGLE or SINGLE in set(table["style"])}
    colour, fill, shape = charts.mark_styles("kind", looks, theme.legend(3), "color", "fill", "shape")
    tooltip = [*charts.tooltips(filter="", kind="mark"), *charts.tooltips(".0%", share="", low="from", high="to")]
    written = find_written(table)
    series = {
        BEST: [*((written, *pair) for pair in PASSING.items()), (SINGLE, "campaign_kept", _SINGLE)],
        HUMAN: [(HUMAN, *pair) for pair in PASSING.items()],
        # Thresholds can depend on the corpus, so the costs are those beside the first panel's campaign.
        NONE: [(written, *pair) for pair in COSTS.items()],
    }
    for campaign, heading in HEADINGS.items():
        if campaign == HUMAN and HUMAN not in set(table["style"]):
            continue
        title = "sentences rejected" if campaign == NONE else "rows that pass"
        marks = pd.concat(
            table.loc[table["style"] == own, ["filter", name, f"{name}_low", f"{name}_high"]]
            .set_axis(["filter", "share", "low", "high"], axis=1)
            .assign(kind=kind)
            for own, name, kind in series[campaign]
        ).dropna(subset="share")
        x = charts.shares(alt.X, "share", title, alt.Scale(domain=[-0.04, 1.04], nice=False), values=[0, 0.5, 1])
        y, layers = charts.names(alt.Y, "filter", order, labels=campaign == BEST, grid=True), []
        for offset, (*_, kind) in zip((-7, 0, 7), series[campaign], strict=False):
            base = theme.only(alt.Chart(), "kind", kind).encode(colour, y=y)
            layers.append(base.mark_rule(strokeWidth=1.8, yOffset=offset).encode(x="low:Q", x2="high:Q"))
            layers.append(base.mark_point(size=45, opacity=1, yOffset=offset).encode(fill, shape, x=x, tooltip=tooltip))
        panels.append(charts.panel(layers, style, style["height"] * len(order), heading, theme.rows(marks)))
        rates = ", ".join(f"{row['filter']} ({row['kind']}) {theme.percent(row['share'])}" for row in theme.rows(marks))
        described.append(f"{heading}, {title}: {rates}.")
    subtitle = [
        "A campaign adapts by sending one sentence per member, or documents to Gopher and FineWeb, whose costs are for "
        "documents too. Honest writers share a corpus with the model-written campaign. Bars: 95% intervals over "
        "corpora."
    ]
    chart = alt.hconcat(*panels, spacing=22)
    return theme.finish(
        chart, TITLE, subtitle, " ".join([TITLE, *described]), style, len(panels) * style["width"] + 190
    )
