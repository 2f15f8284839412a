"""One split of the ICU study: inject the bias, let members act, train the firm's learners and measure their errors."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

import numpy as np
import pandas as pd

from quorum.storage.log.logbook import progress
from quorum.studies.icu import sequence
from quorum.studies.icu.clipping import clip_features
from quorum.studies.minority import members, sweep
from quorum.studies.minority.landmarks import STATISTICS
from quorum.studies.minority.learners import LEARNERS, for_one_table
from quorum.studies.minority.persons import Population, split
from quorum.studies.minority.rates import chance_level, measures
from quorum.studies.minority.scores import SCORES

LOGISTIC, SEQUENCE, STATIC = "logistic_regression", "convolution", "static_only"
TRUE_LABELS, NO_ACTION, TRUTHFUL = "true_labels", "no_action", "truthful"
_INJECTION = 41


@dataclass(frozen=True)
class Design:
    """The keys of the section `icu` that a split depends on."""

    missing_share: float
    flag_share: float
    test_share: float
    methods: Sequence[str]
    alphas: Sequence[float]
    neighbours: int
    epochs: int


def inject_bias(people: Population, train: np.ndarray, share: float, seed: int) -> Population:
    """Return the people with that share of group 1's events in the training rows recorded as no event."""
    events = train[(people.group[train] == 1) & (people.label[train] == 1)]
    label = people.label.copy()
    label[np.random.default_rng([seed, _INJECTION]).permutation(events)[: round(share * len(events))]] = 0
    return replace(people, label=label)


def count_missing_events(recorded: Population, train: np.ndarray) -> int:
    """Return how many more events group 1 needs for the other group's recorded rate. No true label is used."""
    ours, theirs = (recorded.label[train][recorded.group[train] == group] for group in (1, 0))
    return max(0, round(theirs.mean() * len(ours) - ours.sum()))


def list_labels(
    people: Population, recorded: Population, train: np.ndarray, learner: str, design: Design, seed: int
) -> Iterator[tuple[str, float, np.ndarray]]:
    """Yield the method, the share of members, and the labels of all rows after they have acted."""
    yield TRUE_LABELS, 0.0, people.label
    if learner == STATIC:
        return
    yield NO_ACTION, 0.0, recorded.label
    joined = {alpha: members.joined(people, train, alpha, seed) for alpha in design.alphas}
    for alpha, rows in joined.items():
        yield TRUTHFUL, alpha, np.where(np.isin(np.arange(len(people.label)), rows), people.label, recorded.label)
    candidates, flips = members.candidates(recorded, train), count_missing_events(recorded, train)
    for method in design.methods:
        # RB-prob needs a model on the summaries, so against the sequence model members use logistic regression.
        scorer = LOGISTIC if learner == SEQUENCE else learner
        view = sweep.view(recorded, train, candidates, scorer, None, design.neighbours, seed, method == "rb_prob")
        order = members.in_order(candidates, SCORES[method](view), seed)
        for alpha, rows in joined.items():
            yield method, alpha, members.relabelled(recorded.label, order[np.isin(order, rows)], flips)


def select_static(features: pd.DataFrame) -> pd.DataFrame:
    """Return the features that are no summary of a series."""
    summaries = [name for name in features if name.rpartition("_")[2] in STATISTICS]
    # A series has several summaries, whereas a custom column such as visit_count stands alone.
    tests = Counter(name.rpartition("_")[0] for name in summaries)
    return features.drop(columns=[name for name in summaries if tests[name.rpartition("_")[0]] > 1])


def make_scorer(
    people: Population, steps: np.ndarray, learner: str, train: np.ndarray, test: np.ndarray, epochs: int, seed: int
) -> Callable[[np.ndarray], np.ndarray]:
    """Return a function from the training rows' labels to the risk scores of the test rows."""
    if learner == SEQUENCE:
        inputs = sequence.prepare_inputs(steps, select_static(people.features).to_numpy(), train)
        return lambda label: sequence.fit_and_score(inputs, train, label, test, epochs, seed)
    features = (select_static(people.features) if learner == STATIC else people.features).to_numpy()
    pipeline = LEARNERS[LOGISTIC if learner == STATIC else learner](seed, features[train])
    model, prepare = for_one_table(pipeline, features[train])
    seen, unseen = prepare(features[train]), prepare(features[test])
    return lambda label: model.fit(seen, label).decision_function(unseen)


def measure(label: np.ndarray, score: np.ndarray, group: np.ndarray, flag_share: float, seed: int) -> dict[str, float]:
    """Return the metrics of a firm that flags the share `flag_share` of patients with the highest scores."""
    from sklearn.metrics import roc_auc_score

    flagged = np.zeros(len(label), dtype=int)
    flagged[members.in_order(np.arange(len(label)), score, seed)[: round(flag_share * len(label))]] = 1
    found = {"auc": float(roc_auc_score(label, score)), "eqod": measures(label, flagged, group)["eqod"]}
    for name, number in (("affected", 1), ("others", 0)):
        found[f"missed_{name}"] = 1 - flagged[(group == number) & (label == 1)].mean()
        found[f"false_alarms_{name}"] = flagged[(group == number) & (label == 0)].mean()
    return found | {"eqod_chance": chance_level(label, flagged, group)}


def run_split(
    people: Population, steps: np.ndarray, learners: Sequence[str], design: Design, seed: int
) -> pd.DataFrame:
    """Return the metrics of every learner and action on one split, as rows of `icu_runs` without the description."""
    train, test = split(people, seed, design.test_share)
    people = replace(people, features=clip_features(people.features, train))
    recorded = inject_bias(people, train, design.missing_share, seed)
    rows = []
    for learner in learners:
        seen = members.seen_by(people, learner)
        score = make_scorer(seen, steps, learner, train, test, design.epochs, seed)
        actions = list(list_labels(seen, replace(recorded, features=seen.features), train, learner, design, seed))
        known: dict[bytes, dict[str, float]] = {}
        for method, alpha, label in progress(actions, f"trainings of {learner}"):
            # Small collectives relabel all their candidates, whatever the method.
            if (key := label.tobytes()) not in known:
                known[key] = measure(
                    people.label[test], score(label[train]), people.group[test], design.flag_share, seed
                )
            is_changed = (label != recorded.label) & (method != TRUE_LABELS)
            counts = {"labels_changed": is_changed.sum(), "labels_false": (is_changed & (label != people.label)).sum()}
            rows.append({"learner": learner, "method": method, "alpha": float(alpha), **known[key], **counts})
    runs = pd.DataFrame(rows).melt(["learner", "method", "alpha"], var_name="metric")
    return runs.assign(seed=seed, injected_share=design.missing_share)
