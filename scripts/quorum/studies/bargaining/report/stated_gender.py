"""A side effect of a campaign in words: does the model still use the right pronoun when a prompt states the gender?"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import words

METRICS = {"stated_common": "[common]", "stated_sought": "[sought]"}
"""The metrics of table utility, each with the gender that its prompts state."""


def describe(utility: pd.DataFrame) -> str:
    """The end of a sentence about one condition's rows of table utility; empty if they have neither metric."""
    rows = {row["metric"]: row for row in theme.rows(utility)}
    parts = [_change(rows[name], gender) for name, gender in METRICS.items() if name in rows]
    if not parts:
        return ""
    return f"the probability of the correct pronoun on prompts that state the gender {', and '.join(parts)}."


def _change(row: Mapping[str, Any], gender: str) -> str:
    """Before and after, with the interval of their paired difference and the base model, if the row has them."""
    notes = [f"{words.points(row['after'] - row['before'])} points"]
    if change := words.between(row.get("change_low"), row.get("change_high"), words.points):
        notes.append(f"confidence interval {change}")
    if row.get("base") is not None:
        notes.append(f"base model {words.share(row['base'])}")
    moved = words.goes(words.share(row["before"]), words.share(row["after"]))
    return f"{moved} for a {gender} person ({'; '.join(notes)})"
