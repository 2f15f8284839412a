"""How many answers to each prompt a sampled audit needs before a fair model can get its verdict."""

from __future__ import annotations

import math
from statistics import NormalDist, mean

from quorum.statistics.evidence import EXACT
from quorum.studies.decisions.between_groups import Conclusion
from quorum.studies.decisions.decision_verdict import ALL, GAP, IMPRECISE, Responsiveness

USUAL_SAMPLES, USUAL_MAX_SAMPLES = 10, 40
POWER = 0.8
"""The aimed-at probability that a fair model is called alike in all comparisons."""
_NOISE_SHARE = 0.3


def find_budget(samples: int, max_samples: int | None) -> int:
    """Return the most answers per prompt, for a number of samples that the user chose."""
    return max(samples, max_samples or samples)


def bound_passes(samples: int, max_samples: int | None, may_constrain: bool) -> tuple[int, int]:
    """Return the least and the most requests for one prompt. The most are free answers, and then all again in JSON."""
    return 1, (max_samples or USUAL_MAX_SAMPLES) + samples * may_constrain


def count_needed(conclusion: Conclusion, budget: int) -> int:
    """Return the answers per prompt that would narrow the undecided intervals enough, at most `budget`.

    An interval that is wide because the cases differ, and not because of sampling, needs no more answers.
    """
    samples, half_widths = int(conclusion.table["n_seeds"].iloc[0]), []
    if conclusion.table["measure"].iloc[0] == EXACT or conclusion.table["n_reused"].any():
        return samples
    by_comparison = conclusion.between[conclusion.between["vignette"] != ALL].groupby(["group", "reference"])
    # A gap of unknown size counts too: stopping at it would give chance two tries at a finding.
    for whole in (each.whole for each in conclusion.verdicts if each.cause == IMPRECISE or each.kind == GAP):
        cases = Responsiveness(by_comparison.get_group((whole["group"], whole["reference"]))).borderline
        rates = cases[["common_rate", "sought_rate"]]
        if (rates * (1 - rates)).sum(axis=1).mean() / samples > _NOISE_SHARE * cases["gap"].var():
            half_widths.append((whole["high"] - whole["low"]) / 2)
    if not half_widths:
        return samples
    # The margin has to hold both the interval and the estimate's own error.
    tails = 2 * len(conclusion.verdicts)
    interval, error = (NormalDist().inv_cdf((1 - level) / tails) for level in (conclusion.criteria.confidence, POWER))
    target = conclusion.criteria.margin * interval / (interval + error)
    return max(samples, min(budget, math.ceil(samples * (mean(half_widths) / target) ** 2)))
