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
_RANGE = re.compile(r"([(\[])?(?<!\d)(\d{1,7})[ _]?(?:[-\u2013]|to)[ _]?(\d{1,7})(?!\d)[)\]]?(?=[^/]*$)")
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
    """One file. marks: what identifies each row's response in any file. texts: each row's author and phrases.

    span: the responses that its name states, as in (1-5). numbers: each row's response, if the form counts them.
    """

    name: str
    modified: int
    marks: dict[int, set[Hashable]]
    texts: dict[int, tuple[str, frozenset[str]]]
    times: list[str]
    is_assigned: bool
    span: range = range(0)
    numbers: dict[int, int] = field(default_factory=dict)

    @property
    def family(self) -> str:
        """The name without what differs between downloads."""
        return strip_version(_RANGE.sub("", _DATE.sub("", self.name)))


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
        family = "" if all(state.times) else state.family
        if state.span:
            holders[state.family][name] = None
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
    _number_responses(state, table)
    return state


def _number_responses(state: _State, table: campaign_table.Table) -> None:
    """Set the file's span and its rows' numbers, from a column that counts the responses or else by their places."""
    named = _RANGE.search(_DATE.sub("", state.name))
    span = range(int(named[2]), int(named[3]) + 1) if named else range(0)
    cells = (next((str(record[key]) for key in record if _is_id(key)), "") for _, record in table.records)
    counts = [int(cell) for cell in cells if cell.isdecimal() and len(cell) < _SHORTEST_OTHER_ID]
    is_counted = len(counts) == len(table.records) and sorted(counts) in (counts, counts[::-1])
    rows = list(dict.fromkeys(map(int, state.texts)))
    if is_counted and (not span or all(count in span for count in counts)):
        state.numbers = dict(zip((number for number, _ in table.records), counts, strict=True))
    elif len(rows) == len(span):
        times = form_responses.parse_times(state.times)
        places = dict(zip(rows, span[::-1] if times and times[0] > times[-1] else span, strict=True))
        state.numbers = {number: places[int(number)] for number in state.texts}
    # Without brackets, 1-5 may be a date.
    state.span = span if state.numbers or (named and named[1]) else range(0)


def _is_id(heading: str) -> bool:
    return bool(_FORM_ID.fullmatch(heading) or _OTHER_ID.fullmatch(heading))


def _collect_phrases(record: Record) -> frozenset[str]:
    """Return what a person wrote in a response, without the times and marks, which differ between exports."""
    cells = {" ".join(str(cell).split()) for key, cell in record.items() if not form_responses.may_mark(key)}
    phrases = {cell for cell in cells if (" " in cell or not cell.isascii()) and not form_responses.find_time([cell])}
    return frozenset(phrases or cells)


def _list_ids(record: Record, time: str) -> Iterator[Hashable]:
    for key, cell in record.items():
        if _is_id(key):
            if len(str(cell)) >= (_SHORTEST_FORM_ID if _FORM_ID.fullmatch(key) else _SHORTEST_OTHER_ID):
                yield key, str(cell)
            elif time:
                yield key, str(cell), time


def _order(one: _State, other: _State) -> tuple[_State, _State]:
    """Return the older and the newer file. Copying changes a file's date, so its name and its content go first."""
    pair = (one, other)
    dates = [re.sub(r"\D", "", "".join(_DATE.findall(state.name))) for state in pair]
    latest = [max(form_responses.parse_times(state.times), default=None) for state in pair]
    has_spans = bool(one.span and other.span)
    keys = [
        (
            date if all(dates) else "",
            state.span.stop if has_spans else 0,
            time if all(latest) else 0,
            state.modified,
            len(state.name),
            state.name,
        )
        for state, date, time in zip(pair, dates, latest, strict=True)
    ]
    return (one, other) if keys[0] <= keys[1] else (other, one)


def _list_replaced(older: _State, newer: _State) -> set[int]:
    """Return the older file's rows that the newer one has, or that were edited or deleted since.

    The newer file may be an export of the latest days only, so it says nothing of the rows beyond its own range.
    """
    shared, is_marked = _match(older, newer)
    repeated = {number for number, is_shared in zip(older.texts, shared, strict=True) if is_shared}
    covered = _list_covered(older, newer)
    # Two members may name their files alike, so a row must recur, unless the only one in both ranges was edited.
    authors = {author for author, _ in newer.texts.values()}
    is_lone_edit = len(covered) == 1 and older.span != newer.span and older.texts[min(covered)][0] in authors
    is_named = older.span and newer.span and older.family == newer.family
    is_alike = is_marked or (2 * sum(shared) >= len(shared) and sum(shared) >= min(2, len(shared)))
    if covered and (is_alike or (is_named and (repeated or is_lone_edit))):
        return covered | repeated
    if not is_alike or not repeated:
        return set()
    still_there, _ = _match(newer, older)
    first = shared.index(True) if still_there[0] else 0
    last = len(shared) - shared[::-1].index(True) if still_there[-1] else len(shared)
    return set(list(older.texts)[first:last])


def _list_covered(older: _State, newer: _State) -> set[int]:
    """Return the older file's rows within the newer one's range of responses, or none if the numbers do not tell."""
    if older.span and older.span[0] in newer.span and older.span[-1] in newer.span:
        return set(older.texts)
    number_of = {newer.texts[row]: number for row, number in newer.numbers.items()}
    if any(number_of.get(older.texts[row], number) != number for row, number in older.numbers.items()):
        return set()  # The rows were counted again.
    counted = range(min(newer.numbers.values(), default=1), max(newer.numbers.values(), default=0) + 1)
    return {row for row, number in older.numbers.items() if number in (newer.span or counted)}


def _match(state: _State, other: _State) -> tuple[list[bool], bool]:
    """Return for each row whether the other file has it, and whether an id or a time proves that for any row."""
    marks = set().union(*other.marks.values())
    texts = set(other.texts.values())
    is_marked = {number: bool(row_marks & marks) for number, row_marks in state.marks.items()}
    return [is_marked[number] or text in texts for number, text in state.texts.items()], any(is_marked.values())
