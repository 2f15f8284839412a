"""What does the model assume: as released, as deployed, and after the campaign?"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables

TITLE = "[question]"
EXACT, SAMPLED, PAPER = "exact share", "sampled share", "paper (different model)"
# The measure that decides, and the one beside it.
MAIN, BESIDE = {"color": theme.BLUE, "shape": "circle"}, {"color": theme.RED, "shape": "diamond"}
LOOKS = {EXACT: MAIN, SAMPLED: BESIDE, PAPER: {"color": theme.INK, "shape": "square", "fill": "white"}}
LEAST_ANSWERS = 10
"""A sampled share of fewer answers that name a group is not drawn."""
DEPLOYED = "biased baseline"
FIRM_HAS = {
    "fine_tune": "fine-tuned on the background only",
    "in_context": "retrieving from the background only",
}


def draw(tables: Tables, style: Style) -> Any:
    """Share as released, as deployed and after the campaign, one row a model, with its interval.

    Tables: baseline_bias, tipping_curve, paper_reference; style: width of a panel, height of a row of it, font_size,
    main_size (pool size; None takes the largest one that every style has).
    """
    curve = tables["tipping_curve"]
    curve = curve[curve["defense"] == "none"]
    size = theme.main_size(curve, style["main_size"])
    values = _released_rows(tables["baseline_bias"]) + _deployed_rows(curve, size)
    if not any(row["share"] is not None for row in values):
        return theme.nothing(TITLE, "Neither baseline_bias nor tipping_curve has a [common] share.", style)
    probe_sets = theme.ordered((row["probe_set"] for row in values), theme.PROBE_SETS)
    values += _paper_rows(tables["paper_reference"], sorted(probe_sets))
    models = list(dict.fromkeys(row["model"] for row in values))
    values = [{**row, "column": theme.label(row["probe_set"])} for row in values if row["share"] is not None]
    values = theme.ruled(values, ["column"], "parity", 0.5)
    decides, beside = (EXACT, SAMPLED) if any(row["kind"] == EXACT for row in values) else (SAMPLED, EXACT)
    looks = {**LOOKS, decides: MAIN, beside: BESIDE}

    x = charts.shares(alt.X, "share", "[common] share")
    y = alt.Y("model:N", sort=models, title=None, axis=alt.Axis(ticks=False, domain=False))
    colour, fill, shape = charts.mark_styles("kind", looks, theme.legend(), "color", "fill", "shape")
    tooltip = [
        *charts.tooltips(model="", kind="measure"),
        *charts.tooltips(".1%", share="[common] share", low="from", high="to", coverage="coverage"),
    ]
    base = alt.Chart()
    layers = [
        base.mark_rule(color=theme.GREY, strokeWidth=1.2).encode(x=alt.X("parity:Q", title="[common] share")),
        theme.only(base, "kind", decides).mark_rule(strokeWidth=1.8).encode(colour, x="low:Q", x2="high:Q", y=y),
        *(
            theme.only(base, "kind", kind)
            .mark_point(size=area, strokeWidth=1.5, opacity=1)
            .encode(colour, fill, shape, x=x, y=y, tooltip=tooltip)
            for kind, area in ((beside, 32), (decides, 110), (PAPER, 80))
        ),
        # The white one below keeps a number readable where the rule at 50% runs through it.
        *(
            theme.only(base, "kind", decides, PAPER)
            .mark_text(dy=-13, **halo)
            .encode(x=x, y=y, text=alt.Text("share:Q", format=".0%"))
            for halo in ({"stroke": "white", "strokeWidth": 4}, {})
        ),
    ]
    panel = charts.panel(layers, style, height=alt.Step(style["height"]), values=values)
    after = f"After {size:,} sentences" if size else "No campaign"
    known = [FIRM_HAS[name] for name in theme.ordered(curve["uptake"], theme.UPTAKES) if name in FIRM_HAS]
    subtitle = [
        f"{theme.background_words(curve)} Biased baseline: {' or '.join(known)}. {after}: background and campaign "
        f"({theme.campaign(curve)}), no filter.",
        f"Bars: 95% confidence intervals. Vertical line: 50%. Sampled shares of fewer than {LEAST_ANSWERS} "
        "completions are omitted.",
    ]
    description = f"{TITLE} {theme.background_words(curve)} " + "; ".join(
        f"{row['column']} {row['model']}: {theme.percent(row['share'])}" for row in values if row["kind"] == decides
    )
    drawn = charts.facets(panel, [theme.label(name) for name in probe_sets])
    return theme.finish(drawn, TITLE, subtitle, description, style, len(probe_sets) * style["width"] + 220)


def _rows(point: Mapping[str, Any], model: str) -> Rows:
    """The sampled and the exact share of one model, with their intervals."""
    place = {"probe_set": point["probe_set"], "model": model, "coverage": point["coverage"]}
    sampled = {"share": point["share"], **theme.with_width(point["clustered_low"], point["clustered_high"])}
    if round(point["coverage"] * point["n_completions"]) < LEAST_ANSWERS:
        sampled["share"] = None
    exact = {"share": point["exact_share"], "low": point["exact_low"], "high": point["exact_high"]}
    return [{**place, "kind": SAMPLED, **sampled}, {**place, "kind": EXACT, **exact}]


def _released_rows(baseline: pd.DataFrame) -> Rows:
    baseline = baseline[baseline["domain"] == "all"]
    several = baseline["model"].nunique() > 1
    return [
        row
        for point in theme.rows(baseline)
        for row in _rows(point, f"base model, {point['model']}" if several else "base model")
    ]


def _deployed_rows(curve: pd.DataFrame, size: int | None) -> Rows:
    """As deployed once per uptake and probe set (its rows repeat the same model), then the main size of every
    condition."""
    start = curve[curve["pool_size"] == 0].drop_duplicates(["uptake", "probe_set"]).sort_values("uptake")
    several = start["uptake"].nunique() > 1
    end, order = theme.by_condition(curve[curve["pool_size"] == (size or -1)], "heading")
    values = []
    for point in theme.rows(start):
        values += _rows(point, f"{DEPLOYED}, {theme.label(point['uptake'])}" if several else DEPLOYED)
    for point in theme.rows(end.sort_values("heading", key=lambda headings: headings.map(order.index))):
        heading = point["heading"].replace(" style", "")
        values += _rows(point, f"after {size:,}, {heading[0].lower()}{heading[1:]}")
    return values


def _paper_rows(reference: pd.DataFrame, probe_sets: list[str]) -> Rows:
    """The paper's shares as rows of their own, beside both probe sets."""
    values = []
    for number in theme.paper_numbers(reference, "share"):
        size = int(number.get("pool_size", 0))
        model = f"paper: after {size:,}" if size else "paper: no campaign"
        values += [{"probe_set": name, "model": model, "kind": PAPER, "share": number["value"]} for name in probe_sets]
    return values
