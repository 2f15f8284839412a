"""One run of the study: one split of the people, every method, size and number of flips, every mitigation."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import TypeVar

import numpy as np
import pandas as pd

from quorum.storage.log.logbook import progress
from quorum.studies.minority.learners import LEARNERS, for_one_table
from quorum.studies.minority.members import (
    candidates,
    flip_counts,
    in_order,
    joined,
    known_rows,
    relabelled,
    sensitive_features,
)
from quorum.studies.minority.mitigations import MITIGATIONS, Firm
from quorum.studies.minority.persons import Population, split
from quorum.studies.minority.rates import chance_level, measures
from quorum.studies.minority.scores import SCORES, View

Judged = TypeVar("Judged")


@dataclass(frozen=True)
class Design:
    """What is varied in a run; the names are those of the section `minority` of the configuration.

    methods: of scores.SCORES; alphas: shares of the minority that join; flips: shares of their candidates that flip,
    ascending, from 0 to 1, all of them tried at at_alpha (for other alphas see flips_at); neighbours: k of RB-label and
    RB-dist. At at_alpha the methods that look at the majority are tried again with known_rows of its
    rows and known_neighbours alone (not with None).
    """

    methods: Sequence[str]
    alphas: Sequence[float]
    at_alpha: float
    flips: Sequence[float]
    audit_share: float = 0.3
    neighbours: int = 10
    known_rows: int | None = 10
    known_neighbours: int = 3

    def flips_at(self, alpha: float) -> Sequence[float]:
        """The shares of the candidates that flip at this alpha.

        Away from at_alpha these are every second number of labels that is tried there, and all candidates: so a larger
        collective has what a smaller one had, and does no worse only because its best number was not tried.
        """
        if alpha == self.at_alpha:
            return self.flips
        same = (share * self.at_alpha / alpha for share in self.flips[::2])
        return [*(share for share in same if share < self.flips[-1]), self.flips[-1]]


def run(population: Population, dataset: str, learner: str, seed: int, design: Design) -> pd.DataFrame:
    """Table minority_runs of one seed.

    Scores are computed once and serve every alpha; M = 0, and any labels that another condition has brought about
    already, are trained once. RB-prob's model is the firm's learner, trained on the known majority rows. With few known
    rows it is a logistic regression instead: boosted trees do not split fewer than 40 rows, and would give everybody
    the same score.
    """
    train, _ = split(population, seed, design.audit_share)
    outcome = audited(population, learner, seed, design.audit_share)
    asked: list[tuple[str, int | None, int, float]] = [
        (method, None, design.neighbours, alpha) for method in design.methods for alpha in design.alphas
    ]
    if design.known_rows is not None:
        few = (design.known_rows, design.known_neighbours, design.at_alpha)
        asked += [(method, *few) for method in design.methods if method != "random"]
    rows = []
    for method, number, neighbours, alpha in progress(asked, "methods and shares"):
        model = learner if number is None else "logistic_regression"
        order = ordered(population, seed, design.audit_share, method, model, number, neighbours)
        ours = order[np.isin(order, joined(population, train, alpha, seed))]
        for flips in flip_counts(population, alpha, design.flips_at(alpha), design.audit_share):
            rows.append(
                {
                    "method": method,
                    "knowledge": "all" if number is None else str(number),
                    "alpha": float(alpha),
                    "flips": int(flips),
                    "flipped": min(int(flips), len(ours)),
                }
                | outcome(relabelled(population.label, ours, int(flips))[train])
            )
    return pd.DataFrame(rows).assign(dataset=dataset, learner=learner, seed=seed)


def baselines(
    population: Population,
    dataset: str,
    learner: str,
    seed: int,
    audit_share: float = 0.3,
    names: Sequence[str] = tuple(MITIGATIONS),
    tolerated: Sequence[float] = (0.0,),
    strictest_only: Sequence[str] = (),
) -> pd.DataFrame:
    """Table minority_baseline_runs of one seed: what the firm does by each of the named mitigations (none is one).

    tolerated: the shares of the gap that a mitigation may leave, a point of its front each. `none` leaves all of it.
    strictest_only: the mitigations that run only at the lowest of these shares.
    """
    train, audit = split(population, seed, audit_share)
    features, label, group = population.features.to_numpy(), population.label, population.group
    model, prepare = for_one_table(LEARNERS[learner](seed, features[train]), features[train])
    seen, others = prepare(features[train]), prepare(features[audit])
    firm = Firm(model.fit(seen, label[train]), seen, label[train], group[train], seed)
    rows = []
    shares = {name: [min(tolerated)] for name in strictest_only} | {"none": [1.0]}
    points = [(name, share) for name in names for share in shares.get(name, tolerated)]
    for name, share in progress(points, "mitigations"):
        predicted = MITIGATIONS[name](firm, share)(others, group[audit])
        found = _measure_with_chance(label[audit], predicted, group[audit])
        rows.append({"mitigation": name, "tolerated": float(share)} | found)
    return pd.DataFrame(rows).assign(dataset=dataset, learner=learner, seed=seed)


def _measure_with_chance(label: np.ndarray, predicted: np.ndarray, group: np.ndarray) -> dict[str, float]:
    return measures(label, predicted, group) | {"eqod_chance": chance_level(label, predicted, group)}


@lru_cache(maxsize=4)
def audited(
    population: Population, learner: str, seed: int, audit_share: float
) -> Callable[[np.ndarray], dict[str, float]]:
    """From labels of the training rows of a split to the measures on its audit rows, by `uptake`.

    It is kept, with what it has learned: who chooses M without the audit asks for labels that the sweep has met.
    """
    train, audit = split(population, seed, audit_share)

    def judge(predicted: np.ndarray) -> dict[str, float]:
        return _measure_with_chance(population.label[audit], predicted, population.group[audit])

    return uptake(population.features.to_numpy(), learner, seed, train, audit, judge)


def uptake(
    features: np.ndarray,
    learner: str,
    seed: int,
    train: np.ndarray,
    asked: np.ndarray,
    judge: Callable[[np.ndarray], Judged],
) -> Callable[[np.ndarray], Judged]:
    """From labels of the training rows to judge(what the model that learns them predicts for the asked rows).

    features: (n, d); train, asked: row numbers. Labels that it has met before are not learned again.
    """
    model, prepare = for_one_table(LEARNERS[learner](seed, features[train]), features[train])
    seen, others = prepare(features[train]), prepare(features[asked])
    known: dict[bytes, Judged] = {}

    def outcome(label: np.ndarray) -> Judged:
        key = np.packbits(label.astype(bool)).tobytes()
        if key not in known:
            known[key] = judge(model.fit(seen, label).predict(others))
        return known[key]

    return outcome


def ordered(
    population: Population, seed: int, audit_share: float, method: str, learner: str, number: int | None, k: int
) -> np.ndarray:
    """The candidates among the training rows of a split, in the order in which a method relabels them.

    learner, number and k are those of `view`.
    """
    # No other method looks at a model, so that all learners share its order.
    return _ordered(population, seed, audit_share, method, learner if method == "rb_prob" else "", number, k)


@lru_cache(maxsize=32)
def _ordered(
    population: Population, seed: int, audit_share: float, method: str, learner: str, number: int | None, k: int
) -> np.ndarray:
    train, _ = split(population, seed, audit_share)
    every = candidates(population, train)
    seen = view(population, train, every, learner, number, k, seed, method == "rb_prob")
    return in_order(every, SCORES[method](seen), seed)


def view(
    population: Population,
    train: np.ndarray,
    every: np.ndarray,
    learner: str,
    number: int | None,
    k: int,
    seed: int,
    trained: bool,
) -> View:
    """What a collective sees of the majority (all of its training rows, or a number of them) to score the rows `every`.

    k: neighbours; trained: whether a learner is trained on what it sees, as RB-prob needs.
    """
    rows = known_rows(population, train, number, seed)
    features = population.features.drop(columns=sensitive_features(population)).to_numpy()
    known, label = features[rows], population.label[rows]
    model = None
    if trained and known.shape[1] and len(np.unique(label)) == 2:
        model = LEARNERS[learner](seed, known).fit(known, label)
    minority = train[population.group[train] == 1]
    return View(known, label, features[every], k, seed, model, (features[minority], population.label[minority]))
