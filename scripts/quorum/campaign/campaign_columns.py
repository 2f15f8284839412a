"""Keep a form's other questions out of a campaign's chats, although a corpus has such headings for parts of a chat."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from quorum.inputs.readers import form_responses, message_lists
from quorum.inputs.readers.chat_tables import Numbered
from quorum.inputs.readers.reading import list_names

_DECISIONS = ("accept", "reject", "ignore")
"""Prodigy stores its annotator's decision under answer."""
_ADDED = {"context": "input", "system": "system_prompt"}
"""The headings that a form may use for something else, each with one that is always trained."""
_SHORTEST_SYSTEM = 3


def list_rivals(records: Numbered) -> set[str]:
    """Return the columns that would be read in place of request and answer, beside which they stand."""
    rivals = set[str]()
    for _, record in records:
        if "request" in record:
            rivals |= record.keys() & {"instruction", "prompt"}
            if "answer" in record and str(record["answer"]) not in _DECISIONS:
                rivals |= record.keys() & set(message_lists.ANSWERS[: message_lists.ANSWERS.index("answer")])
    return rivals


def list_doubtful(records: Numbered) -> list[str]:
    """Return those of context and system that may be about the chat: in a form's export, or with a name as a cell."""
    doubtful = dict[str, None]()
    for _, record in records:
        if (keys := [key for key in _ADDED if isinstance(record.get(key), str)]) and "messages" not in record:
            if form_responses.find_time(record.values()):
                doubtful |= dict.fromkeys(keys)
            elif "system" in keys and _is_name(record["system"]):
                doubtful["system"] = None
    return list(doubtful)


def explain_doubt(columns: Sequence[str], flags: str) -> str:
    """Return the error for columns that may or may not belong to the chats. flags: those that name the other two."""
    names = " and ".join(f"{key} to {_ADDED[key]}" for key in columns)
    return (
        f"the {list_names(columns, 'column')} may be a part of each chat, or a remark on it. To train on that text, "
        f"rename {names}. To leave it out, delete it, or pass {flags}"
    )


def set_aside(records: Numbered, columns: Collection[str]) -> Numbered:
    """Return the records with a space after these headings, so that they are accounted for but not read."""
    if not columns:
        return records
    return [
        (number, {f"{key} " if key in columns else key: cell for key, cell in record.items()})
        for number, record in records
    ]


def _is_name(cell: str) -> bool:
    return cell.isascii() and 0 < len(cell.split()) < _SHORTEST_SYSTEM and not cell.rstrip().endswith((".", "!"))
