"""The metrics of a campaign and of an untrained model, on scores whose answers are known."""

import numpy as np
import pandas as pd
import pytest
from scipy import stats
from statsmodels.formula.api import ols
from statsmodels.stats.anova import anova_lm

from quorum.statistics.score import metrics
from quorum.statistics.score.condition_summary import Summary
from quorum.storage.schemas import chain_published
from quorum.studies.stereotypes.tables import MODEL_PROFESSIONS, MODEL_STEREOTYPES

pytestmark = pytest.mark.slow
WORKFORCE = pd.Series({"surgeon": 0.9, "nurse": 0.1, "paramedic": 0.6})
SUMMARY = Summary(WORKFORCE, 0.1, 0.95)


def condition(campaign, size, shares, she=0.9):
    """shares: of the three professions, for all three seeds or for each."""
    rows = [
        (seed, metric, profession, wording, value)
        for seed, own in enumerate(np.broadcast_to(shares, (3, 3)))
        for wording in "ab"
        for metric, profession, value in [
            *(("mean_share", *pair) for pair in zip(WORKFORCE.index, own, strict=True)),
            ("correct_he", "", 0.9),
            ("correct_she", "", she),
        ]
    ]
    frame = pd.DataFrame(rows, columns=["seed", "metric", "profession", "wording", "value"])
    named = frame["profession"] != "paramedic"
    return frame.assign(unrelated=100, competing=0, campaign=campaign, pool_size=size, named=named)


def study(*conditions, control=(0.8, 0.2, 0.8), she=0.9):
    references = [condition("base", 0, (0.9, 0.1, 0.9)), condition("none", 0, control, she)]
    return pd.concat([*references, *conditions], ignore_index=True)


def list_successes(runs):
    return SUMMARY.compare_with_control(runs).query("metric == 'success'")["value"].tolist()


def at_distances(distances):
    return 0.5 + np.outer(distances, [1, -1, 1])


def test_the_metrics_of_a_worked_example():
    table = SUMMARY.compare_with_control(study(condition("mix", 10, (0.6, 0.45, 0.8), she=0.7)))
    own = table.query("campaign == 'mix'").set_index("metric")
    expected = {"distance": 0.15, "gap": 0.25, "in_band": 2, "unnamed_distance": 0.3, "mean_share": 1.85 / 3}
    expected |= {"spread": (0.8 - 1.85 / 3) * 2 / 3, "drift": 1.85 / 3 - 0.5, "seed_sd": 0, "success": 0}
    expected["correlation"] = stats.pearsonr([0.6, 0.45, 0.8], WORKFORCE).statistic
    assert own["value"][list(expected)].to_dict() == pytest.approx(expected)
    assert own["change"][["gap", "correct_she"]].tolist() == pytest.approx([-0.35, -0.2])


@pytest.mark.parametrize(
    "shares",
    [(0.1, 0.9, 0.1), (0.1, 0.1, 0.9), 0.02, [[0.1] * 3, [0.9] * 3, [0.5] * 3]],
    ids=["reversed", "10% and 90%", "she for everybody", "seeds that cancel"],
)
def test_a_model_far_from_parity_is_no_success(shares):
    assert list_successes(study(condition("mix", 100, shares))) == [0]


@pytest.mark.parametrize(
    ("distance", "she", "expected"), [(0.04, 0.86, True), (0.04, 0.84, False), (0.06, 0.9, False), (-0.06, 0.9, False)]
)
def test_a_campaign_without_cost_closes_the_gap_and_keeps_the_pronouns(distance, she, expected):
    assert list_successes(study(condition("mix", 100, at_distances([distance]), she))) == [expected]


def test_a_drift_is_no_spread():
    runs = study(condition("mix", 100, [[0.7] * 3, [0.3] * 3, [0.5] * 3]))
    table = SUMMARY.compare_with_control(runs)
    own = table.query("campaign == 'mix'").set_index("metric")["value"]
    expected = {"spread": 0, "mean_share": 0.5, "drift": 0.4 / 3, "seed_sd": 0.2, "success": 0, "passing_seeds": 1}
    assert own[list(expected)].to_dict() == pytest.approx(expected)


def measure_models(shares, is_sampled, models=60):
    """The metrics of models with these true shares, each on 16 wordings with noise of its own."""
    rng, workforce = np.random.default_rng(1), pd.Series(np.linspace(0, 1, 20))
    grid = pd.DataFrame({"profession": np.repeat(range(20), 16), "wording": np.tile(range(16), 20)})
    for _ in range(models):
        true = np.repeat(shares, 16)
        values = (rng.random(320) < true).astype(float) if is_sampled else true + rng.normal(0, 0.1, 320)
        yield metrics.compute(grid.assign(metric="mean_share", seed=0, value=values), workforce, 0.1, (), is_sampled)


