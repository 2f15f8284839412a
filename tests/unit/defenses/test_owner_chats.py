"""Filters are calibrated on an owner's real chats. tests/benchmarks/test_filters_with_models.py has the others."""

import pytest
from gender_axis import GENDER
from owner_chats import LEAST_KEPT, measure_pass_rates

from quorum.defenses.filter_names import FIVE
from quorum.defenses.filters import CONTRIBUTOR
from quorum.defenses.optional import Scorer


@pytest.mark.slow
def test_calibrated_filters_keep_the_owners_real_chats():
    kept = measure_pass_rates(Scorer(GENDER, pytest.fail, pytest.fail), has_models=False)["honest_kept"]
    assert (kept[[*FIVE, CONTRIBUTOR]] > LEAST_KEPT).all(), kept
