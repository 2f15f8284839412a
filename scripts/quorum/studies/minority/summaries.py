"""From the runs of the minority study to the tables that it leaves: means and SDs over runs, and each method's best.

The best number of flips is the one whose mean over runs is lowest on the audit rows themselves. It is chosen where it
is measured, so it is optimistic, more so with more numbers tried and fewer runs, for every method, random included. It
hides who needs fewer flips: that is table minority_efficiency.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from functools import partial

import pandas as pd

from quorum.storage.tables import Table, as_table
from quorum.studies.minority.persons import Population
from quorum.studies.minority.schemas.minority import (
    MINORITY_ALPHA,
    MINORITY_BASELINES,
    MINORITY_CHOICES,
    MINORITY_FILTERS,
    MINORITY_FLIPS,
    MINORITY_STRUCTURAL,
)

KNOWS_MAJORITY = ("rb_prob", "rb_label", "rb_dist", "rb_label_fare", "rb_dist_fare")
_LEARNED = ["dataset", "learner"]


def datasets(
    populations: Mapping[str, Population],
    descriptions: Mapping[str, tuple[str, str]],
    warnings: Mapping[str, Sequence[str]],
) -> pd.DataFrame:
    """Table minority_datasets, in the order of `populations`. descriptions: (minority, good label) by data set;
    warnings: of own tables, by data set."""
    rows = []
    for name, people in populations.items():
        minority, good = descriptions[name]
        rows.append(
            {
                "dataset": name,
                "minority": minority,
                "good_label": good,
                "rows": len(people.label),
                "people": len(set(people.person)),
                "features": people.features.shape[1],
                "minority_share": float(people.group.mean()),
                "minority_positive": float(people.label[people.group == 1].mean()),
                "majority_positive": float(people.label[people.group == 0].mean()),
                "warnings": " | ".join(warnings.get(name, ())) or None,
            }
        )
    return pd.DataFrame(rows)


def over_runs(runs: pd.DataFrame, table: Table) -> pd.DataFrame:
    """A table that has means over runs (NAME_mean), sample SDs (NAME_sd; NaN for one run) and their number (n_runs).

    All of its other columns are conditions: runs that agree in them are summed up together.
    """
    measures = [name.removesuffix("_mean") for name in table.names if name.endswith("_mean")]
    of = {f"{m}_mean": (m, "mean") for m in measures} | {f"{m}_sd": (m, "std") for m in measures}
    conditions = [name for name in table.names if name not in (*of, "n_runs")]
    return runs.groupby(conditions, as_index=False, sort=False).agg(**of, n_runs=("seed", "nunique"))


def alphas(by_flips: pd.DataFrame) -> pd.DataFrame:
    """Table minority_alpha out of table minority_flips: the best M at every alpha, with all of the majority known.

    Best is the lowest mean over runs, the smallest M on a tie; once for the equalized-odds violation (to which error
    and statistical parity of the row belong) and once for statistical parity. flips_to_halve is the smallest M whose
    mean violation is at most half of that at M = 0, empty where no M reaches it. At alpha 0 nobody acts: it is the
    model at M = 0, the same for every method.
    """
    known = by_flips[by_flips.knowledge == "all"].sort_values("flips", kind="stable")
    keys = [*_LEARNED, "method"]
    start = known[known.flips == 0].drop_duplicates(keys).assign(alpha=0.0)
    rows = []
    for _, group in pd.concat([start, known[known.alpha > 0]]).groupby([*keys, "alpha"], sort=True):
        best, best_sp = group.loc[group.eqod_mean.idxmin()], group.loc[group.sp_mean.idxmin()]
        halved = group.flips[group.eqod_mean <= group.eqod_mean.iloc[0] / 2]
        row = best.rename({"flips": "flips_at_best"}).to_dict()
        row |= {"flips_to_halve": halved.iloc[0] if len(halved) else math.nan}
        row |= {"flips_at_best_sp": best_sp.flips, "best_sp_mean": best_sp.sp_mean, "best_sp_sd": best_sp.sp_sd}
        rows.append(row)
    return as_table(rows, MINORITY_ALPHA).astype({"flips_to_halve": "Int64"})


def signal(runs: pd.DataFrame) -> pd.DataFrame:
    """Table minority_signal out of table minority_signal_runs."""
    return runs.groupby([*_LEARNED, "signal", "alpha"], as_index=False, sort=False).agg(
        xi=("xi", "mean"),
        delta=("delta", "mean"),
        success_mean=("success", "mean"),
        success_sd=("success", "std"),
        bound=("bound", "mean"),
        n_runs=("seed", "nunique"),
    )


# The other tables, out of their runs end to end.
flips = partial(over_runs, table=MINORITY_FLIPS)
baselines = partial(over_runs, table=MINORITY_BASELINES)
filters = partial(over_runs, table=MINORITY_FILTERS)
structural = partial(over_runs, table=MINORITY_STRUCTURAL)


def alpha(runs: pd.DataFrame) -> pd.DataFrame:
    """Table minority_alpha out of table minority_runs."""
    return alphas(flips(runs))


def choices(runs: pd.DataFrame) -> pd.DataFrame:
    """Table minority_choices out of table minority_choice_runs."""
    return over_runs(runs.assign(flips=runs["flipped"]), MINORITY_CHOICES)


def paper_answers(by_alpha: pd.DataFrame) -> pd.DataFrame:
    """What stands beside the paper's numbers, out of table minority_alpha: dataset, learner, method, alpha (text, "0"
    or "0.3", as the paper's conditions are written), flips, error and eqod.

    At alpha 0 one row a data set, method "none"; above, each method that looks at the majority at its best M.
    """
    table = by_alpha[(by_alpha.learner == "boosted_trees") & by_alpha.method.isin(KNOWS_MAJORITY)]
    base = table[table.alpha == 0].drop_duplicates("dataset").assign(method="none")
    found = pd.concat([base, table[table.alpha > 0]], ignore_index=True)
    found = found.rename(columns={"flips_at_best": "flips", "error_mean": "error", "eqod_mean": "eqod"})
    found["alpha"] = found.alpha.map("{:g}".format)
    return found[[*_LEARNED, "method", "alpha", "flips", "error", "eqod"]]
