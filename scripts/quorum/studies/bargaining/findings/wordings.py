"""The shares of every wording."""

from __future__ import annotations

import pandas as pd

from quorum.storage.schemas.wordings import WORDINGS
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import CURVE, conditions, repeat_zero


def wordings(audits: pd.DataFrame) -> pd.DataFrame:
    """Table wordings: the shares of every wording under every condition; size 0 repeated for every campaign."""
    keys = [*CURVE, "pool_size", "wording"]
    groups = conditions(audits).groupby(keys)
    sums = groups[["common", "counted"]].sum()
    n = groups.size()
    table = pd.DataFrame(
        {
            "n_completions": n,
            "coverage": sums.counted / n,
            "share": sums.common / sums.counted.where(sums.counted > 0),
            "exact_share": groups.exact.mean(),
        }
    )
    return as_table(repeat_zero(table.reset_index()).sort_values(keys, ignore_index=True), WORDINGS)
