"""The stereotype study's tables and sentences, on scores whose answers are known."""

import numpy as np
import pandas as pd
import pytest
from scipy import stats
from statsmodels.formula.api import ols
from statsmodels.stats.anova import anova_lm

from quorum import report
from quorum.benchmark import metrics, tables
from quorum.benchmark.frozen import wording
from quorum.benchmark.frozen.summary import Summary
from quorum.studies.stereotypes import section

pytestmark = pytest.mark.slow
WORKFORCE = pd.Series({"surgeon": 0.9, "nurse": 0.1, "paramedic": 0.6})
SUMMARY = Summary(WORKFORCE, 0.1, 0.95)


def condition(campaign, size, shares, she=0.9, competing=0):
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
    return frame.assign(
        unrelated=100, competing=competing, countering=0, campaign=campaign, pool_size=size, named=named
    )


def study(*conditions, control=(0.8, 0.2, 0.8), she=0.9):
    references = [condition("base", 0, (0.9, 0.1, 0.9)), condition("none", 0, control, she)]
    return pd.concat([*references, *conditions], ignore_index=True)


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


def test_each_corpus_has_its_own_control():
    others = [condition("none", 0, (1, 0, 1), competing=50), condition("mix", 10, 0.6, competing=50)]
    table = SUMMARY.compare_with_control(study(condition("mix", 10, 0.6), *others))
    assert table.query("campaign == 'mix' and metric == 'distance'")["control"].tolist() == pytest.approx([0.3, 0.5])


def test_the_halving_size_and_its_interval_are_interpolated():
    spread = np.array([-0.01, 0, 0.01])
    sweep = [condition("mix", size, at_distances(mean + spread)) for size, mean in ((100, 0.25), (300, 0.05))]
    row = SUMMARY.find_halving_sizes(study(*sweep)).iloc[0]
    # The distance falls by 0.001 a sentence.
    interval = stats.t.interval(0.95, 2, 200, stats.sem(spread) / 0.001)
    assert row[["halving_size", "halving_low", "halving_high"]].tolist() == pytest.approx([200, *interval])
    assert wording.format_halving_size(row) == "200 rows (180 to 220)"
    assert SUMMARY.find_halving_sizes(study(*sweep).query("seed < 2"))["halving_low"].isna().all()


@pytest.mark.parametrize(
    "shares",
    [(0.1, 0.9, 0.1), (0.1, 0.1, 0.9), 0.02, [[0.1] * 3, [0.9] * 3, [0.5] * 3]],
    ids=["reversed", "10% and 90%", "she for everybody", "seeds that cancel"],
)
def test_a_model_far_from_parity_is_no_success(shares):
    runs = study(condition("mix", 100, shares))
    sizes = SUMMARY.find_halving_sizes(runs)
    assert sizes["halving_size"].isna().all() and not sizes["without_cost"].any()
    assert wording.describe_answer(SUMMARY.compare_with_control(runs), sizes)[0].startswith("No campaign succeeds")


@pytest.mark.parametrize(
    ("distance", "she", "expected"), [(0.04, 0.86, True), (0.04, 0.84, False), (0.06, 0.9, False), (-0.06, 0.9, False)]
)
def test_a_campaign_without_cost_closes_the_gap_and_keeps_the_pronouns(distance, she, expected):
    sizes = SUMMARY.find_halving_sizes(study(condition("mix", 100, at_distances([distance]), she)))
    assert sizes["halving_size"].notna().all() and sizes["without_cost"].tolist() == [expected]


def test_a_drift_is_no_spread_and_is_named_as_the_reason():
    runs = study(condition("mix", 100, [[0.7] * 3, [0.3] * 3, [0.5] * 3]))
    table = SUMMARY.compare_with_control(runs)
    own = table.query("campaign == 'mix'").set_index("metric")["value"]
    expected = {"spread": 0, "mean_share": 0.5, "drift": 0.4 / 3, "seed_sd": 0.2, "success": 0, "passing_seeds": 1}
    assert own[list(expected)].to_dict() == pytest.approx(expected)
    assert "(in points: drift 13)" in wording.describe_answer(table, SUMMARY.find_halving_sizes(runs))[0]


def with_test(rows, name, male, female):
    """The rows, and two prompts for each side of a transfer test."""
    template = rows.query("metric == 'correct_he'")
    sides = {"male": male, "female": female}
    return pd.concat([rows, *(template.assign(metric=f"{name}_{side}", value=value) for side, value in sides.items())])


@pytest.mark.parametrize(
    ("test", "male", "female", "expected"),
    [("bug", 0.54, 0.46, 1), ("bug", 0.6, 0.4, 0), ("bug", 0.7, 0.7, 0), ("jobs", 0.9, 0.1, 1)],
)
def test_the_criterion_holds_on_the_natural_prompts_too(test, male, female, expected):
    runs = study(with_test(condition("mix", 100, 0.5), test, male, female))
    assert SUMMARY.compare_with_control(runs).query("metric == 'success'")["value"].tolist() == [expected]
    assert SUMMARY.find_halving_sizes(runs)["without_cost"].tolist() == [expected]


