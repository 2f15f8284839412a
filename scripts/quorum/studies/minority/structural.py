"""People whose counterfactuals are known, so that fairness can be judged person by person and not by rates alone.

They come from a structural causal model (Pearl 2009). Everybody has a merit u and a place v, independent and standard
normal. Of somebody of group a (1 is the minority) the firm sees a and

    u - a * isolation / sqrt(2)    merit, which is measured too low in the minority
    v + a * isolation / sqrt(2)    says nothing of merit, but the minority lives elsewhere

and a label that is good with the chance expit(slope * u - bias * a). The same person in the majority, the
counterfactual, has the features (u, v, 0). Success S is the share of the minority whose prediction is that of their
counterfactual (the erasure of Hardt et al. 2023, as "Fairness for the People, by the People" uses it).

A Bayes classifier predicts the likelier label of the data that it gets. If a share alpha of the minority joins and
relabels a share q of its candidates who look like x, the chance of a good label there is p + alpha q (1 - p), with p
the chance before. It is above 1/2 exactly where slope * u > bias + log(1 - 2 alpha q). With nobody acting, people with
a merit between 0 and bias / slope are refused what their counterfactuals get. Nobody has to be any more once

    alpha >= (1 - exp(-bias)) / 2.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
import pandas as pd

from quorum.storage.log.logbook import progress
from quorum.studies.minority.members import candidates, in_order, joined, relabelled
from quorum.studies.minority.persons import Population, split
from quorum.studies.minority.rates import measures
from quorum.studies.minority.scores import SCORES
from quorum.studies.minority.sweep import Design, uptake, view

ORACLE = "oracle"
_PEOPLE = 51  # stream of random numbers
_PARTS = 10  # of the minority, by merit, in each of which fairness is judged


@dataclass(frozen=True)
class World:
    """The causal model; see the module. rows: people drawn for a run, training and audit together."""

    rows: int
    minority_share: float
    slope: float
    bias: float

    def chance(self, merit: np.ndarray, group: np.ndarray | int) -> np.ndarray:
        """(n,) chance of a good label by merit and group, both (n,)."""
        return 1 / (1 + np.exp(self.bias * group - self.slope * merit))

    def highest_success(self, alpha: float) -> float:
        """Highest success expected of any choice of rows where a Bayes classifier learns and a share alpha joins."""
        from scipy.stats import norm

        refused_below = (self.bias + np.log(max(1 - 2 * alpha, 1e-300))) / self.slope
        return float(1.5 - norm.cdf(max(refused_below, 0.0)))


def draw(world: World, isolation: float, seed: int) -> tuple[Population, np.ndarray]:
    """The people of a run, and the features (rows, 3) that they would have in the majority.

    The same seed draws the same people, whatever the isolation.
    """
    random = np.random.default_rng([seed, _PEOPLE])
    group = (random.random(world.rows) < world.minority_share).astype(np.int64)
    merit, place = random.normal(size=(2, world.rows))
    label = (random.random(world.rows) < world.chance(merit, group)).astype(np.int64)
    as_majority = np.stack([merit, place, np.zeros(world.rows)], axis=1)
    apart = isolation / np.sqrt(2)
    features = pd.DataFrame(as_majority + group[:, None] * [-apart, apart, 1.0], columns=["merit", "place", "minority"])
    return Population(features, label, group, np.arange(world.rows).astype(str).astype(object)), as_majority


def run(world: World, seed: int, design: Design, isolations: Sequence[float]) -> pd.DataFrame:
    """Table minority_structural_runs of one seed: every method, and the order that knows the counterfactuals.

    All of design.flips is tried at the first isolation, at every alpha; at the others nobody acts, which leaves the
    hit rates.
    The firm knows the distribution of its data and is a Bayes classifier, or (at design.at_alpha) trains a logistic
    regression.
    """
    rows = []
    for isolation in progress(isolations, "isolations"):
        main = isolation == isolations[0]
        alphas, shares = (design.alphas, design.flips) if main else ([design.at_alpha], [0.0])
        people, as_majority = draw(world, isolation, seed)
        for row in _acted(world, people, as_majority, seed, design, alphas, shares):
            rows.append({"isolation": float(isolation), "seed": seed} | row)
    return pd.DataFrame(rows)


def _acted(
    world: World,
    people: Population,
    as_majority: np.ndarray,
    seed: int,
    design: Design,
    alphas: Sequence[float],
    shares: Sequence[float],
) -> Iterator[dict[str, Any]]:
    """The rows of all methods at every alpha and share of the candidates."""
    train, audit = split(people, seed, design.audit_share)
    merit, minority = as_majority[:, 0], people.group[audit] == 1
    every, ours = candidates(people, train), audit[minority]
    usual = world.chance(merit[audit], people.group[audit])
    # The minority is asked about twice, the second time as members of the majority.
    both = np.concatenate([people.features.to_numpy(), as_majority])
    learned = uptake(
        both, "logistic_regression", seed, train, np.concatenate([audit, len(merit) + ours]), lambda found: found == 1
    )
    highest = {alpha: world.highest_success(alpha) for alpha in alphas}
    rows = np.concatenate([every, ours])
    for method in (ORACLE, *design.methods):
        # Who chooses at random thinks the same of all.
        score = np.zeros(len(merit))
        if method == ORACLE:
            score[rows] = merit[rows]
        elif method != "random":
            seen = view(people, train, rows, "logistic_regression", None, design.neighbours, seed, method == "rb_prob")
            score[rows] = SCORES[method](seen)
        order = in_order(every, score[every], seed)
        hits = hit_rate(merit[order] > 0)
        for alpha in alphas:
            members = order[np.isin(order, joined(people, train, alpha, seed))]
            for share in shares:
                flips = int(np.floor(share * len(members) + 0.5))
                chance = usual.copy()
                chance[minority] += alpha * flipped_share(score[members], flips, score[ours]) * (1 - usual[minority])
                predicted = {"bayes": np.concatenate([chance > 0.5, merit[ours] > 0])}
                if alpha == design.at_alpha:
                    predicted["logistic_regression"] = learned(relabelled(people.label, members, flips)[train])
                for learner, found in predicted.items():
                    given, counterfactual = found[: len(audit)], found[len(audit) :]
                    differs = given[minority] != counterfactual
                    parts = np.array_split(differs[np.argsort(merit[ours])], _PARTS)
                    yield {
                        "learner": learner,
                        "method": method,
                        "alpha": float(alpha),
                        "flipped_share": float(share),
                        "highest_success": highest[alpha],
                        "success": float(1 - differs.mean()),
                        "unfair_at_worst": float(max(part.mean() for part in parts)),
                        "hit_rate": hits,
                        "eqod": measures(people.label[audit], given, people.group[audit])["eqod"],
                        "epsilon": float((np.abs(2 * chance - 1) * (given != (chance > 0.5))).mean()),
                    }


def hit_rate(deserving: np.ndarray) -> float:
    """Of as many candidates as deserve a good label, the share that an order puts first and that do (R-precision).

    deserving: (n,) whether they do, in the order of a score; 1 where nobody does.
    """
    number = int(deserving.sum())
    return float(deserving[:number].mean()) if number else 1.0


def flipped_share(scores: np.ndarray, flips: int, others: np.ndarray) -> np.ndarray:
    """(n,) how likely a candidate with the score of each of the others (n,) is to be among the flips.

    scores: (m,) of the collective's candidates, largest first. Equal scores share the flips that are left for them.
    """
    if not flips:
        return np.zeros(len(others))
    last = scores[flips - 1]
    left = (flips - (scores > last).sum()) / (scores == last).sum()
    return np.where(others == last, left, others > last)
