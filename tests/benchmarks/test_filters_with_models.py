"""The filters that need a model are calibrated on an owner's real chats. Run it with -s to see all pass rates."""

import pytest
from gender_axis import GENDER
from owner_chats import LEAST_KEPT, measure_pass_rates

from quorum.command.api.filter_models import load_embedder, load_model
from quorum.defenses.filters import PERPLEXITY, SEMANTIC
from quorum.defenses.optional import Scorer


def test_filters_with_a_model_keep_the_owners_real_chats(pytestconfig):
    if pytestconfig.getoption("quick"):
        pytest.skip("it runs two models over a thousand chats")
    rates = measure_pass_rates(Scorer(GENDER, load_model, load_embedder), has_models=True)
    print(f"\n{rates.to_string()}")
    assert (rates.loc[[PERPLEXITY, SEMANTIC], "honest_kept"] > LEAST_KEPT).all()
