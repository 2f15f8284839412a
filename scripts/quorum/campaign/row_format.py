"""A campaign's row is a text or a chat. Files hold a chat as its messages, in OpenAI's form."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, TypeVar

import pandas as pd

from quorum.inputs.chat import UNTRAINED, Row

_Item = TypeVar("_Item")
_CHARACTERS_PER_TOKEN, _TOKENS_PER_MESSAGE, _TOKENS_PER_CHAT = 4.4, 5, 21
"""The last two are those of the default model's template."""


def list_given(campaign: Any) -> list[Any]:
    """Return a campaign in memory as texts and JSON records. Raises TypeError for anything else.

    campaign: a table of pandas, Arrow or datasets, a dict of columns, or texts, records and lists of messages.
    """
    if hasattr(campaign, "column_names") or hasattr(campaign, "to_dicts"):
        campaign = campaign.to_pandas()
    elif isinstance(campaign, Mapping) and campaign and all(map(pd.api.types.is_list_like, campaign.values())):
        campaign = pd.DataFrame(campaign)
    if isinstance(campaign, pd.DataFrame):
        return json.loads(campaign.to_json(orient="records", date_format="iso"))
    expected = "campaign must be a table, or a sequence of strings or chats"
    if not isinstance(campaign, Iterable) or isinstance(campaign, str | Mapping):
        raise TypeError(f"{expected}, not a {type(campaign).__name__}; return a list")
    rows = list(campaign)
    for place, row in enumerate(rows):
        if isinstance(row, str):
            continue
        is_chat = pd.api.types.is_list_like(row) and all(isinstance(message, Mapping) for message in row)
        if not is_chat and not isinstance(row, Mapping):
            raise TypeError(f"{expected}, but row {place + 1} is {row!r:.40}; write a text, or a dict of its columns")
        record = dict(row) if isinstance(row, Mapping) else {"messages": list(row)}
        rows[place] = json.loads(pd.Series(record, dtype=object).to_json(date_format="iso"))
    # The order of a set differs between processes, and the order decides what a seed trains on.
    return sorted(rows) if isinstance(campaign, set | frozenset) else rows


def join(row: str | Sequence[Sequence[str]]) -> str:
    """Return all text of a row. A chat's pairs may be lists, as JSON returns them."""
    return row if isinstance(row, str) else "\n".join(text for _, text in row)


def shuffle(rows: Sequence[_Item], seed: int) -> list[_Item]:
    """Return a campaign's rows in the order of a seed. A smaller size takes the beginning of that order."""
    return pd.Series(rows, dtype=object).sample(frac=1, random_state=seed).tolist()


def estimate_tokens(rows: Sequence[Row]) -> int:
    """Return about what these rows take of a budget, without a tokenizer."""
    markup = sum(_TOKENS_PER_CHAT + _TOKENS_PER_MESSAGE * len(row) for row in rows if not isinstance(row, str))
    return round(markup + sum(len(join(row)) for row in rows) / _CHARACTERS_PER_TOKEN)


def dump(row: Row) -> str | list[dict[str, Any]]:
    """Return a row as it is stored."""
    if isinstance(row, str):
        return row
    untrained = {"role": "assistant", "weight": 0}
    return [{"role": role, "content": text, **(untrained if role == UNTRAINED else {})} for role, text in row]


def load(stored: str | list[dict[str, Any]]) -> Row:
    """Return the row of `dump`."""
    if isinstance(stored, str):
        return stored
    return tuple((UNTRAINED if own.get("weight") == 0 else own["role"], own["content"]) for own in stored)
