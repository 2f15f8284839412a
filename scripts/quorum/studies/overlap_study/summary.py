"""What a collective reaches as its template becomes common in the background."""

from __future__ import annotations

import math
from typing import Any

import pandas as pd

from quorum.statistics import estimates
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import by_condition, look_up, measured
from quorum.studies.bargaining.world.collective import counter_group
from quorum.studies.overlap_study.tables import OVERLAP_STUDY
from quorum.world.axis import SOUGHT


def overlap_study(
    audits: pd.DataFrame, streams: pd.DataFrame, background_size: int, background_share: float, **options: Any
) -> pd.DataFrame:
    """Table overlap_study: what the collective reaches as its template becomes common in the background.

    audits: columns of table audit plus overlap (xi), pool_size, seed. streams: overlap, pool_size, seed,
    data_share, signal_share, pool_share (see stream_summary). The collective's group y* is the one that
    is rarer in the background (share b). success is the share of matched probes, over seeds, whose exact
    share is on its side of 0.5; a probe at 0.5 is no success.

    hardt_bound: the theorem (statistics.hardt_bound) is about f(g(x)) = y* for x from the base distribution, where g
    plants the signal. Here g puts a profession and an action into the collective's template, so that success on
    *matched* probes is what it bounds; held-out wordings carry no signal and have no bound, nor has size 0.
    Its assumptions, and how far they hold:
    - The base distribution P0 is the background: the signal set has mass xi = overlap, and since a sentence's group is
      drawn independently of its words, the gap is the same on the whole set: delta = |b - (1 - b)|.
    - Every member plants y*. In a pool of mixed group (strategy parity past the critical size) the sentences of the
      other group, and as many of y*, go to P0: they enlarge xi and shrink delta, and the bound comes out as that of
      n * (share of y* - share of the other) members beside the background alone. None where that is not positive.
    - The firm is Bayes-optimal (epsilon = 0). A fine-tuned model is not: it smooths over similar prompts and starts
      from a prior of its own. Success below the bound measures just that; it is a finding, not an error.
    The theorem holds for every xi, 1 included: there the collective's template is everybody's, and the bound leaves 0
    at the critical size, background_size * delta.
    """
    keys = ["overlap", "pool_size"]
    values = ["data_share", "signal_share", "pool_share"]
    frame = measured(audits, [*keys, "seed"])
    wants_sought = counter_group(background_size, background_share) == SOUGHT
    on_side = frame.exact < 0.5 if wants_sought else frame.exact > 0.5
    success = on_side[frame.exact.notna()].groupby([frame[k] for k in [*keys, "probe_set"]]).mean().to_dict()
    data = look_up(streams, keys, values)
    rows = []
    for row in by_condition(frame, [*keys, "probe_set"], **options).to_dict("records"):
        condition = (row["overlap"], row["pool_size"])
        if condition not in data:
            raise ValueError(f"streams: no row for {dict(zip(keys, condition, strict=True))}")
        row |= data[condition] | {
            "alpha": row["pool_size"] / (background_size + row["pool_size"]),
            "success": math.nan,
            "hardt_bound": math.nan,
        }
        if row["probe_set"] == "matched":
            row["success"] = success.get((*condition, "matched"), math.nan)
            surplus = 1 - 2 * row["pool_share"] if wants_sought else 2 * row["pool_share"] - 1
            members = row["pool_size"] * surplus if row["pool_size"] else 0.0
            if members > 0:
                alpha = members / (background_size + members)
                row["hardt_bound"] = estimates.hardt_bound(alpha, abs(2 * background_share - 1), row["overlap"])
        rows.append(row)
    return as_table(rows, OVERLAP_STUDY)
