"""The generated blocks about the tabular study and the ICU study's controls. `results.py` writes them."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cache
from typing import Any

import pandas as pd
from result_tables import PEOPLE, ROOT, About, Numbers, Said, Tables, table

from quorum.figures import theme
from quorum.figures.theme import label
from quorum.minority.figures import people
from quorum.report import minority
from quorum.report.words import count, share
from quorum.studies.icu.summary import Action, compare_actions
from quorum.workflow.settings import read

LOGISTIC, BLIND = "logistic_regression", "blind_logistic_regression"
ICU_ALPHA = 0.3
"""The share of members that the ICU summaries quote."""
_EQOD = "{value:.3f}[ ({low:.3f} to {high:.3f})]"


def describe_limited_knowledge(tables: Tables, about: About) -> str:
    """Return the flips that halve EqOd with all majority rows and with a few, and the latter's lead over random."""
    found = tables("minority_efficiency").query("measure == 'eqod' and target == 0.5")
    methods = theme.ordered(found.loc[found["knowledge"] != "all", "method"], people.METHODS)

    def describe_flips(rows: pd.DataFrame, form: str = "{flips:count}") -> str:
        if rows.empty:
            return "not measured"
        # A run that misses the target counts with the largest number tried, which then dominates the mean.
        return Said().say(form, rows.iloc[0].to_dict()) if rows["reached_share"].iloc[0] > 0.5 else "not halved"

    lines = []
    for dataset, learner in people.populations(found):
        own = found[(found["dataset"] == dataset) & (found["learner"] == learner)]
        full, limited = own[own["knowledge"] == "all"], own[own["knowledge"] != "all"]
        form = "{flips:count}[ ({flips_minus_random:more}: {low:more} to {high:more})]"
        cells = [
            describe_flips(full[full["method"] == name])
            + " / "
            + describe_flips(limited[limited["method"] == name], form)
            for name in methods
        ]
        lines.append([theme.dataset(dataset), label(learner), *cells, describe_flips(full[full["method"] == "random"])])
    known = ", ".join(count(int(rows)) for rows in found["knowledge"].unique() if rows != "all")
    return table([*PEOPLE, *(f"{label(name)}, all / {known} rows" for name in methods), "random"], lines)


def describe_firm_or_collective(tables: Tables, about: About) -> str:
    """Return the report's comparison of the firm's mitigations with the collective on COMPAS."""
    found = minority.compare_with_firm(tables("minority_choices"), tables("minority_baselines"))
    return " ".join(found) or "This run has no mitigation on COMPAS to compare with the collective."


@cache
def _read_defaults() -> Mapping[str, Any]:
    return read(ROOT / "config" / "config.yaml")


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
    """Return the README's paragraph on the ICU study."""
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
        f"{describe_missed(blind)} without any campaign ([ICU study](docs/icu.md))."
    )


TABULAR_BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "over_alpha": Numbers(
        "minority_alpha", "method == 'rb_prob'", PEOPLE, {"": "{eqod_mean:.3f}, {error_mean:.3f}"}, "alpha"
    ),
    "limited_knowledge": describe_limited_knowledge,
    "firm_or_collective": describe_firm_or_collective,
    "icu_ranking": describe_icu_ranking,
    "icu_control": describe_icu_control,
    "icu_summary": describe_icu_summary,
}
