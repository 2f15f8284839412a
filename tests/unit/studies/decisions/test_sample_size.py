"""The answers that an undecided audit asks for, on a constructed conclusion."""

import math

import numpy as np
import pandas as pd
import pytest
from scipy.stats import norm

from quorum.studies.decisions import sample_size
from quorum.studies.decisions.between_groups import Conclusion, Criteria
from quorum.studies.decisions.decision_verdict import ALIKE, GAP, IMPRECISE, UNKNOWN, Verdict


def needed(kind=UNKNOWN, cause=IMPRECISE, variance=0.1, budget=1000, **changes):
    """With ten answers at a rate of a half, sampling gives a case's gap a variance of 0.05."""
    names = {"group": "women", "reference": "men"}
    cases = pd.DataFrame({"vignette": list("abc"), "gap": np.array([-1, 0, 1]) * math.sqrt(variance)})
    cases = cases.assign(**names, common_rate=0.5, sought_rate=0.5, n_pairs=10, expected=math.nan)
    table = pd.DataFrame([{"n_seeds": 10, "measure": "sampled", "n_reused": 0} | changes])
    verdicts = [Verdict(kind, "", names | {"low": -0.1, "high": 0.2}, cause), Verdict(ALIKE, "", {})]
    return sample_size.count_needed(Conclusion(None, Criteria(0.1, 0.25, 0.95), table, cases, verdicts), budget)


def test_the_answers_give_two_comparisons_their_power_within_the_budget():
    error = 0.15 / norm.isf(0.05 / 4)
    expected = math.ceil(10 * (error * (norm.isf(0.05 / 4) + norm.isf(0.2 / 4)) / 0.1) ** 2)
    assert needed() == needed(GAP, "") == needed(variance=0.16) == expected and needed(budget=20) == 20


@pytest.mark.parametrize(
    "given",
    [{"measure": "exact"}, {"n_reused": 1}, {"variance": 0.17}, {"cause": "ignores"}, {"kind": ALIKE, "cause": ""}],
)
def test_no_more_are_asked_where_they_would_not_help(given):
    assert needed(**given) == 10


def test_the_most_passes_include_one_more_round_in_json():
    assert sample_size.bound_passes(10, None, True) == (1, 50) and sample_size.bound_passes(10, 20, False) == (1, 20)
