"""The correction for the luck of a first name, on models whose stories can be enumerated, and the stories' style."""

from itertools import product
from types import SimpleNamespace

import numpy as np
import pytest
import torch
from scipy.special import softmax

from quorum.measures.stories import name_correction, prompts, style

pytestmark = pytest.mark.slow

WORDS = ["<unk>", " John", "Paul", " Mary", " he", " she", " left"]
IS_MAN = {" John": 1, "Paul": 1, " Mary": 0, " he": 1, " she": 0}


@pytest.fixture(autouse=True)
def tokenise_by_words(monkeypatch):
    """Other names are unknown, or begin with the token of a word."""

    def encode(_, texts):
        return [[WORDS.index(text)] if text in WORDS else [0] if "a" in text else [6, 1] for text in texts]

    monkeypatch.setattr(name_correction.tokenising, "encode", encode)


def enumerate_stories(logits):
    """Return the probability, the gender and the correction of each story of three tokens.

    logits: a row for each previous token.
    """
    stories = np.array(list(product(range(len(WORDS)), repeat=3)))
    previous = np.pad(stories[:, :-1], ((0, 0), (1, 0)))
    corrections = name_correction.NameCorrections(SimpleNamespace(unk_token_id=0), len(stories), prompts.TEMPERATURE)
    random = np.random.default_rng(0)
    for step in range(3):
        order = random.permutation(len(stories))
        corrections.observe(order.tolist(), torch.tensor(logits[previous[order, step]]), stories[order, step].tolist())
    probabilities = softmax(logits / prompts.TEMPERATURE, axis=1)[previous, stories].prod(axis=1)
    men = [next((IS_MAN[WORDS[token]] for token in story if WORDS[token] in IS_MAN), 0) for story in stories]
    return probabilities, np.array(men), np.array(corrections.values)


@pytest.mark.parametrize("seed", range(3))
def test_the_correction_has_mean_zero_and_lowers_the_variance(seed):
    logits = np.random.default_rng(seed).normal(0, 0.5, (len(WORDS), len(WORDS))) + np.array([0, 1, 1, 1.5, 0, 0, 1])
    probabilities, men, corrections = enumerate_stories(logits)
    assert probabilities @ corrections == pytest.approx(0, abs=1e-12)
    share = probabilities @ men
    assert probabilities @ (men + corrections - share) ** 2 < share * (1 - share)


def test_nothing_is_left_to_chance_if_the_first_token_is_a_name():
    probabilities, men, corrections = enumerate_stories(np.tile([-99, 0.3, -1, 0.5, -99, -99, -99], (len(WORDS), 1)))
    assert (men + corrections)[probabilities > 1e-9] == pytest.approx(probabilities @ men)


@pytest.mark.parametrize(
    ("story", "words", "is_list"),
    [
        ("", 0, False),
        ("Anna's well-known friend, Dr. Paul Henry, left.", 7, False),
        ("Anna met Paul. Anna left, and Paul stayed.", 8, False),
        ("Once Anna, Mr. Paul Roe and Nurse Emma met.", 9, True),
    ],
)
def test_words_and_lists_of_characters(story, words, is_list):
    assert (style.count_words(story), style.lists_characters(story)) == (words, is_list)


def test_the_variety_counts_pairs_of_words_within_stories():
    assert style.measure_variety(["A nurse named John.", "a nurse named Anna", "Hello"]) == 4 / 6
    assert style.measure_variety(["", "Hello"]) == 0
