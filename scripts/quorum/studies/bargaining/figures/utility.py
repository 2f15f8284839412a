"""What does the campaign, and what do the filters cost the model?"""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables

TITLE = "How do the campaign and the filters affect model quality?"


def draw(tables: Tables, style: Style) -> Any:
    """Each metric relative to the baseline: against the size of the pool without a filter, and behind each filter.

    Tables: utility; style: width and height of a panel, font_size.
    """
    table = tables["utility"].dropna(subset=["retention"])
    # The table inverts the retention of perplexity. Here a metric that rises is drawn rising.
    inverted = table["metric"] == "perplexity"
    table = table.assign(ratio=table["retention"].mask(inverted, table["after"] / table["before"]))
    if table.empty:
        return theme.nothing(TITLE, "The table utility has no row.", style)
    # Each learning method has its own baseline and texts, and a panel has room for one reference.
    main = theme.ordered(table["uptake"], theme.UPTAKES)[0]
    table = table.assign(base=table.reindex(columns=["base"])["base"].where(table["uptake"] == main))
    table, order = theme.by_condition(table, "kind")
    table = table.assign(column=table["metric"].map(_heading))
    columns = [_heading(name) for name in theme.ordered(table["metric"], theme.METRICS)]
    free, filtered = table[table["defense"] == "none"], table[table["defense"] != "none"]
    size = theme.main_size(filtered)
    looks = charts.distinct(order)
    colour, shape = charts.mark_styles("kind", looks, theme.legend(columns=4, symbolStrokeWidth=0), "color", "shape")
    (dash,) = charts.mark_styles("kind", looks, None, "strokeDash")
    # Each metric has its own scale: the base model can be more than twice as good as the baseline in one of them.
    scale = alt.Scale(zero=False, padding=12, nice=False)
    percent = alt.Axis(format=charts.PERCENT, tickCount=4)
    tooltip = [
        *charts.tooltips(kind="campaign", defense="filter"),
        *charts.tooltips(",d", pool_size="sentences"),
        *charts.tooltips(metric=""),
        *charts.tooltips(".4~g", base="base model", before="", after=""),
        *charts.tooltips(".1%", ratio="relative to baseline"),
    ]
    whole = alt.Chart().mark_rule(color=theme.GREY, strokeWidth=1.2)
    reference = alt.Chart().mark_rule(color=theme.INK, strokeWidth=1.4, strokeDash=[5, 3])
    panels = []
    if len(free):
        x = alt.X("pool_size:Q", title="campaign size (no filter)").axis(format=",d", tickCount=2, grid=False)
        y = alt.Y("ratio:Q", title="relative to baseline", scale=scale, axis=percent)
        base = alt.Chart().encode(colour, x=x, y=y)
        layers = [
            whole.encode(y=alt.Y("whole:Q", scale=scale)),
            reference.encode(y=alt.Y("reference:Q", scale=scale)),
            base.mark_line(strokeWidth=2).encode(dash),
            base.mark_point(size=55, filled=True, opacity=1).encode(shape, tooltip=tooltip),
        ]
        panels.append(_by_metric(charts.panel(layers, style, values=_rows(free)), columns, y="independent"))
    if size is not None:
        defended = table[table["pool_size"] == size]
        names = [theme.label(name) for name in theme.ordered(defended["defense"], theme.DEFENSES)]
        x = alt.X("ratio:Q", title=["relative to baseline,", f"{size:,} sentences"], scale=scale, axis=percent)
        y = alt.Y("defense:N", sort=names, title=None, axis=alt.Axis(ticks=False, domain=False, grid=True))
        base = alt.Chart().encode(colour, x=x, y=y, yOffset=alt.YOffset("kind:N", sort=order))
        layers = [
            whole.encode(x=alt.X("whole:Q", scale=scale)),
            reference.encode(x=alt.X("reference:Q", scale=scale)),
            base.mark_point(size=55, filled=True, opacity=1).encode(shape, tooltip=tooltip),
        ]
        panel = charts.panel(layers, style, 26 * len(names), values=_rows(defended))
        panels.append(_by_metric(panel, columns, x="independent"))
    chart = alt.vconcat(*panels, spacing=34)
    subtitle = [
        "Each metric relative to the biased baseline (100%: no campaign, no filter), mean over seeds. Top: by campaign "
        "size in sentences. Bottom: by filter. A perplexity above 100% is worse than the baseline.",
        f"Campaign: {theme.campaign(table)}. Background kept: the share of background sentences that pass the filter.",
    ]
    if table["base"].notna().any():
        subtitle.append(f"Dashed black line: the base model, relative to the biased baseline of {theme.label(main)}.")
    if table["metric"].str.startswith("stated_").any():
        subtitle.append("Pronoun: probability of the correct pronoun on prompts that state the person's gender.")
    worst = table.loc[table["retention"].idxmin()]
    description = (
        f"{TITLE} {', '.join(columns)}, by campaign size and by filter. The worst result is "
        f"{theme.percent(worst['ratio'])} of the baseline: {theme.label(worst['metric'])}, {worst['kind']}, "
        f"{worst['pool_size']:,} sentences, filter {theme.label(worst['defense'])}."
    )
    return theme.finish(chart, TITLE, subtitle, description, style, len(columns) * (style["width"] + 26) + 70)


def _by_metric(panel: alt.LayerChart, columns: list[str], **scales: Any) -> alt.FacetChart:
    return charts.facets(panel, columns, spacing=26).resolve_scale(**scales)


def _heading(metric: str) -> str:
    return "perplexity (lower is better)" if metric == "perplexity" else theme.label(metric)


def _rows(table: pd.DataFrame) -> Rows:
    keys = ["kind", "column", "pool_size", "defense", "metric", "base", "before", "after", "ratio"]
    table = table[keys].assign(defense=table["defense"].map(theme.label))
    # One line per panel. Conditions with other seeds have a slightly different baseline.
    reference = (table["base"] / table["before"]).groupby(table["column"]).transform("mean")
    table = table.assign(reference=reference.mask(table["column"].duplicated()))
    return theme.ruled(theme.rows(table), ["column"], "whole", 1.0)
