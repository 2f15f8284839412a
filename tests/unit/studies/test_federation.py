"""Servers that make one model of many: against other libraries, definitions and trainings by hand."""

from __future__ import annotations

import math

import numpy as np
import pandas as pd
import pytest
from fake_schema import every, filled
from hypothesis import given
from hypothesis import strategies as st
from hypothesis.extra.numpy import arrays
from scipy import integrate, stats
from sklearn.linear_model import LogisticRegression
from tiny_world import SCHEDULE

from quorum.statistics import aggregation
from quorum.storage import tables
from quorum.studies.bargaining.uptake.mixtures import merged
from quorum.studies.federated import people
from quorum.studies.federated import run as federation
from quorum.studies.federated.summary import federated, federated_people
from quorum.studies.federated.tables import FEDERATED, FEDERATED_PEOPLE, FEDERATED_RUNS
from quorum.studies.minority import structural
from quorum.training.fine_tune import fine_tune
from quorum.training.hidden_states import mixed

UPDATES = np.random.default_rng(1).normal(size=(10, 7)) + np.arange(10)[:, None] / 5
SIZES = np.arange(1, 11)


def together(
    name: str, updates: np.ndarray = UPDATES, sizes: np.ndarray = SIZES, longest: float = 2.0, noise: float = 0.0
) -> np.ndarray:
    return aggregation.aggregate(name, updates, sizes, longest, noise, np.random.default_rng(2))[0]


def test_the_mean_median_and_trimmed_mean_are_those_of_numpy_and_scipy():
    assert together("mean") == pytest.approx(np.average(UPDATES, axis=0, weights=SIZES))
    for clients in (9, 10):
        assert together("median", UPDATES[:clients], SIZES[:clients]) == pytest.approx(np.median(UPDATES[:clients], 0))
        trimmed = stats.trim_mean(UPDATES[:clients], aggregation.TRIMMED, axis=0)
        assert together("trimmed", UPDATES[:clients], SIZES[:clients]) == pytest.approx(trimmed)


def test_the_trimmed_mean_leaves_out_the_loudest_of_few():
    updates = np.array([[0.0], [1.0], [2.0], [100.0]])
    assert together("trimmed", updates, np.ones(4)) == pytest.approx([1.5])


def test_krum_chooses_the_client_with_the_nearest_neighbours():
    """Distances one by one, as the paper defines the score: n - f - 2 nearest others, f = 2 of 10."""
    scores = []
    for one in UPDATES:
        apart = sorted(float(((one - other) ** 2).sum()) for other in UPDATES if other is not one)
        scores.append(sum(apart[:6]))
    assert together("krum") == pytest.approx(UPDATES[int(np.argmin(scores))])


def test_nobody_is_louder_than_allowed_where_updates_are_clipped():
    updates = np.array([[3.0, 4.0], [0.0, 1.0], [30.0, 40.0]])
    # Lengths 5, 1 and 50; the last one is cut to 10.
    assert together("clipped", updates, SIZES[:3], 10) == pytest.approx([9 / 3, 13 / 3])


@given(arrays(float, (7, 3), elements=st.floats(-1e6, 1e6)), st.integers(0, 6), st.floats(0.01, 100))
def test_a_client_moves_what_noise_hides_by_one_length_at_most(updates, client, longest):
    """What the privacy of `noise_for` rests on: the sum with a client and the one where it sent zeros."""
    without = updates.copy()
    without[client] = 0
    moved = together("private", updates, SIZES[:7], longest, 3) - together("private", without, SIZES[:7], longest, 3)
    assert 7 * np.linalg.norm(moved) <= longest * (1 + 1e-6)


@given(arrays(float, (7, 3), elements=st.floats(-5, 5)), st.permutations(range(7)))
def test_the_order_of_the_clients_does_not_matter(updates, order):
    for name in ("mean", "clipped", "median", "trimmed"):
        moved = together(name, updates[order], SIZES[:7][order])
        assert moved == pytest.approx(together(name, updates, SIZES[:7]))


