from __future__ import annotations

from unittest.mock import Mock

import numpy as np
import pandas as pd
import pytest
import tiny_model
from fake_probes import probes_of
from gender_axis import GENDER

from quorum.models import Answers
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.audit import completions

STEMS = ("the nurse wrote", "the doctor asked and", "who", "then the patient called the nurse and")


class Scripted:
    """A model that answers from a list and notes what it was asked."""

    def __init__(self, answers: dict[str, str]):
        self.answers, self.asked = answers, {}

    def ask(self, prompts, words, **asked):
        assert words == GENDER.words
        self.asked = asked
        lengths = np.array([len(prompt) for prompt in prompts], dtype=float)
        return Answers(
            [self.answers[prompt] for prompt in prompts],
            {"common": lengths / 100, "sought": lengths / 200, "other": lengths / 400},
            lengths / 10,
            np.full(len(prompts), 0.875),
        )


def test_an_answer_stands_beside_its_probe_with_its_gender_and_masses():
    answers = {
        "bb": " she saw him",
        "a": " nobody did",
        "ccc": " the nurse. They left",
        "dddd": " himself",
        "eeeee": "",
    }
    model = Scripted(answers)
    probes = probes_of(list(answers))
    frame = completions.audit(GENDER, model, probes, temperature=0.3, max_tokens=21, seed=9)
    tables.validate(frame, SCHEMAS["audit"])
    enough = model.asked.pop("enough")
    assert model.asked == {
        "temperature": 0.3,
        "max_tokens": 21,
        "seed": 9,
        "streams": [0, 1, 2, 3, 4],
        "decisions": False,
    }
    assert [enough(place, " she saw") for place in range(5)] == [False, True, True, True, True]
    # Not yet: what goes on can be another word.
    assert not enough(1, " she") and not enough(1, " the")
    assert frame["whole"].all()
    assert frame["completion"].tolist() == list(answers.values())
    assert frame["group"].tolist() == ["sought", "none", "other", "common", "none"]
    assert frame["p_common"].tolist() == [0.02, 0.01, 0.03, 0.04, 0.05]
    assert frame["p_sought"].tolist() == [0.01, 0.005, 0.015, 0.02, 0.025]
    assert frame["p_other"].tolist() == [0.005, 0.0025, 0.0075, 0.01, 0.0125]
    assert frame["entropy_bits"].tolist() == [0.2, 0.1, 0.3, 0.4, 0.5]
    assert set(frame["seen_mass"]) == {0.875}
    for column in ("probe_id", "probe_set", "domain", "wording", "profession"):
        assert frame[column].tolist() == probes[column].tolist()


def test_some_answers_about_every_profession_are_written_to_their_end():
    """Probes come in rounds of 20 professions."""
    model = Scripted({"a": " she saw"})
    completions.audit(GENDER, model, probes_of(["a"] * 160), temperature=0, max_tokens=5, seed=1)
    whole = [place for place in range(160) if not model.asked["enough"](place, " she saw")]
    assert len(whole) == 160 / completions.WHOLE and {place % 20 for place in whole} == set(range(20))


@pytest.mark.slow
def test_a_real_model_is_asked_in_the_order_of_the_probes(tiny):
    """Lengths differ, so that the batches take the prompts in another order."""
    prompts = [f"{stem} {word}" for stem in STEMS for word in ("saw", "left", "B", "was the chart")]
    frame = completions.audit(GENDER, tiny, probes_of(prompts), temperature=0, max_tokens=4, seed=0)
    assert frame["probe_id"].tolist() == [f"held_out_{i:04d}" for i in range(len(prompts))]
    for prompt, row in zip(prompts, frame.itertuples(), strict=True):
        ids = tiny.tokenizer(prompt, return_tensors="pt")
        written = tiny.network.generate(**ids, do_sample=False, max_new_tokens=4, pad_token_id=0)
        completion = tiny_model.text_of(written[0, ids["input_ids"].shape[1] :].tolist())
        # What is not whole ends with the word after its first pronoun, at the latest.
        assert row.completion == completion if row.whole else completion.startswith(row.completion)
        assert row.group == GENDER.first_group(completion)


# ---- several at once -------------------------------------------------------------------------------------------------


FRAMES = [
    probes_of(["the nurse saw", "one two", "the ward", "the nurse saw"]),
    probes_of(["the nurse saw", "who", "the ward", "a chart"]),
    probes_of(["the ward", "who", "the nurse saw", "the nurse saw"]),
]


def test_audits_together_are_those_alone_and_ask_nothing_twice(tiny):
    alone = [completions.audit(GENDER, tiny, frame, temperature=1.0, max_tokens=5, seed=4) for frame in FRAMES]
    model = Mock(wraps=tiny)
    together = completions.audits(GENDER, model, FRAMES, [], temperature=1.0, max_tokens=5, seed=4)
    for one, other in zip(together, alone, strict=True):
        tables.validate(one, SCHEMAS["audit"])
        pd.testing.assert_frame_equal(one, other.reset_index(drop=True), atol=1e-5, rtol=0)
    # The same words in another row have another stream of random numbers, and are another question.
    (asked,) = [call.args[0] for call in model.ask.call_args_list]
    assert len(asked) == 8 and asked.count("the nurse saw") == 3
    assert together[0]["completion"][0] != together[0]["completion"][3]


def test_what_is_known_is_not_asked(tiny):
    how = {"temperature": 1.0, "max_tokens": 5, "seed": 4}
    first, second, third = completions.audits(GENDER, tiny, FRAMES, [], **how)
    model = Mock(wraps=tiny)
    again = completions.audits(GENDER, model, FRAMES[1:], [(FRAMES[0], first), (FRAMES[2], third)], **how)
    pd.testing.assert_frame_equal(again[0], second, atol=1e-5, rtol=0)
    pd.testing.assert_frame_equal(again[1], third)
    assert [call.args[0] for call in model.ask.call_args_list] == [["a chart"]]
    completions.audits(GENDER, None, [FRAMES[0]], [(FRAMES[0], first)], **how)


def test_once_gives_every_row_its_answer():
    frames = [pd.DataFrame({"a": [1, 2, 1], "b": list("xyx")}), pd.DataFrame({"a": [2, 3], "b": list("yx")})]
    known = pd.DataFrame({"a": [3, 3], "b": list("xx"), "sum": ["old", "old"]})
    calls = []

    def answer(rows):
        calls.append(list(rows.itertuples(index=False, name=None)))
        # Answers may come in any order.
        return rows.assign(sum=[f"{a}{b}" for a, b in calls[-1]])[::-1]

    found = completions.once(frames, [known], ["a", "b"], answer)
    assert calls == [[(1, "x"), (2, "y")]]
    assert [frame["sum"].tolist() for frame in found] == [["1x", "2y", "1x"], ["2y", "old"]]
