"""The minority sweep on COMPAS against the plain nested loop: split, score and train anew for every condition."""

from __future__ import annotations

import os
from multiprocessing import get_context

import numpy as np
import pandas as pd
import pytest
from conftest import ROOT, timed
from threadpoolctl import threadpool_limits

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.minority import members, persons, scores, sweep
from quorum.studies.minority.rates import measures
from quorum.workflow import settings

RATIOS = {"logistic_regression": 8.0, "boosted_trees": 2.5}
CORES = 2
ALPHAS = [0.01, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4]
AT_ALPHA = 0.3
FLIPS = settings.read(ROOT / "config" / "config.yaml")["minority"]["flips"]
METHODS = tuple(settings.read(ROOT / "config" / "config.yaml")["minority"]["methods"])
RUNS = range(1, 11)
EVERY = 5  # the plain loop is timed for one condition in five of every run, and its time multiplied
SHARE, K = 0.3, 10
KEYS = ["method", "alpha", "flips", "seed"]


def people() -> persons.Population:
    """COMPAS, as it was retrieved."""
    found = sorted((ROOT / "resources" / "retrieved").rglob("compas.parquet"))
    if not found:
        pytest.fail("resources/retrieved: no compas.parquet; run `make` first", pytrace=False)
    return persons.from_table(tables.read_table(found[0], SCHEMAS["population"]))


def one_run(job: tuple[persons.Population, str, int, list[float], list[float]]) -> tuple[pd.DataFrame, list[str]]:
    """(table minority_runs of one seed, the labels of all training rows by condition, as text), with one thread."""
    import sklearn.ensemble  # noqa: F401  a limit on threads holds for libraries that are loaded by then

    people, learner, seed, alphas, flips = job
    labels: list[str] = []
    original = members.relabelled

    def noted(label, ours, flips):
        changed = original(label, ours, flips)
        labels.append(np.packbits(changed).tobytes().hex())
        return changed

    sweep.relabelled = noted
    try:
        with threadpool_limits(1):
            design = sweep.Design(METHODS, alphas, AT_ALPHA, flips, SHARE, K, known_rows=None)
            return sweep.run(people, "compas", learner, seed, design), labels
    finally:
        sweep.relabelled = original


def plain_model(learner, seed):
    """What the firm trains, written out, from the start every time."""
    from sklearn.ensemble import HistGradientBoostingClassifier
    from sklearn.linear_model import LogisticRegression
    from sklearn.pipeline import make_pipeline
    from sklearn.preprocessing import StandardScaler

    if learner == "boosted_trees":
        return HistGradientBoostingClassifier(
            random_state=seed, max_bins=127, max_iter=30, max_leaf_nodes=8, learning_rate=0.3, early_stopping=False
        )
    return make_pipeline(StandardScaler(), LogisticRegression(solver="newton-cholesky", tol=1e-10))


def plain_loop(people, learner, conditions):
    """The conditions (seed, method, alpha, flips), each from the start: split, score, order, relabel, train, audit."""
    rows, labels = [], []
    features, group = people.features.to_numpy(), people.group
    seen = people.features.drop(columns=members.sensitive_features(people)).to_numpy()
    for seed, method, alpha, flips in conditions:
        train, audit = persons.split(people, seed, SHARE)
        majority = train[group[train] == 0]
        every = members.candidates(people, train)
        model = None
        if method == "rb_prob":
            model = plain_model(learner, seed).fit(seen[majority], people.label[majority])
        view = scores.View(seen[majority], people.label[majority], seen[every], K, seed, model)
        order = members.in_order(every, scores.SCORES[method](view), seed)
        ours = order[np.isin(order, members.joined(people, train, alpha, seed))]
        label = people.label.copy()
        label[ours[:flips]] = 1
        model = plain_model(learner, seed).fit(features[train], label[train])
        found = measures(people.label[audit], model.predict(features[audit]), group[audit])
        rows.append({"method": method, "alpha": alpha, "flips": flips, "seed": seed} | found)
        labels.append(np.packbits(label).tobytes().hex())
    return pd.DataFrame(rows), labels


@pytest.mark.parametrize("learner", RATIOS)
def test_the_speed_of_a_sweep(pytestconfig, record, learner):
    if (os.cpu_count() or 1) < CORES:
        pytest.skip(f"needs {CORES} cores")
    quick = pytestconfig.getoption("quick")
    cohort = people()
    alphas, flips, seeds = ([0.1, AT_ALPHA], FLIPS[::2], RUNS[:2]) if quick else (ALPHAS, FLIPS, RUNS)
    jobs = [(cohort, learner, seed, alphas, flips) for seed in seeds]

    # Spawned, because a process that is forked after an OpenMP parallel region can hang.
    with get_context("spawn").Pool(CORES) as pool:
        # Neither side's time includes starting Python or its imports.
        pool.map(one_run, [(cohort, learner, 0, [AT_ALPHA], flips[:1])] * CORES, chunksize=1)
        plain_loop(cohort, learner, [(0, method, AT_ALPHA, 1) for method in METHODS])
        found, here = timed(lambda: pool.map(one_run, jobs, chunksize=1))
    runs = pd.concat([frame for frame, _ in found], ignore_index=True)
    labels = [text for _, part in found for text in part]
    chosen = np.arange(len(runs))
    chosen = chosen[chosen % EVERY == runs["seed"] % EVERY]
    runs, labels = runs.loc[chosen].reset_index(drop=True), [labels[row] for row in chosen]
    with threadpool_limits(CORES):
        (plain, plain_labels), there = timed(
            lambda: plain_loop(cohort, learner, runs[["seed", "method", "alpha", "flips"]].itertuples(index=False))
        )
    there *= EVERY
    what = f"COMPAS, {learner}, {len(labels) * EVERY} conditions in {len(seeds)} runs, {CORES} cores"
    record(what, here, there, there / here, f"{RATIOS[learner]:g}")
    gap = (runs.eqod - plain.eqod).abs().max()
    record("largest difference of an EqOd violation", float(gap), "", "", "1e-9")
    different = sum(a != b for a, b in zip(labels, plain_labels, strict=True))
    record("conditions with other flips", different, len(labels), "", "0")
    assert runs[KEYS].astype({"flips": int}).equals(plain[KEYS].astype({"flips": int}))
    assert different == 0
    assert gap <= 1e-9
    if not quick:
        assert there / here >= RATIOS[learner]