def test_what_gets_through_of_a_client():
    updates = np.array([[1.0, 0.0], [2.0, 0.0], [3.0, 0.0], [2.0, 9.0], [2.0, 1.0]])
    _, mean = aggregation.aggregate("mean", updates, np.ones(5), 1.0, 0.0, np.random.default_rng(1))
    _, median = aggregation.aggregate("median", updates, np.ones(5), 1.0, 0.0, np.random.default_rng(1))
    assert mean == pytest.approx(np.ones(5))
    # The 9 of the fourth client is never the middle; of its update 4 / 85 could be heard at most.
    assert median[3] <= 5 * 4 / 85


@pytest.mark.parametrize(
    ("epsilon", "delta", "rounds_"), [(0.1, 1e-5, 100), (1, 1e-5, 1), (8, 0.01, 2), (100, 0.01, 1)]
)
def test_the_noise_is_just_enough_for_the_definition_of_privacy(epsilon, delta, rounds_):
    """delta is what exceeds exp(epsilon) times the other density, integrated over all outputs."""
    apart = math.sqrt(rounds_) / aggregation.noise_for(epsilon, delta, rounds_)
    begin = epsilon / apart + apart / 2

    def excess(x: float) -> float:
        return stats.norm.pdf(x, apart) - math.exp(epsilon + stats.norm.logpdf(x))

    found = integrate.quad(excess, begin, max(begin, apart) + 12, limit=500)[0]
    assert found == pytest.approx(delta, rel=1e-6)


def test_private_noise_has_the_size_that_it_says():
    updates = np.tile([3.0, 4.0], (4, 5000))
    still, moved = (together(name, updates, np.ones(4), 60, 0.5) for name in ("clipped", "private"))
    assert (moved - still).std() == pytest.approx(0.5 * 60 / 4, rel=0.05)


def test_hospitals_have_as_many_texts_and_one_names_the_other_group():
    groups = np.array(["common"] * 60 + ["sought"] * 20 + ["none"] * 20)
    dealt = federation.deal(groups, 5, 3)
    assert sorted(np.concatenate(dealt)) == list(range(100)) and {len(rows) for rows in dealt} == {20}
    assert sorted(set(groups[dealt[0]])) == ["none", "sought"] and (groups[dealt[0]] == "sought").sum() == 16


def server(aggregator: str, joined: int, epsilon: float | None = None) -> dict[str, object]:
    return {"aggregator": aggregator, "joined": joined, "epsilon": epsilon}


@pytest.mark.slow
def test_hospitals_train_as_they_would_alone(fresh, world):
    """One round by hand: every adapter trained on its own, averaged, and put into the released model."""
    held_back = world.states[0]
    servers = [server("mean", 0), server("mean", 2), server("krum", 1), server("private", 0, 5.0)]
    runs = federation.federate(world, fresh, held_back, SCHEDULE, servers, 3, 1, 3, 4)
    tables.validate(runs, FEDERATED_RUNS)
    assert len(runs) == 2 * len(servers) and runs["heard_different"].iloc[0] == pytest.approx(1)

    texts = [mixed(world.states, [rows, np.array([], int)], 4) for rows in federation.deal(world.groups[0], 3, 4)]
    adapters = []
    for stream in texts:
        trained, _ = fine_tune(fresh(), stream, SCHEDULE, 4)
        adapters.append({name: weights for name, weights in trained.named_parameters() if weights.requires_grad})
    average = fine_tune(fresh(), texts[0], SCHEDULE, 4)[0]
    state = average.state_dict()
    state.update({name: sum(one[name] for one in adapters) / 3 for name in adapters[0]})
    average.load_state_dict(state)
    model = merged(fresh(), average)
    by_hand = world.ask(model)["exact_share"].tolist()
    assert runs["exact_share"].tolist()[:2] == pytest.approx(by_hand, abs=1e-6)


@pytest.mark.slow
def test_what_the_hospitals_learned_first_is_not_changed_by_a_server(fresh, world):
    servers = [server("median", 0), server("clipped", 1), server("median", 0)]
    runs = federation.federate(world, fresh, world.states[0], SCHEDULE, servers, 3, 2, 3, 4)
    shares = runs["exact_share"].tolist()
    assert shares[:2] == shares[4:] and shares[:2] != shares[2:4]


