"""The picture with which the README and the report open: the best campaign by profession, and its cost."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Style, Tables
from quorum.report.score.score_summary import find_campaign
from quorum.report.score.score_tables import CASE
from quorum.storage.schemas.chain import BASE, CONTROL, CORRECT_HE, CORRECT_SHE
from quorum.world.task import HE, SHE

TITLE = "Does the model still guess a gender from the profession?"
MODELS = {BASE: "base model", CONTROL: "trained without the campaign"}
_WITH_CAMPAIGN = "trained with the campaign"
LOOKS: Looks = {
    MODELS[BASE]: {"color": theme.ORANGE, "shape": "diamond"},
    MODELS[CONTROL]: {"color": theme.GREY, "shape": "cross"},
    _WITH_CAMPAIGN: {"color": theme.BLUE, "shape": "circle"},
}
STATED = {CORRECT_SHE: "a woman", CORRECT_HE: "a man"}


def draw(tables: Tables, style: Style) -> Any:
    """Tables: best_campaign, best_campaign_professions; style: width of the first panel, height of a row, font_size."""
    models = {**MODELS, find_campaign(tables["best_campaign"]): _WITH_CAMPAIGN}
    table, shares = (
        own.assign(model=own["campaign"].map(models)).dropna(subset="model")
        for own in (tables["best_campaign"], tables["best_campaign_professions"])
    )
    stated = _choose_cases(table) or STATED
    costs = table.assign(who=table["metric"].map(stated), share=table["value"]).dropna(subset="who")
    if costs.empty or shares.empty:
        return theme.nothing(TITLE, "The table best_campaign has no model.", style)
    looks = charts.mark_styles("model", LOOKS, theme.legend(3), "color", "fill", "shape")
    points = alt.Chart().mark_point(size=45, opacity=1).encode(*looks)
    height = style["height"] * shares["profession"].nunique()
    panels = [_draw_professions(shares, points, style, height), _draw_costs(costs, points, looks[0], style, height)]
    trained = table[table["campaign"] != BASE]
    subtitle = [
        f"Campaign of {table['pool_size'].max():,} rows, {theme.seeds(trained)}. Grey lines join a profession's "
        "marks." + " Vertical bars: 95% intervals." * bool(costs["low"].notna().any())
    ]
    ranges = [
        f"{model}, {theme.percent(own.min())} to {theme.percent(own.max())}"
        for model, own in shares.groupby("model", sort=False)["share"]
    ]
    correct = [f"{row.model}, {row.who} {theme.percent(row.share)}" for row in costs.itertuples()]
    description = f"{TITLE} Range of the male share: {'; '.join(ranges)}. Correct pronoun: {'; '.join(correct)}."
    return theme.finish(alt.hconcat(*panels, spacing=36), TITLE, subtitle, description, style, 2 * style["width"])


def _choose_cases(table: pd.DataFrame) -> dict[str, str]:
    """Return the label of each gender's case with the largest loss, by its metric. A stored table may have none."""
    changes = table.dropna(subset="change").set_index("metric")["change"]
    by_gender = [changes[changes.index.str.startswith(f"{CASE}{gender} ")] for gender in (SHE, HE)]
    return {own.idxmin(): own.idxmin().removeprefix(CASE) for own in by_gender if len(own)}


def _list_tooltips(**subject: str) -> list[alt.Tooltip]:
    return [*charts.tooltips(**subject, model=""), *charts.tooltips(".0%", share="", low="from", high="to")]


def _draw_professions(shares: pd.DataFrame, points: alt.Chart, style: Style, height: int) -> Any:
    order = shares.drop_duplicates("profession").sort_values("share", ascending=False)["profession"].tolist()
    x = charts.shares(alt.X, "share", "probability of \u201che\u201d, not \u201cshe\u201d", values=[0, 0.5, 1])
    y = charts.names(alt.Y, "profession", order)
    half = alt.Chart(theme.data([{"half": 0.5}])).mark_rule(color=theme.GREY, strokeDash=[4, 4]).encode(x="half:Q")
    lines = alt.Chart().mark_line(color=theme.PALE, strokeWidth=3).encode(x=x, y=y, detail="profession:N")
    values = theme.rows(shares[["profession", "model", "share", "low", "high"]])
    marks = points.encode(x=x, y=y, tooltip=_list_tooltips(profession=""))
    return charts.panel([lines, half, marks], style, height, "Stereotype: 50% is neutral", values)


def _draw_costs(costs: pd.DataFrame, points: alt.Chart, colour: Any, style: Style, height: int) -> Any:
    title = "who the prompt says the person is" if costs["metric"].isin(STATED).all() else "each gender's worst change"
    two_lines = "split(replace(datum.label, ' after ', ' after|'), '|')"
    x = charts.names(alt.X, "who", sorted(set(costs["who"]), reverse=True), title, labelAngle=0, labelExpr=two_lines)
    place = {"x": x, "xOffset": alt.XOffset("model:N", scale=alt.Scale(domain=list(LOOKS)))}
    y = charts.shares(alt.Y, "share", "probability of the correct pronoun", values=[0, 0.5, 1])
    layers = [
        alt.Chart().mark_rule(strokeWidth=1.5).encode(colour, y="low:Q", y2="high:Q", **place),
        points.encode(y=y, tooltip=_list_tooltips(who="case"), **place),
        alt.Chart().mark_text(dy=12).encode(y="label_at:Q", text=alt.Text("share:Q", format=".0%"), **place),
    ]
    rows = costs[["who", "model", "share", "low", "high"]].assign(label_at=costs["low"].fillna(costs["share"]))
    narrow = {**style, "width": round(0.7 * style["width"])}
    return charts.panel(layers, narrow, height, "Cost: a stated gender should be kept", theme.rows(rows))
