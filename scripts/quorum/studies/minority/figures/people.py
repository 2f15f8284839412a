"""What the figures of the minority study share, beside the theme of all figures: names, looks, panels by data set."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Rows, Style, heading, label, ordered

# Whoever is not listed comes after those who are, under the name of the table.
METHODS = ("rb_prob", "rb_label", "rb_dist", "rb_label_fare", "rb_dist_fare", "random")
LEARNERS = ("bayes", "boosted_trees", "logistic_regression", "blind_boosted_trees", "blind_logistic_regression")
VIOLATIONS = {"eqod": "EqOd violation", "sp": "SP violation"}
GAPS = {"tpr_gap": "true positive gap", "fpr_gap": "false positive gap"}
# An axis of shares with as many digits as its ticks need.
SHARES = {"format": charts.PERCENT, "tickCount": 5}
UNMITIGATED = "no action (unmitigated model)"
_PENTAGON = "M0,-1.1L1.05,-0.34L0.65,0.89L-0.65,0.89L-1.05,-0.34Z"
METHOD_LOOKS: Looks = {
    "rb_prob": {"color": theme.BLUE, "shape": "circle"},
    "rb_label": {"color": theme.ORANGE, "shape": "triangle-up", "strokeDash": [7, 3]},
    "rb_dist": {"color": theme.GREEN, "shape": "diamond", "strokeDash": [2, 2]},
    "rb_label_fare": {"color": theme.RED, "shape": "arrow", "strokeDash": [3, 1]},
    "rb_dist_fare": {"color": theme.SKY, "shape": _PENTAGON, "strokeDash": [10, 2]},
    "random": {"color": theme.INK, "shape": "cross", "strokeDash": [8, 3, 2, 3]},
}
SPARE_LOOKS = (
    {"color": theme.PURPLE, "shape": "triangle-down", "strokeDash": [12, 4]},
    {"color": theme.SKY, "shape": "triangle-right", "strokeDash": [1, 4]},
    {"color": theme.RED, "shape": "triangle-left", "strokeDash": [4, 6]},
)


def in_order(datasets: Iterable[object]) -> list[str]:
    """The distinct data sets, those of the study first."""
    return ordered(datasets, list(theme.DATASETS))


def populations(frame: pd.DataFrame) -> list[tuple[str, str]]:
    """The distinct pairs of data set and learner, a data set's learners together."""
    found = set(zip(frame["dataset"], frame["learner"], strict=True))
    learners = ordered(frame["learner"], LEARNERS)
    return [(name, learner) for name in in_order(frame["dataset"]) for learner in learners if (name, learner) in found]


def method_looks(methods: Iterable[object]) -> dict[str, Mapping[str, Any]]:
    """The look of every method in a table, by its name in a legend."""
    names = ordered(methods, METHODS)
    spare = [name for name in names if name not in METHOD_LOOKS]
    looks = {**METHOD_LOOKS, **{name: SPARE_LOOKS[at % len(SPARE_LOOKS)] for at, name in enumerate(spare)}}
    return {label(name): looks[name] for name in names}


def measured(table: pd.DataFrame, *measures: str) -> pd.DataFrame:
    """The table once for each of its measures: `measure`, its mean as `value`, and one SD around it (theme.within_sd).

    `error` is the mean error, and where there are methods, `kind` is their name in a legend.
    """
    named = {"kind": table["method"].map(label)} if "method" in table else {}
    kept = table[[name for name in table if not name.endswith(("_mean", "_sd"))]]
    kept = kept.assign(error=table["error_mean"], error_sd=table["error_sd"], **named)
    parts = [(measure, table[f"{measure}_mean"], table[f"{measure}_sd"]) for measure in measures]
    return pd.concat(
        kept.assign(
            measure=measure, value=mean, value_sd=sd, **theme.within_sd(mean, sd, -1.0 if measure in GAPS else 0.0)
        )
        for measure, mean, sd in parts
    )


def main_alpha(flips: pd.DataFrame) -> float:
    """The alpha that figures of table minority_flips show.

    It is the largest one at which the collective also chose with limited knowledge; without any, .3 or the nearest.
    """
    limited = flips.loc[flips["knowledge"] != "all", "alpha"]
    if len(limited):
        return float(limited.max())
    return min((float(alpha) for alpha in flips["alpha"].unique()), key=lambda alpha: (abs(alpha - 0.3), alpha))


