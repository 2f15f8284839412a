"""How many labels to change, for a collective that cannot see the audit: it must choose M by what it knows itself.

- own_rows: it plays the firm. On the majority's training rows and its own, split anew, it relabels and trains as the
  study does, and takes the number of labels that leaves the lowest equalized-odds violation on what it held out. Its
  members are the whole minority there, so as large a part of the minority's labels changes as would if it acted.
  With too few members to hold anybody out it cannot tell, and changes nothing.
- score: it relabels whoever more likely than not has the good label by RB-prob's model of the majority.
"""

from __future__ import annotations

import logging
from collections.abc import Iterator

import numpy as np
import pandas as pd

from quorum.studies.minority import sweep
from quorum.studies.minority.learners import LEARNERS
from quorum.studies.minority.members import candidates, expected, joined, sensitive_features
from quorum.studies.minority.persons import Population, split


def run(population: Population, dataset: str, learner: str, seed: int, design: sweep.Design) -> pd.DataFrame:
    """Table minority_choice_runs of one seed, at design.at_alpha with the whole majority known.

    M = 0 is there too, as the choice `nobody`. On its own rows the collective tries every second share of design.flips.
    """
    train, _ = split(population, seed, design.audit_share)
    members = joined(population, train, design.at_alpha, seed)
    known = np.sort(np.concatenate([train[population.group[train] == 0], members]))
    features = population.features.iloc[known].reset_index(drop=True)
    own = Population(features, population.label[known], population.group[known], population.person[known])
    likely = _likely(population, learner, seed, train, members)
    rows = []
    for rule, method, share in [
        ("nobody", design.methods[0], 0.0),
        *_by_own_rows(own, dataset, learner, seed, design),
        ("score", "rb_prob", likely / expected(population, design.at_alpha, design.audit_share)),
    ]:
        acted = sweep.run(population, dataset, learner, seed, _only(design, [method], design.at_alpha, [share]))
        rows.append(acted.assign(chosen_by=rule, method="none" if rule == "nobody" else method))
    return pd.concat(rows, ignore_index=True)


def _only(design: sweep.Design, methods: list[str], alpha: float, flips: list[float]) -> sweep.Design:
    return sweep.Design(methods, [alpha], alpha, flips, design.audit_share, design.neighbours, known_rows=None)


def _by_own_rows(
    own: Population, dataset: str, learner: str, seed: int, design: sweep.Design
) -> Iterator[tuple[str, str, float]]:
    """(own_rows, method, share of the candidates) for every method. own: the rows that the collective knows."""
    try:
        split(own, seed, design.audit_share)
    except ValueError as error:
        logging.warning("the collective cannot split its rows into training and held-out rows: %s", error)
        yield from (("own_rows", method, 0.0) for method in design.methods)
        return
    shares = [design.at_alpha * share for share in sorted({*design.flips[::2], design.flips[-1]})]
    tried = sweep.run(own, dataset, learner, seed, _only(design, list(design.methods), 1.0, shares))
    most = tried.flips.max()
    for method, mine in tried.groupby("method", sort=False):
        best = mine.flips[mine.eqod.idxmin()]
        yield "own_rows", str(method), design.flips[-1] * best / most if most else 0.0


def _likely(population: Population, learner: str, seed: int, train: np.ndarray, members: np.ndarray) -> int:
    """How many candidates more likely than not have the good label, by a model of the majority."""
    features = population.features.drop(columns=sensitive_features(population)).to_numpy()
    majority, ours = train[population.group[train] == 0], candidates(population, members)
    if not features.shape[1] or not len(ours):
        return 0
    model = LEARNERS[learner](seed, features[majority]).fit(features[majority], population.label[majority])
    return int(np.count_nonzero(model.predict(features[ours])))
