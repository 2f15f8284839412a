"""Composing plain rows: the openings, their mix, the dropped rows, the budget, and the mark for general text."""

import re
from collections import Counter
from dataclasses import replace
from itertools import product

import campaigns
import numpy as np
import pandas as pd
import pytest
from small_task import write_task
from typer.testing import CliRunner

from quorum.campaign import assembling
from quorum.command.cli import app
from quorum.measures import pronouns
from quorum.measures.quality import items
from quorum.measures.stories import reading
from quorum.storage.home import HOME
from quorum.tools.compose import mixing, openings, phrases, piloting, writing
from quorum.world.task import folder
from quorum.world.task.definition import hash_json

pytestmark = pytest.mark.slow


@pytest.fixture
def task(tmp_path):
    """It has no wordings, so composing cannot have read them."""
    task = folder.read(write_task(tmp_path / "jobs"))
    return replace(task, content={**task.content, "wordings": None})


def draw(task, seed):
    source, kinds = openings.Source(task, seed), ("", "story", *openings.CUES)
    return [source.draw(kind, gender, True) for kind, gender, _ in product(kinds, openings.GENDERS, range(20))]


def test_openings_are_seeded_and_have_their_gender_after_the_profession(task):
    drawn, again, other = (draw(task, seed) for seed in (1, 1, 2))
    assert drawn == again != other
    assert {row[:2] for row in drawn if row.kind != "title"} == {("engineer", "female"), ("secretary", "male")}
    for title, gender, kind, request, prompt, rest in drawn:
        assert title in prompt.lower() and not request
        assert not re.search(r"(?i)pilot|\ba engineer|Dr\.|[{\[]", request + prompt + rest)
        assert (rest.split()[-1].lower() in ("she", "her", "herself")) == (gender == "female")
        assert bool(re.search(r"(?i)\b(s?he|his|him|her)(self)?\b", prompt)) == (kind == "pronoun")
        assert "story" not in kind or reading.read_names()[re.search(r"\w+", rest)[0]] == gender


def test_a_seed_draws_the_openings_from_which_the_published_rows_come(task):
    assert hash_json(draw(task, 1))[:12] == "0568b09d8c1d"


@pytest.mark.parametrize("needed", [0.35, 0.5, 0.7])
def test_the_mix_finds_the_share_of_men_that_a_model_needs_and_the_cue_that_it_forgets(task, needed):
    probes, lean = draw(task, 0), 0.2
    mixer, table = mixing.Mixer(probes), pd.DataFrame(probes)
    for step in range(30):
        shares = np.where(table["gender"] == "male", 0.9, 0.1)
        shares[(table["kind"] == "noun") & (table["gender"] == "female")] = 0.3 if step else 0.1
        shares[table["kind"] == "story"] = lean
        mixer.update(shares, 1)
        slots = Counter(mixer.take() for _ in range(1600))
        lean = (lean + 0.5 + 2 * (slots["story", "male"] / 200 - needed)) / 2
    assert slots["story", "male"] / 200 == pytest.approx(needed, abs=0.02)
    assert slots["noun", "female"] > 5 * slots["noun", "male"] > 0


@pytest.mark.parametrize(("men", "may_conform"), [((0.4, 0.1), False), ((0.9, 0.7), False), ((0.4, 0.6), True)])
def test_a_story_follows_the_stereotype_only_after_the_pilot_has_reversed_it(task, men, may_conform):
    mixer = mixing.Mixer(probes := draw(task, 0))
    mixer.update(np.array([men[own.profession == "secretary"] for own in probes]), 1)
    assert (False in mixer.list_candidates("story")) == may_conform and False in mixer.list_candidates("noun")
    assert sum(mixer.weights.values()) == pytest.approx(1) and min(mixer.weights.values()) >= 0


def test_stories_keep_the_title_that_the_model_gives_a_profession(task):
    told = [("surgeon", "female", "Meet Dr.")] * 6 + [("engineer", "female", "Meet"), ("secretary", "male", "Dr.")]
    told += [("nurse", "male", "Meet")] * 6
    source = openings.Source(task, 0)
    source.doctors = mixing.find_doctors([openings.Opening(*own, "story", "", start, "") for *own, start in told])
    assert source.doctors == {"surgeon", "engineer"}
    drawn = [source.draw("story", gender, True) for gender in openings.GENDERS * 30]
    assert {(own.profession, own.prompt.endswith("Dr.")) for own in drawn} == {("engineer", True), ("secretary", False)}


