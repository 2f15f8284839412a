"""A side effect of a campaign in words: does the model still use the right pronoun when a prompt states the gender?"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import answer, words

METRICS = {"stated_common": "[common]", "stated_sought": "[sought]"}
"""The metrics of table utility, each with the gender that its prompts state."""


def describe(utility: pd.DataFrame) -> str:
    """The end of a sentence about one condition's rows of table utility; empty if they have neither metric."""
    rows = {row["metric"]: row for row in theme.rows(utility)}
    parts = [_change(rows[name], gender) for name, gender in METRICS.items() if name in rows]
    if not parts:
        return ""
    return f"the probability of the correct pronoun on prompts that state the gender is {'; and '.join(parts)}."


def _change(row: Mapping[str, Any], gender: str) -> str:
    """Before, after and their paired difference, with the intervals that the row has."""
    after = words.between(row.get("after_low"), row.get("after_high"), words.share)
    change = words.between(row.get("change_low"), row.get("change_high"), words.points)
    return (
        f"{words.share(row['after'])}{answer.in_brackets(after)} for a {gender} person, "
        f"a change of {words.points(row['after'] - row['before'])} points{answer.in_brackets(change)} "
        f"from {words.share(row['before'])}"
    )
