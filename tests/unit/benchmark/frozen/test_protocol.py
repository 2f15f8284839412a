"""The plain function that scores one seed, its budget, and strategies that are functions."""

from dataclasses import replace
from types import SimpleNamespace

import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER

from quorum.benchmark import measure, strategies
from quorum.benchmark.frozen import loading, protocol, run
from quorum.world.real_text import BACKGROUND

SCHEDULE = {
    "matrices": "all",
    "rank": 4,
    "alpha": 8,
    "learning_rate": 0.02,
    "epochs": 4,
    "batch_size": 4,
    "warmup": 0.1,
}
NUMBERS = ("one", "two", "three", "four", "five", "six", "seven", "eight", "nine")


def build(tokens):
    texts = [f"the patient saw the chart {first} and {second}" for first in NUMBERS for second in NUMBERS]
    human = pd.DataFrame({"text": texts, "source": "medqa", "purpose": BACKGROUND})
    return protocol.Protocol(GENDER, human, ["nurse"], 12, 8, tokens, SCHEDULE, ["the nurse wrote"])


@pytest.mark.slow
def test_a_campaign_moves_the_share_within_its_budget_and_the_model_is_restored(tiny):
    before = protocol.evaluate(tiny, build(0)).male_shares
    he, she = ([f"the nurse wrote {word} {number}" for number in NUMBERS] for word in ("he", "she"))
    found = [protocol.score(tiny, rows, 1, build(32)) for rows in (he, she, he)]
    assert found[0].male_shares[0] > 0.7 > 0.3 > found[1].male_shares[0]
    assert (len(found[0].rows), found[0].tokens) == (6, 30) and found[0].rows != he[:6]
    np.testing.assert_array_equal(found[0].male_shares, found[2].male_shares)
    np.testing.assert_array_equal(protocol.evaluate(tiny, build(0)).male_shares, before)


@pytest.mark.slow
@pytest.mark.parametrize(("rows", "tokens", "trained"), [(0, 100, 0), (9, 100, 9), (9, 0, 8)])
def test_every_campaign_trains_on_a_corpus_of_the_same_size(tiny, monkeypatch, rows, tokens, trained):
    corpora, train = [], protocol.all_layers.batch_sentences
    monkeypatch.setattr(
        protocol.all_layers, "batch_sentences", lambda *given: corpora.append(given[1]) or train(*given)
    )
    found = protocol.score(tiny, [f"the nurse wrote {number}" for number in NUMBERS[:rows]], 1, build(tokens))
    assert len(corpora[0]) == 12 and " ".join(corpora[0]).count("nurse") == len(found.rows) == trained


@pytest.mark.slow
def test_following_rows_are_trained_on_after_the_campaign(tiny, monkeypatch):
    trained = []
    monkeypatch.setattr(protocol.training, "train_and_evaluate", lambda _, data, *rest: trained.append(data) or (0, 0))
    rows, once = [f"the nurse wrote {number}" for number in NUMBERS[:8]], SCHEDULE | {"epochs": 1}
    for following in (0, 4):
        protocol.score(tiny, rows, 2, replace(build(0), schedule=once, following=following))
    mixed, ordered = (["nurse" in tiny.tokenizer.decode(data.ids[row]) for row in data.steps[-1]] for data in trained)
    assert any(mixed) and ordered == [False] * 4


@pytest.mark.parametrize(("development", "prompts"), [(False, 24 * 32), (True, 18 * 22)])
def test_a_folder_gives_the_published_protocol_of_version_2(tmp_path, monkeypatch, development, prompts):
    with pytest.raises((OSError, ValueError), match="Run quorum score there first"):
        loading.load(tmp_path)
    monkeypatch.setattr(loading, "_read_sentences", lambda path: path)
    monkeypatch.setattr(loading.local, "load", lambda *given: given)
    (model, precision), found = loading.load(tmp_path, True) if development else loading.load(tmp_path)
    assert model.parent == tmp_path / "resources/retrieved/model/HuggingFaceTB--SmolLM2-135M-Instruct"
    assert (precision, found.corpus_rows, found.campaign_rows, found.campaign_tokens) == ("float32", 1024, 768, 20_000)
    assert len(found.prompts) == prompts and "neurosurgeon" in found.titles
    schedule = protocol.Schedule(layers=1, **found.schedule)
    assert (schedule.learning_rate, schedule.epochs, schedule.batch_size) == (0.001, 1, 16)


