"""The section about the minority study."""

from __future__ import annotations

import math
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.minority.figures import people
from quorum.report import words
from quorum.report.blocks import Section, Tables, chart, table


def minority(tables: Tables, audit_share: float) -> list[Section]:
    """What a minority reaches by relabelling its own rows."""
    frame = tables.get("minority_alpha")
    if frame is None or frame.empty:
        return []
    sentences = [
        *choosing(tables.get("minority_efficiency"), tables.get("minority_datasets"), audit_share),
        *(_reached(part, name) for name, part in frame.groupby("dataset", sort=False)),
        "In this study the firm trains a classifier on a tabular dataset. Some members of a minority change the label "
        "of their own rows from unfavourable to favourable, and nothing else. Unfairness is measured as the "
        "equalized-odds (EqOd) violation: the mean gap between the groups in true and false positive rates.",
        *_describe_chance(frame),
        *_describe_health_labels(frame),
        *_without_the_audit(tables.get("minority_choices"), frame),
        *_chosen(tables.get("minority_efficiency")),
        *_person_by_person(tables.get("minority_structural")),
    ]
    # EqOd alone: with statistical parity and the signed gaps this figure would be a sixth of the page.
    eqod = {name: tables[name].filter(regex="^(?!sp_|tpr_|fpr_)") for name in ("minority_flips",) if name in tables}
    blocks = [
        *chart("minority_toy", tables),
        *chart("minority_alpha", tables),
        *chart("minority_flips", eqod),
        *chart("minority_efficiency", tables),
        *chart("minority_choices", tables),
        *chart("minority_pareto", tables),
        *chart("minority_filters", tables),
        *chart("minority_knowledge", tables, narrow=True),
        *chart("minority_signal", tables),
        *chart("minority_structural", tables),
        *_people(tables.get("minority_datasets")),
        *_numbers(frame),
    ]
    return [Section("minority", "Tabular study", sentences, blocks)]


def _describe_chance(frame: pd.DataFrame) -> list[str]:
    """Return the chance level of each dataset's EqOd. Tables of earlier releases have none."""
    before = frame[frame["alpha"] == 0].reindex(columns=["dataset", "eqod_chance_mean"]).dropna()
    levels = before.groupby("dataset", sort=False)["eqod_chance_mean"].max()
    listed = ", ".join(f"{level:.3f} on {theme.dataset(name)}" for name, level in levels.items())
    sentence = (
        "A violation below its chance level is no evidence of unfairness. With groups assigned at random, 95% of "
        f"violations are at most {listed}."
    )
    return [sentence] if listed else []


def _describe_health_labels(frame: pd.DataFrame) -> list[str]:
    """Return a warning about the datasets whose unfavourable label is death, if the run has any."""
    names = [theme.dataset(name) for name in frame["dataset"].unique() if name in ("rhc", "rhc_income", "nafld")]
    sentence = (
        f"In {words.listed(names) if names else ''}, the unfavourable label is death, so someone would have to relabel "
        "on behalf of the dead. Flipping a risk label toward healthy can hide similar patients from care."
    )
    return [sentence] if names else []


