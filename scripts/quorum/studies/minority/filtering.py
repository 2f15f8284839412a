"""The firm fights back: filters for the labels of a table, in the words of those for text (strength, false positives).

Each one looks at every training row's doubt: 1 - the chance that a model gives the row's own label, trained on other
people's rows (the self-confidence of confident learning, Northcutt et al. 2021). None knows who is a member.

- label_noise rejects the rows with the most doubt, whoever they are of.
- minority_labels knows what a collective does, and rejects good labels of the minority alone.
- accuracy rejects nobody by name: if the error on other people's rows rises beyond chance, the firm takes none of the
  new labels, and keeps the model that it had.

A strength is the share of the rows that a filter looks at (of data sets, with accuracy) that it rejects while nobody
acts.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import numpy as np
import pandas as pd

from quorum.defenses.calibration import threshold
from quorum.storage.log.logbook import progress
from quorum.studies.minority.learners import LEARNERS, for_one_table
from quorum.studies.minority.members import expected, joined, relabelled
from quorum.studies.minority.persons import Population, split
from quorum.studies.minority.rates import measures
from quorum.studies.minority.sweep import Design, audited, ordered

ROWWISE = ("label_noise", "minority_labels")
ACCURACY = "accuracy"
FOLDS = 5


def run(
    population: Population,
    dataset: str,
    learner: str,
    seed: int,
    design: Design,
    strengths: Mapping[str, float],
) -> pd.DataFrame:
    """Table minority_filter_runs of one seed: every method at design.at_alpha, and nobody, behind every filter.

    The last share of design.flips is what is relabelled; strengths: false-positive rates by name.
    """
    train, audit = split(population, seed, design.audit_share)
    features, group = population.features.to_numpy(), population.group
    members = joined(population, train, design.at_alpha, seed)
    flips = int(np.floor(design.flips[-1] * expected(population, design.at_alpha, design.audit_share) + 0.5))
    model, prepare = for_one_table(LEARNERS[learner](seed, features[train]), features[train])
    seen, others = prepare(features[train]), prepare(features[audit])
    everybody = audited(population, learner, seed, design.audit_share)

    def learned(label: np.ndarray, kept: np.ndarray) -> dict[str, float]:
        known = np.unique(label[kept])
        # A regression cannot learn one label alone, which is all that is left where the other is rare.
        predicted = (
            np.full(len(audit), known[0]) if len(known) == 1 else model.fit(seen[kept], label[kept]).predict(others)
        )
        return measures(population.label[audit], predicted, group[audit])

    clean = population.label[train]
    usual = doubts(model, seen, clean, population.person[train], seed)
    before = everybody(clean)
    rows = []
    for method in progress(["none", *design.methods], "methods"):
        label, doubt, after = clean, usual, before
        if method != "none":
            order = ordered(population, seed, design.audit_share, method, learner, None, design.neighbours)
            label = relabelled(population.label, order[np.isin(order, members)], flips)[train]
            doubt = doubts(model, seen, label, population.person[train], seed)
            after = everybody(label)
        ours = group[train] == 1
        # By filter and strength: how likely each row is rejected, and what the model that learns the others does.
        behind = {("none", "none"): (np.zeros(len(train)), after)}
        for strength, rate in strengths.items():
            for name in ROWWISE:
                reference = usual[looked_at(name, clean, ours)]
                rejected = looked_at(name, label, ours) & (doubt > threshold(reference, rate))
                behind[name, strength] = rejected.astype(float), learned(label, ~rejected)
            alarm = chance_of_alarm(float((usual > 0.5).mean()), float((doubt > 0.5).mean()), len(train), rate)
            mixed = {measure: alarm * before[measure] + (1 - alarm) * after[measure] for measure in before}
            behind[ACCURACY, strength] = np.full(len(train), alarm), mixed
        changed = label != clean
        for (name, strength), (rejected, found) in behind.items():
            rows.append(
                {
                    "method": method,
                    "defense": name,
                    "strength": strength,
                    "alpha": design.at_alpha,
                    "flips": 0 if method == "none" else flips,
                    "recall": float(rejected[changed].mean()) if changed.any() else None,
                    "false_positive_rate": float(rejected[~changed].mean()),
                    # The model that the firm keeps on an alarm has learned all honest rows.
                    "minority_rows_lost": 0.0 if name == ACCURACY else float(rejected[~changed & ours].sum()),
                    "gain": before["eqod"] - found["eqod"],
                    "eqod": found["eqod"],
                    "error": found["error"],
                }
            )
    return pd.DataFrame(rows).assign(dataset=dataset, learner=learner, seed=seed)


def looked_at(name: str, label: np.ndarray, minority: np.ndarray) -> np.ndarray:
    """(n,) which rows a filter may reject, by label and group, both (n,)."""
    return minority & (label == 1) if name == "minority_labels" else np.ones(len(label), dtype=bool)


def doubts(untrained: Any, features: np.ndarray, label: np.ndarray, person: np.ndarray, seed: int) -> np.ndarray:
    """(n,) 1 - the chance that a model trained without the row's person gives the row's own label; all (n, ...)."""
    from sklearn.base import clone
    from sklearn.model_selection import GroupKFold

    doubt = np.empty(len(label))
    folds = GroupKFold(FOLDS, shuffle=True, random_state=seed)
    for others, asked in folds.split(features, groups=pd.factorize(person)[0]):
        known = np.unique(label[others])
        if len(known) == 1:  # the rare label is in one fold alone, and no regression learns from the rest
            doubt[asked] = label[asked] != known[0]
        else:
            chance = clone(untrained).fit(features[others], label[others]).predict_proba(features[asked])
            doubt[asked] = 1 - chance[np.arange(len(asked)), label[asked]]
    return doubt


def chance_of_alarm(usual: float, found: float, rows: int, rate: float) -> float:
    """How likely so many rows have more errors than the firm accepts, if each is one with the chance `found`.

    It accepts as many as all but a share `rate` of data sets have at most, each row being an error with the chance
    `usual`: a binomial test on one side.
    """
    from scipy.stats import binom

    return float(binom.sf(binom.isf(rate, rows, usual), rows, found))
