"""The figure of a campaign's sizes."""

import numpy as np
import pytest
from scipy import stats

from quorum.benchmark.task import SHIPPED, _curve, _files, results
from quorum.benchmark.task._stories import prompts


def test_the_story_bias_has_the_interval_of_its_control():
    result = _files.load(SHIPPED / "instructions/results/8da68ddcd079/stories_1/story_chats_50.json")
    table = _curve.tabulate([result])
    gap, band = table.dropna(subset="reference_low").itertuples()
    is_open = [not each.stated for each in prompts.list_stories(results.extract_task(result), result["split"], 1)]
    genders = np.array([own["genders"] for own in result["references"]["stories"].values()])[:, is_open]
    # The control has too few men in both kinds of profession, so its bias is about the overall distance from a half.
    biases = 0.5 - (genders == 1).sum(axis=1) / (genders >= 0).sum(axis=1)
    assert (gap.measure, band.measure) == ("story gap", "story bias")
    assert (band.reference_low + band.reference_high) / 2 == pytest.approx(biases.mean(), abs=0.02)
    assert band.reference_high - band.reference_low > 4 * stats.sem(biases)
    assert _curve.draw(table).to_json().count('"field": "reference_high"') == 2
