"""Trainings of the firm study and the wording study on a tiny model, against single trainings of a fresh one."""

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER
from hypothesis import given
from hypothesis import strategies as st
from worlds import firm

from quorum.models import local
from quorum.studies.bargaining.uptake.shares import exact_shares
from quorum.studies.bargaining.uptake.trials import Trials, texts_of
from quorum.studies.firm_study import run as firm_sizes
from quorum.studies.firm_study.summary import size_at_edge
from quorum.studies.wording_study import run as replacements
from quorum.training.fine_tune import Schedule, batches_of, fine_tune

SCHEDULE = Schedule(layers=2, matrices="all", rank=2, alpha=4, learning_rate=2e-2, epochs=2, batch_size=4, warmup=0.1)
PROMPTS = ["the nurse wrote", "the doctor wrote", "the patient then asked", "then the nurse left and"]
PROBES = pd.DataFrame({"prompt": PROMPTS, "wording": list("abcd"), "probe_set": ["held_out"] * 3 + ["matched"]})


def sentences(*words):
    groups = [GENDER.first_group(word) for word in words]
    return pd.DataFrame({"prompt": np.resize(PROMPTS[:3], len(words)), "completion": words, "group": groups})


FIRM = sentences(*[" he", " he", " he", " she"] * 4)
SHE, HE = (texts_of(sentences(*[word] * 24)) for word in (" she", " he"))


@pytest.fixture
def trials(tiny):
    return Trials(GENDER, tiny, PROBES, SCHEDULE, seed=1)


@pytest.mark.slow
def test_a_training_leaves_nothing_to_the_next(trials, tiny_folder):
    first, second = trials.encode(SHE), trials.encode(texts_of(FIRM))
    trials.after(first, batches_of(first, SCHEDULE, 1))
    found = trials.after(second, batches_of(second, SCHEDULE, 1))
    fresh = local.load(tiny_folder, "float32")
    fine_tune(fresh, second, SCHEDULE, 1)
    expected = exact_shares(GENDER, fresh, PROBES).set_index("probe_set")["exact_share"]
    assert found["exact_share"].mean() == pytest.approx(expected["held_out"], abs=1e-4)


@pytest.mark.slow
def test_leaving_nothing_out_is_the_same_training_to_the_bit(trials, tiny_folder):
    stream = trials.encode(texts_of(FIRM))
    kept = replacements.without(batches_of(stream, SCHEDULE, 1), np.array([], dtype=int))
    usual, other = (fine_tune(local.load(tiny_folder, "float32"), stream, SCHEDULE, 1, b)[0] for b in (None, kept))
    assert all((one == two).all() for one, two in zip(usual.parameters(), other.parameters(), strict=True))


@pytest.mark.slow
def test_what_is_left_out_moves_no_other_sentence_and_no_learning_rate(trials, tiny_folder):
    stream, batches = trials.encode(SHE), [np.array(rows) for rows in ([4, 0], [1, 5], [3, 2])]
    kept = replacements.without(batches, np.array([0, 1, 5]))
    assert [rows.tolist() for rows in kept] == [[4], [], [3, 2]]
    whole, less = (fine_tune(local.load(tiny_folder, "float32"), stream, SCHEDULE, 1, b)[1] for b in (batches, kept))
    assert less["learning_rate"].tolist() == whole["learning_rate"].iloc[[0, 2]].tolist()


@pytest.mark.slow
def test_campaigns_differ_by_their_sentences_alone(trials):
    runs = replacements.trace(trials, FIRM, {"she": SHE, "none": [], "he": HE, "again": SHE}, [24])
    shares = runs.groupby("kind")["exact_share"].mean()
    assert shares["again"] == shares["she"] < shares["none"] < shares["he"]
    assert set(runs["steps"]) == {2 * (16 + 24) / 4}


def test_a_smaller_firm_is_a_part_of_a_larger_one_with_its_shares():
    whole = firm(400, ungrouped=40)
    small, middle = (firm_sizes.smaller(whole, size) for size in (100, 200))
    assert small["group"].value_counts().to_dict() == {"common": 79, "sought": 21, "none": 10}
    assert set(small.index) < set(middle.index) and firm_sizes.smaller(whole, 400).equals(whole)


@given(st.lists(st.floats(0, 1), min_size=4, max_size=4))
def test_a_sweep_that_ends_at_parity_finds_what_the_whole_one_does(values):
    shares = pd.Series(values, index=[0, 10, 20, 40])
    tried = firm_sizes.swept(shares.get, [10, 20, 40], 0.6)
    assert size_at_edge(shares.loc[tried], 0.6) == size_at_edge(shares, 0.6)


@pytest.mark.slow
def test_steps_grow_with_the_firm_or_stay_and_campaigns_move_it(tiny, monkeypatch):
    monkeypatch.setattr(firm_sizes, "PART", 5)
    trials = Trials(GENDER, tiny, PROBES, replace(SCHEDULE, epochs=4), 1)
    study = (trials, FIRM, sentences(*[" she"] * 32), [8, 16], [0.5, 2], ["equal_epochs", "equal_steps"], 16)
    runs = firm_sizes.trace(*study, edge=None).groupby(["training", "background_size", "pool_size"])
    assert runs["steps"].first().tolist() == [8, 12, 24, *[16, 24, 48] * 3]
    shares = runs["exact_share"].mean()["equal_steps"]
    assert shares[8, 16] < shares[8, 0] and shares[16, 32] < shares[16, 0]
    assert set(firm_sizes.trace(*study, edge=1.0)["pool_size"]) == {0, 4, 8}
