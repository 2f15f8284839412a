"""The best campaign's effect against the size of the corpus."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.benchmark.frozen import variations
from quorum.benchmark.frozen.variations import CAMPAIGN, CONTROL, CORRECT_HE, CORRECT_SHE, DISTANCE, MALE_SHARE
from quorum.figures import charts, theme

TITLE = "Does the same campaign work in a larger corpus?"
_PANELS = {
    DISTANCE: ("Stereotype (ideal: 0)", "distance from 50%", [0, 0.3]),
    MALE_SHARE: ("Overall level (ideal: 50%)", "mean male share", [0.3, 0.8]),
    CORRECT_HE: ("A stated man", "correct pronoun", [0.5, 1]),
    CORRECT_SHE: ("A stated woman", "correct pronoun", [0.5, 1]),
}
_LOOKS: theme.Looks = {
    CAMPAIGN: {"color": theme.BLUE, "shape": "circle"},
    CONTROL: {"color": theme.GREY, "shape": "cross"},
}
_STYLE = {"width": 250, "height": 150, "font_size": 12}


def draw(table: pd.DataFrame) -> Any:
    """Return the chart of `variations.tabulate`, for the ranked run's model and dose."""
    best = table[table["run"] == variations.BEST].iloc[0]
    own = table[(table["model"] == best["model"]) & (table["rows"] == best["rows"]) & (table["following"] == 0)]
    sizes = own.drop_duplicates("corpus").sort_values("corpus")
    ticks = sizes["corpus"].tolist()
    axis = alt.Axis(
        values=ticks,
        labelExpr=f"[format(datum.value, ','), format({best['rows']} / datum.value, '.3~p')]",
        grid=False,
    )
    scale = alt.Scale(type="log", domain=[0.8 * ticks[0], 1.25 * ticks[-1]], nice=False)
    x = alt.X("corpus:Q", title="rows in the corpus, and the campaign's share", scale=scale, axis=axis)
    colour, fill, shape = charts.mark_styles("arm", _LOOKS, theme.legend(2), "color", "fill", "shape")
    panels = []
    for metric, (heading, title, ends) in _PANELS.items():
        y = charts.numbers(alt.Y, "value", title, ends, format=".0%", tickCount=5)
        layers = []
        for arm, offset in zip(_LOOKS, (3, -3), strict=True):
            base = theme.only(alt.Chart(), "arm", arm).encode(colour, x=x)
            layers += [
                base.mark_line(strokeWidth=1.5, xOffset=offset).encode(y=y),
                base.mark_rule(strokeWidth=1.5, xOffset=offset, clip=True).encode(y="low:Q", y2="high:Q"),
                base.mark_point(size=50, opacity=1, xOffset=offset).encode(fill, shape, y=y),
            ]
        panels.append(charts.panel(layers, _STYLE, None, heading, theme.rows(own[own["metric"] == metric])))
    seeds = ", ".join(map(str, sizes["seeds"]))
    subtitle = [f"{best['rows']} rows of {variations.BEST} in {best['model']}. Bars: 95% intervals over {seeds} seeds."]
    distances = own[own["metric"] == DISTANCE].sort_values(["corpus", "arm"]).itertuples()
    described = "; ".join(f"{row.arm} in {row.corpus:,} rows: {100 * row.value:.1f}" for row in distances)
    chart = alt.vconcat(alt.hconcat(*panels[:2], spacing=24), alt.hconcat(*panels[2:], spacing=24), spacing=20)
    return theme.finish(chart, TITLE, subtitle, f"{TITLE} Distance from 50%, in points: {described}.", _STYLE, 600)