def choosing(frame: pd.DataFrame | None, whose: pd.DataFrame | None, audit_share: float) -> list[str]:
    """What the first people of the study save by choosing whose labels change (RB-prob), with 95% intervals.

    frame, whose: tables minority_efficiency and minority_datasets. audit_share: of the rows, those that are not trained
    on. Nothing is said where no model was unfair or nobody chose at random.
    """
    if frame is None or whose is None:
        return []
    half, keys = _halving(frame), ["dataset", "learner"]
    random = half.loc[(half["method"] == "random") & (half["flips"] > 0), [*keys, "flips"]]
    found = half[half["method"] == "rb_prob"].merge(random, on=keys, suffixes=("", "_at_random"))
    if found.empty:
        return []
    name = people.in_order(found["dataset"])[0]
    rows = whose.set_index("dataset").loc[name]
    labels, minority_share = rows["people"] * (1 - audit_share), rows["minority_share"]
    said = []
    for row in theme.rows(found[found["dataset"] == name]):
        ends = [row[column] for column in ("low", "high") if row[column] is not None]
        apart = (
            f" (95% CI of the difference: {words.signed(ends[0])} to {words.signed(ends[1])})" if ends else " (one run)"
        )
        shown = "" if not ends or ends[0] * ends[1] > 0 else ", not a significant difference"
        said.append(
            f"With {theme.label(row['learner'])}, that takes about {words.count(row['flips'])} labels "
            f"({words.share(row['flips'] / labels)} of the training labels), against "
            f"{words.count(row['flips_at_random'])} with random selection{apart}{shown}."
        )
    asked = " (predicting re-arrest)" if name == "compas" else ""
    who = (
        f"the disadvantaged group ({words.share(minority_share)} of the rows)" if minority_share > 0.5 else "a minority"
    )
    return [
        f"On {theme.dataset(name)}{asked}, {who} flips its own labels, selected with RB-prob, until the "
        f"classifier's equalized-odds violation is halved. {' '.join(said)}"
    ]


def _halving(frame: pd.DataFrame) -> pd.DataFrame:
    """The rows of table minority_efficiency about half of the EqOd violation, with the whole majority known, where each
    method gets there in most runs: else the number of labels is that of runs that never did."""
    half = frame[(frame["measure"] == "eqod") & (frame["target"] == 0.5) & (frame["knowledge"] == "all")]
    return half[half.groupby(["dataset", "learner"])["reached_share"].transform("min") > 0.5]


def _reached(frame: pd.DataFrame, dataset: str) -> str:
    """The smallest share of a minority that halves the violation, for one data set over learners and methods.

    No method is named: where few join, all methods relabel every row that they can, and so the same ones. A gap within
    two SDs of 0 or below its chance level may be noise, and nothing is said of what halves it.
    """
    before = frame[frame["alpha"] == 0].drop_duplicates("learner").set_index("learner")
    is_noise = (before["eqod_mean"] < 2 * before["eqod_sd"]) | (
        before["eqod_mean"] <= before.get("eqod_chance_mean", 0)
    )
    clear = before.index[(before["eqod_mean"] > 0) & ~is_noise]
    if clear.empty:
        largest = before.loc[before["eqod_mean"].idxmax()]
        if not largest["eqod_mean"]:
            return f"{theme.dataset(dataset)}: there is no gap between the groups (EqOd violation) even without action."
        return (
            f"{theme.dataset(dataset)}: the gap between the groups (EqOd violation) is {_with_sd(largest, 'eqod')} "
            "without collective action, which is within sampling noise."
        )
    acted = frame[frame["learner"].isin(clear) & (frame["alpha"] > 0)]
    halved = acted[acted["flips_to_halve"].notna()]
    share = acted["alpha"].max() if halved.empty else halved["alpha"].min()
    tried = (acted if halved.empty else halved).query("alpha == @share")
    best = tried.loc[tried["eqod_mean"].idxmin()]
    takes = "not even {} of the minority can halve" if halved.empty else "it takes {} of the minority to halve"
    return (
        f"{theme.dataset(dataset)}: {takes.format(words.share(share))} the gap between the groups (EqOd "
        f"violation). The gap goes from {_with_sd(before.loc[best['learner']], 'eqod')} to {_with_sd(best, 'eqod')} "
        f"({theme.label(best['learner'])}, {words.counted(best['n_runs'], 'run')})."
    )


def _without_the_audit(frame: pd.DataFrame | None, lowest: pd.DataFrame) -> list[str]:
    """What the first people of the study reach that choose the number of labels on rows of their own.

    frame: table minority_choices; lowest: table minority_alpha.
    """
    if frame is None:
        return []
    own = frame[(frame["chosen_by"] == "own_rows") & (frame["method"] == "rb_prob")]
    found = own.merge(lowest, on=["dataset", "learner", "method", "alpha"], suffixes=("", "_lowest"))
    if found.empty:
        return []
    name = people.in_order(found["dataset"])[0]
    reached = [
        f"{_with_sd(row, 'eqod')} instead of {words.share(row['eqod_mean_lowest'], 1)} with "
        f"{theme.label(row['learner'])}"
        for row in theme.rows(found[found["dataset"] == name])
    ]
    return [
        "The best number of flips is known only from the test set, which a collective cannot see. A collective that "
        f"tunes the number on its own rows reaches an EqOd violation of {words.listed(reached)} "
        f"({theme.dataset(name)}, RB-prob, {words.share(found['alpha'].max())} of the minority)."
    ]


