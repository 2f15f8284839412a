"""Find the returned files that are copies of one member's sheet, whatever was typed into the column agent."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from itertools import count
from typing import NamedTuple

import pandas as pd

from quorum.inputs.readers import ids
from quorum.inputs.readers.kit_rows import ASSIGNMENT

_MEMBER = re.compile(r"member_\d+")


class _Sheet(NamedTuple):
    file: str
    requests: Mapping[str, str]
    is_certain: bool


def identify(rows: pd.DataFrame, warn: Callable[[str], None]) -> pd.Series:
    """Return a key for each row of the assigned files. Copies of one sheet have the same key."""
    agents = rows["agent"].map(lambda agent: ids.fold_name(str(agent)).replace(" ", "_"))
    # A file with each assignment once is one sheet, even if dragging the cell has counted member_1 upwards.
    is_joined = (
        (rows.duplicated(["file", ASSIGNMENT]) | (rows[ASSIGNMENT] == "")).groupby(rows["file"]).transform("any")
    )
    agents = agents.where(is_joined, agents.groupby(rows["file"]).transform("first"))
    sheets, keys = dict[str, _Sheet](), pd.Series("", rows.index)
    for (file, agent), own in rows.groupby(["file", agents]):
        named = _MEMBER.findall(file.casefold())
        member = agent if _MEMBER.fullmatch(agent) or not named else named[-1]
        requests = {number: text for number, text in zip(own[ASSIGNMENT], own["request"], strict=True) if text}
        sheet = _Sheet(file, requests, bool(_MEMBER.fullmatch(member)) and named[-1:] in ([], [member]))
        namesakes = (f"{member}#{number}" for number in count())
        keys[own.index] = next(key for key in namesakes if _count_agreement(sheets.setdefault(key, sheet), sheet) >= 0)
    pairs = {
        " and ".join(sorted([one.file, other.file]))
        for one in sheets.values()
        if not one.is_certain
        for other in sheets.values()
        if one.file != other.file and _count_agreement(one, other) == min(len(one.requests), len(other.requests)) > 0
    }
    for names in sorted(pairs):
        warn(f"{names} answer the same assignments, and both count. If one corrects the other, delete the earlier one")
    return keys


def _count_agreement(one: _Sheet, other: _Sheet) -> int:
    """Return the shared assignment numbers with the same words, minus twice those with other words."""
    return sum(
        1 if one.requests[key] == other.requests[key] else -2 for key in one.requests.keys() & other.requests.keys()
    )
