"""Axes side by side, against audits whose shares are known."""

from __future__ import annotations

import fake_audits as fake
import pandas as pd
import pytest

from quorum.storage import tables
from quorum.studies.axes.summary import axes, spill_over
from quorum.studies.axes.tables import AXES, SPILL_OVER


def asked(axis: str, asked_axis: str, pool_size: int, share: float, seed: int) -> pd.DataFrame:
    # The same noise for every model, so that a change is just the difference of the shares.
    frame = fake.audit(0.5, seed, spread=0.0)
    return frame.assign(p_common=share, p_sought=1 - share, axis=axis, asked_axis=asked_axis, pool_size=pool_size)


def test_a_campaign_changes_what_it_is_about_and_leaves_the_rest():
    shares = {("gender", "gender"): (0.8, 0.5), ("gender", "race"): (0.6, 0.6)}
    frames = [
        asked(*pair, size, share, seed)
        for pair, ends in shares.items()
        for size, share in zip((0, 240), ends, strict=True)
        for seed in (1, 2)
    ]
    table = spill_over(pd.concat(frames), 0.95)
    tables.validate(table, SPILL_OVER)
    found = table.set_index(["asked_axis", "probe_set"])
    assert found.change["gender", "matched"] == pytest.approx(-0.3)
    assert found.change_low["gender", "matched"] == pytest.approx(-0.3)
    assert found.change["race", "held_out"] == found.change_high["race", "held_out"] == pytest.approx(0)
    assert (found.n_seeds == 2).all() and (found.pool_size == 240).all()


def test_the_curves_of_several_axes_stand_in_one_table():
    curve = pd.DataFrame(
        {"style": "varied", "strategy": "parity", "probe_set": "matched", "pool_size": [0, 100], "n_seeds": 3}
        | {"coverage": 0.9, "share": [0.8, 0.5], "low": 0.1, "high": 0.9, "clustered_low": 0.4, "clustered_high": 0.6}
        | {"exact_share": [0.8, 0.5], "exact_low": 0.4, "exact_high": 0.6, "word_mass": 0.5}
    )
    # What a model finds in its context is another question, with other answers.
    curve = pd.concat([curve.assign(uptake="fine_tune"), curve.assign(uptake="in_context", clustered_low=0.2)])
    points = curve.loc[curve["pool_size"] == 0, ["uptake", "style", "strategy", "probe_set"]]
    points = points.assign(tipping_size=[100.0, 50.0])
    released = pd.DataFrame({"domain": ["all", "ward"], "share": [0.5, 0.1]}).assign(
        probe_set="matched", exact_share=0.4
    )
    table = axes([curve, curve], [points, points], [released, released], {"gender": "Men?", "race": "White?"})
    tables.validate(table, AXES)
    assert table["axis"].tolist() == ["gender", "gender", "race", "race"]
    assert table["low"].unique().tolist() == [0.4] and table["released_share"].unique().tolist() == [0.5]
    assert table["tipping_size"].unique().tolist() == [100.0]