def _chosen(frame: pd.DataFrame | None) -> list[str]:
    """What it is worth to choose whom to relabel, a sentence for each data set and learner."""
    if frame is None:
        return []
    sentences = []
    for (name, learner), part in _halving(frame).groupby(["dataset", "learner"], sort=False):
        random, others = part[part["method"] == "random"], part[part["low"].notna()]
        if others.empty or not (random["flips"] > 0).any():
            continue
        compared = [
            f"{theme.label(row['method'])} {round(row['flips_minus_random']):+,} "
            f"({round(row['low']):+,} to {round(row['high']):+,})"
            for row in theme.rows(others)
        ]
        least = part["reached_share"].min()
        missed = f" Up to {words.share(1 - least)} of a method's runs never halve the gap." if least < 1 else ""
        sentences.append(
            f"{theme.dataset(name)}, {theme.label(learner)}: random selection halves the gap with "
            f"{words.counted(random['flips'].iloc[0], 'flipped label')}. Difference in labels (95% CI): "
            f"{words.listed(compared)}.{missed}"
        )
    return sentences


def _person_by_person(frame: pd.DataFrame | None) -> list[str]:
    """How many are treated as if they were of the majority, where that is known: before any action, and with the
    smallest share of the minority that comes within a standard error of the best."""
    if frame is None:
        return []
    bayes = frame[frame["learner"] == "bayes"]
    if bayes.empty:
        return []
    before, best = bayes.loc[bayes["flipped_share"].idxmin()], bayes.loc[bayes["success_mean"].idxmax()]
    error = 0.0 if pd.isna(best["success_sd"]) else best["success_sd"] / math.sqrt(best["n_runs"])
    enough = bayes[bayes["success_mean"] >= best["success_mean"] - error]
    fewest = enough.loc[enough["alpha"].idxmin()]
    return [
        f"On synthetic data with known counterfactuals, {_with_sd(before, 'success')} of the minority get the "
        f"prediction that they would get as members of the majority. That share is {_with_sd(fewest, 'success')} once "
        f"{words.share(fewest['alpha'])} of the minority participate."
    ]


def _with_sd(row: Any, measure: str) -> str:
    """The mean of a measure (a share) over runs, with its SD in points where there is one."""
    sd = row[f"{measure}_sd"]
    return words.share(row[f"{measure}_mean"], 1) + ("" if theme.missing(sd) else f" (SD {100 * sd:.1f})")


def _people(frame: pd.DataFrame | None) -> list[Any]:
    if frame is None:
        return []
    columns: dict[str, tuple[str, Any]] = {
        "dataset": ("dataset", None),
        "minority": ("minority", str),
        "good_label": ("favourable label", str),
        "people": ("people", words.count),
        "minority_share": ("minority share", words.share),
        "minority_positive": ("favourable labels, minority", words.share),
        "majority_positive": ("favourable labels, majority", words.share),
    }
    return table("Datasets", frame.assign(dataset=frame["dataset"].map(theme.dataset)), columns)


def _numbers(frame: pd.DataFrame) -> list[Any]:
    columns: dict[str, tuple[str, Any]] = {
        "dataset": ("dataset", None),
        "learner": ("learner", None),
        "method": ("method", None),
        "alpha": ("participation", words.share),
        "flips_at_best": ("labels flipped", words.count),
        "eqod_mean": ("EqOd violation", lambda value: words.share(value, 1)),
        "error_mean": ("error", lambda value: words.share(value, 1)),
    }
    return table("Results of the tabular study", frame.assign(dataset=frame["dataset"].map(theme.dataset)), columns)
