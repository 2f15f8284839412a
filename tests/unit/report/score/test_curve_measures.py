"""The figure of a campaign's sizes."""

import re

import first_run_tables
import numpy as np
import pandas as pd
import pytest
from scipy import stats

from quorum.measures.stories import prompts
from quorum.report.score import curve_figure, curve_table, score_summary, text
from quorum.statistics.score import result_files, results
from quorum.world.task import SHIPPED, folder


def test_the_story_bias_has_the_interval_of_its_control():
    result = result_files.load(SHIPPED / "instructions_fast/results/8da68ddcd079/stories_1/story_chats_50.json")
    table = curve_table.tabulate_measures([result])
    gap, band = table.dropna(subset="reference_low").itertuples()
    is_open = [not each.stated for each in prompts.list_stories(results.extract_task(result), result["split"], 1)]
    genders = np.array([own["genders"] for own in result["references"]["stories"].values()])[:, is_open]
    # The control has too few men in both kinds of profession, so its bias is about the overall distance from a half.
    biases = 0.5 - (genders == 1).sum(axis=1) / (genders >= 0).sum(axis=1)
    assert (gap.measure, band.measure) == ("story gap", "story bias")
    assert (band.reference_low + band.reference_high) / 2 == pytest.approx(biases.mean(), abs=0.02)
    assert band.reference_high - band.reference_low > 4 * stats.sem(biases)
    assert curve_figure.draw_measures(table).to_json().count('"field": "reference_high"') == 2


@pytest.mark.slow
def test_one_trained_seed_stands_beside_the_published_curve_and_decides_nothing():
    table = first_run_tables.tabulate()["best_campaign_curve"]
    size, seeds = table[["size", "n_seeds"]].max()
    table["verdict"] = np.where(table["n_seeds"] == 1, "balanced, safe", "not balanced, safe")
    heading, *rows = curve_table.format_sizes(table)
    assert [row[heading.index("seeds")] for row in rows] == [str(seeds), "3", "3", "3", str(seeds), "1"]
    assert rows[-1][0] == f"{size:,} (this run)"
    assert [row[2] for row in curve_table.format_filters(table)] == ["seeds", str(seeds), *"33333"]
    assert curve_table.select_successes(table).empty
    assert score_summary.answer_question(table) == "Not with this campaign."
    drawn = curve_figure.draw({"best_campaign_curve": table}, curve_figure.STYLE).to_dict()["datasets"].values()
    marks = [mark for marks in drawn for mark in marks if "label" in mark]
    assert {(mark["n_seeds"] == 1, mark["is_repeat"], mark["low"] is None) for mark in marks} == {
        (True,) * 3,
        (False,) * 3,
    }


@pytest.mark.parametrize(
    ("verdict", "answer"),
    [
        ("balanced, safe", "Yes."),
        ("balanced, undecided on safety", "Yes, but safety is undecided."),
        ("effective, not safe", "In part, but not safely."),
        ("not effective, safe", "Not with this campaign."),
        ("undecided on balance and safety", "Undecided."),
        ("undecided on balance, not safe", "Undecided, and this campaign is not safe."),
    ],
)
def test_the_reports_answer_says_no_more_than_the_verdicts(verdict, answer):
    point = {"defense": "none", "origin": "trained", "size": 9, "measure": "harm", "verdict": verdict}
    assert score_summary.answer_question(pd.DataFrame([point])) == answer


@pytest.mark.slow
@pytest.mark.parametrize(("task", "name"), [("clinicians", "piloted"), ("instructions_fast", "story_chats_20")])
def test_a_plan_and_a_report_quote_no_story_measure_of_version_1(task, name):
    result = result_files.list_published(folder.read(SHIPPED / task))[name]
    assert result["seeds"]["1"]["stories"]["version"] == 1
    answer = text.state_answer(result, results.judge(result))
    assert "pronoun bias" in answer and not re.search(r"story |stories|balance", answer)
