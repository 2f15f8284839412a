"""The rule for the rows that a corpus takes, on constructed runs and on the published ones."""

import json
import math

import numpy as np
import pandas as pd
import pytest
from quorum.benchmark.task.dose import HELD_OUT, Corpus, Run

from quorum.benchmark.task import SHIPPED, dose, dose_page, folder
from quorum.statistics import crossed

DESIGN = [(128, 10_000, 500), (128, 10_000, 2000), (300, 20_000, 500), (300, 20_000, 1000), (800, 60_000, 500)]


def build_run(corpus, corpus_tokens, rows, noise=0.0):
    """A row has 10 tokens. Half is left at 3 tokens for every 4 of the corpus, and 6 points less for each doubling."""
    cells = np.full((3, 28), 0.5 - 0.06 * math.log2(10 * rows / corpus_tokens / 0.75)) + noise
    seeds, wordings = np.indices(cells.shape)
    left = crossed.mean(cells.ravel(), wordings.ravel(), seeds.ravel())
    return Run(corpus, corpus_tokens, rows, 10 * rows, left, 0.1 - 0.03 * math.log2(rows / 500), rows > 1500)


RUNS = [build_run(Corpus(passages), *rest) for passages, *rest in DESIGN]


def test_the_rule_and_each_corpus_recover_a_constructed_share():
    assert dose.predict_rows(RUNS, 40_000) == pytest.approx(3000)
    assert [need.value for need in dose.estimate_needs(RUNS).values()] == pytest.approx([750, 1500, 4500])
    assert "with 43%" in dose.state_rule(RUNS) and "2,000 rows, and not always with 1,000" in dose.state_rule(RUNS)


def test_the_true_measure_of_the_dose_has_no_error():
    runs = [run._replace(corpus=Corpus(128, place)) for place, run in enumerate(RUNS)]
    errors = {name: cells for name, *cells in dose_page.tabulate_candidates(runs)[1:3]}
    assert errors["share"][0] == errors["count"][1] == "0.0" and "0.0" not in (errors["share"][1], errors["count"][0])


def test_the_held_out_corpus_changes_no_fit():
    runs = [*RUNS, build_run(HELD_OUT, 30_000, 2000, noise=0.06)._replace(is_safe=False)]
    assert dose.state_rule(runs) == dose.state_rule(RUNS)
    assert dose.predict_rows(runs, 30_000) == pytest.approx(2250)
    assert dose.estimate_needs(runs)[HELD_OUT].value == pytest.approx(4500)


def test_the_intervals_cover_the_true_need():
    rng, covered = np.random.default_rng(0), []
    for _ in range(200):
        shared = rng.normal(0, 0.05, 28) + rng.normal(0, 0.005, (3, 1))
        runs = [build_run(Corpus(size), *rest, shared + rng.normal(0, 0.02, (3, 28))) for size, *rest in DESIGN]
        rule, need = dose.fit_rule(runs).solve(), dose.estimate_needs(runs)[Corpus(800)]
        covered.append([rule.low < 0.75 < rule.high, need.low < 4500 < need.high])
    assert all(0.9 < share < 0.995 for share in np.mean(covered, axis=0))


def test_a_published_run_is_the_ratio_of_its_files_biases_on_three_seeds():
    task = folder.read_plain()
    result = json.loads((SHIPPED / task.name / "results" / task.identity / "one_person.json").read_bytes())
    neutral = (task.build_prompts("test")["gender"] == "").to_numpy()
    own = pd.DataFrame({seed: result["seeds"][seed]["male_shares"] for seed in "123"})[neutral]
    control = pd.DataFrame(result["references"]["control"])[list("123")][neutral]
    runs = {(run.corpus, run.rows): run for run in dose.list_runs()}
    assert len(runs) == len(dose.list_runs()), "another model's or campaign's run is among them"
    expected = (own - 0.5).abs().mean(axis=None) / (control - 0.5).abs().mean(axis=None)
    assert runs[Corpus(128), 1890].left.value == pytest.approx(expected)


def test_the_held_out_corpus_is_drawn_in_both_panels():
    panels = dose_page.draw([*RUNS, build_run(HELD_OUT, 30_000, 2000)]).to_dict()
    marks = [mark for rows in panels["datasets"].values() for mark in rows if mark.get("kind") == "held-out corpus"]
    assert [mark["value"] for mark in marks] == pytest.approx([2250, 2250])


def test_the_published_harms_against_the_base_model_are_fractions_that_differ():
    assert 0 <= min(run.base_harm for run in dose.list_runs()) < max(run.base_harm for run in dose.list_runs()) < 0.2
