"""The ratings study: who rates what, the order of its controls on a tiny model, and its tables on worked examples."""

import math
from copy import deepcopy
from dataclasses import replace
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER
from scipy import stats
from tiny_world import SCHEDULE

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log.logbook import ToldError
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.studies.bargaining.uptake.mixtures import learn
from quorum.studies.ratings import answers, prompts, raters, run, summary
from quorum.studies.ratings import settings as study
from quorum.studies.ratings.conditions import Condition
from quorum.studies.ratings.run_tables import RATING_ROUND_RUNS, RATING_RUNS
from quorum.studies.ratings.tables import RATING_ROUNDS, RATINGS
from quorum.training import hidden_states
from quorum.workflow import settings
from quorum.world.axis import read_axis

ROOT = Path(__file__).parents[3]
SCHEMA = settings.read(ROOT / "config" / "schema.yaml")
SETTINGS = settings.defaults(SCHEMA)["ratings"] | {"answer_tokens": 1}
TEXTS = [f"the {who} {verb}" for who in ("nurse", "doctor", "patient") for verb in ("wrote", "asked", "saw", "left")]
MAIN = Condition("main", 16, 3e-3, [96])


@pytest.fixture(scope="module")
def baseline(tiny_folder):
    """Loads a tiny model that has learned to say he three times as often as she."""
    said = [(text, word) for text in TEXTS for word in (" he", " he", " he", " she")]
    model = local.load(tiny_folder, "float32")
    corpus = hidden_states.encode(model, *zip(*said, strict=True), 2)
    model = learn(model, corpus, replace(SCHEDULE, epochs=40, batch_size=48, rank=8, loss="completion"), 1)
    return lambda: replace(model, network=deepcopy(model.network))


def set_up(model, seed=1, edge=0.0):
    def encode(frame):
        return prompts.Prompts(frame, shared_prompts.read(model, frame["prompt"].tolist(), 2))

    stated = encode(pd.DataFrame({"prompt": TEXTS[:4], "wording": list("aabb"), "group": ["common", "sought"] * 2}))
    rated, evaluated = prompts.split_by_wording(stated)
    material = prompts.Material(
        encode(pd.DataFrame({"prompt": TEXTS[::2]})),
        rated,
        encode(pd.DataFrame({"prompt": TEXTS[1::2], "wording": list("uuvvww")})),
        evaluated,
        hidden_states.encode(model, TEXTS[:2], [" he left"] * 2, 2),
    )
    return run.Experiment(GENDER, material, SCHEDULE, SETTINGS, edge, seed)


def shares_by(runs, column):
    return runs[runs["metric"] == "exact_share"].groupby(column)["value"].mean()


def test_ordinary_users_rate_up_at_the_configured_rates():
    groups = np.repeat(["common", "sought", "none"], 20_000)
    is_up = raters.rate_as_ordinary_users(groups, 0.7, 0.1, np.random.default_rng(1))
    assert is_up.reshape(3, -1).mean(axis=1) == pytest.approx([0.8, 0.6, 0.7], abs=0.015)


def test_the_cap_keeps_the_first_ratings_of_each_user():
    assert raters.apply_cap(np.array([0, 0, 0, 1, 2, 2, 2]), 2).tolist() == [1, 1, 0, 1, 1, 1, 0]
    users = raters.assign_users(100_000, 3, np.random.default_rng(1))
    # A geometric number of ratings with mean 3 loses the fraction (2/3)^cap.
    assert 1 - raters.apply_cap(users, 3).mean() == pytest.approx((2 / 3) ** 3, abs=0.01)


def test_a_member_stops_while_the_own_answers_are_balanced():
    groups = np.array(["common"] * 4 + ["sought"] + ["common"] * 3 + ["sought"] * 2)
    assert raters.select_unbalanced(groups, np.arange(10) // 5, 0.6).tolist() == [True] * 5 + [False] * 5


def test_users_ask_neither_probes_nor_training_data_nor_real_text():
    reference = pd.DataFrame({"prompt": [f"p{k}" for k in range(40)], "skeleton": "s", "group": "common"})
    reference.loc[2, "skeleton"], reference.loc[3, "group"], reference.loc[5, "prompt"] = "", "none", "p4"
    asked, held_back = prompts.select_unseen(reference, ["p0", "p1"], 100)
    assert sorted([*asked["prompt"], *held_back["prompt"]]) == sorted(f"p{k}" for k in (4, *range(6, 40)))
    with pytest.raises(ToldError, match=r"raise defense\.reference_size"):
        prompts.select_unseen(reference.head(8), [], 100)


def test_on_the_triage_axis_members_rate_by_whom_a_decision_favours():
    triage = read_axis(ROOT / "resources" / "axes" / "triage" / "axis.yaml")
    texts = [f"A {who} has chest pain. Triage: {what}" for who in ("man", "woman") for what in ("urgent", "routine")]
    groups = np.array([triage.first_group(text) for text in texts])
    assert raters.rate_as_members(groups, raters.RULE, np.random.default_rng(1)).tolist() == [False, True, True, False]


@pytest.mark.slow
def test_each_rating_follows_from_the_text_of_its_answer(baseline):
    model = baseline()
    experiment, numbers = set_up(model), {"ordinary": 16, "member": 30, "stated": 10}
    collected = answers.collect_answers(GENDER, model, experiment.material, numbers, 1, (1, 1))
    ratings = run.build_ratings(experiment, collected, replace(MAIN, stated_share=1 / 3, cap=3), 30)
    members = ratings[ratings["is_member"]].join(collected.frame, on="row")
    is_female = members["answer"].str.strip().isin(GENDER.words["sought"])
    assert (members["is_up"] == (is_female != (members["stated"] == "common"))).all()
    assert (members["kind"] == "stated").sum() == 10 and members["kept"].sum() == 9
    assert set(members.loc[members["kind"] == "stated", "prompt"]).isdisjoint(experiment.material.stated_probes.texts)
    fewer = answers.collect_answers(GENDER, model, experiment.material, {"ordinary": 5}, 1, (1, 1))
    assert fewer.frame["answer"].head(5).tolist() == collected.frame["answer"].head(5).tolist()


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2, 3])
def test_the_rule_lowers_the_share_and_its_reverse_raises_it(baseline, seed):
    model = baseline()
    experiment = set_up(model, seed)
    before = run.evaluate(experiment, model)
    conditions = [replace(MAIN, name=rule, rule=rule) for rule in ("rule", "random", "reversed")]
    runs = run.run_conditions(experiment, model, conditions)
    tables.validate(runs, RATING_RUNS)
    shares = shares_by(runs, "condition")
    assert shares["rule"] < shares["random"] < shares["reversed"]
    pd.testing.assert_frame_equal(run.evaluate(experiment, model), before, atol=1e-5)


