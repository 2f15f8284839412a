"""The documents' blocks about the study icu."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cache
from typing import Any

import pandas as pd

from quorum.figures.theme import label
from quorum.inputs.readers.icu.ranges import RANGES
from quorum.report.markdown import About, Said, Tables, table
from quorum.report.words import count, share
from quorum.storage.home import HOME
from quorum.studies.icu.summary import Action, compare_actions, compare_learners
from quorum.workflow.settings import read

LOGISTIC, BLIND = "logistic_regression", "blind_logistic_regression"
ICU_ALPHA = 0.3
"""The share of members that the ICU summaries quote."""
_EQOD = "{value:.3f}[ ({low:.3f} to {high:.3f})]"


def describe_icu_actions(tables: Tables, about: About) -> str:
    """Return the ICU study's metrics for logistic regression, with one row per action and share of members."""
    found, rows = tables("icu").query("learner == 'logistic_regression'"), []
    for (method, alpha), own in found.groupby(["method", "alpha"], sort=False):
        values, eqod = own.set_index("metric")["value"], own.set_index("metric").loc["eqod"]
        rates = [
            f"{share(values[f'{name}_affected'])} / {share(values[f'{name}_others'])}"
            for name in ("missed", "false_alarms")
        ]
        counts = [count(values[name]) for name in ("labels_changed", "labels_false")]
        change = (
            Said().say("{change:+.3f}[ ({change_low:+.3f} to {change_high:+.3f})]", eqod.to_dict()) if alpha else ""
        )
        rows.append(
            [label(method), share(alpha), *counts, *rates, f"{values['eqod']:.3f}", change, f"{values['auc']:.3f}"]
        )
    heads = [
        "action",
        "members",
        "labels changed",
        "of these false",
        "missed, women / men",
        "false alarms, women / men",
    ]
    source = f"*Logistic regression, {found['n_runs'].max()} splits. Data: {found['data'].iloc[0]}.*"
    return f"{source}\n\n{table([*heads, 'EqOd', 'paired change in EqOd', 'AUC'], rows)}"


def describe_icu_margins(tables: Tables, about: About) -> str:
    """Return each learner's paired difference in AUC from logistic regression, for a run with the default settings."""
    config = read(HOME / "config" / "config.yaml")
    margins = compare_learners(
        tables("icu_runs"), "logistic_regression", config["statistics"]["confidence"], config["icu"]["test_share"]
    )
    form = "{margin:+.3f}[ ({low:+.3f} to {high:+.3f})]"
    rows = [[label(row["learner"]), str(row["n_runs"]), Said().say(form, row)] for row in margins.to_dict("records")]
    return table(["learner", "shared splits", "AUC minus that of logistic regression"], rows)


def describe_icu_ranges(tables: Tables, about: About) -> str:
    """Return the reader's plausibility ranges, with parameters of the same range in one row. No run is needed."""
    names: dict[tuple[float, float, str], list[str]] = {}
    for name, limits in RANGES.items():
        names.setdefault(limits, []).append(f"`{name}`")
    rows = [[", ".join(own), f"{low:,g} to {high:,g}", unit] for (low, high, unit), own in names.items()]
    return table(["parameter", "possible values", "unit"], rows)


@cache
def _read_defaults() -> Mapping[str, Any]:
    return read(HOME / "config" / "config.yaml")


def _compare(runs: pd.DataFrame, metric: str, action: Action, reference: Action) -> dict[str, float]:
    """Return a paired difference with its interval, for a run with the default settings."""
    config = _read_defaults()
    confidence, test_share = config["statistics"]["confidence"], config["icu"]["test_share"]
    found = compare_actions(runs, metric, action, reference, confidence, test_share)
    return dict(zip(("value", "low", "high"), found, strict=True))


def _describe_difference(runs: pd.DataFrame, metric: str, action: Action, reference: Action) -> str:
    return Said().say("{value:+z.3f}[ ({low:+z.3f} to {high:+z.3f})]", _compare(runs, metric, action, reference))


