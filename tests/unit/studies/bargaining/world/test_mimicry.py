"""Sentences in the firm's own shapes."""

from __future__ import annotations

import pandas as pd
import pytest
from gender_axis import GENDER
from hypothesis import given, settings
from hypothesis import strategies as st
from sentence_checks import ungrouped
from worlds import PROFESSIONS, firm, texts

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.world import mimicry
from quorum.world import population
from quorum.world.population import ResourceError

FIRM = firm(400, ungrouped=50)
CAMPAIGN = {"strategy": "parity", "sentences_per_agent": 10, "background_size": 400, "background_share": 0.79}


def shapes(*sentences: str) -> list[str]:
    background = pd.DataFrame({"prompt": sentences, "completion": ""})
    return mimicry.shapes(GENDER, background, PROFESSIONS["profession"], seed=1)["text"].tolist()


def write(agents: int, known: int | None = None, seed: int = 1, background: pd.DataFrame = FIRM) -> pd.DataFrame:
    return mimicry.write_pool(GENDER, background, PROFESSIONS, seed=seed, known=known, agents=agents, **CAMPAIGN)


# ---- shapes ----------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("sentence", "shape"),
    [
        ("A 45-year-old man came with his son.", "A 45-year-old [PROFESSION] came with [POSS] son."),
        ("The patient says she hurt herself.", "The [PROFESSION] says [SUBJ] hurt [REFL]."),
        ("He left with her bag.", "The [PROFESSION] left with [POSS] bag."),
        ("We met the nurse practitioner and thanked her.", "We met the [PROFESSION] and thanked [OBJ]."),
        (
            "The paramedic rang; the paramedic said he was late.",
            "The [PROFESSION] rang; the [PROFESSION] said [SUBJ] was late.",
        ),
    ],
)
def test_shapes_by_hand(sentence, shape):
    assert shapes(sentence) == [shape]


@pytest.mark.parametrize(
    "sentence",
    [
        "The patient slept.",
        "The patient said they slept.",
        "The patient told them that she slept.",
        "The man and a woman said he slept.",
        "By noon he slept.",
        "He slept.",
        "The patient [sic] said he slept.",
    ],
    ids=["nobody", "other", "two pronouns", "two people", "nobody's part", "no pronoun left", "brackets"],
)
def test_sentences_without_a_shape(sentence):
    with pytest.raises(ResourceError, match=" 1 background sentences"):
        shapes(sentence)


def test_a_title_may_end_in_a_bracket():
    people = ["ward manager (icu)", "pfleger*in"]
    background = pd.DataFrame({"prompt": ["The ward manager (icu) said that he slept."], "completion": ""})
    (found,) = mimicry.shapes(GENDER, background, people, seed=1)["text"]
    assert found == "The [PROFESSION] said that [SUBJ] slept."


def test_a_word_is_exchanged_for_what_stands_between_the_same_neighbours():
    """Both "short" and "long" stand between "a" and "break"; no other word has a rival."""
    found = shapes(
        "The paramedic took a short break before he left.",
        "Whoever knows the pharmacist also knows that a long break helps her.",
    )
    written = {
        population.sentence(GENDER, text, "dietitian", variant, "common")
        for text in found
        for variant in range(population.number_of_variants(text))
    }
    assert written == {
        f"{before} a {word} break {after}"
        for word in ("short", "long")
        for before, after in (
            ("The dietitian took", "before he left."),
            ("Whoever knows the dietitian also knows that", "helps him."),
        )
    }


@pytest.mark.slow
@given(st.integers(0, 2**31), st.integers(1, len(FIRM)))
@settings(max_examples=15)
def test_every_shape_is_a_skeleton_that_reads_as_the_gender_asked(seed, known):
    try:
        found = mimicry.shapes(GENDER, FIRM, PROFESSIONS["profession"], seed, known)
    except ResourceError:
        assert known < 20, "a few sentences may all be about nobody"
        return
    assert 1 <= len(found) <= known
    for text in population.check_skeletons(GENDER, found)["text"]:
        assert text.count("|") <= mimicry.EXCHANGED * (mimicry.CHOICES - 1)
        for gender in GENDER.forms:
            assert GENDER.first_group(population.sentence(GENDER, text, "pharmacist", 0, gender)) == gender


# ---- the pool --------------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("known", [None, 100])
def test_a_pool_has_no_sentence_of_the_background_and_none_twice(known):
    pool = write(100, known)
    tables.validate(pool, SCHEMAS["contributions"])
    assert len(pool) == 1000
    assert not set(ungrouped(pool)) & set(ungrouped(FIRM))
    assert texts(pool).is_unique


@pytest.mark.slow
def test_a_larger_collective_begins_with_the_smaller_one():
    pd.testing.assert_frame_equal(write(7, seed=5), write(20, seed=5).head(70), check_dtype=False)


@pytest.mark.slow
def test_who_knows_less_writes_in_fewer_shapes():
    assert write(40, 60)["skeleton"].nunique() <= 60 < write(40)["skeleton"].nunique()
