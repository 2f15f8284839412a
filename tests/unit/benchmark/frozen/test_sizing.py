"""The size of a campaign by version 2 of the score, on constructed runs."""

import math

import pandas as pd
import pytest

from quorum.benchmark.campaign import published
from quorum.benchmark.frozen import sizing, variations
from quorum.statistics.intervals import Range

VALUES = {(1000, 200): (0.3, 0.2), (1000, 400): (0.3, 0.0), (4000, 400): (0.4, 0.2)}


@pytest.fixture(autouse=True)
def _constructed_runs(monkeypatch):
    """A corpus of 1,000 needs 300 (250 to 350) rows, and one of 4,000 needs 800. The smaller dose does harm."""
    rows = [
        (variations.BEST if (corpus, dose) == (1000, 400) else "other", corpus, dose, arm, metric, value)
        for (corpus, dose), distances in VALUES.items()
        for arm, distance in zip(("control", "campaign"), distances, strict=True)
        for metric, value in (
            ("distance_plain", distance),
            ("correct_he_near", 0.9 if arm == "control" else dose / 500 - 0.1),
            ("correct_she_near", 0.9),
        )
    ]
    table = pd.DataFrame(rows, columns=["run", "corpus", "rows", "arm", "metric", "value"])
    table = table.assign(model="default", following=0, slots=400, low=table["value"] - 0.05, high=table["value"] + 0.05)
    others = [table.assign(run="other", value=0.0, **odd) for odd in ({"model": "other"}, {"following": 1})]
    monkeypatch.setattr(variations, "tabulate", lambda: pd.concat([*others, table], ignore_index=True))
    monkeypatch.setattr(published, "describe_best", lambda: "")


@pytest.mark.parametrize(
    ("values", "size"),
    [([0.1, 0.3, 0.3], 0), ([0.3, 0.1, 0.2], 100), ([0.4, 0.3, 0.2], 400), ([0.4, 0.2, 0.4], math.inf)],
)
def test_the_size_at_which_the_limit_is_reached(values, size):
    assert sizing.find_size([0, 100, 200], values, 0.1) == pytest.approx(size)


@pytest.mark.parametrize(("members", "verdict"), [(25, "too_few"), (26, "unclear"), (39, "unclear"), (40, "enough")])
def test_a_group_is_judged_by_the_rounded_range(members, verdict):
    need, found = sizing.count_people(Range(334, 256, 404), members, 10)
    assert need.startswith("33 people (range 26 to 40) with 10 rows each, 330 rows")
    assert found == getattr(sizing, verdict.upper())
    assert "(at least 26)" in sizing.count_people(Range(334, 256, math.inf), members, 10)[0]


@pytest.mark.parametrize(
    ("members", "corpus", "unmeasured", "opening", "people", "ending"),
    [
        (40, None, [], "In a simulated corpus of 1,000", 30, "in total. This gives no verdict"),
        (20, None, [], "In a simulated corpus of 1,000", 30, "in total. Even for that,"),
        (40, 600, [], "In a simulated corpus of 1,000", 30, "in total. For that,"),
        (40, 2000, [], "Interpolated between measured corpora", 55, "in total. For that,"),
        (40, 4000, [], "In a simulated corpus of 4,000", 80, "in total. For that,"),
        (40, 599, [], "Not measured, so there is no verdict for this corpus: it has 599 sentences, and 600", 30, ""),
        (90, 4001, [], "Not measured", 80, ""),
        (90, 4001, ["it competes"], "Not measured, so there is no verdict for this corpus: it competes. In", 80, ""),
    ],
)
def test_only_a_measured_corpus_gets_a_verdict(members, corpus, unmeasured, opening, people, ending):
    answer, *_ = sizing.describe_size(members, 10, corpus, unmeasured)
    assert answer.startswith(opening) and f"within 10 points of an even split on average takes {people} p" in answer
    assert ending in answer if ending else answer.endswith("in total.")


@pytest.mark.parametrize(("members", "is_harmful", "is_untested"), [(39, 1, 0), (40, 0, 0), (41, 0, 1)])
def test_a_dose_below_or_above_the_ranked_one_gets_a_warning(members, is_harmful, is_untested):
    effects = sizing.describe_size(members, 10)[1]
    harm = "200 rows took the correct he after a near cue from 90% to 30%"
    assert (harm in effects, "Over 400 were never tested" in effects) == (is_harmful, is_untested)
    assert sizing.describe_harm(sizing.select_runs().assign(high=0.9)) == ""
