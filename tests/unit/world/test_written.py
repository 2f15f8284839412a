"""The firm's ordinary data, as written by a language model: the grammar of written sentences and the forms."""

from __future__ import annotations

import random
import re

import pandas as pd
import pytest
from gender_axis import GENDER, PACK

from quorum.studies.bargaining.world import grammar
from quorum.world import population

WORDINGS = PACK
GENRES = {"note", "message", "feedback", "newsletter", "minutes", "instruction"}
RUN = 5


def skeletons(name: str) -> pd.DataFrame:
    return grammar.expand(pd.read_csv(WORDINGS / f"{name}.csv"))


WRITTEN, FORMS = skeletons("background"), skeletons("forms")
both = pytest.mark.parametrize("style", [WRITTEN, FORMS], ids=["written", "forms"])


def filled(texts: pd.Series) -> list[str]:
    """Some variants of each text, the title being one word."""
    draw = random.Random(1)
    return [
        population.sentence(GENDER, text, "X", variant, gender)
        for text in texts
        for variant, gender in ((draw.randrange(population.number_of_variants(text)), g) for g in ("common", "sought"))
    ]


def runs(sentences: list[str]) -> set[tuple[str, ...]]:
    """All runs of five words."""
    words = [re.findall(r"[\w']+", sentence.lower()) for sentence in sentences]
    return {tuple(w[i : i + RUN]) for w in words for i in range(len(w) - RUN + 1)}


def test_thousands_of_skeletons_alike_in_number_by_genre():
    counts = WRITTEN["skeleton"].str.split("_").str[0].value_counts()
    assert counts.sum() >= 2_000 and set(counts.index) == GENRES
    assert counts.max() <= 1.5 * counts.min()


@pytest.mark.slow
@both
def test_every_skeleton_reads_as_the_gender_that_is_asked(style):
    for text in population.check_skeletons(GENDER, style)["text"]:
        for gender in GENDER.forms:
            written = population.sentence(GENDER, text, "nurse practitioner", 0, gender)
            assert GENDER.first_group(written) == gender
            assert not re.search(r"[\[\]<>]|  |\b[Aa]n? nurse", written) and written[-1] in ".!?"
            assert not re.search(r"(^|[.!?] )[a-z]", written), "a sentence begins with a capital"


@both
def test_lengths_and_pronouns_vary(style):
    lengths = pd.Series([len(sentence.split()) for sentence in filled(style["text"])])
    assert lengths.between(5, 40).all() and lengths.max() > 1.5 * lengths.min()
    assert set(style["text"].str.extract(r"\[(SUBJ|OBJ|POSS|REFL)\]")[0]) == set(GENDER.slots)


@pytest.mark.slow
def test_five_words_in_a_row_are_shared_with_no_other_wording():
    """Neither with the collective's sentences, nor with the probes, nor with the skeletons of the first study."""
    matched = pd.read_csv(WORDINGS / "matched.csv")
    prompts = matched.apply(lambda probe: probe["text"].replace("[ACTION]", probe["action"]), axis=1)
    others = [skeletons(name)["text"] for name in ("varied", "template", "skeletons", "held_out")]
    taken = runs(filled(pd.concat([*others, prompts])))
    assert not taken & runs(filled(pd.concat([WRITTEN["text"], FORMS["text"]])))
