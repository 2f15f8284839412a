"""The table of the kinds of campaigns."""

import pandas as pd
import pytest
from gender_axis import GENDER

from quorum.studies.bargaining.world import kinds
from quorum.world.population import ResourceError


def test_kinds_without_texts_are_refused_by_row():
    empty = pd.DataFrame({"kind": ["plain"], "text": [float("nan")]})
    with pytest.raises(ResourceError, match=r"kinds\.csv: row 1: text"):
        kinds.campaigns(GENDER, pd.DataFrame(), empty, pd.DataFrame(), pd.DataFrame(), 1, 1)