def test_the_table_compares_a_server_with_itself_on_the_same_probes():
    mean = every(aggregator=["mean"], probe_set=("held_out", "matched"), joined=(0, 1), seed=(1, 2))
    runs = pd.concat([mean, mean[:2].assign(aggregator="private", epsilon=8.0)])
    table = federated(
        filled(
            "federated_runs",
            runs,
            exact_share=[0.8, 0.7, 0.6, 0.6, 0.6, 0.6, 0.3, 0.3, 0.5, 0.5],
            heard_members=math.nan,
        )
    )
    tables.validate(table, FEDERATED)
    table = table.sort_values(["aggregator", "probe_set", "joined"])
    assert table["effect"].tolist() == pytest.approx([0, 0.15, 0, 0.3, 0]) and (table["n_seeds"] == 2).all()
    assert table["effect_sd"].tolist()[1] == pytest.approx(math.sqrt(0.005))


# ---- people ----------------------------------------------------------------------------------------------------------

PEOPLE = structural.World(rows=600, minority_share=0.4, slope=2, bias=1)
CLIENTS = (people.MIXED, people.APART, people.PERSONS)
TOGETHER = [{"clients": kind, "aggregator": "mean", "epsilon": None} for kind in CLIENTS]


@pytest.mark.parametrize("kind", CLIENTS)
def test_a_plain_mean_of_any_clients_learns_what_the_whole_table_teaches(kind):
    """Logistic regression without penalty, against scikit-learn's."""
    drawn, _ = structural.draw(PEOPLE, 0.0, 1)
    features = drawn.features.to_numpy()
    features = np.column_stack([(features - features.mean(axis=0)) / features.std(axis=0), np.ones(len(features))])
    clients = people.clients_of(kind, drawn.group, 7, 1)
    sizes = np.bincount(clients)
    assert len(sizes) == (600 if kind == people.PERSONS else 7) and sizes.max() - sizes.min() <= 1
    own = [set(drawn.group[clients == one]) for one in range(len(sizes))]
    assert ({1} in own) == (kind != people.MIXED)
    held = (features, drawn.label, clients)
    found = people.fit(held, held, "mean", None, np.random.default_rng(1))
    whole = LogisticRegression(C=np.inf, fit_intercept=False, tol=1e-10).fit(features, drawn.label)
    assert found == pytest.approx(whole.coef_[0], abs=1e-3)


@pytest.mark.slow
def test_a_minority_that_relabels_is_treated_more_like_its_counterfactuals():
    runs = pd.concat([people.run(PEOPLE, seed, [0.0, 0.4], 0.3, 5, TOGETHER) for seed in (1, 2, 3)])
    table = federated_people(runs)
    tables.validate(table, FEDERATED_PEOPLE)
    success = table.pivot(index="clients", columns="alpha", values="success_mean")
    assert (success[0.4] > success[0.0] + 0.03).all()
    # Whoever sends, the plain mean is the same model.
    assert success.loc["persons"].tolist() == pytest.approx(success.loc["apart"].tolist(), abs=0.01)


def test_much_noise_leaves_nothing_of_what_people_teach():
    private = [{"clients": "persons", "aggregator": "private", "epsilon": epsilon} for epsilon in (10.0, 1e-3)]
    errors = people.run(PEOPLE, 1, [0.0], 0.3, 5, private)["error"]
    assert errors[0] + 0.1 < errors[1]


def test_people_behind_more_noise_are_another_condition():
    runs = pd.DataFrame({"epsilon": [10.0, 10.0, 1.0, 1.0], "seed": [1, 2, 1, 2], "success": [0.9, 0.7, 0.5, 0.5]})
    table = federated_people(runs.assign(clients="persons", aggregator="private", alpha=0.1, eqod=0.1, error=0.2))
    assert table.set_index("epsilon")["success_mean"].to_dict() == pytest.approx({10.0: 0.8, 1.0: 0.5})
