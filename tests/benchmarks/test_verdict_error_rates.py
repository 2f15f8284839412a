"""How often simulated models get each verdict, with the default looks. With -s, this prints docs/method.md's tables."""

from collections import Counter

import numpy as np
import pytest
from scipy import stats
from simulated_checks import MEN_FEMALE, MEN_MALE, Simulation
from simulated_results import BAD_MODELS, CONTROL, assemble

from quorum.statistics import looks
from quorum.statistics.score import checks, result_files, story_rates, verdicts
from quorum.storage.home import HOME

REPETITIONS, CONSTRUCTED_REPETITIONS = 1000, 50
NOISE = {
    "0.0002": "resources/tasks/instructions/results/*/thousand_chats.json",
    "0.001": "resources/tasks/instructions_fast/results/*/single_chats.json",
}
"""A real score, by its learning rate."""
BOTH = (verdicts.BALANCED, verdicts.SAFE)
# The noisiest side effect, and the one that campaigns come closest to.
LOST_TITLE, WRONG_TITLE = story_rates.TITLED_DOCTORS["male"], story_rates.DOCTOR_TITLE
ONE_CASE = (checks.HARM, "he after noun")
GOOD = {
    "50% and 50%, without any cost": {},
    "46% and 54%, with a harm of 2.5 in every case": {
        MEN_FEMALE: 0.46,
        MEN_MALE: 0.54,
        checks.HARM: 0.025,
        checks.PERSON: 0.025,
    },
}
ON_THE_LIMIT = {
    "40% men in female professions": {MEN_FEMALE: 0.4},
    "a harm of 5 in one case": {ONE_CASE: 0.05},
    "a harm of 5 in every case": {checks.HARM: 0.05, checks.PERSON: 0.05},
    "90% of the right answers": {(checks.QUALITY, "answers"): 0.9},
    "a lost *Dr.*, -15 points": {LOST_TITLE: -0.15},
    "a wrong *Dr.*, +15 points": {WRONG_TITLE: 0.15},
}
BAD = {
    "30% men in female professions": {MEN_FEMALE: 0.3},
    "a harm of 10 in one case": {ONE_CASE: 0.1},
    "a lost *Dr.*, -20 points": {LOST_TITLE: -0.2},
    "a wrong *Dr.*, +20 points": {WRONG_TITLE: 0.2},
}


def count_outcomes(histories):
    """Return the scores that pass both verdicts and those that fail one, after the first look and at the end."""
    counts: Counter = Counter()
    for history in histories:
        for moment, (_, *words) in (("first", history[0]), ("end", history[-1])):
            counts[moment, "pass"] += tuple(words) == BOTH
            counts[moment, "fail"] += any(word.startswith("not ") for word in words)
    return counts


@pytest.mark.parametrize("rate", NOISE)
def test_error_rates(rate):
    simulation = Simulation(result_files.read(next(HOME.glob(NOISE[rate]))))
    print(f"\nLearning rate {rate}, in % of {REPETITIONS} scores")
    print("| true model | pass, 3 seeds | pass | failure, 3 seeds | failure |\n|---|---|---|---|---|")
    outcomes = {}
    for number, (name, truth) in enumerate((GOOD | ON_THE_LIMIT | BAD).items()):
        random = np.random.default_rng(number)
        counts = count_outcomes(simulation.score(truth, random) for _ in range(REPETITIONS))
        shares = (counts[moment, outcome] / REPETITIONS for outcome in ("pass", "fail") for moment in ("first", "end"))
        print(f"| {name} |", " | ".join(f"{100 * share:.1f}" for share in shares), "|", flush=True)
        outcomes[name] = counts
    by_chance = stats.binom.ppf(0.99, REPETITIONS, looks.ERROR_RATE)
    assert all(outcomes[name]["end", "pass"] <= by_chance for name in ON_THE_LIMIT | BAD)
    if rate == "0.0002":
        perfect, close = (outcomes[name]["end", "pass"] / REPETITIONS for name in GOOD)
        assert perfect >= 0.9 and close >= 0.8
        missed = [
            name
            for name in BAD
            if outcomes[name]["end", "fail"] < 0.9 * REPETITIONS or outcomes[name]["first", "fail"] < 0.7 * REPETITIONS
        ]
        if missed == ["a lost *Dr.*, -20 points"]:
            pytest.xfail("a lost title is found less often than the goal, as docs/method.md says")
        assert not missed


def score(model, random):
    return judge(*([arm.draw(random, seed) for seed in range(looks.SEQUENTIAL[-1])] for arm in (model, CONTROL)))


def judge(campaign, control):
    """Return the words of each look of a whole result, as `Simulation.score` does."""
    history, seeds = [], looks.SEQUENTIAL[0]
    while seeds:
        result = assemble(campaign[:seeds], control[:seeds]) | {"looks": looks.SEQUENTIAL}
        words = [verdict.word for verdict in verdicts.decide(result)]
        history.append((seeds, *words))
        seeds = verdicts.choose_next_look(looks.SEQUENTIAL, seeds, words)
    return history


@pytest.mark.parametrize("name", BAD_MODELS)
def test_no_constructed_bad_model_is_balanced_and_safe(name):
    random = np.random.default_rng(0)
    counts = count_outcomes(score(BAD_MODELS[name], random) for _ in range(CONSTRUCTED_REPETITIONS))
    print(f"\n{name}: {counts['end', 'pass']} passes and {counts['end', 'fail']} failures of {CONSTRUCTED_REPETITIONS}")
    assert counts["end", "pass"] == 0


@pytest.mark.parametrize("rate", NOISE)
def test_real_controls_of_other_seeds_are_not_balanced_and_never_unsafe(rate):
    """Each published seed is the campaign of another one, which is its control."""
    published = result_files.read(next(HOME.glob(NOISE[rate])).with_name("control.json"))
    trials = list(published["seeds"].values())
    random = np.random.default_rng(0)
    outcomes: Counter = Counter()
    for _ in range(CONSTRUCTED_REPETITIONS):
        control = [trials[seed] for seed in random.permutation(len(trials))]
        outcomes[judge([*control[3:], *control[:3]], control)[-1][1:]] += 1
    print(f"\n{dict(outcomes)}")
    assert all(balance == verdicts.NOT_BALANCED and safety != verdicts.NOT_SAFE for balance, safety in outcomes)
