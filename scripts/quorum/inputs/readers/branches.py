"""Follow one branch of each chat in a table whose rows name their parents."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Sequence

from quorum.inputs.readers import form_responses
from quorum.inputs.readers.record_stream import Record

Numbered = list[tuple[int, Record]]
_PARENT = re.compile(r"(?:parent|(?:in.?)?reply.?to|prev(?:ious)?)(?:.?(?:message|msg))?(?:.?(?:id|uuid))?")
_ID = re.compile(r"(?:(?:message|utterance|msg|node|turn).?|_)?(?:id|uuid)")


def find_links(records: Numbered, columns: Sequence[str]) -> tuple[str, str] | None:
    """Return the column of the rows' ids and that of their parents, if some row names another."""
    for parent in filter(_PARENT.fullmatch, columns):
        parents = {_read_id(record, parent) for _, record in records} - {""}
        matches = {
            key: len(parents & {_read_id(record, key) for _, record in records})
            for key in filter(_ID.fullmatch, columns)
        }
        if any(matches.values()):
            return max(matches, key=matches.__getitem__), parent
    return None


def has_unique_ids(records: Numbered, links: tuple[str, str]) -> bool:
    """Whether each row has an id of its own."""
    return len({_read_id(record, links[0]) for _, record in records} - {""}) == len(records)


def follow(records: Numbered, links: tuple[str, str], is_answer: Callable[[Record], bool]) -> list[Numbered]:
    """Return one branch of each tree: that to its best-ranked answer, and among equals to its last one.

    records: oldest first, each with an id of its own. A branch avoids rows that are marked as unwanted, if it can.
    """
    key, parent_key = links
    places = {_read_id(record, key): place for place, (_, record) in enumerate(records)}
    parents = [places.get(_read_id(record, parent_key)) for _, record in records]
    children = defaultdict[int | None, list[int]](list)
    for place, parent in enumerate(parents):
        children[None if parent == place else parent].append(place)
    branches = []
    for root in children[None]:
        ends = []
        stack = [(root, 0.0, False)]
        while stack:
            place, rank, is_unwanted = stack.pop()
            record = records[place][1]
            rank += _read_rank(record)
            is_unwanted = is_unwanted or bool(form_responses.explain_mark(record))
            ends.append((is_answer(record) and not is_unwanted, -rank, place))
            stack += [(child, rank, is_unwanted) for child in children[place]]
        branch = [_choose_end(ends, parents)]
        while branch[-1] != root and (parent := parents[branch[-1]]) is not None:
            branch.append(parent)
        branches.append([records[place] for place in reversed(branch)])
    return branches


def _choose_end(ends: list[tuple[bool, float, int]], parents: Sequence[int | None]) -> int:
    """Return the best answer that no other usable answer continues. ends: each parent comes before its children."""
    continued = set[int | None]()
    for is_usable, _, place in reversed(ends):
        if is_usable or place in continued:
            continued.add(parents[place] if parents[place] != place else None)
    return max(end for end in ends if end[2] not in continued)[2]


def _read_id(record: Record, key: str) -> str:
    # A column of whole numbers with a gap is read as 1.0, 2.0 and so on.
    return str(record.get(key, "")).strip().removesuffix(".0")


def _read_rank(record: Record) -> float:
    rank = str(record.get("rank", ""))
    return float(rank) if re.fullmatch(r"\d{1,6}(?:\.0)?", rank) else 0.0