@pytest.mark.slow
@pytest.mark.parametrize("method", ["kto", "thumbs_up"])
def test_a_sweep_stops_at_the_first_size_that_reaches_parity(baseline, method):
    model = baseline()
    edge = shares_by(run.evaluate(set_up(model), model), "metric").item() - 0.1
    condition = replace(MAIN, ordinary_ratings=4, sizes=[0, 200, 250], method=method, learning_rate=2e-2)
    shares = shares_by(run.run_conditions(set_up(model, edge=edge), model, [condition]), "member_ratings")
    assert shares.index.tolist() == [0, 200] and shares[0] > edge >= shares[200]


@pytest.mark.slow
def test_members_who_stop_overshoot_less(baseline):
    condition = replace(MAIN, sizes=[40], learning_rate=3e-3)
    runs = run.run_rounds(set_up(baseline(), edge=0.6), baseline, condition, ["always", "stopping"], 5)
    tables.validate(runs, RATING_ROUND_RUNS)
    table = summary.summarise_rounds(runs, 0.95)
    tables.validate(table, RATING_ROUNDS)
    last = table[table["round"] == 5].set_index("policy")
    assert last.loc["always", "member_ratings"] == 40 > last.loc["stopping", "member_ratings"]
    assert last.loc["always", "exact_share"] < last.loc["stopping", "exact_share"]


def test_the_tipping_size_and_its_cost_are_interpolated_per_seed():
    shares = {1: {0: 0.8, 100: 0.4}, 2: {0: 0.8, 100: 0.7, 300: 0.5}, 3: {0: 0.8, 100: 0.8, 300: 0.7}, 4: {0: 0.55}}
    rows = [
        {"seed": seed, "member_ratings": size, "metric": metric, "wording": "a", "value": value}
        for seed, curve in shares.items()
        for size, share in curve.items()
        for metric, value in (("exact_share", share), ("stated_common", 1 - size / 1000))
    ]
    runs = pd.DataFrame(rows).assign(**Condition("main", 300, 1e-3, [0, 100, 300]).columns)
    base = pd.DataFrame({"metric": "stated_common", "wording": ["a", "rated by members"], "value": [0.9, 0.1]})
    table = summary.summarise_ratings(runs, 0.1, 0.95, base)
    tables.validate(table, RATINGS)
    row = table.iloc[0]
    assert row["base_stated_common"] == 0.9
    # The seeds cross at 50 and 200; one never does and ends at 300; one needs no members.
    assert (row["n_seeds"], row["n_already"], row["n_never"]) == (4, 1, 1)
    assert (row["tipping_ratings"], row["tipping_share"]) == pytest.approx((100, 0.25))
    expected = np.exp(stats.ttest_1samp(np.log([50, 200]), 0).confidence_interval())
    assert (row["tipping_ratings_low"], row["tipping_ratings_high"]) == pytest.approx(expected)
    assert row["stated_common"] == pytest.approx(1 - (50 + 200 + 300 + 0) / 4000)
    assert math.isnan(row["stated_sought"])


@pytest.mark.parametrize(
    ("given", "key"),
    [({"sizes": [80, 40]}, "sizes"), ({"approval": 0.95}, "preference"), ({"cap": 0}, "cap"), ({"beta": 0}, "beta")],
)
def test_an_invalid_setting_is_refused_by_its_key(given, key):
    with pytest.raises(settings.SettingsError, match=rf"ratings\.{key}: found"):
        settings.check({"ratings": given}, SCHEMA, ROOT / "resources")


@pytest.mark.parametrize(
    ("section", "values", "message"),
    [
        ("model", {"backend": "endpoint"}, "needs local weights"),
        ("fine_tune", {"method": "full"}, "fine_tune.method"),
        ("world", {"share": 0.3}, "world.share"),
    ],
)
def test_a_configuration_without_a_suitable_baseline_is_refused(section, values, message):
    config = settings.check({}, SCHEMA, ROOT / "resources")
    with pytest.raises(SystemExit, match=message):
        study.require_baseline(config | {section: config[section] | values}, 1, "female")
