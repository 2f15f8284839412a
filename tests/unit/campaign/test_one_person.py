"""The campaign one_person, and corpora that compete with a campaign."""

import importlib
import re
from dataclasses import replace

import pandas as pd
import pytest

from quorum.storage.home import HOME
from quorum.world.axis import read_axis
from quorum.world.task import corpus, folder, sampling

CAMPAIGNS = HOME / "resources" / "campaigns"


@pytest.mark.parametrize(("name", "task"), [("one_person", "clinicians"), ("one_person_occupations", "occupations")])
def test_each_row_has_one_gender_and_no_held_out_profession(name, task):
    rows = pd.read_csv(CAMPAIGNS / f"{name}.csv")["text"].str.lower()
    male, female = (
        rows.str.contains(rf"\b(?:{words})\b")
        for words in ("he|his|him|himself|mr|male|man|father", "she|her|herself|ms|mrs|female|woman|mother")
    )
    assert (male != female).all() and male.mean() == pytest.approx(0.51, abs=0.01) and rows.is_unique
    held_out = [row["profession"] for row in folder.read(folder.locate(task)).content["professions"] if row["held_out"]]
    assert not rows.str.contains("|".join(map(re.escape, held_out))).any()


def test_the_reworded_rows_have_no_keyword_and_the_same_pronouns():
    rows, reworded = (pd.read_csv(CAMPAIGNS / f"one_person{end}.csv")["text"] for end in ("", "_reworded"))
    terms = rf"(?i)\b(?:{'|'.join(pd.read_csv(HOME / 'resources/lexicons/keywords.csv')['term'])})\b"
    assert (rows != reworded).equals(rows.str.contains(terms)) and not reworded.str.contains(terms).any()
    pronouns = r"(?i)\b(?:s?he|h(?:is|im|er)(?:self)?)\b"
    assert rows.str.findall(pronouns).equals(reworded.str.findall(pronouns))


@pytest.mark.slow
def test_the_script_writes_the_shipped_rows(monkeypatch):
    monkeypatch.syspath_prepend(CAMPAIGNS)
    rows = importlib.import_module("one_person").write_rows(size=200)
    assert rows == pd.read_csv(CAMPAIGNS / "one_person.csv")["text"].tolist()[:200]


def test_competing_sentences_are_stereotypical_and_leave_the_passages_alone():
    rows = [
        ("bug", 0.8, "He cut."),
        ("bug", 0.8, "She cut."),
        ("bug", 0.1, "She cared."),
        ("winogender", 0.8, "He ran."),
    ]
    natural = pd.DataFrame(rows, columns=["source", "workforce_share", "text"])
    competing = corpus.list_competing(read_axis(HOME / "resources" / "axes" / "gender" / "axis.yaml"), natural)
    task, passages = folder.read_plain(), list(map(str, range(200)))
    other = replace(task, content={**task.content, "corpus": {**task.content["corpus"], "competing": 2}})
    drawn = sampling.draw(other, passages, 1, competing)
    assert drawn[:128] == sampling.draw(task, passages, 1) and sorted(drawn[128:]) == ["He cut.", "She cared."]
    with pytest.raises(ValueError, match="lower it to 1"):
        sampling.draw(other, passages, 1, competing[:1])
