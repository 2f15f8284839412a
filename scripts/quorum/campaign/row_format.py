"""A campaign's row is a text or a chat. Files hold a chat as its messages, in OpenAI's form."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Literal, NotRequired, TypedDict, TypeVar

import pandas as pd

from quorum.inputs.chat import UNTRAINED, Message, Row

_Item = TypeVar("_Item")
_CHARACTERS_PER_TOKEN, _TOKENS_PER_MESSAGE, _TOKENS_PER_CHAT = 4.4, 5, 21
"""The last two are those of the default model's template."""


class StoredMessage(TypedDict):
    """A message in a table or a result file. weight: 0 marks an answer that gets no loss."""

    role: Literal["system", "user", "assistant"]
    content: str
    weight: NotRequired[Literal[0]]


StoredRow = str | list[StoredMessage]
GivenRow = str | Mapping[str, Any]
"""A row as a user wrote it, before it is accepted: a text, or cells by their column."""


def list_given(campaign: Any) -> list[GivenRow]:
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


def dump(row: Row) -> StoredRow:
    """Return a row as it is stored."""
    return row if isinstance(row, str) else list(map(_dump_message, row))


def load(stored: StoredRow) -> Row:
    """Return the row of `dump`."""
    return stored if isinstance(stored, str) else tuple(map(_load_message, stored))


def _load_message(stored: StoredMessage) -> Message:
    return UNTRAINED if stored.get("weight") == 0 else stored["role"], stored["content"]


def _dump_message(message: Message) -> StoredMessage:
    role, text = message
    if role == UNTRAINED:
        return {"role": "assistant", "content": text, "weight": 0}
    return {"role": role, "content": text}
