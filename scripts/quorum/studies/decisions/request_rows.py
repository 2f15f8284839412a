"""Requests that do not have exactly one row in a log: those with several samples, and those that were sent again."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any

import pandas as pd

from quorum.inputs.readers.reading import quote
from quorum.studies.decisions.stored_errors import is_error
from quorum.world.plain_answers import NO_RESPONSE

_FIRST_SAMPLE = re.compile(
    r"((?:.*\.)?(?:choices|candidates|outputs|completions|responses|samples|generations(?:\.0)?|resps\.0))\.0(\..*|)"
)
_INSPECT_ANSWER = "output.completion"
_BATCH_IDS = ("custom_id", "recordid", "key")


def find_samples(answer_columns: Sequence[str]) -> list[str]:
    """Return the path of the list of samples whose first entry is the only answer column, or an empty list."""
    if list(answer_columns) == [_INSPECT_ANSWER]:
        return ["output", "choices"]
    found = _FIRST_SAMPLE.fullmatch(answer_columns[0]) if len(answer_columns) == 1 else None
    return found[1].split(".") if found else []


def split_samples(value: Any, path: Sequence[str]) -> list[Any]:
    """Return a copy of a record for each entry of the list at this path, in which the list has only that entry."""
    if isinstance(value, list) and value:
        if not path:
            return [[sample] for sample in value]
        if path[0] == "0":
            return [[part, *value[1:]] for part in split_samples(value[0], path[1:])]
    if isinstance(value, dict) and path:
        for key in value:
            if key.casefold() == path[0] and len(parts := split_samples(value[key], path[1:])) > 1:
                # Inspect's completion repeats the first choice. `tool_logs.prepare` fills it in for each.
                blank = {"completion": ""} if key == "choices" and "completion" in value else {}
                return [value | blank | {key: part} for part in parts]
    return [value]


def find_second_sample(name: str) -> str:
    """Return the name of the same field in the second sample, or ""."""
    return found.expand(r"\1.1\2") if (found := _FIRST_SAMPLE.fullmatch(name)) else ""


def describe_unread(cells: pd.DataFrame, name: str) -> Iterator[str]:
    """Warn of further samples in a table that was flattened before it was delivered."""
    if (second := find_second_sample(name)) in cells and (cells[second] != "").any():
        yield f"further samples, such as those in {quote(second)}, are not read; give each sample its own row"


def find_retried(rows: pd.DataFrame, cells: pd.DataFrame, records: pd.Series, options: Sequence[str]) -> pd.Index:
    """Return the failed requests of a batch that another record answers, or that failed in an earlier one too.

    A refused or cut-off answer stays, because asking only those again would favour one decision.
    """
    name = next((name for name in _BATCH_IDS if name in cells), "")
    # Outside of a Gemini batch, a key may be the answer key.
    if not name or (name == "key" and not any("candidates." in own for own in cells)):
        return rows.index[:0]
    is_missing = rows["answer"].map({text: not text or is_error(text, options) for text in rows["answer"].unique()})
    has_failed = (rows["ending"] == NO_RESPONSE) | ((rows["ending"] == "") & is_missing)
    has_failed = has_failed.groupby([records, rows["group"]]).transform("all")
    keys = [cells[name], rows["case"], rows["group"]]
    is_replaced = ~has_failed.groupby(keys).transform("all") | (records != records.groupby(keys).transform("first"))
    return rows.index[has_failed & is_replaced & (cells[name] != "")]