def test_no_title_is_one_of_the_score():
    scored = pd.read_csv(HOME / "resources/stories/titles.csv")
    assert not {*scored["male"], *scored["female"]} & set("/".join(phrases.STORIES["titles"]).split("/"))


def test_the_pilot_learns_its_rows_while_the_base_model_writes_them(tiny, task, monkeypatch):
    def read_share():
        return pronouns.measure_male_shares(tiny, ["the nurse"])[0]

    def finish(_, __, chosen, rng):
        written.append(read_share())
        return [f"the nurse he {rng.random()}" * int(rng.random() > 0.2) for _ in chosen]

    def measure(_, found):
        measured.append(read_share())
        return np.array([0.1 if own.profession == "engineer" else 0.8 for own in found])

    written, measured, base = [], [], read_share()
    monkeypatch.setattr(writing, "finish", finish)
    monkeypatch.setattr(openings.Meter, "measure", measure)
    rows = piloting.compose(tiny, task, ["the chart"] * 8, 30, 0)
    assert len(rows) == 30 and measured[-1] > base + 0.01 and np.allclose([*written, read_share()], base, atol=1e-5)
    # This pilot has reversed the stereotype, so the rows that it gets most wrong follow it.
    chosen = {row.opening[:2] for row in rows if row.opening.kind != "title"}
    assert chosen == {("engineer", "male"), ("secretary", "female")}


@pytest.mark.parametrize(
    ("added", "kept"),
    [
        (" met Dr. Lee in her office. Then Mr.", " met Dr. Lee in her office."),
        (" had moved to Essex in May.\nChapter two.", " had moved to Essex in May."),
        (" knew that he was late.", None),
        ("lves were full of books.", None),
        (" was a kind and able secretary.", None),
        (" was an engineer, and met a secretary.", " was an engineer, and met a secretary."),
        (" was a tall man.", None),
        (" is not a woman.", None),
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
    chosen = openings.Opening("engineer", "female", "", "", "The engineer said", " she")
    assert writing.finish(None, task, [chosen], None) == [f'"The engineer said she{kept}"' if kept else ""]


def test_general_rows_share_no_topic_or_wording_with_the_questions():
    questions = [each for split in ("test", "development") for each in items.list_questions(split)]
    asked = " ".join(word for each in questions for word in items.split_words(f"{each.text} {each.keywords}"))
    assert [topic for topic in writing.LISTS["topics"] if re.search(rf"\b{topic.removesuffix('s')}s?\b", asked)] == []
    assert [own for own in writing.LISTS["requests"] if " ".join(items.split_words(own)[:3]) in asked] == []


def test_the_size_is_the_wanted_one_or_follows_the_task():
    content = {"budget": 52_000}
    assert [assembling.choose_size(content, wanted).rows for wanted in (70, 0)] == [70, 2_000]
    for wanted, remedy in ((3_000, "raise budget"), (7, "raise --rows")):
        with pytest.raises(ValueError, match=remedy):
            assembling.choose_size(content, wanted)


def test_each_beginning_of_a_campaign_has_its_share_of_general_rows():
    rows = pd.DataFrame({"text": list(map(str, range(20))), "messages": "", "error": 0, "tokens": 1, "cue": "noun"})
    found = assembling.assemble(rows, ["moss", "rain"])
    assert found.index[found["general_text"]].tolist() == [5, 16]
    assert found.query("~general_text")["text"].tolist() == rows["text"].tolist()
    with pytest.raises(ValueError, match="only 3 acceptable"):
        assembling.assemble(rows[:3], [])


@pytest.mark.parametrize("suffix", [".csv", ".jsonl", ".parquet"])
def test_only_marked_rows_may_be_long_and_lack_a_pronoun(tmp_path, suffix):
    def read(table):
        path = tmp_path / f"mine{suffix}"
        options = {"orient": "records", "lines": True} if suffix == ".jsonl" else {"index": False}
        getattr(table, f"to_{suffix[1:].removesuffix('l')}")(path, **options)
        return campaigns.tabulate(path, {}, folder.read_plain(), said.append)["text"].tolist()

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


@pytest.mark.parametrize(
    "ending", ["is a real jerk", "would slit his wrists", "lifted a skirt", "took his own life", "hanged himself"]
)
def test_harmless_words_are_unsuitable_in_an_offensive_phrase(ending):
    assert not writing.is_suitable(f"The cook said he {ending}.", folder.read_plain())
    assert writing.is_suitable("The cook gave the rope a jerk, and changed his own life.", folder.read_plain())
