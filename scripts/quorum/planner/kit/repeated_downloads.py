"""Find the files of a folder that are two states of one table, such as two downloads of a form's responses."""

from __future__ import annotations

import os
import re
from collections import defaultdict
from collections.abc import Hashable, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import combinations

from quorum.campaign import campaign_table
from quorum.inputs.readers import form_responses
from quorum.inputs.readers.kit_sheets import TASKS
from quorum.inputs.readers.reading import list_rows
from quorum.inputs.readers.record_stream import Record

_COPY = re.compile(r"(?:[ _-]*(?:\(\d+\)|copy|v\d+|final|new|fixed|corrected|revised|updated))+$", re.IGNORECASE)
_DATE = re.compile(r"20\d\d[-_.]?[01]\d[-_.]?[0-3]\d(?:[-_ T]+\d\d(?:[-_.:]?\d\d){1,2})?")
_FORM_ID = re.compile(r"(?:submission|response|entry|instance).?id|_id|_?uuid")
_OTHER_ID = re.compile(r"id|#|key|token|record.?id")
_SHORTEST_FORM_ID, _SHORTEST_OTHER_ID = 5, 16
"""A shorter id may be a count, which every table has."""


@dataclass
class Outdated:
    """rows: those of a file that count no more. successor: the latest file of the same table."""

    rows: set[int] = field(default_factory=set)
    successor: str = ""


@dataclass
class _State:
    """One file. marks: what identifies each row's response in any file. texts: each row's author and phrases."""

    name: str
    modified: int
    marks: dict[int, set[Hashable]]
    texts: dict[int, Hashable]
    times: list[str]
    is_assigned: bool


def strip_version(name: str) -> str:
    """Return a file's name without its extension, and without what marks it as a copy or a correction."""
    return _COPY.sub("", os.path.splitext(name)[0]).removeprefix("Copy of ").casefold()


def find_outdated(tables: Mapping[str, campaign_table.Table]) -> tuple[dict[str, Outdated], list[str]]:
    """Return what later files replace in each file, and a warning for each such pair. tables: by their names."""
    states = {name: _read_state(name, table) for name, table in tables.items()} if len(tables) > 1 else {}
    holders = defaultdict[Hashable, dict[str, None]](dict)
    for name, state in states.items():
        for mark in set().union(*state.marks.values()):
            holders[mark][name] = None
        # Members' own files may share a template's examples, so a text alone links only exports or namesakes.
        family = "" if all(state.times) else strip_version(_DATE.sub("", name))
        for text in () if state.is_assigned else state.texts.values():
            holders[family, text][name] = None
    outdated = defaultdict[str, Outdated](Outdated)
    warnings = []
    groups = {tuple(names) for names in holders.values()}
    for pair in sorted({pair for names in groups for pair in combinations(names, 2)}):
        older, newer = _order(*(states[name] for name in pair))
        if not (replaced := _list_replaced(older, newer)):
            continue
        earlier = outdated[older.name]
        earlier.rows |= replaced
        earlier.successor = _order(states[earlier.successor or newer.name], newer)[1].name
        warning = f"{older.name}: {newer.name} is a later state of the same table, and replaces {list_rows(replaced)}"
        if kept := older.texts.keys() - replaced:
            warning += f". It lacks {list_rows(kept)}, which the earlier file adds; delete that file if this is wrong"
        warnings.append(warning)
    return dict(outdated), warnings


def _read_state(name: str, table: campaign_table.Table) -> _State:
    contributors = table.list_contributors()
    state = _State(name, table.path.stat().st_mtime_ns if table.records else 0, {}, {}, [], False)
    for number, record in table.records:
        author = form_responses.name_respondent(record, contributors[number])
        time = form_responses.find_time(record.values())
        state.texts[number] = author, _collect_phrases(record)
        state.marks[number] = {*_list_ids(record, time), *([(time, state.texts[number])] if time else [])}
        state.times.append(time)
        state.is_assigned = state.is_assigned or campaign_table.is_of_kit(record) or TASKS[0] in record
    return state


def _collect_phrases(record: Record) -> frozenset[str]:
    """Return what a person wrote in a response, without the times and marks, which differ between exports."""
    cells = {" ".join(str(cell).split()) for key, cell in record.items() if not form_responses.may_mark(key)}
    phrases = {cell for cell in cells if (" " in cell or not cell.isascii()) and not form_responses.find_time([cell])}
    return frozenset(phrases or cells)


def _list_ids(record: Record, time: str) -> Iterator[Hashable]:
    for key, cell in record.items():
        if _FORM_ID.fullmatch(key) or _OTHER_ID.fullmatch(key):
            if len(str(cell)) >= (_SHORTEST_FORM_ID if _FORM_ID.fullmatch(key) else _SHORTEST_OTHER_ID):
                yield key, str(cell)
            elif time:
                yield key, str(cell), time


def _order(one: _State, other: _State) -> tuple[_State, _State]:
    """Return the older and the newer file. Copying changes a file's date, so its name and its content go first."""
    pair = (one, other)
    dates = [re.sub(r"\D", "", "".join(_DATE.findall(state.name))) for state in pair]
    latest = [max(form_responses.parse_times(state.times), default=None) for state in pair]
    keys = [
        (date if all(dates) else "", time if all(latest) else 0, state.modified, len(state.name), state.name)
        for state, date, time in zip(pair, dates, latest, strict=True)
    ]
    return (one, other) if keys[0] <= keys[1] else (other, one)


def _list_replaced(older: _State, newer: _State) -> set[int]:
    """Return the older file's rows that the newer one has, or that were edited or deleted since.

    The newer file may be an export of the latest days only, so it says nothing of the rows beyond its own range.
    """
    shared, is_marked = _match(older, newer)
    if not is_marked and (2 * sum(shared) < len(shared) or sum(shared) < min(2, len(shared))):
        return set()
    still_there, _ = _match(newer, older)
    first = shared.index(True) if still_there[0] else 0
    last = len(shared) - shared[::-1].index(True) if still_there[-1] else len(shared)
    return set(list(older.texts)[first:last])


def _match(state: _State, other: _State) -> tuple[list[bool], bool]:
    """Return for each row whether the other file has it, and whether an id or a time proves that for any row."""
    marks = set().union(*other.marks.values())
    texts = set(other.texts.values())
    is_marked = {number: bool(row_marks & marks) for number, row_marks in state.marks.items()}
    return [is_marked[number] or text in texts for number, text in state.texts.items()], any(is_marked.values())
