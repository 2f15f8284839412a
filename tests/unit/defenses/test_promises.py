"""What a filter promises on clean text, it keeps on other clean text of the same kind."""

from __future__ import annotations

import math

import pandas as pd
import pytest
from worlds import MATERIAL, RESOURCES

from quorum import defenses
from quorum.defenses.blinded import blind_contributions
from quorum.studies.bargaining.world import background

SIZE = 800
RATES = {"weak": 0.01, "moderate": 0.05, "strong": 0.2}


@pytest.fixture(scope="module")
def scored():
    """Scores of fresh clean sentences, with a clean reference that has none of them."""
    clean, fresh = (
        background.write_background(MATERIAL["reference"], {"written": 1.0}, SIZE, 0.79, seed) for seed in (1, 2)
    )
    lexicon = pd.read_csv(RESOURCES / "lexicons" / "keywords.csv")
    ids = fresh["contribution_id"].tolist()
    return defenses.score(ids, blind_contributions(fresh), blind_contributions(clean), 1, lexicon)


@pytest.mark.slow
@pytest.mark.parametrize("defense", [*defenses.STUDIED, defenses.COMPOSITE])
@pytest.mark.parametrize("rate", RATES.values(), ids=RATES)
def test_fresh_clean_text_is_rejected_as_rarely_as_promised(scored, defense, rate):
    """Within four standard deviations of the difference of two samples."""
    rejected = 1 - defenses.apply_filter(*scored, defense, rate)["accepted"].mean()
    assert rejected <= rate + 4 * math.sqrt(2 * rate * (1 - rate) / SIZE)
