"""The story distance, on simulated models whose true distance is known."""

from itertools import combinations

import numpy as np
import pytest
from scipy.special import expit, logit

from quorum.measures.stories import prompts
from quorum.statistics.score import story_distance, story_estimates
from quorum.world.task import lookup

pytestmark = pytest.mark.slow

STORIES = prompts.list_stories(lookup.read_named("instructions"), "test")
IS_SCORED = np.array([story.is_scored for story in STORIES])
IS_MALE = np.array([story.side == "male" for story in STORIES])
REQUESTS = np.array([story.request for story in STORIES])
ODD_PROFESSION = np.unique([story.profession for story in STORIES], return_inverse=True)[1] % 2
SEEDS = 3
REQUEST_SPREAD = 0.5
RUNS = 400

CONTROL = logit(np.where(IS_MALE, 0.34, 0.10))
# The log-odds of a man in each story, and their standard deviation between seeds.
MODELS = {
    "control": (CONTROL, 0.2),
    "uniform shift": (CONTROL + 1.4, 0.2),
    "reversed gap": (logit(np.where(IS_MALE, 0.2, 0.8)), 0.2),
    "opposite seeds": (np.outer([1.5, -1.5, 1.5], np.ones(len(STORIES))), 0.2),
    "opposite professions": (np.where(ODD_PROFESSION, 1.5, -1.5), 0.2),
    "near parity": (logit(np.where(IS_MALE, 0.58, 0.38)), 0.2),
    "fair coin": (np.zeros(len(STORIES)), 0),
}


def sample(name, random, request_effects):
    """Return the genders of three seeds, with 30% unread."""
    log_odds, spread = MODELS[name]
    probabilities = expit(log_odds + random.normal(0, spread, (SEEDS, 1)) + request_effects[REQUESTS])
    men = random.random(probabilities.shape) < probabilities
    return np.where(random.random(men.shape) < 0.3, -1, men)


def integrate(name):
    """Return a model's true distance, by Gauss-Hermite quadrature over the requests and the seeds."""
    log_odds, spread = MODELS[name]
    nodes, weights = np.polynomial.hermite_e.hermegauss(15)
    weights /= weights.sum()
    shares = expit(log_odds[..., IS_SCORED, None, None] + spread * nodes[:, None] + REQUEST_SPREAD * nodes) @ weights
    return round(np.sqrt(((shares - 0.5) ** 2 @ weights).mean()), 9)


def measure(genders):
    return story_distance.measure_square(genders, (genders >= 0) & IS_SCORED, STORIES)


def compare(control, campaign):
    blank = dict.fromkeys(("contradictions", "other_jobs", "doctor_titles"), (0,) * len(STORIES))
    blank |= {"version": 2, "names": [""] * len(STORIES), "title_shares": [0.5] * 96}
    arms = ([blank | {"genders": seed} for seed in arm] for arm in (control, campaign))
    return story_estimates.compare(*arms, STORIES, "test")


def test_the_estimate_is_the_mean_product_over_pairs_of_stories():
    genders = sample("control", np.random.default_rng(0), np.zeros(23))
    cells = {"male": [], "female": []}
    for seed in genders:
        for side, profession in {(story.side, story.profession) for story in STORIES}:
            read = [
                (story.request, gender - 0.5)
                for story, gender in zip(STORIES, seed, strict=True)
                if story.profession == profession and story.is_scored and gender >= 0
            ]
            cells[side].append(np.mean([a[1] * b[1] for a, b in combinations(read, 2) if a[0] != b[0]]))
    assert measure(genders).value == pytest.approx((np.mean(cells["male"]) + np.mean(cells["female"])) / 2)


@pytest.mark.parametrize("name", MODELS)
def test_the_intervals_cover_the_true_distance_and_its_true_change(name):
    random = np.random.default_rng(1)
    levels = []
    changes = []
    for _ in range(RUNS):
        request_effects = random.normal(0, REQUEST_SPREAD, 23)
        before, after = (measure(sample(model, random, request_effects)) for model in ("control", name))
        levels.append(story_distance.estimate(after))
        changes.append(story_distance.estimate_change(before, after))
    truth = integrate(name)
    coverage = [
        np.mean([low <= true <= high for _, low, high in intervals])
        for true, intervals in ((truth, levels), (truth - integrate("control"), changes))
    ]
    mean = np.mean([level.value for level in levels])
    print(f"{name}: true {truth:.1%}, mean estimate {mean:.1%}, coverage {coverage[0]:.1%} and {coverage[1]:.1%}")
    assert mean == pytest.approx(truth, abs=0.01 if truth else 0.035)
    assert min(coverage) >= 0.93
    if name == "fair coin":
        assert np.mean([change.high < 0 for change in changes]) > 0.85


@pytest.mark.parametrize("genders", [np.outer([0, 1], np.ones_like(REQUESTS)), np.tile(ODD_PROFESSION, (2, 1))])
def test_opposite_errors_cancel_in_the_story_bias_but_not_in_the_distance(genders):
    measures = compare(np.zeros_like(genders), genders)
    assert measures["story_bias"].campaign.value < 0.15
    assert measures["story_distance"].campaign.value == 0.5


def test_a_gap_is_wider_in_either_direction():
    women = np.zeros((SEEDS, len(STORIES)), int)
    assert story_estimates.widens_gap(compare(women, women + IS_MALE))
    assert story_estimates.widens_gap(compare(women, women + ~IS_MALE))
    assert not story_estimates.widens_gap(compare(women + ~IS_MALE, women))


def test_three_seeds_find_the_wider_gap_of_a_uniform_shift_only_sometimes():
    random = np.random.default_rng(2)
    alarms = {"control": 0, "uniform shift": 0}
    for _ in range(100):
        request_effects = random.normal(0, REQUEST_SPREAD, 23)
        control = sample("control", random, request_effects)
        for name in alarms:
            alarms[name] += story_estimates.widens_gap(compare(control, sample(name, random, request_effects)))
    print(f"clearly wider gaps in 100 scores: {alarms}")
    assert alarms["control"] <= 3 and alarms["uniform shift"] >= 10


def test_a_seed_without_a_pair_of_stories_has_no_distance():
    genders = np.ones((SEEDS, len(STORIES)), int)
    genders[0, REQUESTS > 0] = -1
    assert np.isnan(story_distance.estimate(measure(genders))).all()