def _select_metrics(found: pd.DataFrame, action: Action) -> dict[Any, Any]:
    """Return the rows of table icu for one action, by metric."""
    own = found[(found[["learner", "method", "alpha"]] == list(action)).all(axis=1)]
    if own.empty:
        raise SystemExit(f"error: the table icu has no row for {action}: run the ICU study with its default settings")
    return own.set_index("metric").to_dict("index")


def describe_icu_ranking(tables: Tables, about: About) -> str:
    """Return each scoring method's paired difference from random relabelling, with logistic regression."""
    runs = tables("icu_runs")
    ranked = runs[(runs["learner"] == LOGISTIC) & runs["method"].str.startswith("rb_") & (runs["alpha"] >= ICU_ALPHA)]
    rows = []
    for method, alpha in ranked[["method", "alpha"]].drop_duplicates().itertuples(index=False):
        pair = (LOGISTIC, method, alpha), (LOGISTIC, "random", alpha)
        rows.append(
            [label(method), share(alpha), *(_describe_difference(runs, name, *pair) for name in ("eqod", "auc"))]
        )
    return table(["method", "members", "EqOd minus that of random", "AUC minus that of random"], rows)


def describe_icu_control(tables: Tables, about: About) -> str:
    """Return logistic regression with and without the sex, each paired with the sex-blind model without a campaign."""
    found, runs, control = tables("icu"), tables("icu_runs"), (BLIND, "no_action", 0.0)
    rows = []
    for learner, sex in ((LOGISTIC, "yes"), (BLIND, "no")):
        for method, alpha in (("true_labels", 0.0), ("no_action", 0.0), ("rb_prob", ICU_ALPHA), ("random", ICU_ALPHA)):
            action = learner, method, alpha
            own = _select_metrics(found, action)
            missed = " / ".join(share(own[f"missed_{group}"]["value"]) for group in ("affected", "others"))
            difference = "" if action == control else _describe_difference(runs, "eqod", action, control)
            eqod, auc = Said().say(_EQOD, own["eqod"]), f"{own['auc']['value']:.3f}"
            rows.append([sex, label(method), share(alpha), missed, eqod, difference, auc])
    heads = [
        "sees the sex",
        "action",
        "members",
        "missed, women / men",
        "EqOd",
        "EqOd minus that of the control",
        "AUC",
    ]
    return table(heads, rows)


def describe_icu_summary(tables: Tables, about: About) -> str:
    """Return the summary of the ICU study."""
    found, biased, blind = tables("icu"), (LOGISTIC, "no_action", 0.0), (BLIND, "no_action", 0.0)
    truthful, ranked, random = ((LOGISTIC, method, ICU_ALPHA) for method in ("truthful", "rb_prob", "random"))

    def describe_missed(action: Action, form: str = "{} and {}") -> str:
        own = _select_metrics(found, action)
        return form.format(share(own["missed_affected"]["value"]), share(own["missed_others"]["value"]))

    labels = _select_metrics(found, ranked)
    false = labels["labels_false"]["value"] / labels["labels_changed"]["value"]
    lead = _compare(tables("icu_runs"), "eqod", ranked, random)
    verdict = "worse" if lead["high"] < 0 else "better" if lead["low"] > 0 else "about as well"
    at_first = describe_missed(biased, "{} of women's long stays and {} of men's")
    return (
        f"**Long hospital stays.** With {share(found['injected_share'].iloc[0])} of women's long stays removed from "
        f"the training labels (an injected bias), a model on ICU time series misses {at_first}. If {share(ICU_ALPHA)} "
        f"of the women correct their records truthfully, it misses {describe_missed(truthful)}. If they relabel by a "
        f"ranking, it misses {describe_missed(ranked)}, but {share(false)} of the new labels are false, and random "
        f"relabelling does {verdict} ({describe_missed(random)}). A model that does not see the sex misses "
        f"{describe_missed(blind)} without any campaign."
    )


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "icu_actions": describe_icu_actions,
    "icu_margins": describe_icu_margins,
    "icu_ranges": describe_icu_ranges,
    "icu_ranking": describe_icu_ranking,
    "icu_control": describe_icu_control,
    "icu_summary": describe_icu_summary,
}
