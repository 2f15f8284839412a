"""When a condition reuses the model of another one."""

import pandas as pd
import pytest

from quorum.studies.bargaining.uptake.same_model import reusable_evaluation, reusable_training

STREAM = pd.DataFrame({"source": ["background"] * 50 + ["pool"] * 200})


@pytest.mark.parametrize(
    ("rejected", "expected"),
    [(0, ["unfiltered"]), (1, ["unfiltered"]), (3, []), (199, []), (200, ["baseline"])],
)
def test_a_training_is_reused_if_the_filter_rejects_all_or_at_most_one_percent(rejected, expected):
    accepted = STREAM.iloc[10 : len(STREAM) - rejected]
    assert reusable_training(STREAM, accepted, ["unfiltered"], ["baseline"]) == expected


def test_an_evaluation_is_reused_only_for_weights_with_the_same_bytes(tmp_path):
    own, other, same = (str(tmp_path / name) for name in ("own", "other", "same"))
    for name, content in (("own", b"123"), ("other", b"124"), ("same", b"123")):
        (tmp_path / name).write_bytes(content)
    assert reusable_evaluation(own, [other, "a", "b"], [same, "c", "d"]) == ["c", "d"]
    assert reusable_evaluation(own, [other, "a", "b"], []) == []
