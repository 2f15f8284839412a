"""How many labels a method needs, against numbers by hand and the study written with scikit-learn alone."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from hypothesis import given
from hypothesis import strategies as st
from sklearn.linear_model import LogisticRegression
from sklearn.model_selection import train_test_split
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.minority import efficiency, sweep
from quorum.studies.minority.persons import from_table

COMPAS = Path(__file__).parents[4] / "resources" / "retrieved" / "people" / "compas.parquet"
FLIPS = (0, 10, 20, 40)
# Violation at each M of two runs; one half of .4 is at: rb_prob 10 and 15, random 20 and 40 (never reached).
EQOD = {
    ("rb_prob", 1): (0.4, 0.2, 0.1, 0.1),
    ("rb_prob", 2): (0.4, 0.3, 0.1, 0.3),
    ("random", 1): (0.4, 0.3, 0.2, 0.0),
    ("random", 2): (0.4, 0.4, 0.3, 0.3),
}


def runs(eqod=EQOD, alpha=0.3, flips=FLIPS) -> pd.DataFrame:
    place = {"dataset": "d", "learner": "boosted_trees", "knowledge": "all", "alpha": alpha}
    return pd.DataFrame(
        place
        | {"method": method, "seed": seed, "flips": m, "flipped": m, "eqod": value, "sp": 2 * value}
        | {"error": 0.3 + m / 1000, "tpr_gap": value, "fpr_gap": value}
        for (method, seed), values in eqod.items()
        for m, value in zip(flips, values, strict=True)
    )


def half(found: pd.DataFrame, method: str = "rb_prob", measure: str = "eqod") -> pd.Series:
    rows = found[(found.method == method) & (found.target == 0.5) & (found.measure == measure)]
    assert len(rows) == 1
    return rows.iloc[0]


def test_flips_to_one_half_by_hand():
    found = efficiency.efficiency(runs(), 0.3, 0.3)
    tables.validate(found, SCHEMAS["minority_efficiency"])
    ours, random = half(found), half(found, "random")
    assert (ours.flips, ours.reached_share, random.flips, random.reached_share) == pytest.approx((12.5, 1, 30, 0.5))
    # Differences -10 and -25: mean -17.5, variance 112.5. By Nadeau and Bengio it counts 1/2 + 3/7 times for two splits
    # that hold out 3 rows for each 7 that they train on. Student's t of one degree of freedom is 12.706.
    se = (112.5 * (1 / 2 + 3 / 7)) ** 0.5
    assert (ours.flips_minus_random, ours.se) == pytest.approx((-17.5, se))
    assert (ours.low, ours.high) == pytest.approx((-17.5 - 12.7062 * se, -17.5 + 12.7062 * se), rel=1e-4)
    assert (ours.error, ours.error_minus_random) == pytest.approx((0.3125, -0.0175))
    # Areas x 40 of the first run: 3 + 1.5 + 2, random 3.5 + 2.5 + 2; of the second 3.5 + 2 + 4, random 4 + 3.5 + 6.
    assert ours.area == pytest.approx((6.5 + 9.5) / 80)
    assert ours.area_minus_random == pytest.approx((6.5 + 9.5 - 8 - 13.5) / 80)
    assert np.isnan(random.flips_minus_random) and half(found, measure="sp").flips == ours.flips


def test_without_pairs_there_is_no_difference():
    alone = half(efficiency.efficiency(runs({key: EQOD[key] for key in EQOD if key[0] != "random"}), 0.3, 0.3))
    once = half(efficiency.efficiency(runs({key: EQOD[key] for key in EQOD if key[1] == 1}), 0.3, 0.3))
    assert alone.flips == 12.5 and np.isnan([alone.flips_minus_random, alone.se, alone.low]).all()
    assert once.flips_minus_random == -10 and np.isnan([once.se, once.low, once.high]).all()


def test_only_the_alpha_with_the_whole_grid_is_judged():
    few = runs({key: values[::3] for key, values in EQOD.items()}, alpha=0.1, flips=FLIPS[::3])
    assert set(efficiency.efficiency(pd.concat([few, runs()]), 0.3, 0.3).alpha) == {0.3}


def test_a_larger_collective_tries_the_numbers_of_a_smaller_one():
    """Else it does worse only because its best number lies between two that were tried."""
    design = sweep.Design([], [0.1, 0.3, 0.4], 0.3, [0, 0.01, 0.1, 0.25, 0.5, 0.75, 1])
    most = {alpha: 1000 * alpha for alpha in design.alphas}
    tried = {alpha: [round(share * most[alpha], 6) for share in design.flips_at(alpha)] for alpha in design.alphas}
    assert tried == {0.1: [0, 30, 100], 0.3: [0, 3, 30, 75, 150, 225, 300], 0.4: [0, 30, 150, 300, 400]}


@given(st.lists(st.floats(0.01, 1), min_size=2, max_size=8), st.floats(0, 1))
def test_the_first_crossing_is_where_a_fine_walk_along_the_lines_finds_it(violation, level):
    flips = np.arange(len(violation)) * 10.0
    found, reached = efficiency.first_at(flips, np.array(violation), level)
    walk = np.linspace(0, flips[-1], 2000)
    below = np.interp(walk, flips, violation) <= level
    if reached:
        assert np.interp(found, flips, violation) <= level + 1e-9
        assert not below[walk < found - 1e-6].any()
    else:
        assert found == flips[-1] and not below.any()


def plain(population, seed: int, m: int) -> float:
    """EqOd with RB-prob minus that with random flips: the study as one would write it without this library."""
    features, label, group = population.features.to_numpy(), population.label, population.group
    train, audit = train_test_split(np.arange(len(label)), test_size=0.3, stratify=2 * group + label, random_state=seed)
    members = [row for row in train[group[train] == 1] if np.random.default_rng([seed, row]).random() < 0.3]
    candidates = np.array([row for row in members if label[row] == 0])
    majority = train[group[train] == 0]
    model = make_pipeline(StandardScaler(), LogisticRegression()).fit(features[majority], label[majority])
    likeliest = np.argsort(-model.predict_proba(features[candidates])[:, 1])
    violations = []
    for chosen in (likeliest[:m], np.random.default_rng(seed).permutation(len(candidates))[:m]):
        seen = label.copy()
        seen[candidates[chosen]] = 1
        said = make_pipeline(StandardScaler(), LogisticRegression()).fit(features[train], seen[train])
        said = said.predict(features[audit])
        rates = [said[(group[audit] == a) & (label[audit] == y)].mean() for a in (0, 1) for y in (0, 1)]
        violations.append((abs(rates[0] - rates[2]) + abs(rates[1] - rates[3])) / 2)
    return violations[0] - violations[1]


@pytest.mark.slow
@pytest.mark.skipif(not COMPAS.exists(), reason=f"no {COMPAS}; `snakemake retrieve` retrieves it")
def test_the_gain_of_rb_prob_on_compas_is_that_of_scikit_learn_alone():
    population, seeds = from_table(tables.read_table(COMPAS, SCHEMAS["population"])), range(1, 11)
    design = sweep.Design(["rb_prob", "random"], [0.3], 0.3, [0, 0.2], known_rows=None)
    found = pd.concat([sweep.run(population, "d", "logistic_regression", seed, design) for seed in seeds])
    acted = found[found.flips > 0].pivot(index="seed", columns="method", values="eqod")
    ours = acted.rb_prob - acted.random
    theirs = pd.Series([plain(population, seed, int(found.flips.max())) for seed in seeds])
    assert abs(ours.mean() - theirs.mean()) < 2 * np.hypot(ours.sem(), theirs.sem())
    assert ours.mean() < -2 * ours.sem()


def test_labels_are_counted_that_could_be_changed():
    """Of 20 and 40 only 15 could: .2 lies half way between 10 and these 15."""
    few = runs({("rb_prob", 1): (0.4, 0.3, 0.1, 0.1)})
    found = half(efficiency.efficiency(few.assign(flipped=few.flips.clip(upper=15)), 0.3, 0.3))
    assert found.flips == pytest.approx(12.5)
    assert found.area == pytest.approx((0.35 * 10 + 0.2 * 5) / 15)


def test_the_interval_is_as_sure_as_was_asked():
    """Student's t of one degree of freedom is 3.0777 at 80%."""
    found = half(efficiency.efficiency(runs(), 0.3, 0.3, confidence=0.8))
    assert found.high - found.low == pytest.approx(2 * 3.0777 * found.se, rel=1e-4)
