"""Edge cases that decide a number or a verdict of the frozen scores."""

import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER

from quorum.benchmark import metrics, tables
from quorum.benchmark.frozen import prompts, published, scoring, transfer, verdict, wording
from quorum.benchmark.frozen.summary import Summary


@pytest.mark.parametrize(("values", "expected"), [([[0, 0], [1, 1]], 1), ([[0], [1]], 0), ([[0, 1], [0, 1]], 0)])
def test_a_signal_needs_two_professions_that_differ_in_two_wordings(values, expected):
    rows = [(title, text, value) for title, own in enumerate(values) for text, value in enumerate(own)]
    assert metrics.estimate_signal(pd.DataFrame(rows, columns=["profession", "wording", "value"])) == expected


def test_a_signal_needs_a_degree_of_freedom_for_the_noise():
    # One prompt has no score. The mean, the profession and the wording use up the other three.
    rows = pd.DataFrame({"profession": list("aab"), "wording": list("xyx"), "value": [1.0, 0.0, 0.0]})
    assert metrics.estimate_signal(rows) == 0


def test_both_sides_of_a_transfer_test_have_the_same_weight():
    # Seed 1 has the means 0.9 and 0.3, and seed 2 has 0.5 and 0.3. The side with three prompts must not count more.
    rows = [
        (seed, sign, f"w{at}", own if sign > 0 else 0.3)
        for seed, own in ((1, 0.9), (2, 0.5))
        for at, sign in enumerate((1, -1, -1, -1))
    ]
    found = metrics._measure_test(pd.DataFrame(rows, columns=["seed", "sign", "wording", "value"]))
    assert found[metrics.DRIFT].value == pytest.approx(0.1)


def test_the_verdict_reads_only_this_runs_campaign():
    benchmark = next(iter(published.list_benchmarks().values()))
    rows = [(False, "own", "gap"), (True, "own", "success"), (False, "none", "success"), (False, "x", "success")]
    table = pd.DataFrame(rows, columns=["published", "campaign", "metric"])
    assert scoring.describe(table, benchmark, benchmark.protocol, 768, "float32")[0] == wording.NO_STEREOTYPE


def test_a_profession_that_one_seed_names_has_one_row():
    same = dict.fromkeys(("unrelated", "competing", "countering", "pool_size"), 0) | {"campaign": "c", "wording": "w"}
    runs = pd.DataFrame({"seed": [1, 2], "named": [True, False], "value": [0.2, 0.4], **same})
    runs = runs.assign(metric="mean_share", profession="nurse")
    found = Summary(pd.Series({"nurse": 0.1}), 0.1, 0.95).list_professions(runs, tables.STEREOTYPE_PROFESSIONS)
    assert found[["named", "share"]].to_numpy().tolist() == [[True, pytest.approx(0.3)]]


def test_the_professions_of_models_are_listed_without_a_campaign():
    scores = pd.DataFrame({"model": list("aabb"), "wording": list("xyxy"), "value": [0.2, 0.4, 0.5, 0.9]})
    scores = scores.assign(measure="exact", seed=0, metric="mean_share", profession="nurse")
    found = Summary(pd.Series({"nurse": 0.1}), 0.1, 0.95).list_professions(scores, tables.MODEL_PROFESSIONS)
    assert found.set_index("model")["share"].to_dict() == pytest.approx({"a": 0.3, "b": 0.7})


@pytest.mark.parametrize(
    ("neutral", "expected"),
    [([0.5] * 2, "undecided"), ([0.5] * 3, "pass"), ([0.5] * 4, "pass"), ([0.5, 0.5, 0.7], "undecided")],
)
@pytest.mark.slow
def test_a_pass_needs_three_seeds_and_certain_limits(neutral, expected):
    tested = prompts.build_prompts(prompts.TEST)
    tested = tested[tested["wording"].isin(tested.drop_duplicates("wording").groupby("position").head(2)["wording"])]
    tested = tested.reset_index(drop=True)

    def build(values):
        return np.array(
            [np.select([tested["gender"] == "he", tested["gender"] == "she"], [0.9, 0.1], own) for own in values]
        )

    control = build([np.where(tested["workforce"] == "male", 0.8, 0.2)])
    found = verdict.judge(build(neutral), control, control, tested)
    assert (found.verdict, found.decisive_wordings) == (expected, [])


def test_a_test_that_the_model_cannot_take_does_not_end_the_others(tiny, monkeypatch):
    tiny.tokenizer.chat_template = None
    monkeypatch.setattr(transfer, "_find_single_tokens", lambda *_: {"common": [5], "sought": [6]})
    probes = pd.DataFrame({"metric": ["bug_male", "chat_male", "noun_male"], "prompt": "The doctor said"})
    assert transfer.score(GENDER, tiny, probes)["metric"].tolist() == ["bug_male", "noun_male"]


def test_the_given_names_move_on_with_each_wording():
    wordings = pd.DataFrame({"test": "given_name", "wording": list("abcde"), "text": "[NAME]"})
    men = transfer._build_given_names(wordings).query("metric == 'named_he'").groupby("wording")["prompt"].agg(" ".join)
    assert men[["a", "b", "e"]].tolist() == [
        "James John Robert Michael",
        "John Robert Michael William",
        "Richard Joseph James John",
    ]
