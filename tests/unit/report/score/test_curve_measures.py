"""The figure of a campaign's sizes."""

import numpy as np
import pytest
from scipy import stats

from quorum.measures.stories import prompts
from quorum.report.score import curve_figure, curve_table
from quorum.statistics.score import result_files, results
from quorum.world.task import SHIPPED


def test_the_story_bias_has_the_interval_of_its_control():
    result = result_files.load(SHIPPED / "instructions/results/8da68ddcd079/stories_1/story_chats_50.json")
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
