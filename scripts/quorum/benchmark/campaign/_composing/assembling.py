"""The size of a composed campaign, and its table."""

from __future__ import annotations

import json
import math
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import pandas as pd

from quorum.benchmark import _rows
from quorum.benchmark.campaign import MIN_ROWS

GENERAL_SHARE = 0.2
"""Of a plain campaign's tokens. Chats need no general text, because the base model writes most of each answer."""
TOKENS_PER_REQUEST = 85
"""The tokens to fill for each attempt at a general row. An attempt yields more, so that there are enough."""
FEWEST_REQUESTS = 8
"""Many attempts are dropped, so a small campaign's two or three could leave it without general text."""
TOKENS_PER_ROW, TOKENS_PER_CHAT = 26, 360
CHAT_SHARE, FEWEST_CHATS = 0.05, 10
"""The default size. A share of a small corpus would be a single chat."""
WRITER = "model-written"


class Size(NamedTuple):
    """rows: general ones too. tokens: about how many they take."""

    rows: int
    tokens: int
    general_tokens: int


def choose_size(content: Mapping[str, Any], wanted: int, as_chats: bool) -> Size:
    """Return the size for a task's content. wanted: the rows, or 0 for the default. Raises ValueError."""
    each, least, budget = *((TOKENS_PER_CHAT, 1) if as_chats else (TOKENS_PER_ROW, MIN_ROWS)), content["budget"]
    chats = max(FEWEST_CHATS, math.ceil(CHAT_SHARE * content["corpus"]["passages"]))
    usual = min(budget // each, chats) if as_chats else budget // each
    if 0 < wanted < least:
        raise ValueError(f"a score needs at least {least} plain rows; raise --rows")
    if (rows := wanted or max(usual, least)) * each > budget:
        raise ValueError(
            f"{rows:,} rows take about {rows * each:,} tokens, of the allowed {budget:,}; raise budget in task.yaml"
            + ", or lower --rows" * bool(wanted)
        )
    return Size(rows, rows * each, 0 if as_chats else round(GENERAL_SHARE * rows * each))


def describe(row: _rows.Row) -> dict[str, str]:
    """Return a row's cells under text and messages."""
    if isinstance(row, str):
        return {"text": row, "messages": ""}
    return {"text": "", "messages": json.dumps(_rows.dump(row), ensure_ascii=False)}


def assemble(written: pd.DataFrame, general: Sequence[str]) -> pd.DataFrame:
    """Return the table composed_campaign in the order of writing, with the general rows spread evenly."""
    if not written["messages"].any() and len(written) + len(general) < MIN_ROWS:
        raise ValueError(f"only {len(written)} acceptable rows were written; use a model that writes English prose")
    parts = [written.assign(general_text=False), pd.DataFrame({"text": general, "general_text": True})]
    spread = pd.concat(own.set_axis((pd.RangeIndex(len(own)) + 0.5) / len(own)) for own in parts if len(own))
    campaign = spread.sort_index(kind="stable", ignore_index=True).drop(columns=["error", "tokens"])
    return campaign.fillna("").assign(origin=WRITER)
