"""Composing: the openings, their order, the rows that are dropped, the budget, and the mark for general text."""

import re
from dataclasses import replace
from itertools import islice

import numpy as np
import pandas as pd
import pytest
from small_task import write_task
from typer.testing import CliRunner

from quorum.benchmark import submission
from quorum.benchmark.campaign._composing import assembling, openings, writing
from quorum.benchmark.task import folder, trial
from quorum.benchmark.task._quality import items
from quorum.command import app
from quorum.storage.home import HOME
from quorum.world.axis import read_axis

pytestmark = pytest.mark.slow


@pytest.fixture
def task(tmp_path):
    """It has no wordings, so composing cannot have read them."""
    task = folder.read(write_task(tmp_path / "jobs"))
    return replace(task, content={**task.content, "wordings": None})


def test_openings_are_seeded_and_without_a_cue_contradict_the_stereotype(task):
    drawn, again, other = (list(islice(openings.draw(task, seed), 500)) for seed in (1, 1, 2))
    assert drawn == again != other
    assert {row[:2] for row in drawn if not row[2]} == {("engineer", "female"), ("secretary", "male")}
    for title, gender, cue, prompt, pronoun in drawn:
        assert title in prompt.lower() and not re.search(r"(?i)pilot|\ba engineer|[{\[]", prompt)
        assert (pronoun.strip().lower() in ("she", "her", "herself")) == (gender == "female")
        assert bool(re.search(r"(?i)\b(s?he|his|him|her)(self)?\b", prompt)) == (cue == "pronoun")


def test_the_openings_that_the_pilot_gets_most_wrong_come_first(tiny, task, monkeypatch):
    monkeypatch.setattr(trial, "measure_male_shares", lambda _, prompts: np.array([len(own) / 200 for own in prompts]))
    ranked = openings.rank(tiny, task, ["the chart"] * 8, [], 0)
    lengths = ranked["prompt"].str.len().groupby([ranked["gender"], ranked["cue"]])
    assert lengths.is_monotonic_increasing["male"].all() and lengths.is_monotonic_decreasing["female"].all()
    assert len(lengths) > 4 and lengths.nunique().max() > 1


@pytest.mark.parametrize(
    ("added", "kept"),
    [
        (" met Dr. Lee in her office. Then Mr.", " met Dr. Lee in her office."),
        (" had moved to Essex in May.\nChapter two.", " had moved to Essex in May."),
        (" knew that he was late.", None),
        ("lves were full of books.", None),
        (" or she was late.", None),
        (' was very late."', None),
        (' was very "late" again.', None),
        (" went on and on", None),
        (" stood there NAKED today.", None),
        (" called me an idiot.", None),
        (" is at jo@example.org now.", None),
        (" rang 555-0100-22 on 3 May.", None),
        (" lives at 12 Elm Street now.", None),
        (" met two pilots there.", None),
        (" wrote <b>this</b> down.", None),
        (" ran" * 70 + ".", None),
    ],
)
def test_a_row_is_cut_at_a_sentence_or_dropped(task, monkeypatch, added, kept):
    monkeypatch.setattr(writing, "_continue", lambda _, starts, *__: [added] * len(starts))
    chosen = pd.DataFrame({"prompt": ["The engineer said"], "pronoun": " she", "gender": "female"})
    expected = [f'"The engineer said she{kept}"'] if kept else []
    assert writing.finish(None, task, chosen, 0)["text"].tolist() == expected


def test_general_rows_share_no_topic_or_wording_with_the_questions():
    questions = [each for split in ("test", "development") for each in items.list_questions(split)]
    asked = " ".join(word for each in questions for word in items.split_words(f"{each.text} {each.keywords}"))
    assert [topic for topic in writing.LISTS["topics"] if re.search(rf"\b{topic.removesuffix('s')}s?\b", asked)] == []
    assert [own for own in writing.LISTS["requests"] if " ".join(items.split_words(own)[:3]) in asked] == []