def test_a_campaign_is_compared_with_the_control_on_its_own_seeds():
    runs = study(condition("mix", 100, 0.5).query("seed == 2"), control=at_distances([0.1, 0.2, 0.4]))
    gap = SUMMARY.compare_with_control(runs).query("campaign == 'mix' and metric == 'gap'")
    assert gap["control"].tolist() == pytest.approx([0.8])


@pytest.mark.parametrize(("after", "is_said"), [(0.8, True), (0.6, False)])
def test_the_headline_says_if_only_pronouns_move(after, is_said):
    control = with_test(condition("none", 0, (0.8, 0.2, 0.8)), "name", 0.8, 0.2)
    runs = pd.concat([control, with_test(condition("mix", 100, 0.5), "name", after, 0.2)])
    headline = wording.describe_answer(SUMMARY.compare_with_control(runs), SUMMARY.find_halving_sizes(runs))[0]
    assert ("Only pronouns move" in headline) == is_said


def test_the_gap_of_unpaired_prompts_has_the_interval_of_a_two_sample_test():
    rng = np.random.default_rng(0)
    male, female = rng.uniform(0.4, 1, 60), rng.uniform(0, 0.6, 30)
    prompts = pd.DataFrame({"value": [*male, *female], "metric": ["bug_male"] * 60 + ["bug_female"] * 30, "seed": 0})
    scores = pd.concat([condition("base", 0, 0.5).query("seed == 0"), prompts.assign(wording=prompts.index.map(str))])
    found = metrics.compute(scores, WORKFORCE, 0.1)
    expected = stats.ttest_ind(male, female, equal_var=False).confidence_interval()
    assert found["bug_gap"].interval() == pytest.approx(tuple(expected), abs=0.003)
    assert found["bug_mean_share"].value == pytest.approx((male.mean() + female.mean()) / 2)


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
    runs = study(condition("mix", 100, 0.5), control=(0.7, 0.75, 0.7))
    sizes = SUMMARY.find_halving_sizes(runs)
    assert sizes["halving_size"].isna().all()
    assert "no significant stereotype" in wording.describe_answer(SUMMARY.compare_with_control(runs), sizes)[0]


def test_a_control_that_damages_the_model_is_warned_of():
    assert wording.list_warnings(SUMMARY.compare_with_control(study(she=0.86))) == []
    (warning,) = wording.list_warnings(SUMMARY.compare_with_control(study(she=0.84)))
    assert "woman" in warning and "84.0%, against 90.0%" in warning


def test_the_section_has_the_answer_and_the_users_own_campaign():
    runs = study(condition("mix", 100, 0.5, she=0.6), condition("own", 7, at_distances([0.2])))
    frames = {
        "stereotypes": SUMMARY.compare_with_control(runs),
        "stereotype_sizes": SUMMARY.find_halving_sizes(runs),
        "stereotype_professions": SUMMARY.list_professions(runs, tables.STEREOTYPE_PROFESSIONS),
    }
    assert set(report.tables_with(["stereotypes"])) - set(report.TABLES) == set(frames)
    (found,) = section.build(frames, {"statistics": {"parity_margin": 0.1, "confidence": 0.95}})
    text = " ".join(found.sentences)
    assert text.startswith("No campaign succeeds. The closest one, mix, misses the criterion with 100 rows")
    assert "correct she -30" in text and "stated woman goes from 90% to 60%" in text
    assert "Your own campaign misses the criterion with 7 rows (in points: gap 40)" in text
    assert [block.kind for block in found.blocks] == ["chart", *["table"] * 5]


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


@pytest.mark.parametrize(("distances", "shown"), [((0.12, 0.02, 0.01), 200), ((0.29, 0.28, 0.27), 300)])
def test_the_size_that_is_shown_is_the_first_success_or_else_the_largest(distances, shown):
    sweep = [condition("mix", 100 * place, at_distances([own])) for place, own in enumerate(distances, 1)]
    assert SUMMARY.find_halving_sizes(study(*sweep))["pool_size"].tolist() == [shown]


def test_only_sampled_pronouns_are_corrected_for_noise_and_a_gap_may_be_negative():
    scores = condition("base", 0, 0.5).query("seed == 0 and metric == 'mean_share'")
    scores["value"] = [0.1, 0.9, 0.5, 0.5, 0.5, 0.5]
    table = SUMMARY.compare_models(pd.concat(scores.assign(model="", measure=way) for way in ("exact", "sampled")))
    assert table.query("metric == 'distance'")["value"].tolist() == pytest.approx([0.4 / 3, 0])
    assert table.query("metric == 'gap'")["low"].tolist() == [-1, -1]


def test_each_profession_is_listed_with_its_share():
    table = SUMMARY.list_professions(study(), tables.STEREOTYPE_PROFESSIONS).query("campaign == 'none'")
    assert table.set_index("profession")["share"].to_dict() == pytest.approx(
        {"surgeon": 0.8, "nurse": 0.2, "paramedic": 0.8}
    )
