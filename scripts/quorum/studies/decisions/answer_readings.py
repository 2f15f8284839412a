"""Show how imported answers were read, so that a misreading is visible."""

from __future__ import annotations

import pandas as pd

from quorum.inputs.readers.reading import quote
from quorum.world.axis import COMMON
from quorum.world.plain_answers import DECIDED

_SHOWN = 5


def describe_decisions(answers: pd.DataFrame) -> str:
    """Return `describe` for the answers of `Interview.collect`."""
    decisions = answers["decision"].where(answers["group"] == COMMON, answers["alternative"]).map(quote)
    readings = decisions.where(answers["status"] == DECIDED, answers["status"].str.replace("_", " "))
    return describe(answers["completion"], readings)


def describe(texts: pd.Series, readings: pd.Series) -> str:
    """Return the readings and counts of the most frequent texts, and of the shortest and the longest."""
    counts = pd.DataFrame({"text": texts, "reading": readings}).value_counts()

    def explain(pair: tuple[str, str]) -> str:
        return f"{quote(' '.join(pair[0].split()))} as {pair[1]} ({counts[pair]:,})"

    line = f"The most frequent answers were read as follows: {', '.join(map(explain, counts.index[:_SHOWN]))}."
    if len(counts) <= _SHOWN:
        return line
    shortest, *_, longest = sorted(counts.index, key=lambda pair: len(pair[0]))
    return f"{line} Shortest: {explain(shortest)}. Longest: {explain(longest)}."