def runs_words(frame: pd.DataFrame) -> str:
    """How many runs a table is the mean of."""
    low, high = int(frame["n_runs"].min()), int(frame["n_runs"].max())
    if high == 1:
        return "one run, so there is no SD"
    return f"mean of {high} runs" if low == high else f"mean of {low} to {high} runs"


def sd_words(frame: pd.DataFrame, marks: str) -> str:
    """What shows the SD, as a sentence to put before others; nothing where there is none."""
    return f"{marks}: one SD over runs. " if frame["n_runs"].max() > 1 else ""


def learner_words(frame: pd.DataFrame) -> str:
    """The learners in a table, in words."""
    names = [label(name) for name in ordered(frame["learner"], LEARNERS)]
    listed = " and ".join(filter(None, [", ".join(names[:-1]), names[-1]]))
    return f"{'learners' if len(names) > 1 else 'learner'} {listed}"


def minority_paper(reference: pd.DataFrame, quantity: str, frame: pd.DataFrame) -> Rows:
    """The minority paper's numbers for the data sets of a table, under the table's own name of the data set."""
    return [
        {"dataset": name, "alpha": float(number["alpha"]), "value": number["value"]}
        for number in theme.paper_numbers(reference, quantity)
        for name in in_order(frame["dataset"])
        if "alpha" in number and theme.same(number.get("dataset"), name)
    ]


def top(values: Iterable[Mapping[str, Any]], *fields: str) -> float:
    """The end of an axis that starts at 0 and holds the fields of all rows."""
    return 1.08 * max([0.02, *(row[field] for row in values for field in fields if row.get(field) is not None)])


def relabelled(values: Rows, titled: bool, **axis: Any) -> alt.X:
    """The axis of the numbers of relabelled rows."""
    title, ends = "number of relabelled rows" if titled else None, [0, 1.03 * max(4, *(row["flips"] for row in values))]
    return charts.numbers(alt.X, "flips", title, ends, format=",~f", tickCount=4, tickMinStep=1, grid=False, **axis)


def in_lines(items: Sequence[Any], most: int = 4) -> list[Sequence[Any]]:
    """The items in as few lines as possible, none longer than `most`, all of about the same length."""
    count = math.ceil(len(items) / most)
    length = math.ceil(len(items) / max(count, 1))
    return [items[at : at + length] for at in range(0, len(items), length)] if items else []


def by_dataset(
    frame: pd.DataFrame,
    measures: Sequence[str],
    panel: Callable[..., Any],
    style: Style,
    gap: int = 56,
    most: int = 5,
) -> tuple[Any, float]:
    """At most `most` data sets side by side, a line of panels for each measure, all that for each learner; its width.

    Of one data set alone, the measures are side by side. Panels are narrower than the style says where more than three
    share a line; gap: pixels between two. panel(dataset, learner, measure, first, lowest) gives the layers of one panel
    and their rows; it has to name its vertical axis if it is the first of a line, and its horizontal one if it is the
    lowest.
    """
    blocks = []
    alone = frame["dataset"].nunique() == 1
    learners = ordered(frame["learner"], LEARNERS)
    lines_of = {name: in_lines(in_order(frame.loc[frame["learner"] == name, "dataset"]), most) for name in learners}
    widest = len(measures) if alone else max(len(names) for found in lines_of.values() for names in found)
    style = {**style, "width": min(style["width"], 3 * style["width"] // widest)}
    for learner in learners:
        for names in lines_of[learner]:
            lines = []
            for measure in measures:
                panels = []
                for name in names:
                    layers, values = panel(name, learner, measure, name == names[0], alone or measure == measures[-1])
                    words = theme.dataset(name) if measure == measures[0] else ""
                    panels.append(charts.panel(layers, style, heading=words, values=values))
                lines.append(alt.hconcat(*panels, spacing=gap, bounds="flush"))
            if alone:
                lines = [alt.hconcat(*lines, spacing=18)]
            words = heading(label(learner).capitalize(), style, whole=True) if len(learners) > 1 else alt.Undefined
            blocks.append(alt.vconcat(*lines, spacing=14, title=words))
    return alt.vconcat(*blocks, spacing=34), widest * (style["width"] + gap)