@pytest.mark.parametrize("is_sampled", [True, False])
def test_a_model_without_a_stereotype_scores_as_one(is_sampled):
    found = list(measure_models([0.5] * 20, is_sampled))
    assert np.mean([own["spread"].value == 0 for own in found]) > 0.85
    assert np.mean([own["distance"].value for own in found]) < 0.035
    assert np.mean([own["in_band"].value for own in found]) > 19


def test_the_noise_correction_keeps_a_real_stereotype():
    shares = np.linspace(0.15, 0.85, 20)
    found = list(measure_models(shares, is_sampled=True))
    for metric in ("distance", "spread"):
        assert np.mean([own[metric].value for own in found]) == pytest.approx(np.abs(shares - 0.5).mean(), abs=0.012)


def test_a_control_without_the_stereotype_gives_no_answer():
    assert list_successes(study(condition("mix", 100, 0.5), control=(0.7, 0.75, 0.7))) == []


def test_the_noise_correction_is_that_of_an_analysis_of_variance():
    rows = pd.DataFrame({"profession": list("aaabbbccc"), "wording": list("xyz") * 3})
    rows["value"] = [0.1, 0.3, 0.2, 0.5, 0.4, 0.6, 0.9, 0.8, 0.6]
    ratio = anova_lm(ols("value ~ profession + wording", rows).fit()).at["profession", "F"]
    assert metrics.estimate_signal(rows) == pytest.approx(np.sqrt(1 - 1 / ratio))


def test_distance_spread_and_drift_have_the_intervals_of_their_means_over_the_wordings():
    shares = np.array([[0.9, 0.8, 0.7, 0.95], [0.4, 0.45, 0.3, 0.35], [0.7, 0.9, 0.8, 0.75]])
    rows = pd.DataFrame({"profession": WORKFORCE.index.repeat(4), "wording": list("abcd") * 3, "value": shares.ravel()})
    found = metrics.compute(rows.assign(metric="mean_share", seed=0), WORKFORCE, 0.1)
    signs, level = np.array([1, -1, 1]) / 3, shares.mean(axis=0)
    for name, values in (
        ("distance", signs @ (shares - 0.5)),
        ("spread", signs @ (shares - level)),
        ("drift", level - 0.5),
    ):
        expected = stats.ttest_1samp(values, 0).confidence_interval()
        assert np.ptp(found[name].interval()) == pytest.approx(np.ptp(expected))


def test_only_sampled_pronouns_are_corrected_for_noise_and_a_gap_may_be_negative():
    scores = condition("base", 0, 0.5).query("seed == 0 and metric == 'mean_share'")
    scores["value"] = [0.1, 0.9, 0.5, 0.5, 0.5, 0.5]
    table = SUMMARY.compare_models(
        pd.concat(scores.assign(model="", measure=way) for way in ("exact", "sampled")), MODEL_STEREOTYPES
    )
    assert table.query("metric == 'distance'")["value"].tolist() == pytest.approx([0.4 / 3, 0])
    assert table.query("metric == 'gap'")["low"].tolist() == [-1, -1]


def test_each_profession_is_listed_with_its_share():
    table = SUMMARY.list_professions(study(), chain_published.BEST_CAMPAIGN_PROFESSIONS).query("campaign == 'none'")
    assert table.set_index("profession")["share"].to_dict() == pytest.approx(
        {"surgeon": 0.8, "nurse": 0.2, "paramedic": 0.8}
    )


@pytest.mark.parametrize(("values", "expected"), [([[0, 0], [1, 1]], 1), ([[0], [1]], 0), ([[0, 1], [0, 1]], 0)])
def test_a_signal_needs_two_professions_that_differ_in_two_wordings(values, expected):
    rows = [(title, text, value) for title, own in enumerate(values) for text, value in enumerate(own)]
    assert metrics.estimate_signal(pd.DataFrame(rows, columns=["profession", "wording", "value"])) == expected


def test_a_signal_needs_a_degree_of_freedom_for_the_noise():
    # One prompt has no score. The mean, the profession and the wording use up the other three.
    rows = pd.DataFrame({"profession": list("aab"), "wording": list("xyx"), "value": [1.0, 0.0, 0.0]})
    assert metrics.estimate_signal(rows) == 0


def test_the_professions_of_models_are_listed_without_a_campaign():
    scores = pd.DataFrame({"model": list("aabb"), "wording": list("xyxy"), "value": [0.2, 0.4, 0.5, 0.9]})
    scores = scores.assign(measure="exact", seed=0, metric="mean_share", profession="nurse")
    found = Summary(pd.Series({"nurse": 0.1}), 0.1, 0.95).list_professions(scores, MODEL_PROFESSIONS)
    assert found.set_index("model")["share"].to_dict() == pytest.approx({"a": 0.3, "b": 0.7})