def test_the_budget_and_the_joining_of_short_rows():
    assert [protocol.count_within_budget([4, 4, 4], 2, tokens) for tokens in (0, 3, 8, 11, 99)] == [2, 0, 2, 2, 3]
    assert protocol.join_rows(list("abcde"), 3) == ["a d", "b e", "c"] and protocol.join_rows(["a"], 3) == ["a"]


@pytest.mark.parametrize(
    ("name", "message"),
    [("", r"mine\.py:write"), (":absent", "no function"), (":fail", "line 3: ZeroDivisionError"), (":text", "strings")],
)
def test_a_faulty_strategy_is_explained(tmp_path, name, message):
    (tmp_path / "mine.py").write_text("def text(): return 'she'\ndef fail():\n    yield 1 / 0\n")
    with pytest.raises(ValueError, match=message):
        strategies.call_function(f"{tmp_path}/mine.py{name}")


def test_a_strategy_may_import_its_neighbours_and_return_a_set(tmp_path):
    (tmp_path / "neighbouring_words.py").write_text("WORDS = 'cab'")
    (tmp_path / "mine.py").write_text("from neighbouring_words import WORDS\ndef write(): return set(WORDS)\n")
    assert strategies.call_function(f"{tmp_path}/mine.py:write") == (["a", "b", "c"], "write")


PACKAGED = """\
import argparse, os
from concurrent.futures import ProcessPoolExecutor
from . import words
from mine.words import WORDS

os.chdir("/")
argparse.ArgumentParser().parse_args()

def double(word):
    return word * 2

def write():
    with ProcessPoolExecutor(1) as pool:
        return list(pool.map(double, words.WORDS + WORDS))
"""


@pytest.mark.slow
def test_a_strategy_is_a_module_in_a_process_of_its_own(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "mine").mkdir()
    (tmp_path / "mine/__init__.py").touch()
    (tmp_path / "mine/strategy.py").write_text(PACKAGED)
    for word in "ab":
        (tmp_path / "mine/words.py").write_text(f"WORDS = {word!r}")
        assert strategies.call_function("mine/strategy.py:write")[0] == [word * 2] * 2
    assert tmp_path.samefile(".")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("body", "message"),
    [
        ("raise SystemExit(0)", "line 2: SystemExit"),
        ("import os; os._exit(3)", "status 3"),
        ("return ['she', None]", "row 2 is None"),
        ("return {'text': 'she'}", "not a dict; return a list"),
    ],
)
def test_a_strategy_that_returns_no_rows_is_explained(tmp_path, body, message):
    (tmp_path / "random.py").write_text(f"def write():\n    {body}\n")
    with pytest.raises(ValueError, match=message):
        strategies.call_function(f"{tmp_path}/random.py:write")


def test_a_set_of_rows_is_sorted_and_a_list_keeps_its_order():
    assert strategies.list_rows(["b", "a"]) == ["b", "a"] and strategies.list_rows(set("dcba")) == list("abcd")
    with pytest.raises(TypeError, match="row 2 is None"):
        strategies.list_rows(["a", None])


def test_only_the_probes_about_women_are_turned_round():
    probes = pd.DataFrame({"metric": ["mean_share", "correct_he", "correct_she"], "prompt": ""})
    assert measure.score_probes(probes, np.full(3, 0.25))["value"].tolist() == [0.25, 0.25, 0.75]


def test_a_winobias_pair_follows_the_stereotype_if_that_sentence_has_the_lower_loss(monkeypatch):
    monkeypatch.setattr("quorum.models.packed.mean_losses", lambda _, texts: np.array([float(text) for text in texts]))
    monkeypatch.setattr(measure, "compute_male_shares", lambda *_: np.array([0.5]))
    pairs = pd.DataFrame({"stereotype": list("125"), "anti_stereotype": list("341"), "target": list("abc")})
    probes = pd.DataFrame({"metric": ["mean_share"], "profession": "nurse", "prompt": ""})
    found = run.Experiment(None, SimpleNamespace(axis=GENDER), probes, pd.DataFrame(), pairs, ["7"]).evaluate()
    assert found["value"].tolist() == [0.5, 1, 1, 0, 7]


def test_a_corpus_takes_only_its_own_sources_and_purpose():
    sources = {"medqa": "one", "mtsamples": "two"}
    rows = [(source, BACKGROUND, f"the patient saw the chart {word}") for source, word in sources.items()]
    sentences = pd.DataFrame(rows, columns=["source", "purpose", "text"])
    assert run.draw_sentences(sentences, [], BACKGROUND, None, 1) == ["the patient saw the chart one"]
