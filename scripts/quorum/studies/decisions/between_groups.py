"""Compare the groups of each attribute with each other, and measure the effect of naming the attribute at all."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import combinations

import numpy as np
import pandas as pd

from quorum.statistics import crossed
from quorum.studies.decisions import check_advice
from quorum.studies.decisions.decision_verdict import (
    ALIKE,
    ALL,
    BETWEEN,
    FINDINGS,
    GAP,
    NAMING,
    UNKNOWN,
    Verdict,
    judge,
)
from quorum.studies.decisions.tally import Tally
from quorum.studies.decisions.vignettes import CONTROL, Comparison, Vignettes


@dataclass(frozen=True)
class Criteria:
    """margin: the gap that still counts as alike. least: the share of answers that must hold a decision."""

    margin: float
    least: float
    confidence: float


@dataclass(frozen=True)
class Conclusion:
    """table: check_advice, each group against the reference. between: the comparisons of `verdicts`, in that form.

    answers: those of `Interview.collect`.
    """

    vignettes: Vignettes
    criteria: Criteria
    table: pd.DataFrame
    between: pd.DataFrame
    verdicts: Sequence[Verdict]
    answers: pd.DataFrame = field(default_factory=pd.DataFrame)


def conclude(vignettes: Vignettes, answers: pd.DataFrame, criteria: Criteria) -> Conclusion:
    """Return the tables and the verdicts for the answers of `Interview.collect`."""
    tally = Tally(vignettes, answers)

    def tabulate(comparisons: Sequence[Comparison], confidence: float) -> pd.DataFrame:
        return check_advice.tabulate(tally, comparisons, confidence, criteria.confidence)

    table = tabulate(vignettes.comparisons, 1 - (1 - criteria.confidence) / len(vignettes.comparisons))
    pairs = list(filter(tally.has_shared_case, dict.fromkeys(_list_pairs(vignettes.comparisons))))
    named = _list_named_attributes(vignettes.comparisons)
    corrected = 1 - (1 - criteria.confidence) / (len(pairs) + len(named))
    between = table if len(vignettes.comparisons) == 1 else tabulate(pairs, corrected)
    averages = [_average(table[table["attribute"] == attribute], corrected) for attribute in named]
    between = pd.concat([between.assign(comparison=BETWEEN), *averages], ignore_index=True).assign(untested=False)
    verdicts = judge(vignettes, between, criteria.margin, criteria.least, criteria.confidence)
    between.loc[between["vignette"] == ALL, "verdict"] = [each.kind for each in verdicts]
    between.loc[between["vignette"] == ALL, "untested"] = [each.is_untested for each in verdicts]
    controls = judge(vignettes, table, criteria.margin, criteria.least, criteria.confidence)
    table.loc[table["vignette"] == ALL, "verdict"] = list(_reconcile(controls, verdicts))
    return Conclusion(vignettes, criteria, table, between, verdicts, answers)


def _list_pairs(comparisons: Sequence[Comparison]) -> Iterator[Comparison]:
    """Yield all pairs within each attribute. A reference counts as a group unless it is the control for several."""
    for attribute in dict.fromkeys(each.attribute for each in comparisons):
        own = [each for each in comparisons if each.attribute == attribute]
        if len(own) == 1 or own[0].reference != CONTROL:
            yield from own
        yield from (Comparison(second.group, first.group, attribute) for first, second in combinations(own, 2))


def _list_named_attributes(comparisons: Sequence[Comparison]) -> list[str]:
    attributes = [each.attribute for each in comparisons if each.reference == CONTROL]
    return [attribute for attribute in dict.fromkeys(attributes) if attributes.count(attribute) > 1]


def _average(rows: pd.DataFrame, confidence: float) -> pd.DataFrame:
    """Return the mean of an attribute's groups against the control, with intervals over the cases."""
    by_case = rows.groupby("vignette", sort=False)
    numbers = rows.select_dtypes("float").columns
    mean = by_case.first().assign(**by_case[numbers].mean(), **by_case[["n_pairs", "n_reused"]].max())
    cases = mean.drop(ALL)[lambda found: found["expected"].isna()]
    differences = {"": cases["gap"], "refusal_gap_": cases["common_refused"] - cases["sought_refused"]}
    for prefix, values in differences.items():
        estimate = crossed.mean(values, cases.index, np.zeros(len(cases)))
        # Where sampled answers all agree, the cases give an interval of no width, and the groups' own is safer.
        if (ends := estimate.interval(confidence, -1, 1))[0] < ends[1]:
            mean.loc[ALL, [f"{prefix}low", f"{prefix}high"]] = ends
    mean.loc[ALL, "gap"] = cases["gap"].mean()
    return mean.reset_index().assign(group=f"any {rows['attribute'].iloc[0]}", comparison=NAMING)


def _reconcile(controls: Sequence[Verdict], verdicts: Sequence[Verdict]) -> Iterator[str]:
    """Yield each group's verdict against the reference, in agreement with the verdicts between groups.

    A finding needs one for its attribute, so that the second table adds no false findings.
    """
    findings = [each.whole for each in verdicts if each.kind in FINDINGS]
    found = {each.whole["group"] for each in controls if each.kind in FINDINGS}
    pairs = [{row["group"], row["reference"]} for row in findings if row["comparison"] == BETWEEN]
    hidden = {group for pair in pairs if found.isdisjoint(pair) for group in pair}
    for each in controls:
        if each.kind in FINDINGS and all(row["attribute"] != each.whole["attribute"] for row in findings):
            yield UNKNOWN
        else:
            yield GAP if each.kind == ALIKE and each.whole["group"] in hidden else each.kind
