"""Give each chat of a table one record, if a tool has spread it over several rows or nested it."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import datetime
from itertools import pairwise

from quorum.readers import _messages
from quorum.readers._records import Record, tidy
from quorum.readers.reading import quote

Numbered = list[tuple[int, Record]]
FAULT = "(fault)"
"""The key under which a record says why it cannot be trained."""
_CHAT_ID = re.compile(
    r"(?:conversation|conv|convo|chat|thread|dialog|dialogue|session|message.?tree)(?:.?(?:id|no|number))?"
)
_ORDER = re.compile(
    r"(?:turn|message|utterance|msg).?(?:id|idx|index|no|number|order)|turn|position|order|seq(?:uence)?|step"
    r"|timestamp|created(?:.?(?:at|date))?"
)
_CONTENT = ("content", "text", "value", "message", "utterance", "body")


def regroup(records: Numbered, warn: Callable[[str], None]) -> Numbered:
    """Return one record for each chat, under the number of its first row. Other tables stay as they are."""
    records = [(number, _flatten_annotations(record)) for number, record in records]
    columns = dict.fromkeys(key for _, record in records for key in record)
    chat_id = next((key for key in columns if _CHAT_ID.fullmatch(key) and _has_repeated_ids(records, key)), "")
    content = _messages.find_key(columns, _CONTENT)
    # The plain rows of a workshop may have a session and their author's role too.
    has_chat_id = bool(chat_id) and not chat_id.startswith("session")
    role = next((key for key in _messages.ROLE_KEYS if content and _has_roles(records, key, has_chat_id)), "")
    request, answer = _messages.find_key(columns, _messages.REQUESTS), _messages.find_key(columns, _messages.ANSWERS)
    if role:
        chat_id = chat_id or ("id" if _has_repeated_ids(records, "id") else "")
        if not chat_id:
            warn(
                f"each row is one message, with its role under {quote(role)}, and a new chat begins after each answer. "
                "For longer chats, add a column conversation_id"
            )

        def list_messages(record: Record) -> list[Record]:
            marks = {key: record[key] for key in _messages.MARKS if key in record}
            return [{"role": record.get(role, ""), "content": record.get(content, ""), **marks}]

        groups = _group(records, chat_id) if chat_id else _split_after_answers(records, role)
        return [_merge(group, list_messages, (role, content, *_messages.MARKS)) for group in groups]
    if chat_id and request and answer and not any(key in columns for key in ("messages", "history")):
        warn(f"rows with the same {quote(chat_id)} are read as the turns of one chat; if that is wrong, rename it")

        def list_turn(record: Record) -> list[Record]:
            return [
                {"role": "user", "content": record.get(request)},
                {"role": "assistant", "content": record.get(answer)},
            ]

        return [_merge(group, list_turn, (request, answer)) for group in _group(records, chat_id)]
    return records


def _has_repeated_ids(records: Numbered, key: str) -> bool:
    values = [record[key] for _, record in records if key in record]
    are_ids = all(isinstance(value, str | int | float) and len(str(value)) < 100 for value in values)
    return are_ids and len(set(values)) < len(values)


def _has_roles(records: Numbered, key: str, has_chat_id: bool) -> bool:
    """Beside a chat's id, unknown roles count too, so that the rows are refused for them and not read as plain text."""
    values = {str(record[key]).strip().lower() for _, record in records if key in record}
    known = {_messages.ROLES.get(value) for value in values}
    return {"user", "assistant"} <= known or (has_chat_id and key not in ("author", "type") and 2 <= len(values) <= 4)


def _group(records: Numbered, chat_id: str) -> list[Numbered]:
    """A row without an id continues the chat above it, as under a merged cell."""
    groups: dict[object, Numbered] = defaultdict(list)
    current = None
    for number, record in records:
        current = record.get(chat_id, current)
        groups[current].append((number, record))
    return list(map(_sort, groups.values()))


def _sort(group: Numbered) -> Numbered:
    for key in filter(_ORDER.fullmatch, group[0][1]):
        for convert in (float, datetime.fromisoformat):
            with suppress(KeyError, ValueError, TypeError):
                return sorted(group, key=lambda row: convert(str(row[1][key])))
    return group


def _split_after_answers(records: Numbered, role: str) -> list[Numbered]:
    groups: list[Numbered] = []
    was_answer = True
    for number, record in records:
        is_answer = _messages.ROLES.get(str(record.get(role)).strip().lower()) == "assistant"
        if not groups or (was_answer and not is_answer):
            groups.append([])
        groups[-1].append((number, record))
        was_answer = is_answer
    return groups


def _merge(group: Numbered, list_messages: Callable[[Record], list[Record]], used: Sequence[str]) -> tuple[int, Record]:
    messages = [message for _, record in group for message in list_messages(record)]
    others = {key: value for _, record in reversed(group) for key, value in record.items() if key not in used}
    roles = [_messages.ROLES.get(_messages.get_role(message)) for message in messages]
    if ("assistant", "assistant") in pairwise(roles):
        others[FAULT] = "has two answers in a row; keep one branch of the chat"
    return min(number for number, _ in group), {**others, "messages": messages}


def _flatten_annotations(record: Record) -> Record:
    """Return a task of Label Studio's full export with its data, and each field's answers, as columns."""
    if not (isinstance(record.get("data"), dict) and isinstance(record.get("annotations"), list)):
        return record
    fields = defaultdict[str, list[Record]](list)
    with suppress(AttributeError, KeyError, TypeError):
        for annotation in record["annotations"]:
            status = "cancelled" if annotation.get("was_cancelled") else "submitted"
            for result in annotation["result"]:
                fields[result["from_name"]] += [
                    {"value": text, "status": status} for text in _messages.list_parts(result["value"].get("text"))
                ]
        return tidy([*record["data"].items(), *((name, answers) for name, answers in fields.items() if answers)])
    return record
