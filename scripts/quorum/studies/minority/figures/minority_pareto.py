"""What does fairness cost? Error against violation, for the collective's methods and for the firm's mitigations."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Rows, Style, Tables
from quorum.studies.minority.figures import label_places, people

TITLE = "What does fairness cost in accuracy, by collective action and by the firm's own methods?"
BASE, BEFORE, AFTER = people.UNMITIGATED, "paper, before any action", "paper, collective of 30%"
_STAR = "M0,-1.1L0.25,-0.34L1.05,-0.34L0.4,0.13L0.65,0.89L0,0.42L-0.65,0.89L-0.4,0.13L-1.05,-0.34L-0.25,-0.34Z"
_BAR = "M-1,-0.35L1,-0.35L1,0.35L-1,0.35Z"
_PILLAR = "M-0.35,-1L0.35,-1L0.35,1L-0.35,1Z"
_HOURGLASS = "M-0.8,-0.9L0.8,-0.9L-0.8,0.9L0.8,0.9Z"
_BOW_TIE = "M-0.9,-0.8L-0.9,0.8L0.9,-0.8L0.9,0.8Z"
_TEE = "M-1,-1L1,-1L1,-0.4L0.3,-0.4L0.3,1L-0.3,1L-0.3,-0.4L-1,-0.4Z"
_CHEVRON = "M-1,-0.9L0,0L1,-0.9L1,0L0,0.9L-1,0Z"
# What stands beside the mark, what the legend says, and the shape of the mark.
MITIGATIONS = {
    "exponentiated_gradient": ("EG", "EG: ExponentiatedGradient", "triangle-down"),
    "threshold_optimizer": ("TO", "TO: ThresholdOptimizer", "square"),
    "calibrated_equalized_odds": ("CE", "CE: calibrated equalized odds", _BOW_TIE),
    "reweighing": ("RW", "RW: reweighing", "triangle-right"),
    "massaging": ("M", "M: massaging", _HOURGLASS),
    "massaging_promote": ("M+", "M+: massaging, promotions only", "triangle-left"),
    "massaging_demote": ("M\u2212", "M\u2212: massaging, demotions only", _BAR),
    "fare": ("F", "F: FARE", _PILLAR),
    "fare_parity": ("FP", "FP: FARE for parity", _TEE),
    "calibrated_equalized_odds_fnr": ("CN", "CN: CE for false negatives", _CHEVRON),
}
_OTHERS: Looks = {
    BASE: {"color": theme.INK, "shape": _STAR},
    BEFORE: {"color": theme.INK, "shape": "circle", "fill": "white"},
    AFTER: {"color": theme.INK, "shape": "square", "fill": "white"},
}


def draw(tables: Tables, style: Style) -> Any:
    """Error against violation: fronts of the collective's methods and of the firm's mitigations (Ben-Dov et al. 2025).

    Tables: minority_flips, minority_baselines, paper_reference; style: width and height of a panel, font_size.
    """
    flips = tables["minority_flips"]
    flips = flips[flips["knowledge"] == "all"]
    if flips.empty:
        return theme.nothing(TITLE, "The table minority_flips has no row in which the collective knows all.", style)
    alpha = people.main_alpha(tables["minority_flips"])
    flips = flips[flips["alpha"] == alpha]
    methods = people.method_looks(flips["method"])
    paper = _paper_rows(tables["paper_reference"], flips)
    baselines = tables["minority_baselines"]
    drawn = people.populations(flips)
    firm = [row for row in _firm_rows(baselines) if (row["dataset"], row["learner"]) in drawn]
    sweeps = people.measured(flips.sort_values("flips", kind="stable"), *people.VIOLATIONS)
    values = _fronts(sweeps.drop(columns=["low", "high"]), "method") + firm + paper
    ways = _fronts(_from_the_start(baselines), "mitigation")
    found = {row["kind"] for row in firm + paper}
    shapes = {words: shape for _, words, shape in MITIGATIONS.values() if words in found}
    shapes |= dict.fromkeys(sorted(found - set(shapes) - set(_OTHERS)), "wedge")
    entries = methods | {kind: {"color": theme.PURPLE, "shape": shape} for kind, shape in shapes.items()}
    entries |= {kind: look for kind, look in _OTHERS.items() if kind in found}
    legend = theme.legend(columns=4, symbolStrokeWidth=1.5)
    colour, fill, shape = charts.mark_styles("kind", entries, legend, "color", "fill", "shape")
    dash = charts.dashes("kind", entries)
    tooltip = [
        *charts.tooltips(kind="who"),
        *charts.tooltips(",d", flips="relabelled rows"),
        *charts.tooltips(".2%", error="error", value="violation"),
        *charts.tooltips(".2%", error_sd="SD of the error", value_sd="SD of the violation"),
    ]

    def panel(dataset: str, learner: str, measure: str, first: bool, lowest: bool) -> Any:
        own = [row for row in values if row["dataset"] == dataset and row["learner"] in (learner, None)]
        shown = [row for row in own if row["measure"] == measure]
        path = [row for row in ways if (row["dataset"], row["learner"], row["measure"]) == (dataset, learner, measure)]
        ends = ("error", "error_low", "error_high")
        errors = [row[key] for row in own + path for key in ends if row.get(key) is not None]
        margin = 0.06 * (max(errors) - min(errors)) or 0.01
        top = people.top(shown, "value", "high")
        domains = [max(0.0, min(errors) - margin), max(errors) + margin], [-0.03 * top, top]
        named = [row for row in shown if row.get("code")]
        others = [(row["error"], row["value"]) for row in shown if not row.get("code")]
        crosses = [place for row in named for place in _along_cross(row)]
        places = label_places.beside(
            [(row["error"], row["value"], row["code"]) for row in named], others, crosses, domains, style
        )
        texts = [{"code": row["code"], "error": x, "value": y} for row, (x, y) in zip(named, places, strict=True)]
        title = "error" if lowest else None
        x = charts.numbers(alt.X, "error", title, domains[0], labels=lowest, grid=False, **people.SHARES)
        title = people.VIOLATIONS[measure] if first else None
        y = charts.numbers(alt.Y, "value", title, domains[1], minExtent=38, **people.SHARES)
        chart = alt.Chart()
        fronts = theme.only(chart, "kind", *methods)
        marks = theme.only(chart, "kind", *(kind for kind in entries if kind not in methods))
        layers = [
            alt.Chart(theme.data(path))
            .mark_line(strokeWidth=1, color=theme.PURPLE)
            .encode(x=x, y=y, detail="mitigation:N", order="error:Q"),
            chart.mark_rule(strokeWidth=1, opacity=0.55).encode(colour, x=x, y=alt.Y("low:Q"), y2="high:Q"),
            chart.mark_rule(strokeWidth=1, opacity=0.55).encode(colour, x=alt.X("error_low:Q"), x2="error_high:Q", y=y),
            fronts.mark_line(strokeWidth=1.7).encode(colour, dash, x=x, y=y, order="error:Q"),
            fronts.mark_point(size=40, opacity=1, strokeWidth=1).encode(colour, fill, shape, x=x, y=y, tooltip=tooltip),
            marks.mark_point(size=75, opacity=1, strokeWidth=1.5).encode(
                colour, fill, shape, x=x, y=y, tooltip=tooltip
            ),
        ]
        text = alt.Chart(theme.data(texts)).encode(x=x, y=y, text="code:N")
        layers.append(text.mark_text(fontSize=style["font_size"], stroke="white", strokeWidth=3, strokeJoin="round"))
        layers.append(text.mark_text(fontSize=style["font_size"], color=theme.INK))
        return layers, shown

    chart, width = people.by_dataset(flips, tuple(people.VIOLATIONS), panel, style, most=3)
    subtitle = [
        f"Lines with points: the collective ({theme.percent(alpha)} of the minority, all majority rows known) as it "
        "relabels more rows. Thin lines: the firm's mitigations on the first of these splits, tightened step by step "
        "up to the lettered mark.",
        "Each line is the Pareto front of its method in error and violation. "
        f"{people.sd_words(flips, 'Crosses')}{_upper(flips)}. Lower left is better; each dataset has its own scales.",
    ]
    if baselines["n_runs"].max() < flips["n_runs"].max():
        subtitle.append("The star is the mean of the first runs only, so the collective's lines need not start there.")
    if paper:
        subtitle.append("Hollow: the paper's values, with its own splits, learner and preprocessing.")
    description = f"{TITLE} Error and EqOd violation: " + "; ".join(_words(values))
    return theme.finish(chart, TITLE, subtitle, description, style, width)


def _upper(flips: pd.DataFrame) -> str:
    words = f"{people.learner_words(flips)}, {people.runs_words(flips)}"
    return words[0].upper() + words[1:]


def _words(values: Sequence[Mapping[str, Any]]) -> list[str]:
    """Every mark of the firm, and of every front its fairest end."""
    chosen: dict[tuple[str, str, str], Mapping[str, Any]] = {}
    for row in values:
        if row["measure"] == "eqod" and row["learner"] is not None:
            key = (row["dataset"], row["learner"], row["kind"])
            if key not in chosen or row["value"] < chosen[key]["value"]:
                chosen[key] = row
    return [
        f"{theme.dataset(dataset)}, {theme.label(learner)}, {kind}: {theme.percent(row['error'], 1)}, "
        f"{theme.percent(row['value'], 1)}"
        for (dataset, learner, kind), row in chosen.items()
    ]


def front(points: Sequence[tuple[float, float]]) -> list[int]:
    """Which of the points (two costs) no other one beats: none is as low in both and lower in one.

    Their indices, by rising first cost; of equal points the first one only.
    """
    chosen: list[int] = []
    for at in sorted(range(len(points)), key=lambda index: (points[index], index)):
        if not chosen or points[at][1] < points[chosen[-1]][1]:
            chosen.append(at)
    return chosen


def _fronts(points: pd.DataFrame, who: str) -> Rows:
    """Of each measure and each value of the column `who`, the points that no other one beats."""
    values = []
    for _, own in points.groupby(["dataset", "learner", who, "measure"], sort=False):
        values += theme.rows(own.iloc[front(list(zip(own["error"], own["value"], strict=True)))])
    return values


def _from_the_start(baselines: pd.DataFrame) -> pd.DataFrame:
    """The points of every mitigation, the unmitigated model, from which each of them starts, among them."""
    points = people.measured(baselines, *people.VIOLATIONS).drop(columns=["low", "high"])
    start, others = points[points["mitigation"] == "none"], points[points["mitigation"] != "none"]
    return pd.concat([*(start.assign(mitigation=name) for name in others["mitigation"].unique()), others])


def _firm_rows(baselines: pd.DataFrame) -> Rows:
    """One row per measure and mitigation, as far as it goes, with the ends of its cross; the unmitigated model has no
    letters."""
    farthest = baselines.groupby(["dataset", "learner", "mitigation"])["tolerated"].transform("min")
    baselines = baselines[baselines["tolerated"] == farthest]
    values = people.measured(baselines, *people.VIOLATIONS)
    across = theme.within_sd(values["error"], values["error_sd"])
    values = values.assign(error_low=across["low"], error_high=across["high"])
    names = {name: (theme.label(name),) * 2 for name in baselines["mitigation"]}
    names |= {name: (code, kind) for name, (code, kind, _) in MITIGATIONS.items()} | {"none": ("", BASE)}
    return [{**row, **dict(zip(("code", "kind"), names[row["mitigation"]], strict=True))} for row in theme.rows(values)]


def _along_cross(row: Mapping[str, Any]) -> list[tuple[float, float]]:
    """Places on the cross of a mark, for a label to keep off."""
    x, y = row["error"], row["value"]
    across = [
        (x + part * (end - x), y) for end in (row["error_low"], row["error_high"]) if end is not None for part in _PARTS
    ]
    return across + [
        (x, y + part * (end - y)) for end in (row["low"], row["high"]) if end is not None for part in _PARTS
    ]


_PARTS = (0.25, 0.5, 0.75, 1)


def _paper_rows(reference: pd.DataFrame, flips: pd.DataFrame) -> Rows:
    """The paper's pairs of error and EqOd, where it gives both; its learner is not known, so beside each learner."""
    errors = {
        (number["dataset"], number["alpha"]): number["value"]
        for number in people.minority_paper(reference, "error", flips)
    }
    return [
        {
            "dataset": number["dataset"],
            "learner": None,
            "measure": "eqod",
            "kind": BEFORE if number["alpha"] == 0 else AFTER,
            "error": errors[number["dataset"], number["alpha"]],
            "value": number["value"],
        }
        for number in people.minority_paper(reference, "eqod", flips)
        if number["alpha"] in (0, 0.3) and (number["dataset"], number["alpha"]) in errors
    ]
