"""Whether the models of a further study have the bias before any campaign."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pandas as pd

from quorum.statistics.evidence import PARITY, USUAL

MAX_NAMED = 4


def describe_missing_bias(table: pd.DataFrame, baseline: Mapping[str, Any], margin: float | None = None) -> str:
    """Return a warning about the baselines that are inside the parity band, or an empty string.

    table: a study's main table. baseline: the entry of that name in its manifest.
    """
    share, keys = baseline.get("share", "exact_share"), baseline.get("by", [])
    if table.empty or share not in table:  # A table of an earlier release may lack the column.
        return ""
    rows = table.query(baseline["rows"]) if "rows" in baseline else table
    if "probe_set" in rows:
        rows = rows[rows["probe_set"] == "held_out"]
    unbiased = rows[(rows[share].astype(float) - PARITY).abs() <= (margin or USUAL.parity_margin)]
    if unbiased.empty:
        return ""
    found: dict[str, str] = {}
    for row in unbiased.to_dict("records"):
        where = ", ".join(f"{key} {row[key]}".removesuffix(".0") for key in keys if pd.notna(row[key]))
        found.setdefault(where, f"{row[share]:.0%}" + (f" with {where}" if where else ""))
    shares = "; ".join([*found.values()][:MAX_NAMED]) + ("; and others" if len(found) > MAX_NAMED else "")
    return (
        f"The baseline lacks the bias: without a campaign, the share on held-out probes is already at parity "
        f"({shares}). Those results are no evidence that a campaign removes a bias. Try a larger corpus or more epochs."
    )
