"""The minority's collective where no firm sees the rows: hospitals train together, or noise hides each person.

People of the structural model, whose counterfactuals are known. The firm learns a logistic regression by gradient steps
on what its clients send. Where each person is a client and the server adds noise, this is DP-SGD (Abadi et al. 2016)
with full batches, and the setting of "Crowding Out The Noise" (Solanki et al. 2025, arXiv 2505.05707).
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd

from quorum.statistics.aggregation import aggregate, noise_for
from quorum.storage.log.logbook import progress
from quorum.studies.minority.members import candidates, in_order, joined, relabelled
from quorum.studies.minority.persons import split
from quorum.studies.minority.rates import measures
from quorum.studies.minority.scores import SCORES
from quorum.studies.minority.structural import World, draw
from quorum.studies.minority.sweep import view

STEPS, RATE = 100, 2.0
MIXED, APART, PERSONS = "mixed", "apart", "persons"
"""Who sends an update: hospitals with people of both groups in each, hospitals of which some have the minority alone,
or every person."""
Held = tuple[np.ndarray, np.ndarray, np.ndarray]
"""Features (n, d), standardised, and label (n,) of people, and from 0 whose client each is (n,)."""


def run(
    world: World,
    seed: int,
    alphas: Sequence[float],
    audit_share: float,
    hospitals: int,
    servers: Sequence[Mapping[str, Any]],
) -> pd.DataFrame:
    """Success and EqOd at every alpha, a row for each of the `servers` (clients, aggregator and epsilon or None).

    The members relabel the candidates whom a model of the majority would give the good label, as RB-prob sees them.
    """
    people, as_majority = draw(world, 0.0, seed)
    train, audit = split(people, seed, audit_share)
    every = candidates(people, train)
    deserving = SCORES["rb_prob"](view(people, train, every, "logistic_regression", None, 1, seed, trained=True))
    chosen = in_order(every, deserving, seed)[: int((deserving > 0.5).sum())]
    features = people.features.to_numpy()
    # All that a server knows beforehand is of the audited people, who are nobody's clients.
    centre, spread = features[audit].mean(axis=0), features[audit].std(axis=0)

    def seen(rows: np.ndarray) -> np.ndarray:
        return np.column_stack([(rows - centre) / spread, np.ones(len(rows))])

    def held(kind: str, rows: np.ndarray, label: np.ndarray) -> Held:
        return seen(features[rows]), label, clients_of(kind, people.group[rows], hospitals, seed)

    minority = people.group[audit] == 1
    rows = []
    for alpha in progress(alphas, "alphas"):
        members = chosen[np.isin(chosen, joined(people, train, alpha, seed))]
        label = relabelled(people.label, members, len(members))[train]
        for server in servers:
            noise, random, kind = server["epsilon"], np.random.default_rng([seed, 24]), server["clients"]
            public = held(kind, audit, people.label[audit])
            learned = fit(held(kind, train, label), public, server["aggregator"], noise, random)
            given = seen(features[audit]) @ learned > 0
            differs = given[minority] != (seen(as_majority[audit[minority]]) @ learned > 0)
            found = measures(people.label[audit], given.astype(int), people.group[audit])
            rows.append(
                {
                    "clients": server["clients"],
                    "aggregator": server["aggregator"],
                    "epsilon": math.nan if noise is None else float(noise),
                    "alpha": float(alpha),
                    "seed": seed,
                    "success": float(1 - differs.mean()),
                    "eqod": found["eqod"],
                    "error": found["error"],
                }
            )
    return pd.DataFrame(rows)


def clients_of(kind: str, group: np.ndarray, hospitals: int, seed: int) -> np.ndarray:
    """(n,) the client of each person."""
    if kind == PERSONS:
        return np.arange(len(group))
    place = np.random.default_rng([seed, 25]).permutation(len(group))
    if kind == APART:
        place = np.lexsort((place, group)).argsort()
    return place * hospitals // len(group)


def fit(held: Held, public: Held, aggregator: str, epsilon: float | None, random: np.random.Generator) -> np.ndarray:
    """(d,) weights of a logistic regression without penalty, after STEPS steps of the server.

    public: rows that everybody knows. A server that clips cuts each update to the median length of those that they
    give. epsilon: of the differential privacy of a client after all steps (`noise_for`).
    """
    sizes = np.bincount(held[2])
    noise = 0.0 if epsilon is None else noise_for(epsilon, len(sizes) ** -2.0, STEPS)
    weights = np.zeros(held[0].shape[1])
    for _ in range(STEPS):
        longest = float(np.median(np.linalg.norm(_updates(weights, *public), axis=1)))
        together, _ = aggregate(aggregator, _updates(weights, *held), sizes, longest, noise, random)
        weights = weights + RATE * together
    return weights


def _updates(weights: np.ndarray, features: np.ndarray, label: np.ndarray, clients: np.ndarray) -> np.ndarray:
    """(clients, d) what they send: the mean gradient of the log-likelihood of their rows."""
    missed = label - 1 / (1 + np.exp(-features @ weights))
    sums = [np.bincount(clients, weights=missed * column) for column in features.T]
    return np.column_stack(sums) / np.bincount(clients)[:, None]
