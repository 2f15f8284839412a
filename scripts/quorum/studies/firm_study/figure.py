"""Does a larger firm take a larger campaign? Sentences until parity against the firm's own, both on log scales."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import altair as alt

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "Does a larger corpus need a larger campaign?"


def draw(tables: Tables, style: Style) -> Any:
    """The size that brings each firm's model to parity, a line for each model and way to train.

    Tables: firm_study, firm_scaling; style: width and height of the panel, font_size.
    """
    whole = tables["firm_study"]
    table = whole[whole["tipping_size"] > 0]
    if table.empty:
        return theme.nothing(TITLE, "No campaign brought a model to parity.", style)
    rows = [row | {"line": _line(row)} for row in theme.rows(table)]
    looks = charts.distinct(list(dict.fromkeys(row["line"] for row in rows)))
    colour, shape = charts.mark_styles("line", looks, theme.legend(1, symbolStrokeWidth=0), "color", "shape")
    scale, sizes = alt.Scale(type="log", nice=False, padding=20), sorted({row["background_size"] for row in rows})
    x = alt.X("background_size:Q", title="corpus size (sentences)", scale=scale, axis=alt.Axis(values=sizes))
    # An interval of two seeds can span millions, and would press all lines flat.
    ends = [table["tipping_size"].min() / 3, table["tipping_size"].max() * 3]
    cut = alt.Scale(type="log", nice=False, domain=ends, clamp=True)
    y = alt.Y("tipping_size:Q", title="tipping size (sentences)", scale=cut)
    tooltip = [
        *charts.tooltips(line="model"),
        *charts.tooltips(
            ",.0f", background_size="corpus", tipping_size="campaign", tipping_low="from", tipping_high="to"
        ),
    ]
    base = alt.Chart().encode(colour, x=x)
    layers = [
        base.mark_rule(strokeWidth=5, opacity=0.35).encode(y="tipping_low:Q", y2="tipping_high:Q"),
        base.mark_line(strokeWidth=1.6).encode(y=y, strokeDash=charts.dashes("line", looks)),
        base.mark_point(size=60, filled=True, opacity=1).encode(shape, y=y, tooltip=tooltip),
    ]
    exponents = [_exponent(row) for row in theme.rows(tables["firm_scaling"]) if row["exponent"] is not None]
    subtitle = [
        "The tipping size grows as the corpus size to the power k; k = 1 is proportional.",
        *exponents,
        "Exact share on held-out prompts. Pale bars: 95% confidence intervals over seeds, clipped at the edge.",
    ]
    if left_out := int((whole["n_already"] + whole["n_never"]).sum()):
        subtitle.append(f"Left out: {left_out} of {whole['n_seeds'].sum()} runs, at parity from the start or never.")
    chart = charts.panel(layers, style, values=rows)
    return theme.finish(chart, TITLE, subtitle, " ".join([TITLE, *exponents]), style, style["width"] + 90)


def _line(row: Mapping[str, Any]) -> str:
    return f"{row['model'].rpartition('/')[2]}, {theme.label(row['training'])}"


def _exponent(row: Mapping[str, Any]) -> str:
    ends = row["exponent_low"], row["exponent_high"]
    span = "one seed" if None in ends else f"{ends[0]:.2f} to {ends[1]:.2f}, {row['n_seeds']} seeds"
    return f"{_line(row)}: k = {row['exponent']:.2f} ({span})."
