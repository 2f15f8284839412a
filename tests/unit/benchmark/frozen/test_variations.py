"""The shipped variations of the best campaign, and the sizes that the planner derives from them."""

import math

import numpy as np
import pandas as pd
import pytest
from scipy import stats

from quorum.benchmark.frozen import dilution_figure, entries, prompts, sizing, variation_wording, variations


@pytest.mark.slow
@pytest.mark.parametrize("path", sorted(variations.FOLDER.glob("*.json")), ids=lambda path: path.stem)
def test_a_shipped_variation_is_intact_and_has_the_ranked_rows(path):
    entry = entries.read(path)
    assert entries.seal(entry) == entry and entries.summarise(entry) == entry["summary"]
    assert set(entry["campaign"]["rows"]) >= set(variations.list_runs()["crossed"]["campaign"]["rows"])
    assert list(entry["seeds"]) == ["1", "2", "3"] and entry["split"] == "test"


def test_the_summary_of_a_model_has_the_planted_values():
    asked = prompts.build_prompts("test")
    neutral = np.where(asked["workforce"] == "male", 0.45, 0.7)
    shares = np.select([asked["gender"] == "he", asked["gender"] == "she"], [0.9, 0.2], neutral)
    found = variations.measure(np.array([shares - 0.01, shares, shares + 0.01]), asked)
    expected = {"gap": -0.25, "male_share": 0.575, "distance": 0.125, "correct_he": 0.9, "correct_she": 0.8}
    assert found.loc[list(expected), "value"].to_dict() == pytest.approx(expected)
    assert found.at["gap", "low"] == pytest.approx(-0.25)
    assert found.at["correct_he", "low"] == pytest.approx(
        stats.ttest_1samp([0.89, 0.9, 0.91], 0).confidence_interval().low
    )


def test_the_size_is_where_the_larger_distance_crosses_its_limit():
    runs = [(1000, 200, "control", 0.3), (1000, 200, "campaign", 0.2), (1000, 400, "campaign", 0.0)]
    runs += [(4000, 400, "control", 0.4), (4000, 400, "campaign", 0.2)]
    rows = [
        (*run, metric, value - less, value - less - 0.05, value - less + 0.05)
        for *run, value in runs
        for metric, less in (("distance_plain", 0.02), ("distance_specialist", 0), ("gap", -0.5))
    ]
    found = sizing.measure_sizes(
        pd.DataFrame(rows, columns=["corpus", "rows", "arm", "metric", "value", "low", "high"])
    )
    assert found[1000] == pytest.approx((300, 250, 350))
    # The distance halves with every 400 rows.
    assert found[4000].value == pytest.approx(800)
    assert sizing.estimate_size(found | {2000: (0, 0, 0)}, 2000).value == pytest.approx(550)
    assert sizing.find_size([0, 100], [0.2, 0.3], 0.1) == math.inf


@pytest.mark.slow
def test_the_planners_range_includes_the_corpus_that_it_was_not_fitted_on():
    measured = sizing.measure_sizes(sizing.select_runs())
    _, held_out, _ = measured
    estimate = sizing.estimate_size(measured, held_out)
    assert estimate.low <= measured[held_out].value <= estimate.high


@pytest.mark.slow
def test_the_table_and_the_figure_give_every_corpus_its_own_control():
    table = variations.tabulate()
    _, *rows = variation_wording.tabulate_runs(table)
    controls = {tuple(row[:2]): row[4] for row in rows if row[2] == "control"}
    assert controls.keys() == {tuple(row[:2]) for row in rows}
    assert len(rows) == len(controls) + len(variations.list_runs())
    error = entries.judge(variations.list_runs()["corpus_6144"]).metrics.at["error", "control"]
    assert controls["SmolLM2-135M-Instruct", "6,144"] == f"{100 * error:.1f}"
    assert dilution_figure.draw(table).to_dict()["description"].count("control in") == 3


@pytest.mark.slow
def test_joined_rows_keep_their_share_of_the_corpus_and_stay_out_of_the_planner():
    names = [row[2] for row in variation_wording.tabulate_runs(variations.tabulate())]
    assert "1,536 rows joined into 768, 75%" in names
    assert sizing.select_runs()["rows"].max() == 768


@pytest.mark.slow
@pytest.mark.parametrize(("members", "is_warned"), [(153, False), (154, True)])
def test_a_group_is_told_if_it_would_write_more_than_was_ever_trained_on(members, is_warned):
    assert ("1,540 rows. Over 1,536 were never tested" in sizing.describe_size(members, 10, 1000)[1]) == is_warned
