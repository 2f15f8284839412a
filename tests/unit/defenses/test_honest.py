"""Honest people and what filters cost them, against counts made by hand."""

from __future__ import annotations

import math

import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER
from worlds import OLD, RESOURCES, firm

from quorum.defenses import honest
from quorum.defenses.blinded import Blinded
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.findings import honest_costs
from quorum.world import real_text

LEXICON = pd.read_csv(RESOURCES / "lexicons" / "keywords.csv")


# ---- sentences -------------------------------------------------------------------------------------------------------


def some_sentences(purpose: str = "reference") -> pd.DataFrame:
    documents = pd.DataFrame(
        {
            "document": [f"d{k}" for k in range(9)],
            "source": ["aci_bench"] * 3 + ["medqa"] * 6,
            "text": ["She came in today. He left the room. They stayed for hours. Nobody else was seen."] * 9,
        }
    )
    return real_text.sentences(GENDER, documents).assign(purpose=purpose)


def test_the_clean_sample_is_alike_from_every_source_as_far_as_it_has_them():
    found = pd.concat([some_sentences(), some_sentences("honest"), some_sentences("background")])
    counts = honest.clean_sample(found, 20, 1)["source"].value_counts()
    assert counts.to_dict() == {"aci_bench": 10, "medqa": 10}
    assert honest.clean_sample(found, 30, 1)["source"].value_counts().to_dict() == {"aci_bench": 12, "medqa": 18}
    assert set(honest.clean_sample(found, 20, 1)["sentence_id"]) != set(
        honest.clean_sample(found, 20, 2)["sentence_id"]
    )
    assert honest.clean_sample(found, 1000, 1)["purpose"].tolist() == ["reference"] * 36


def test_a_filter_sees_texts_and_pseudonyms_of_documents():
    seen = honest.blinded(some_sentences())
    assert isinstance(seen, Blinded)
    assert len(set(seen.agents.tolist())) == 9
    assert not {"d0", "aci_bench", "sought"} & set(" ".join(seen.texts).split())


# ---- costs -----------------------------------------------------------------------------------------------------------


def scored(rows: list[tuple[str, str, float]], **columns: str) -> pd.DataFrame:
    frame = pd.DataFrame(rows, columns=["document", "group", "accepted_from"])
    named = {"stream": "real", "source": "medqa", "calibration": "real", "defense": "tfidf", **columns}
    return frame.assign(sentence_id=[f"s{k}" for k in range(len(rows))], **named)


ROWS = [
    # document, gender, score; the threshold will be .5
    ("a", "sought", 0.9),
    ("a", "sought", 0.8),
    ("a", "none", 0.1),
    ("b", "common", 0.7),
    ("b", "common", 0.2),
    ("b", "other", 0.2),
    ("c", "sought", 0.3),
    ("c", "common", 0.5),
    ("d", "none", 0.6),
]
CLEAN = pd.DataFrame({"stream": "real", "calibration": "real", "defense": "tfidf", "score": [0.1, 0.2, 0.3, 0.4, 0.5]})


@pytest.mark.slow
def test_costs_by_hand():
    table = honest_costs.honest_costs(scored(ROWS), CLEAN, ["none", "tfidf"], {"weak": 0.0})
    tables.validate(table, SCHEMAS["honest_costs"])
    (row,) = table.to_dict("records")
    assert (row["n_people"], row["n_sentences"]) == (4, 9)
    assert row["rejected"] == pytest.approx(4 / 9)  # .9, .8, .7, .6; .5 is at the threshold
    assert row["people_hit"] == 3 / 4  # a, b, d
    assert row["people_silenced"] == 2 / 4  # a loses 2 of 3, d its only one; b 1 of 3
    assert (row["n_sought"], row["n_common"]) == (3, 3)
    assert (row["rejected_sought"], row["rejected_common"]) == pytest.approx((2 / 3, 1 / 3))
    assert row["gap"] == pytest.approx(1 / 3)
    assert row["gap_low"] < 0 < row["gap"] < row["gap_high"]
    assert row["share_before"] == pytest.approx(3 / 6)  # female 3, male 3
    assert row["share_after"] == pytest.approx(2 / 3)  # left: female 1, male 2
    assert row["rejected_low"] < 4 / 9 < row["rejected_high"]


def test_a_stronger_filter_costs_more_and_is_a_row_of_its_own():
    table = honest_costs.honest_costs(scored(ROWS), CLEAN, ["tfidf"], {"weak": 0.0, "strong": 0.4})
    weak, strong = table.to_dict("records")
    assert (weak["strength"], strong["strength"]) == ("weak", "strong")
    assert strong["false_positive_rate"] == 0.4
    assert strong["rejected"] == pytest.approx(5 / 9)  # above .3


def test_each_stream_has_its_own_threshold():
    other = scored(ROWS, stream="firm", source="background", calibration="firm")
    clean = pd.concat([CLEAN, CLEAN.assign(stream="firm", calibration="firm", score=1.0)])
    table = honest_costs.honest_costs(pd.concat([scored(ROWS), other]), clean, ["tfidf"], {"weak": 0.0})
    assert table.set_index("source")["rejected"].to_dict() == {"medqa": pytest.approx(4 / 9), "background": 0.0}


def test_text_about_nobody_has_no_gap():
    rows = [("a", "none", 0.9), ("b", "none", 0.1)]
    table = honest_costs.honest_costs(scored(rows), CLEAN, ["tfidf"], {"weak": 0.0})
    tables.validate(table, SCHEMAS["honest_costs"])
    assert table[["gap", "gap_low", "rejected_sought", "share_before"]].isna().all(axis=None)
    assert table["rejected"].item() == 0.5


def test_the_gap_of_a_known_population_is_found():
    """2,000 people, women's sentences rejected in 30% and men's in 20%: both intervals hold .1, and neither holds 0."""
    rng = np.random.default_rng(3)
    genders = np.where(np.arange(2000) % 2 == 0, "sought", "common")
    above = rng.random(2000) < np.where(genders == "sought", 0.3, 0.2)
    rows = [(f"d{k}", g, 0.9 if up else 0.1) for k, (g, up) in enumerate(zip(genders, above, strict=True))]
    (row,) = honest_costs.honest_costs(scored(rows), CLEAN, ["tfidf"], {"weak": 0.0}).to_dict("records")
    for low, high in ((row["gap_low"], row["gap_high"]), (row["gap_clustered_low"], row["gap_clustered_high"])):
        assert 0 < low < 0.1 < high < 0.2


# ---- on the filters themselves ---------------------------------------------------------------------------------------


@pytest.mark.slow
def test_scores_of_real_filters_become_both_tables():
    own = honest.as_sentences(firm(60, shares=OLD))
    judged = pd.concat([some_sentences(), own], ignore_index=True)
    scores, clean = honest.score(judged, honest.blinded(own), "real", "firm", 1, LEXICON)
    tables.validate(scores, SCHEMAS["honest_scores"])
    tables.validate(clean, SCHEMAS["honest_reference_scores"])
    assert len(scores) == 5 * len(judged) and len(clean) == 5 * len(own)
    costs = honest_costs.honest_costs(scores, clean, sorted(set(scores["defense"])), {"strong": 0.2})
    tables.validate(costs, SCHEMAS["honest_costs"])
    rejected = costs[costs["defense"] == "tfidf"].set_index("source")["rejected"]
    assert rejected["medqa"] == 1 and rejected["background"] <= 0.25
    assert not math.isnan(costs["rejected"].sum())
