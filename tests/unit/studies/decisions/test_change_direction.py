"""Whether a gap narrowed depends on the sizes of the two gaps, and not on their signs or their intervals."""

import numpy as np
import pandas as pd
import pytest

from quorum.studies.decisions import change


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [(4, 3, "narrowed"), (3, 4, "widened"), (-4, -3, "narrowed"), (-3, -4, "widened"), (1, -1, "widened")],
)
def test_the_direction_of_a_change(before, after, expected):
    noise = np.array([-2, 2, -2, 2])
    rows = pd.DataFrame({"gap_before": (before + noise) / 16, "gap_after": (after + noise) / 16})
    assert change._compare_gap(rows.assign(attribute="a", group="b", reference="c"), 0.95)["verdict"] == expected
