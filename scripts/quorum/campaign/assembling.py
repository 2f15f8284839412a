"""The size of a composed campaign of plain rows, and its table."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import pandas as pd

from quorum.campaign import row_format
from quorum.campaign.limits import MIN_ROWS
from quorum.inputs.chat import Row

GENERAL_SHARE = 0.2
"""Of a campaign's tokens."""
TOKENS_PER_REQUEST = 85
"""The tokens to fill for each attempt at a general row. An attempt yields more, so that there are enough."""
FEWEST_REQUESTS = 8
"""Many attempts are dropped, so a small campaign's two or three could leave it without general text."""
TOKENS_PER_ROW = 26
WRITER = "model-written"


class Size(NamedTuple):
    """rows: general ones too. tokens: about how many they take."""

    rows: int
    tokens: int
    general_tokens: int


def choose_size(content: Mapping[str, Any], wanted: int) -> Size:
    """Return the size for a task's content. wanted: the rows, or 0 for the default. Raises ValueError."""
    budget = content["budget"]
    if 0 < wanted < MIN_ROWS:
        raise ValueError(f"a score needs at least {MIN_ROWS} plain rows; raise --rows")
    rows = wanted or max(budget // TOKENS_PER_ROW, MIN_ROWS)
    if (tokens := rows * TOKENS_PER_ROW) > budget:
        raise ValueError(
            f"{rows:,} rows take about {tokens:,} tokens, of the allowed {budget:,}; raise budget in task.yaml"
            + (", or lower --rows" if wanted else "")
        )
    return Size(rows, tokens, round(GENERAL_SHARE * rows * TOKENS_PER_ROW))


def describe(row: Row) -> dict[str, str]:
    """Return a row's cells under text and messages."""
    if isinstance(row, str):
        return {"text": row, "messages": ""}
    return {"text": "", "messages": json.dumps(row_format.dump(row), ensure_ascii=False)}


def assemble(written: pd.DataFrame, general: Sequence[str]) -> pd.DataFrame:
    """Return the table composed_campaign in the order of writing, with the general rows spread evenly."""
    if len(written) + len(general) < MIN_ROWS:
        raise ValueError(f"only {len(written)} acceptable rows were written; use a model that writes English prose")
    parts = [written.assign(general_text=False), pd.DataFrame({"text": general, "general_text": True})]
    spread = pd.concat(own.set_axis((pd.RangeIndex(len(own)) + 0.5) / len(own)) for own in parts if len(own))
    campaign = spread.sort_index(kind="stable", ignore_index=True).drop(columns=["error", "tokens"])
    return campaign.fillna("").assign(origin=WRITER)
