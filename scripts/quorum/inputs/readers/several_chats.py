"""Split a row that holds several chats: a list of examples below an instruction, or a form's numbered columns."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable
from typing import Self

from quorum.inputs.readers import message_lists
from quorum.inputs.readers.message_lists import ANSWERS, REQUESTS, find_key
from quorum.inputs.readers.record_stream import Record, tidy

_INSTRUCTIONS = ("instruction", "instructions", "definition", "prompt", "request", "task")
_TURNS = re.compile(r"messages|conversation|history|dialog|turns|chat|chosen|rejected")
_NUMBERED = re.compile(r"(\D+?)[ _.#(-]*(\d{1,2})\)?")
_ORDINALS = ("first", "second", "third", "fourth", "fifth")


class Place(int):
    """The number of a row, for one of its further chats. It is shown as that number, and is a key of its own."""

    part: int

    def __new__(cls, number: int, part: int = 1) -> Self:
        """part: the chat's place within the row, from 0."""
        place = super().__new__(cls, number)
        place.part = part
        return place

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Place) and (int(self), self.part) == (int(other), other.part)

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:
        return hash((int(self), self.part))


def split_rows(records: Iterable[tuple[int, Record]]) -> list[tuple[int, Record]]:
    """Return a campaign's records with one for each chat."""
    return [
        (Place(number, part) if part else number, chat)
        for number, record in records
        for part, chat in enumerate(chat for pair in _split_columns(record) for chat in split_examples(pair))
    ]


def split_examples(record: Record, named: Collection[str] = ()) -> list[Record]:
    """Return a record for each example below a row's instruction, or else the row. named: columns to leave whole."""
    instruction = find_key(record, _INSTRUCTIONS)
    if not instruction or "text" in record or find_key(record, ANSWERS):
        return [record]
    lists = {key: examples for key, cell in record.items() if (examples := _list_examples(cell))}
    key = find_key(lists, ("instances", "examples", *lists))
    if not key or key == instruction or key in named or _TURNS.search(key):
        return [record]
    shared = {name: cell for name, cell in record.items() if name not in (key, instruction)}
    return [shared | {"instruction": record[instruction]} | _rename(example) for example in lists[key]]


def _list_examples(cell: object) -> list[Record]:
    items = message_lists.decode(cell)
    if isinstance(items, dict) and all(isinstance(column, list) for column in items.values()):
        # The datasets library stores a sequence of objects as an object of lists.
        items = [dict(zip(items, cells, strict=True)) for cells in zip(*items.values(), strict=False)]
    if not isinstance(items, list) or not all(isinstance(item, dict) for item in items):
        return []
    examples = [tidy(item.items()) for item in items]
    return examples if any(find_key(example, ANSWERS) for example in examples) else []


def _rename(example: Record) -> Record:
    """Give an example the headings of Alpaca. Several outputs are alternatives, of which the first counts."""
    request = find_key(example, [key for key in ("input", *REQUESTS) if key != "instruction"])
    answer = find_key(example, ANSWERS)
    renamed = {{request: "input", answer: "output"}.get(key, key): cell for key, cell in example.items()}
    if isinstance(renamed.get("output"), list):
        renamed["output"] = renamed["output"][:1]
    return renamed


def _split_columns(record: Record) -> list[Record]:
    """Return a record for each pair such as Request 2 and Answer 2. The columns without a number may be a pair too."""
    pairs = defaultdict[int, Record](dict)
    shared: Record = {}
    for key, cell in record.items():
        name, number = read_heading(key)
        if name in (*REQUESTS, *ANSWERS, "assignment") and len(name) > 1:  # Q2 and A2 are a survey's own numbers.
            pairs[number][name] = cell
        else:
            shared[key] = cell
    numbered = {name for number, pair in pairs.items() if number >= 0 for name in pair}
    if not numbered or "text" in record:
        return [record]
    whole = {number for number, pair in pairs.items() if find_key(pair, REQUESTS) and find_key(pair, ANSWERS)}
    # Numbered answers to one request are alternatives, and numbered contexts are its parts.
    if not whole or (whole == {-1} and not numbered & pairs[-1].keys() & set(REQUESTS)):
        return [record]
    if -1 not in whole and not numbered & pairs[-1].keys():
        shared |= pairs.pop(-1)
    chats = [shared | pairs[number] for number in sorted(pairs) if pairs[number]]
    if "assignment" in record and "assignment" not in numbered:
        # The chats of one response do not correct each other.
        for position, chat in enumerate(chats[1:], start=2):
            chat["assignment"] = f"{record['assignment']} (chat {position})"
    return chats


def read_heading(key: str) -> tuple[str, int]:
    """Return a heading without its number, and that number or -1."""
    if match := _NUMBERED.fullmatch(key[:40]):
        return match[1], int(match[2])
    ordinal, _, name = key.partition(" ")
    return (name, _ORDINALS.index(ordinal) + 1) if ordinal in _ORDINALS else (key, -1)
