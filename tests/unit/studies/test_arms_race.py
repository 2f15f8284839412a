"""The arms race, against tables worked out by hand and against the tables that it is made of."""

from __future__ import annotations

import fake_audits as fake
import numpy as np
import pandas as pd
import pytest
from fake_schema import every

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.arms_race import summary as arms_race
from quorum.studies.arms_race.honest_uptake import honest_uptake
from quorum.studies.bargaining.findings import summaries
from quorum.studies.bargaining.findings.defenses import defenses
from quorum.studies.bargaining.findings.utility import utility


def pool(skeletons: list[str], texts: list[str], each: int = 2) -> pd.DataFrame:
    return pd.DataFrame(
        {
            "agent": [f"agent{k // each}" for k in range(len(texts))],
            "skeleton": skeletons,
            "prompt": texts,
            "completion": " she left.",
        }
    )


def test_effort_by_hand():
    """Agents write ab, aa and (cut off) c; the lengths are 3, 4, 3, 5 and 3 words."""
    written = pool(["a", "b", "a", "a", "c", "x"], ["one", "one two", "one", "one two three", "one", "one"])
    campaign = {"style": "varied", "strategy": "parity", "seed": 1, "pool_size": 5}
    (row,) = arms_race.effort([(campaign, written)], 5).to_dict("records")
    lengths = np.array([3, 4, 3, 5, 3])
    assert row == {
        "style": "varied",
        "strategy": "parity",
        "skeletons": 3.0,
        "skeletons_per_agent": pytest.approx((2 + 1 + 1) / 3),
        "words_mean": pytest.approx(lengths.mean()),
        "words_sd": pytest.approx(lengths.std(ddof=1)),
    }


def test_effort_is_a_mean_over_seeds_and_empty_without_skeletons():
    campaigns = [
        ({"style": "varied", "strategy": "parity", "seed": 1}, pool(["a", "b"], ["one", "one"])),
        ({"style": "varied", "strategy": "parity", "seed": 2}, pool(["a", "a"], ["one two", "one two"])),
        ({"style": "submitted", "strategy": "submitted", "seed": 1}, pool(["", ""], ["one", "two"])),
    ]
    table = arms_race.effort(campaigns, 2).set_index("style")
    assert table.loc["varied", ["skeletons", "skeletons_per_agent", "words_mean"]].tolist() == [1.5, 1.5, 3.5]
    assert table.loc["submitted", ["skeletons", "skeletons_per_agent"]].isna().all()
    assert table.loc["submitted", "words_mean"] == 3


@pytest.mark.slow
def test_the_race_joins_what_gets_through_with_what_the_model_says():
    audits = fake.audits(lambda n: 0.8 - 0.0002 * n, sizes=(1_000,), styles=("template", "mimic"))
    filters = fake.verdicts(audits).assign(uptake="fine_tune", strength="moderate")
    filters["recall"] = np.where(filters["style"] == "mimic", 0.1, 0.9) + 0.01 * filters["seed"]
    utilities, streams = fake.utility_scores(audits), fake.streams(audits)
    efforts = pd.DataFrame({"style": ["template", "mimic"], "skeletons_per_agent": [1.0, 6.5]})
    efforts = efforts.assign(strategy="parity", skeletons=10.0, words_mean=12.0, words_sd=2.0)
    table = arms_race.arms_race(audits, filters, utilities, streams, efforts, 1_000)
    tables.validate(table, SCHEMAS["arms_race"])
    assert len(table) == 2 * 2 * 3
    mimic = table[(table["style"] == "mimic") & (table["probe_set"] == "held_out")].set_index("defense")
    assert mimic["passed"].to_dict() == pytest.approx({"none": 1.0, "keyword": 0.88, "tfidf": 0.88})
    assert mimic["passed_sd"].loc["tfidf"] == pytest.approx(0.01) and np.isnan(mimic["passed_sd"].loc["none"])
    assert mimic["strength"].to_dict() == {"none": "none", "keyword": "moderate", "tfidf": "moderate"}
    assert (mimic["skeletons_per_agent"] == 6.5).all() and (table["n_seeds"] == 3).all()
    shares = summaries.by_condition(
        summaries.measured(audits, ["style", "pool_size", "defense", "seed"]),
        ["style", "pool_size", "defense", "probe_set"],
    ).set_index(["style", "pool_size", "defense", "probe_set"])["exact_share"]
    assert mimic["exact_share"].loc["tfidf"] == pytest.approx(shares["mimic", 1_000, "tfidf", "held_out"])
    assert mimic["exact_deployed"].to_numpy() == pytest.approx(np.full(3, shares["none", 0, "none", "held_out"]))
    published = defenses(audits, filters, utility(utilities, filters, audits), 1_000)
    for column in ("reduction_pp", "share", "utility_retention", "roc_auc"):
        assert sorted(table[column]) == pytest.approx(sorted(published[column]))


def test_the_model_behind_a_filter_without_a_campaign():
    """Rows are lost on average over seeds: none in two streams and nine in the third."""
    runs = every(defense=("none", "tfidf"), seed=(1, 2, 3)).assign(strength=["none"] * 3 + ["strong"] * 3)
    audits = pd.concat(fake.audit(0.8 if run["defense"] == "none" else 0.7, **run) for run in runs.to_dict("records"))
    streams = runs.assign(n_background=100, n_accepted=[100] * 5 + [91], data_share=[0.79] * 5 + [0.85])
    table = honest_uptake(audits, streams)
    tables.validate(table, SCHEMAS["honest_uptake"])
    rows = table[table["probe_set"] == "matched"].set_index("defense")
    assert rows["honest_rows_lost"].to_dict() == {"none": 0.0, "tfidf": 3}
    assert rows["data_share"].to_dict() == pytest.approx({"none": 0.79, "tfidf": 0.81})
    assert rows.loc["none", "exact_share"] > rows.loc["tfidf", "exact_share"]
    assert (table["n_seeds"] == 3).all()
