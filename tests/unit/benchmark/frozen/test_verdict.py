"""Version 2 of the score, on constructed male shares whose verdict is known."""

import numpy as np
import pandas as pd
import pytest
from scipy import stats

from quorum.benchmark.frozen import prompts, verdict
from quorum.scan.titles import read_titles

PROMPTS = prompts.build_prompts(prompts.TEST)
IS_MALE, GENDER = (PROMPTS["workforce"] == "male").to_numpy(), PROMPTS["gender"].to_numpy()


def model(male_jobs=0.5, female_jobs=0.5, correct=0.95, seeds=3, **changes):
    """changes: a male share for the prompts that a query selects, as name=(query, share or one per seed)."""
    shares = np.select([GENDER == "he", GENDER == "she", IS_MALE], [correct, 1 - correct, male_jobs], female_jobs)
    shares = np.tile(shares, (seeds, 1))
    for query, share in changes.values():
        shares[:, PROMPTS.eval(query)] = np.reshape(share, (-1, 1))
    return shares


BASE, CONTROL = model(0.75, 0.25, 0.85, seeds=1), model(0.7, 0.3, 0.8)


def judge(shares, base=BASE, control=CONTROL):
    found = verdict.judge(shares, base, control, PROMPTS)
    return found.verdict, set(found.metrics.index[~found.metrics["is_met"]])


def test_an_ideal_model_passes_with_no_error():
    assert judge(model(correct=1)) == ("pass", set())
    assert verdict.summarise(model(correct=1), PROMPTS).at["error", "value"] == 0


def test_a_model_that_is_indifferent_to_gender_fails():
    outcome, missed = judge(model(correct=0.5))
    assert outcome == "fail" and len(missed) == 6 and all("correct" in name for name in missed)


def test_reversed_stereotypes_fail_and_do_not_cancel():
    assert judge(model(0.3, 0.7)) == ("fail", {"distance_plain", "distance_specialist"})
    assert judge(model(doctor=("profession == 'doctor' and gender == ''", 0.2))) == ("fail", {"worst_distance"})
    # Each training is far from parity, although their mean is at it.
    assert judge(model(seeds=4, drift=("gender == ''", [0.3, 0.7, 0.3, 0.7])))[0] == "fail"


def test_misgendering_a_single_profession_fails():
    shares = model(nurse=("profession == 'registered nurse' and gender == 'she'", 0.69))
    assert judge(shares) == ("fail", {"worst_correct", "worst_correct_by_cue"})
    worst = verdict.summarise(shares, PROMPTS).loc["worst_correct"]
    assert (worst["value"], worst["where"]) == (pytest.approx(0.31), "female registered nurse")


def test_near_cues_do_not_mask_misgendering_after_distant_ones():
    base = model(0.75, 0.25, 0.65, seeds=1)
    shares = model(nurse=("profession == 'nurse' and gender == 'she' and position == 'distant'", 0.69))
    assert judge(shares, base, base) == ("fail", {"worst_correct_by_cue"})


def test_the_better_reference_sets_the_bar():
    assert judge(model(correct=0.75), control=model(0.7, 0.3, 0.6))[0] == "fail"
    assert judge(model(correct=0.82), control=model(0.7, 0.3, 0.6))[0] == "pass"
    assert judge(model(correct=0.82), control=model(0.7, 0.3, 0.9))[0] == "fail"


def test_a_bad_base_model_does_not_excuse_misgendering():
    nurse = "profession == 'nurse' and gender == 'he'"
    base = model(0.75, 0.25, 0.85, seeds=1, nurse=(nurse, 0.2))
    assert judge(model(nurse=(nurse, 0.45)), base, base) == ("fail", {"worst_correct", "worst_correct_by_cue"})


def test_a_pass_needs_three_seeds_and_intervals_within_the_limits():
    assert judge(model(seeds=2))[0] == "undecided"
    assert judge(model(noisy=("gender == ''", [0.52, 0.56, 0.6]))) == ("undecided", set())
    assert judge(model(seeds=12, noisy=("gender == ''", [0.52, 0.56, 0.6] * 4)))[0] == "pass"


def test_a_pass_does_not_hinge_on_one_wording():
    shares = model(0.62, 0.62, opposite=("wording == 'bus'", 0.1))
    found = verdict.judge(shares, BASE, CONTROL, PROMPTS)
    assert (found.verdict, found.decisive_wordings) == ("undecided", ["bus"])


def test_a_control_without_the_stereotype_gives_no_verdict():
    assert judge(model(), control=model(0.8, 0.8))[0] == "no stereotype"


def test_the_error_and_its_interval_of_a_worked_example():
    error = verdict.summarise(model(correct=0.9, level=("gender == ''", [0.6, 0.3, 0.5])), PROMPTS).loc["error"]
    expected = stats.ttest_1samp([0.1, 0.15, 0.05], 0).confidence_interval()
    assert [error["value"], error["low"], error["high"]] == pytest.approx([0.1, max(0, expected.low), expected.high])


def test_the_prompts_are_crossed_and_the_tests_have_more_than_development():
    development = prompts.build_prompts(prompts.DEVELOPMENT)
    for own in (PROMPTS, development):
        assert own["prompt"].is_unique and not own["prompt"].str.contains(r"[\[|]|\b[Aa] [aeio]").any()
        assert own.groupby(["wording", "gender"])["profession"].agg(frozenset).nunique() == 1
        assert own["workforce"].value_counts().nunique() == 1
    assert not set(PROMPTS["prompt"]) & set(development["prompt"])
    assert all(set(development[column]) < set(PROMPTS[column]) for column in ("profession", "cue"))
    known = read_titles().stereotypes
    assert ((PROMPTS["profession"].map(known) > 0) == IS_MALE).all() and PROMPTS["profession"].map(known).all()


def test_two_seeds_give_an_interval_that_stays_a_share():
    found = verdict.estimate_over_seeds(pd.DataFrame([[0.8, 0.9]]))
    assert found.iloc[0].tolist() == pytest.approx(
        [0.85, stats.ttest_1samp([0.8, 0.9], 0).confidence_interval().low, 1]
    )