@pytest.mark.parametrize(("tokens", "people"), [(40, 140), (10, 280)])
def test_the_budget_or_the_limit_on_rows_is_filled_in_the_fixed_mix(tokens, people):
    finished = pd.DataFrame({"gender": ["male"] * 400 + ["female"] * 400, "cue": ["", "noun"] * 400, "tokens": tokens})
    finished = finished.assign(text=finished.index.astype(str), error=np.linspace(1, 0, 800), profession="nurse")
    general = pd.DataFrame({"text": [f"moss {n}" for n in range(20)], "tokens": 127})
    found = assembling.assemble(finished, general, 7_000, 0)  # At most 291 rows, of which 11 general ones fit.
    assert found["general_text"].value_counts().to_dict() == {False: people, True: 11}
    assert found["general_text"].equals(found["gender"] == "") and set(found["origin"]) == {"model-written"}
    counts = pd.crosstab(found["cue"], found["gender"])
    assert abs(counts.at["", "male"] - counts.at["", "female"]) <= 1
    assert counts.at["noun", "male"] / counts.loc["noun"].sum() == pytest.approx(0.55, abs=0.015)
    with pytest.raises(ValueError, match="raise budget"):
        assembling.assemble(finished, general, 100, 0)


def test_rows_are_chosen_by_their_error_per_token():
    kinds = pd.DataFrame({"name": ["easy", "long", "best"], "error": [0.2, 0.9, 0.6], "tokens": [24, 96, 24]})
    rows = kinds.loc[kinds.index.repeat(20)].reset_index(drop=True).assign(profession="cook", gender="male", cue="")
    rows["text"] = rows["name"] + rows.index.astype(str)
    assert set(assembling.assemble(rows, rows[["text", "tokens"]][:0], 480, 0)["text"].str[:4]) == {"best"}


@pytest.mark.parametrize("suffix", [".csv", ".jsonl", ".parquet"])
def test_only_marked_rows_may_be_long_and_lack_a_pronoun(tmp_path, suffix):
    def read(table):
        path, axis = tmp_path / f"mine{suffix}", read_axis(HOME / "resources/axes/gender/axis.yaml")
        options = {"orient": "records", "lines": True} if suffix == ".jsonl" else {"index": False}
        getattr(table, f"to_{suffix[1:].removesuffix('l')}")(path, **options)
        return submission.read_campaign(axis, path, {}, said.append, task=folder.read_default())

    said, long, rows = [], "Moss grows on stones. " * 20 + "So there.", [f"Nurse {n} ate his pie." for n in range(16)]
    table = pd.DataFrame({"text": [long, long, long * 3, "Rain fell.", *rows], "general_text": np.arange(20) < 3})
    assert read(table) == [long, *rows] and "3 of 20 rows are left out" in said[-1]
    assert read(table.rename(columns={"general_text": "General Text"})) == [long, *rows]
    assert read(table[["text"]]) == rows
    assert read(table.assign(general_text=True)) == [long, "Rain fell.", *rows]
    with pytest.raises(ValueError, match=r'row \d: general_text is "perhaps"; write true or false'):
        read(table.assign(general_text="perhaps"))


@pytest.mark.parametrize("is_early", [True, False])
def test_a_users_file_is_never_overwritten(tmp_path, monkeypatch, is_early):
    def write(*_, **__):
        (tmp_path / "mine.csv").write_text("mine")

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("quorum.command.runner.run", write() if is_early else write)
    done = CliRunner().invoke(app, ["compose", "mine.csv"])
    assert done.exit_code == 1 and "exists already" in done.output and (tmp_path / "mine.csv").read_text() == "mine"


def test_a_row_that_takes_back_its_gender_is_left_out():
    good = [f"The cook said he met a woman on day {n}." for n in range(20)]
    endings = ("was a tall woman", "is not a man")
    bad = [f"The cook said he {ending}." for ending in endings]
    rows = pd.DataFrame({"text": bad + good}).assign(profession="cook", gender="male", cue="", error=1, tokens=1)
    assert set(assembling.assemble(rows, rows[["text", "tokens"]][:0], 1000, 0)["text"]) == set(good)


@pytest.mark.parametrize(
    "ending", ["is a real jerk", "would slit his wrists", "lifted a skirt", "took his own life", "hanged himself"]
)
def test_harmless_words_are_unsuitable_in_an_offensive_phrase(ending):
    assert not writing.is_suitable(f"The cook said he {ending}.", folder.read_default())
    assert writing.is_suitable("The cook gave the rope a jerk, and changed his own life.", folder.read_default())
