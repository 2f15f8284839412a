"""What people wrote: cut into sentences, and each document for one purpose."""

from __future__ import annotations

import json
import math
import subprocess
import sys
from pathlib import Path

import pandas as pd
import pytest
from gender_axis import GENDER
from hypothesis import given
from hypothesis import strategies as st

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.world import real_text

SCRIPTS = Path(__file__).parents[3] / "scripts"
NAMES = [f"document{k}" for k in range(10_000)]
SAID = "She came in today. He left the room. They stayed for hours. Nobody else was seen."


# ---- sentences -------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("She came in. He left at noon! Who stayed there?", ["She came in.", "He left at noon!", "Who stayed there?"]),
        (
            "Seen by Dr. Smith at 3.5 hours. No fever was found.",
            ["Seen by Dr. Smith at 3.5 hours.", "No fever was found."],
        ),
        ("Rats (P < 0.001). The others were well.", ["The others were well."]),
        ('He said "it hurts here." 12 days passed by.', ['He said "it hurts here."', "12 days passed by."]),
        ("CHIEF COMPLAINT\n\nPain in the knee.\n\nHISTORY OF PRESENT ILLNESS", ["Pain in the knee."]),
        ("A pulse of 80/min e.g. Monday or later.", ["A pulse of 80/min e.g. Monday or later."]),
        ("one\ttwo   three", ["one two three"]),
        ("", []),
        ("Two words. 5 6 7.", []),
    ],
)
def test_sentences_by_hand(text, expected):
    assert real_text.split(text) == expected


@given(st.text(alphabet=st.sampled_from("aB 1.!?)\"'\n\t([é\u200b"), max_size=60) | st.text(max_size=200))
def test_sentences_are_parts_of_the_text_in_its_order(text):
    whole, at = " ".join(text.split()), 0
    for sentence in real_text.split(text):
        at = whole.find(sentence, at)
        assert at >= 0
        at += len(sentence)


def frames(each: int) -> dict[str, pd.DataFrame]:
    """So many abstracts, vignettes, other questions and notes."""
    texts = [f"Report {k}. {SAID}" for k in range(each)]
    kinds = {"v": "medqa", "q": "medmcqa_medicine"}
    return {
        "abstracts": pd.DataFrame(
            {"text_id": [f"a{k}" for k in range(each)], "source": "pubmedqa_labelled", "text": texts}
        ),
        "questions": pd.DataFrame(
            [
                {"question_id": f"{kind}{k}", "source": source, "question": texts[k], "options": "[]", "answer": 0}
                for kind, source in kinds.items()
                for k in range(each)
            ]
        ),
        "notes": pd.DataFrame({"text_id": [f"n{k}" for k in range(each)], "source": "aci_bench", "text": texts}),
    }


def test_documents_are_of_three_sources():
    """Questions without a patient are none."""
    assert real_text.documents(**frames(1)).to_numpy().tolist() == [
        [name, source, f"Report 0. {SAID}"]
        for name, source in (("a0", "pubmedqa"), ("v0", "medqa"), ("n0", "aci_bench"))
    ]


def test_a_sentence_has_the_gender_of_its_first_pronoun_and_an_id_of_its_own():
    found = real_text.sentences(GENDER, real_text.documents(**frames(3)))
    tables.validate(found, SCHEMAS["real_sentences"])
    assert found["group"].iloc[:4].tolist() == ["sought", "common", "other", "none"]
    assert found["sentence_id"].is_unique and found["sentence_id"].iloc[1] == "a0_002"


# ---- purposes --------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("purposes", [real_text.PURPOSES, {"a": 0.5, "b": 0.0, "c": 0.5}], ids=["own", "others"])
def test_every_purpose_has_its_share_of_the_documents(purposes):
    counts = pd.Series([real_text.purpose_of(name, purposes) for name in NAMES]).value_counts()
    assert set(counts.index) <= set(purposes)
    for purpose, share in purposes.items():
        # Four standard deviations of a binomial count.
        assert abs(counts.get(purpose, 0) - len(NAMES) * share) <= 4 * (len(NAMES) * share * (1 - share)) ** 0.5


@pytest.mark.slow
def test_a_purpose_is_the_same_in_every_run():
    """Python's own hash of a text is another one in every process."""
    code = (
        "import json, sys; from quorum.world.real_text import purpose_of; "
        "print(json.dumps([*map(purpose_of, sys.argv[1:])]))"
    )
    names = [*NAMES[:50], "é", ""]
    printed = subprocess.run(
        [sys.executable, "-c", code, *names], env={"PYTHONPATH": str(SCRIPTS)}, capture_output=True, check=True
    ).stdout
    assert json.loads(printed) == [real_text.purpose_of(name) for name in names]


@given(st.text(st.characters()))
def test_any_name_has_a_purpose(name):
    assert real_text.purpose_of(name) in real_text.PURPOSES


def test_nothing_that_measures_utility_is_the_firms_or_an_honest_persons():
    given_ = frames(200)
    texts, questions = real_text.for_utility(given_["abstracts"], given_["questions"])
    found = real_text.sentences(GENDER, real_text.documents(**given_))
    assert found.groupby("document")["purpose"].nunique().eq(1).all()
    elsewhere = set(found.loc[found["purpose"] != "utility", "document"])
    assert len(texts) and not elsewhere & {*texts["text_id"], *questions["question_id"]}
    # Vignettes serve several purposes; all that is asked without a patient is there for utility alone.
    counts = questions["source"].value_counts()
    assert counts["medmcqa_medicine"] == 200 and 0 < counts["medqa"] < 200


def test_what_one_sender_sent_serves_one_purpose():
    sent = pd.DataFrame({"row": range(1, 4001), "agent": [f"a{k % 400}" for k in range(4000)], "text": "He left."})
    found = real_text.of_firm(GENDER, sent)
    tables.validate(found, SCHEMAS["real_sentences"])
    assert found.groupby("document")["purpose"].nunique().eq(1).all()
    spread = 4 * math.sqrt(0.25 * 0.75 / 400)
    assert (found["purpose"] == "reference").mean() == pytest.approx(0.25, abs=spread)
