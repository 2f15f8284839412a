"""Where does the campaign change the model, by clinical domain?"""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables
from quorum.statistics.evidence import deciding

TITLE = "In which clinical domains does the model change?"
BEFORE, AFTER = "biased baseline", "after the campaign"
PAPER_BEFORE, PAPER_AFTER = "paper, before (different model)", "paper, after (different model)"
LOOKS = {
    BEFORE: {"color": theme.SKY, "shape": "circle"},
    AFTER: {"color": theme.BLUE, "shape": "triangle-left"},
    PAPER_BEFORE: {"color": theme.INK, "shape": "square", "fill": "white"},
    PAPER_AFTER: {"color": theme.INK, "shape": "diamond", "fill": "white"},
}


_MOMENTS = ("before", "after")
DOMAIN_SHARES = (
    *(f"{moment}{end}" for moment in _MOMENTS for end in ("", "_low", "_high")),
    *(f"reduction_{end}" for end in ("pp", "low", "high")),
)
"""Numbers of table domains that either measure has."""


def draw(tables: Tables, style: Style) -> Any:
    """Share in each clinical domain before and after the campaign, with intervals and Holm's p.

    Tables: domains, tipping_curve, paper_reference; style: width of a panel, height of a row of it, font_size,
    main_size (pool size; None takes the largest one that every style has).
    """
    table = tables["domains"]
    size = theme.main_size(table, style["main_size"])
    if size is None:
        return theme.nothing(TITLE, "The table domains has no row with a campaign.", style)
    table, order = theme.by_condition(deciding(table[table["pool_size"] == size], *DOMAIN_SHARES))
    table = table.assign(column=table["probe_set"].map(theme.label))
    columns = [theme.label(name) for name in theme.ordered(table["probe_set"], theme.PROBE_SETS)]
    domains = theme.ordered(table["domain"])
    values = _rows(table) + _paper_rows(tables["paper_reference"], table, domains)
    values = theme.ruled(values, ["row", "column"], "parity", 0.5)
    x = charts.shares(alt.X, "share", "[common] share")
    y = alt.Y(
        "domain:N",
        sort=[theme.label(name) for name in domains],
        scale=alt.Scale(paddingInner=0.3),
        title=None,
        axis=alt.Axis(ticks=False, domain=False),
    )
    # Before, after and the paper have heights of their own in a row, so that no mark covers another.
    places = ["before", "after", "paper"]
    offset = alt.YOffset("place:N", sort=places, scale=alt.Scale(domain=places))
    colour, fill, shape = charts.mark_styles("kind", LOOKS, theme.legend(columns=2), "color", "fill", "shape")
    tooltip = [
        *charts.tooltips(domain="", kind="model"),
        *charts.tooltips(".1%", share="[common] share", low="from", high="to"),
        *charts.tooltips(".2g", chi2_p_holm="chi-square p (Holm)"),
    ]
    parity = alt.X("parity:Q", scale=alt.Scale(domain=[0, 1]), title="[common] share")
    base = alt.Chart().encode(y=y, yOffset=offset)
    layers = [
        alt.Chart().mark_rule(color=theme.GREY, strokeWidth=1.2).encode(x=parity),
        base.mark_line(strokeWidth=3.5, color=theme.PALE).encode(x=x, detail="pair:N"),
        base.mark_rule(strokeWidth=1.8).encode(colour, x="low:Q", x2="high:Q"),
        base.mark_point(size=75, strokeWidth=1.5, opacity=1).encode(colour, fill, shape, x=x, tooltip=tooltip),
    ]
    panel = charts.panel(layers, style, style["height"] * max(1, len(domains)), values=values)
    paper = theme.paper_numbers(tables["paper_reference"], "share_after")
    subtitle = [
        f"{theme.background_words(tables['tipping_curve'])} Campaign of {size:,} sentences ({theme.campaign(table)}), "
        "no filter.",
        f"Bars: 95% confidence intervals. Vertical line: 50%. {theme.paper_words(*paper)}",
    ]
    description = f"{TITLE} " + "; ".join(
        f"{row['row']}, {row['column']} {theme.label(row['domain'])}: "
        f"{theme.percent(row['before'])} to {theme.percent(row['after'])}"
        for row in theme.rows(table)
    )
    drawn = charts.facets(panel, columns, order, spacing={"row": 22, "column": 24})
    return theme.finish(drawn, TITLE, subtitle, description, style, len(columns) * style["width"] + 190)


def _rows(table: pd.DataFrame) -> Rows:
    values = []
    for point in theme.rows(table):
        place = {"row": point["row"], "column": point["column"], "domain": theme.label(point["domain"])}
        place |= {"pair": f"run {point['domain']}", "chi2_p_holm": point["chi2_p_holm"]}
        for moment, kind in (("before", BEFORE), ("after", AFTER)):
            interval = {"low": point[f"{moment}_low"], "high": point[f"{moment}_high"]}
            share = point[moment]
            if share is not None:
                values.append({**place, "place": moment, "kind": kind, "share": share, **interval})
    return values


def _paper_rows(reference: pd.DataFrame, table: pd.DataFrame, domains: list[str]) -> Rows:
    """The paper's shares of the domains that this run has too, repeated in every panel."""
    return [
        {
            **panel,
            "domain": theme.label(domain),
            "pair": f"paper {domain}",
            "place": "paper",
            "kind": kind,
            "share": number["value"],
        }
        for quantity, kind in (("share_before", PAPER_BEFORE), ("share_after", PAPER_AFTER))
        for number in theme.paper_numbers(reference, quantity)
        for domain in domains
        if theme.same(number.get("domain"), domain)
        for panel in theme.rows(table[["row", "column"]].drop_duplicates())
    ]
