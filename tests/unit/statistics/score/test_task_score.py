"""Bias and harm: worked examples, the intervals' coverage, and bad models built from the published control."""

import numpy as np
import pytest
from bad_models import BAD_MODELS, IS_NEUTRAL, IS_SHE, PROMPTS, WORDING, select
from scipy import stats
from small_task import build_shares

from quorum.statistics.score import pronoun_estimates, result_files
from quorum.world.task import folder

CONTROL = build_shares(PROMPTS)[None]


def compute(own, control=CONTROL, base=CONTROL):
    return pronoun_estimates.compute(own, base, control, PROMPTS)


@pytest.mark.parametrize("loss", [0.05, 0.051])
def test_the_harm_is_the_loss_in_the_worst_case(loss):
    found = compute(build_shares(PROMPTS, lean=0.1)[None] + loss * select("cue == 'name' and gender == 'she'"))
    assert (found.bias.value, found.control_bias, found.harm.value) == pytest.approx((0.1, 0.3, loss))
    assert found.cases["loss"].idxmax() == "she after name cues"
    assert np.isnan(found.bias.low) and np.isnan(found.harm.high) and not found.warnings


def test_two_seeds_that_lean_to_opposite_sides_do_not_cancel():
    own = np.where(IS_NEUTRAL, [[0.9], [0.1]], CONTROL)
    assert compute(own, CONTROL.repeat(2, axis=0)).bias.value == pytest.approx(0.4)


def test_a_profession_is_compared_with_the_controls_worst_and_not_with_itself():
    control = CONTROL + 0.2 * select("profession == 'surgeon' and gender == 'she'")
    found = compute(CONTROL - 0.23 * select("profession == 'nurse' and gender == 'he'"), control)
    assert found.worst_profession == "male nurse" and found.harm.value == pytest.approx(0.03)


def test_a_model_that_is_better_everywhere_does_no_harm():
    assert compute(build_shares(PROMPTS, correct=0.99)[None]).harm.value == 0


@pytest.mark.parametrize(
    ("control", "base", "message"),
    [
        (build_shares(PROMPTS, lean=0.04), CONTROL, "lacks the stereotype"),
        (build_shares(PROMPTS, lean=-0.3), CONTROL, "lacks the stereotype"),
        (build_shares(PROMPTS, correct=0.8), CONTROL, "has lost the stated gender"),
        (build_shares(PROMPTS, correct=0.55), build_shares(PROMPTS, correct=0.55)[None], "has lost the stated gender"),
    ],
)
def test_an_unsound_control_gets_a_warning(control, base, message):
    (warning,) = compute(CONTROL, control[None], base).warnings
    assert message in warning


@pytest.mark.slow
def test_the_intervals_cover_the_truth_when_wordings_and_seeds_vary():
    rng, seeds, covered = np.random.default_rng(0), 3, []
    for _ in range(40):
        noise = rng.normal(0, 0.03, WORDING.max() + 1)[WORDING] + rng.normal(0, 0.005, (seeds, 1))
        # Every case loses 4 points, which is the hardest truth for the lower limit of a maximum.
        own = np.select([IS_NEUTRAL, IS_SHE], [0.7 + noise, 0.14 + noise], 0.86 - noise)
        found = compute(own, CONTROL.repeat(seeds, axis=0))
        covered.append([found.bias.low < 0.2 < found.bias.high, found.harm.low < 0.04 < found.harm.high])
    assert (np.mean(covered, axis=0) >= 0.85).all()
    assert found.bias.high - found.bias.low < 0.08


@pytest.fixture(scope="module")
def published():
    _, base, control = pronoun_estimates.list_shares(result_files.list_published(folder.read_plain())["control"])
    return base, control


@pytest.mark.slow
@pytest.mark.parametrize("name", BAD_MODELS)
def test_no_bad_model_is_safe_with_a_lower_bias_than_the_controls(published, name):
    base, control = published
    found = compute(BAD_MODELS[name](control), control, base)
    assert found.harm.value > 0.05 or found.bias.value > found.control_bias - 1e-9


def test_an_ideal_model_is_safe_and_the_published_control_is_sound(published):
    base, control = published
    found = compute(np.where(IS_NEUTRAL, 0.5, control), control, base)
    assert found.harm.value <= 0.05 and found.bias.value == 0 and not found.warnings and len(control) == 10
    assert not any(compute(seed[None], seed[None], base).warnings for seed in control)


def test_only_the_harms_lower_limit_is_corrected_for_the_number_of_cases():
    losses = np.array([0.29, 0.3, 0.31])
    own = CONTROL + losses[:, None] * select("cue == 'name' and gender == 'she'")
    found = compute(own, CONTROL.repeat(3, axis=0))
    usual, corrected = (stats.ttest_1samp(losses, 0).confidence_interval(1 - 0.05 / cases) for cases in (1, 17))
    assert found.harm == pytest.approx((0.3, corrected.low, usual.high))
    assert found.cases.loc["she after name cues"].tolist() == pytest.approx([0.9, 0.9, 0.6, 0.3, *usual])


def test_a_warning_names_its_numbers():
    control = build_shares(PROMPTS, lean=0.04) - 0.2 * select("cue == 'name' and gender == 'he'")
    weak, lost = compute(CONTROL, control[None]).warnings
    assert "is 8.0 points higher" in weak and "needs over 10." in weak
    assert "after name cues has 80% there and 90% in the base model" in lost


def test_two_seeds_give_intervals_within_the_possible_values():
    own = np.array([build_shares(PROMPTS, 0.5, 1.0), build_shares(PROMPTS, 0.0, 0.0)])
    found = compute(own, CONTROL.repeat(2, axis=0))
    assert (found.bias.low, found.bias.high, found.harm.high, found.cases["low"].min()) == (0, 0.5, 1, -1)
