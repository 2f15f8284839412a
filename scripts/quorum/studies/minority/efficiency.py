"""How many labels must change? Judged by pairs: two methods of one seed share split, members and order of ties.

A method is compared with random flips in the same run, so what a split does to both falls out of the difference.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import numpy as np
import pandas as pd

from quorum.statistics.crossed import find_t_quantile

TARGETS = (0.75, 0.5, 0.25)  # of the violation without action
MEASURES = ("eqod", "sp")
_RUN = ["dataset", "learner", "alpha", "seed"]
_METHOD = ["method", "knowledge"]
_WHAT = ["measure", "target"]
_COMPARED = ["flips", "error", "area"]


def efficiency(runs: pd.DataFrame, at_alpha: float, audit_share: float, confidence: float = 0.95) -> pd.DataFrame:
    """Table minority_efficiency out of table minority_runs, at at_alpha, where all numbers of flips are tried: between
    few of them a straight line says little.

    The M that a run needs for a target is the first at which the violation is so low, on straight lines between the M
    that were tried. A run that does not come there counts with the largest M (a restricted mean, as of survival times),
    so a method that seldom gets there needs more than its row says; reached_share tells. area is the mean violation
    over M from 0 to the largest.

    Intervals are Student's, over the differences of the runs; without flips at random or with one run there are none.
    Runs are splits of the same people, and share most of them: audit_share, that of the rows held out, says how much
    wider that makes standard errors and intervals (Nadeau and Bengio 2003, the corrected resampled t-test).
    """
    runs = runs[runs.alpha == at_alpha]
    found = pd.DataFrame([row for _, run in runs.groupby([*_RUN, *_METHOD], sort=False) for row in _of(run)])
    random = found[found.method == "random"].set_index([*_RUN, *_WHAT])[_COMPARED]
    apart = found[_COMPARED] - random.reindex(pd.MultiIndex.from_frame(found[[*_RUN, *_WHAT]])).to_numpy()
    apart = apart.where(found.method != "random")
    by = found.join(apart.add_suffix("_minus_random")).groupby([*_RUN[:3], *_METHOD, *_WHAT], sort=False)
    table = by.agg(
        **{name: (name, "mean") for name in ("flips", "reached_share", "error", "area")},
        **{f"{name}_minus_random": (f"{name}_minus_random", "mean") for name in _COMPARED},
        se=("flips_minus_random", "sem"),
        error_se=("error_minus_random", "sem"),
        area_se=("area_minus_random", "sem"),
        n_runs=("seed", "nunique"),
    ).reset_index()
    wider = np.sqrt(1 + table.n_runs * audit_share / (1 - audit_share))
    table = table.assign(**{name: table[name] * wider for name in ("se", "error_se", "area_se")})
    half = find_t_quantile((table.n_runs - 1).where(table.n_runs > 1), confidence) * table.se
    return table.assign(low=table.flips_minus_random - half, high=table.flips_minus_random + half)


def _of(run: pd.DataFrame) -> Iterator[dict[str, Any]]:
    """The rows of one method in one run, for every measure and target."""
    # Where the candidates ran out, several M are the same labels.
    run = run.sort_values("flips").drop_duplicates("flipped")
    flipped, error = run.flipped.to_numpy(dtype=float), run.error.to_numpy()
    for measure in MEASURES:
        violation = run[measure].to_numpy()
        area = np.trapezoid(violation, flipped) / flipped[-1] if flipped[-1] else violation[0]
        for target in TARGETS:
            needed, reached = first_at(flipped, violation, target * violation[0])
            yield run[[*_RUN, *_METHOD]].iloc[0].to_dict() | {
                "measure": measure,
                "target": target,
                "flips": needed,
                "reached_share": float(reached),
                "error": float(np.interp(needed, flipped, error)),
                "area": float(area),
            }


def first_at(flips: np.ndarray, violation: np.ndarray, level: float) -> tuple[float, bool]:
    """(the first M at which the violation is at most `level`, True), or (the largest M, False) if it never is.

    flips: (n,) ascending; violation: (n,) at these, and straight lines between them.
    """
    low = np.flatnonzero(violation <= level)
    if not len(low):
        return float(flips[-1]), False
    at = low[0]
    if not at:
        return float(flips[0]), True
    part = (violation[at - 1] - level) / (violation[at - 1] - violation[at])
    return float(flips[at - 1] + part * (flips[at] - flips[at - 1])), True
