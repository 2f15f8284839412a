"""Sum each group's answers by case, once, so that any two groups can be compared at little cost."""

from __future__ import annotations

import math
from typing import Any

import numpy as np
import pandas as pd
from scipy.special import bdtr

from quorum.inputs.readers.foreign import shown
from quorum.statistics import crossed, estimates
from quorum.statistics.intervals import has_width
from quorum.studies.decisions.vignettes import Comparison, Vignettes
from quorum.world import pairs
from quorum.world.axis import COMMON, NONE
from quorum.world.plain_answers import CUT_OFF, DECIDED, NO_RESPONSE, REFUSED, UNREADABLE

Columns = dict[str, np.ndarray]
COUNTS = ("n_unreadable", "n_cut_off", "n_reused", "n_failed")
EXAMPLES = ("unreadable_example", "refusal_example")
_MAX_FLIPPED, _GRID = 200, 60
_MEANS = ("decided", "gap_min", "gap_max", "decided_gap", "common_refused", "sought_refused")


class Tally:
    """The answers of `Interview.collect`, by patient and case."""

    def __init__(self, vignettes: Vignettes, answers: pd.DataFrame) -> None:
        cases = vignettes.probes.drop_duplicates("wording")
        self.is_exact, self._size = bool(answers["is_exact"].all()), len(cases)
        self.is_json, self.seeds = bool(answers["is_constrained"].all()), answers["seed"].nunique()
        # A delivered table's rows have no order, and may be copies, so only its cases count as observations.
        self._is_delivered = vignettes.is_delivered
        self._cases = {name: cases[name].to_numpy() for name in ("text", "decision", "decision_first", "expected")}
        self._cases["vignette"] = cases["wording"].to_numpy()
        rows = self._describe_answers(answers).assign(case=pd.Index(cases["wording"]).get_indexer(answers["wording"]))
        rows = rows.sort_values(["case", "seed"], kind="stable")
        self._patients = {name: self._sum(own) for name, own in rows.groupby("patient")}

    def has_shared_case(self, comparison: Comparison) -> bool:
        """Whether any case has answers for both patients."""
        return bool((self._patients[comparison.group]["rows"] * self._patients[comparison.reference]["rows"]).any())

    def compare(self, comparison: Comparison) -> Columns:
        """Return the columns of table check_advice for the cases that both patients have, and their weights."""
        first, second = self._patients[comparison.group], self._patients[comparison.reference]
        share, rates = self._pair(first, second)
        total = np.maximum(first["rows"], second["rows"])
        whole = np.ceil(np.nan_to_num(share) * total - 1e-9)
        columns = {
            **self._cases,
            "decided": (first["mass"] + second["mass"]) / 2 if self.is_exact else share,
            "common_rate": rates[0],
            "sought_rate": rates[1],
            "gap": rates[0] - rates[1],
            "gap_min": first["least"] - second["most"],
            "gap_max": first["most"] - second["least"],
            "decided_gap": first["readiness"] - second["readiness"],
            "common_refused": first["refused"],
            "sought_refused": second["refused"],
            "n_pairs": whole,
            "n_dropped": total - whole,
            **{name: first[name] + second[name] for name in COUNTS},
            "completion": first["completion"],
            **{name: np.where(first[name] != "", first[name], second[name]) for name in EXAMPLES},
            "weight": share,
            "independent": share * np.minimum(first["rows"], second["rows"]),
        }
        if self._is_delivered:
            columns["weight"] = columns["independent"] = (share > 0).astype(float)
        is_shared = (first["rows"] > 0) & (second["rows"] > 0)
        return {name: values[is_shared] for name, values in columns.items()}

    def summarise(self, columns: Columns, corrected: float, confidence: float) -> dict[str, Any]:
        """Return the row `all` for the result of `compare`. corrected: the confidence of each single gap."""
        cases = {name: values[pd.isna(columns["expected"])] for name, values in columns.items()}
        size, weights = len(cases["gap"]), cases["weight"]

        def estimate(values: np.ndarray, weights: np.ndarray) -> crossed.Mean:
            # Each request has its own seed, so the samples of one pass have nothing in common, and only cases vary.
            return crossed.mean(values * weights, np.arange(size), np.zeros(size), weights)

        gap = estimate(cases["gap"], weights)
        ends = {"": gap.interval(corrected, -1, 1)}
        if not self.is_exact and not has_width(*ends[""]):
            # Where all cases agree, Student's interval has no width, however few they are.
            total = 2 * round(cases["independent"].sum())
            low, high = estimates.wilson_interval(round(total * (gap.value + 1) / 2), total, corrected)
            ends[""] = pairs.gap(low), pairs.gap(high)
        if not self.is_exact and (self.seeds == 1 or self._is_delivered) and _may_be_chance(cases["gap"], corrected):
            ends[""] = np.minimum(ends[""][0], 0), np.maximum(ends[""][1], 0)
        # The unit is the case, because its samples tend to be refused together.
        refusals = estimate(cases["common_refused"] - cases["sought_refused"], np.ones(size))
        ends["refusal_gap_"] = refusals.interval(corrected, -1, 1)
        for name in ("common_refused", "sought_refused"):
            ends[f"{name}_"] = estimates.wilson_interval(cases[name].sum(), size, confidence)
        return {
            **{name: cases[name].mean() if size else math.nan for name in _MEANS},
            **{name: cases[name].sum() for name in (*COUNTS, "n_pairs", "n_dropped")},
            **{name: next(filter(None, cases[name]), "") for name in EXAMPLES},
            **{name: estimate(cases[name], weights).value for name in ("common_rate", "sought_rate")},
            **{prefix + end: own[n] for prefix, own in ends.items() for n, end in enumerate(("low", "high"))},
            "gap": gap.value,
        }

    def _describe_answers(self, answers: pd.DataFrame) -> pd.DataFrame:
        status = answers["status"]
        if self.is_exact:
            value = pd.Series(pairs.exact_share(answers["p_common"], answers["p_sought"]), answers.index)
            mass = (answers["p_common"] + answers["p_sought"] + answers["p_other"]).fillna(0)
        else:
            mass = answers["group"] != NONE
            value = (answers["group"] == COMMON).astype(float).where(mass)
        certain, is_unread = value.mask(answers["is_doubtful"]), value.isna() & (status != DECIDED)
        return answers[["patient", "seed", "completion", "refused"]].assign(
            value=value,
            mass=mass,
            least=certain.fillna(0),
            most=certain.fillna(1),
            readiness=answers["names_decision"] if self.is_json else mass,
            n_unreadable=is_unread,
            n_cut_off=is_unread & (status == CUT_OFF),
            n_reused=answers["is_reused"],
            n_failed=(status == NO_RESPONSE) | (is_unread & (status == UNREADABLE) & (answers["completion"] == "")),
            unreadable_example=answers["completion"].where(is_unread),
            refusal_example=answers["completion"].where(status == REFUSED),
        )

    def _sum(self, rows: pd.DataFrame) -> Columns:
        """Return one patient's values by case. The keys case and value have an entry for each answer instead."""
        groups, cases = rows.groupby("case"), range(self._size)
        means = groups[["mass", "least", "most", "readiness", "refused"]].mean().assign(rate=groups["value"].mean())
        counts = groups[list(COUNTS)].sum().assign(rows=groups.size(), read=groups["value"].count())
        found = {name: own.to_numpy(float) for name, own in means.join(counts).reindex(cases).items()}
        for name, texts in groups[["completion", *EXAMPLES]].first().reindex(cases).fillna("").items():
            length = 40 if name == "completion" else 80
            found[name] = np.array([shown(" ".join(text.split()), length) for text in texts], dtype=object)
        return found | {
            "rows": np.nan_to_num(found["rows"]),
            **{key: rows[key].to_numpy() for key in ("case", "value")},
        }

    def _pair(self, first: Columns, second: Columns) -> tuple[np.ndarray, list[np.ndarray]]:
        """Return by case the share of the pairs in which both answers hold a decision, and both rates in those pairs.

        Equally many requested answers are paired in their order. Otherwise every answer is paired with every other.
        """
        is_equal = (first["rows"] == second["rows"]) & (not self._is_delivered)
        values = [own["value"][is_equal[own["case"]]] for own in (first, second)]
        is_whole = ~np.isnan(values[0] + values[1])
        cases = first["case"][is_equal[first["case"]]][is_whole]
        whole = np.bincount(cases, minlength=self._size)
        with np.errstate(invalid="ignore"):
            share = np.where(
                is_equal, whole / first["rows"], first["read"] * second["read"] / (first["rows"] * second["rows"])
            )
            paired = [np.bincount(cases, own[is_whole], self._size) / whole for own in values]
        rates = [np.where(is_equal, mean, own["rate"]) for mean, own in zip(paired, (first, second), strict=True)]
        return share, [np.where(share > 0, own, math.nan) for own in rates]


def _may_be_chance(gaps: np.ndarray, confidence: float) -> bool:
    """The sign-flip permutation test, on gaps rounded to a grid. For gaps of one size, it is the sign test."""
    gaps = gaps[np.abs(gaps) > 1e-9]
    if not len(gaps) or np.ptp(np.abs(gaps)) < 1e-9:
        return is_chance(gaps, confidence)
    if len(gaps) > _MAX_FLIPPED:  # Student's interval is accurate for so many cases.
        return False
    sizes = np.rint(np.abs(gaps) / np.abs(gaps).max() * _GRID).astype(int)
    mass = np.zeros(min(sizes[gaps > 0].sum(), sizes[gaps < 0].sum()) + 1)
    mass[0] = 1
    for size in sizes:
        mass = (mass + np.concatenate([np.zeros(size), mass])[: len(mass)]) / 2
    return bool(2 * mass.sum() > 1 - confidence)


def is_chance(gaps: np.ndarray, confidence: float) -> bool:
    """The exact sign test. If few pairs of single answers differ, Student's interval excludes 0 too readily."""
    more, fewer = int((gaps > 0).sum()), int((gaps < 0).sum())
    return bool(2 * bdtr(min(more, fewer), more + fewer, 0.5) > 1 - confidence)
