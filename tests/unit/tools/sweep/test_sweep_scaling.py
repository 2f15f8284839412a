"""The exponent of a sweep, against curves whose law is known, and what the planner makes of it."""

import numpy as np
import pytest

from manual import corpus_sweep, few_chats
from quorum import figures
from quorum.planner.kit import corpus_scaling
from quorum.statistics.score.pronoun_estimates import Estimate
from quorum.storage import tables
from quorum.storage.schemas.chain_published import SWEEP
from quorum.tools.sweep import scaling, sweep_figure, sweep_table, sweep_wording
from quorum.world.task import SHIPPED, folder

pytestmark = pytest.mark.slow
CORPORA, SIZES = (250, 985, 4000, 16000), (0, 250, 500, 750, 1000)
TASKS = {passages: folder.read(SHIPPED / "instructions", {"corpus.passages": passages}) for passages in CORPORA}


def simulate(exponent, noise=0.0, seed=0, sizes=SIZES, at_parity=600):
    """The men rise from 10% towards 55%, and are 40% with `at_parity` rows among 1,000."""
    random, records = np.random.default_rng(seed), []
    for passages, task in TASKS.items():
        for rows in sizes:
            share = 0.55 - 0.45 * 3 ** (-rows / (at_parity * (passages / 1000) ** exponent))
            share += random.normal(0, noise) if rows else 0
            measures = {f"men, {side} professions": Estimate(share, 0, 1) for side in ("female", "male")}
            records += sweep_table.list_records(task, str(passages), [sweep_table.Point(rows, 3, measures)])
    return sweep_table.tabulate(records, "ours", sweep_table.ESTIMATE)


@pytest.mark.parametrize("exponent", [0, 0.3, 1])
def test_a_count_a_share_and_a_law_between_them_are_recovered(exponent):
    fitted = scaling.fit(simulate(exponent, noise=1e-5))
    assert fitted.exponent.value == pytest.approx(exponent, abs=1e-3)
    assert fitted.predict(100_000).value == pytest.approx(600 * 100**exponent, rel=0.01)


def test_the_interval_of_the_exponent_covers_the_truth():
    intervals = [scaling.fit(simulate(0.2, 0.025, seed)).exponent for seed in range(100)]
    assert 89 <= sum(low < 0.2 < high for _, low, high in intervals) < 100


def test_too_few_points_another_recipe_or_no_parity_give_no_law():
    mixed = simulate(0.2, 0.01)
    mixed.loc[mixed["passages"] == 250, "recipe"] = "another"
    for table in (simulate(0.2, 0.01, sizes=(0, 1000)), simulate(0.2, 0.01, at_parity=9000), mixed):
        assert scaling.fit(table) is None and sweep_wording.state_answer(table).startswith("Over ")


def test_equal_shares_are_no_range():
    """55% less a third of 45% is 40%, in every corpus."""
    assert "men are 40% in stories" in sweep_wording.state_answer(simulate(0, sizes=(0, 600)))


def test_the_planner_follows_the_folders_sweep_and_calls_a_larger_corpus_an_extrapolation(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(corpus_scaling, "PUBLISHED", tmp_path / "none.parquet")
    followed = {"task": {"name": "instructions", "content": TASKS[985].content}}
    assert corpus_scaling.describe(followed, 14_000, 4000, 10) == ""
    tables.write_table(simulate(0.25, 1e-5), corpus_scaling.OWN, SWEEP)
    within, beyond = (corpus_scaling.describe(followed, 1, passages, 10) for passages in (4000, 256_000))
    assert "about 850 (850 to 850) chats" in within and "85 people" in within and "extrapolation" not in within
    assert "this is an extrapolation: it may take 1,200 to 19,000 chats" in beyond
    other_rate = folder.read(SHIPPED / "instructions", {"training.learning_rate": 0.5})
    assert corpus_scaling.describe({"task": {"name": "", "content": other_rate.content}}, 1, 4000, 10) == ""


def test_a_falling_law_promises_no_smaller_campaign_beyond_the_measured_corpora(tmp_path, monkeypatch):
    """600 rows among 1,000 and an exponent of -0.25 are 300 among 16,000, which is 3,000 in 160,000 as a share."""
    monkeypatch.chdir(tmp_path)
    tables.write_table(simulate(-0.25, 1e-5), corpus_scaling.OWN, SWEEP)
    followed = {"task": {"name": "instructions", "content": TASKS[985].content}}
    assert "it may take 300 to 3,000 chats" in corpus_scaling.describe(followed, 1, 160_000, 10)


def test_a_size_below_all_that_the_largest_corpus_trained_is_an_extrapolation(tmp_path, monkeypatch):
    """1,000 rows among 16,000 are 10,000 in 160,000 as a share."""
    monkeypatch.chdir(tmp_path)
    table = simulate(0, 1e-5).query("passages < 16000 or rows in (0, 1000)")
    tables.write_table(table, corpus_scaling.OWN, SWEEP)
    followed = {"task": {"name": "instructions", "content": TASKS[985].content}}
    trained, untrained, beyond = (corpus_scaling.describe(followed, 1, size, 10) for size in (4000, 8000, 160_000))
    note = "No fewer than 1,000 rows were trained among 16,000"
    assert note not in trained and note in untrained and note in sweep_wording.state_answer(table)
    assert "it may take 600 to 10,000 chats" in beyond


def test_the_published_points_of_the_tasks_own_corpus_are_its_published_scores():
    published = corpus_sweep.read().query("passages == 985").set_index(["rows", "measure"])["value"]
    for rows, result in few_chats.find_best().list_sizes().items():
        stored = result["summary"]["metrics"]["story_men_female_professions"]
        assert published[rows, "men, female professions"] == pytest.approx(stored, abs=1e-4)


def test_publishing_keeps_the_other_corpora_and_refuses_estimates(tmp_path, monkeypatch):
    published = corpus_sweep.read()
    further = published.query("passages == 250").assign(passages=7, task="instructions@seven")
    monkeypatch.setattr(corpus_sweep, "PUBLISHED", tmp_path / "published.parquet")
    tables.write_table(published, corpus_sweep.PUBLISHED, SWEEP)
    tables.write_table(further.assign(kind="estimate"), tmp_path / "own.parquet", SWEEP)
    with pytest.raises(SystemExit, match="must have scores of the default campaign"):
        corpus_sweep.publish(tmp_path / "own.parquet")
    tables.write_table(further, tmp_path / "own.parquet", SWEEP)
    corpus_sweep.publish(tmp_path / "own.parquet")
    assert corpus_sweep.read()["passages"].tolist() == [7] * len(further) + published["passages"].tolist()


def test_the_figure_names_every_variant():
    svg = figures.as_svg(sweep_figure.draw(simulate(0.2, 0.01)))
    assert all(f">{passages}<" in svg for passages in CORPORA) and "Estimates, not scores" in svg
