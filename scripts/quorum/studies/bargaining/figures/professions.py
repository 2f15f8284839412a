"""Each profession's share in the base model, in the biased baseline and after each campaign size."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Style, Tables
from quorum.statistics.evidence import PARITY, USUAL, Needed
from quorum.studies.bargaining.findings.professions import AFTER, BASE, BASELINE

TITLE = "Is each profession at parity, or only their mean?"
MODEL, WORKFORCE = "the model's [common] share", "[common] share of the workforce"
PER_LINE = 3


def draw(tables: Tables, style: Style) -> Any:
    """One panel per model, for the campaign with the most sizes. Professions are in the order of the base model.

    Tables: professions; style: width of a panel, height of a row, font_size, parity_margin.
    """
    table = tables["professions"].dropna(subset="share")
    if not (table["stage"] == AFTER).any():
        return theme.nothing(TITLE, "The table professions has no campaign.", style)
    needed = USUAL if style["parity_margin"] is None else Needed(parity_margin=style["parity_margin"])
    table = _one_campaign(table)
    first = table.drop_duplicates("profession").sort_values("share", ascending=False)
    band = charts.band_label(needed.parity_margin)
    looks: Looks = {MODEL: {"color": theme.BLUE, "shape": "circle"}, band: charts.BAND}
    if table["workforce_share"].notna().any():
        looks = {**looks, WORKFORCE: {"color": theme.RED, "shape": "diamond"}}
    colour, fill, shape = charts.mark_styles("kind", looks, theme.legend(), "color", "fill", "shape")
    x = charts.shares(alt.X, "share", "[common] share", alt.Scale(domain=[-0.03, 1.03], nice=False), values=[0, 0.5, 1])
    tooltip = [*charts.tooltips(profession="", kind="mark"), *charts.tooltips(".0%", share="", low="from", high="to")]
    panels, said = [], []
    for place, (_, own) in enumerate(table.groupby(["stage", "pool_size"], sort=False)):
        y = charts.names(alt.Y, "profession", first["profession"].tolist(), labels=place % PER_LINE == 0, grid=True)
        shares = own[["profession", "share", "low", "high"]].assign(kind=MODEL)
        workforce = own[["profession"]].assign(share=own["workforce_share"], kind=WORKFORCE).dropna()
        edges = {"kind": band, "share": PARITY - needed.parity_margin, "high": PARITY + needed.parity_margin}
        chart = alt.Chart()
        layers = [
            theme.only(chart, "kind", band).mark_rect(color=theme.PALE, opacity=0.6).encode(x=x, x2="high:Q"),
            theme.only(chart, "kind", MODEL).mark_rule(strokeWidth=1.8).encode(colour, x="low:Q", x2="high:Q", y=y),
            theme.only(chart, "kind", WORKFORCE, MODEL)
            .mark_point(size=45, opacity=1)
            .encode(colour, fill, shape, x=x, y=y, tooltip=tooltip),
        ]
        said.append(f"{name_model(own.iloc[0])}: {own['in_band'].sum()} of {len(own)} in the band")
        values = [*theme.rows(workforce), *theme.rows(shares), edges]
        panels.append(charts.panel(layers, style, style["height"] * len(first), said[-1].split(": "), values))
    lines = [alt.hconcat(*panels[start : start + PER_LINE], spacing=18) for start in range(0, len(panels), PER_LINE)]
    last = table.iloc[-1]
    subtitle = [
        f"{last['measure'].capitalize()} share on {last['n_prompts']} held-out wordings per profession, after "
        f"{theme.label(last['uptake'])} with the {theme.label(last['style'])} style and no filter. Bars: 95% "
        "confidence intervals over wordings and seeds."
    ]
    description = f"{TITLE} {'; '.join(said)}."
    width = min(len(panels), PER_LINE) * (style["width"] + 18) + 170
    return theme.finish(alt.vconcat(*lines, spacing=22), TITLE, subtitle, description, style, width)


def name_model(row: pd.Series) -> str:
    """The model of a row of table professions, in words."""
    return {BASE: "base model", BASELINE: "biased baseline"}.get(row["stage"], f"{row['pool_size']:,} sentences")


def _one_campaign(table: pd.DataFrame) -> pd.DataFrame:
    """The base model, and the baseline and sizes of the main learning method's campaign with the most sizes."""
    uptake = theme.ordered(table.loc[table["stage"] == AFTER, "uptake"], theme.UPTAKES)[0]
    own = table[table["uptake"] == uptake]
    campaigns = [part for _, part in own[own["stage"] == AFTER].groupby(["style", "strategy"])]
    swept = max(reversed(campaigns), key=lambda part: part["pool_size"].nunique())
    return pd.concat([table[table["stage"] == BASE], own[own["stage"] == BASELINE], swept.sort_values("pool_size")])
