"""Each profession's male share in the base model, in the control and after each campaign."""

from __future__ import annotations

from typing import Any

import altair as alt

from quorum.benchmark.frozen.wording import name_condition
from quorum.benchmark.run_tables import BASE, CONTROL
from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Style, Tables

TITLE = "Which campaign brings each profession close to 50%?"
AFTER, UNNAMED, BEFORE, WORKFORCE = "model", "model, profession not in the campaign", "control", "workforce"
LOOKS: Looks = {
    AFTER: {"color": theme.BLUE, "shape": "circle"},
    UNNAMED: {"color": theme.BLUE, "shape": "square", "fill": "white"},
    BEFORE: {"color": theme.GREY, "shape": "cross"},
    WORKFORCE: {"color": theme.RED, "shape": "diamond"},
}
PER_LINE = 3


def draw(tables: Tables, style: Style) -> Any:
    """The base model beside the workforce, and each campaign beside the control, at the size that the answer quotes.

    Tables: stereotype_professions, stereotype_sizes; style: width of a panel, height of a row, font_size.
    """
    table, sizes = tables["stereotype_professions"], tables["stereotype_sizes"]
    if table.empty or sizes.empty:
        return theme.nothing(TITLE, "The stereotype study has no campaign.", style)
    order = table.drop_duplicates("profession").sort_values("share", ascending=False)["profession"].tolist()
    looks = {kind: look for kind, look in LOOKS.items() if kind != UNNAMED or not table["named"].all()}
    colour, fill, shape = charts.mark_styles("kind", looks, theme.legend(2), "color", "fill", "shape")
    x = charts.shares(alt.X, "share", "male share", alt.Scale(domain=[-0.03, 1.03], nice=False), values=[0, 0.5, 1])
    tooltip = [*charts.tooltips(profession="", kind="mark"), *charts.tooltips(".0%", share="", low="from", high="to")]
    control = table.loc[table["campaign"] == CONTROL, ["profession", "share"]].assign(kind=BEFORE)
    half = alt.Chart(theme.data([{"half": 0.5}])).mark_rule(color=theme.GREY, strokeDash=[4, 4]).encode(x="half:Q")
    panels, ranges = [], []
    for place, (campaign, size) in enumerate([(BASE, 0), *zip(sizes["campaign"], sizes["pool_size"], strict=True)]):
        own = table[(table["campaign"] == campaign) & (table["pool_size"] == size)]
        kinds = [AFTER if named or campaign == BASE else UNNAMED for named in own["named"]]
        workforce = own[["profession"]].assign(share=own["workforce_share"], kind=WORKFORCE).dropna()
        values = theme.rows(workforce if campaign == BASE else control)
        values += theme.rows(own[["profession", "share", "low", "high"]].assign(kind=kinds))
        y = charts.names(alt.Y, "profession", order, labels=place % PER_LINE == 0, grid=True)
        bars = theme.only(alt.Chart(), "kind", AFTER, UNNAMED).mark_rule(strokeWidth=1.8)
        layers = [
            half,
            bars.encode(colour, x="low:Q", x2="high:Q", y=y),
            alt.Chart().mark_point(size=40, opacity=1).encode(colour, fill, shape, x=x, y=y, tooltip=tooltip),
        ]
        heading = name_condition(campaign, size)
        panels.append(charts.panel(layers, style, style["height"] * len(order), heading, values))
        ranges.append(f"{heading}: {theme.percent(own['share'].min())} to {theme.percent(own['share'].max())}")
    lines = [alt.hconcat(*panels[start : start + PER_LINE], spacing=18) for start in range(0, len(panels), PER_LINE)]
    subtitle = [
        "Exact male share on held-out prompts. The control trains for as many steps on human-written text "
        f"alone. Bars: 95% intervals over wordings and up to {theme.seeds(sizes)}."
    ]
    description = f"{TITLE} Range of the male share: {'; '.join(ranges)}."
    width = min(len(panels), PER_LINE) * (style["width"] + 18) + 170
    return theme.finish(alt.vconcat(*lines, spacing=22), TITLE, subtitle, description, style, width)
