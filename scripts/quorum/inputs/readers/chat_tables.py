"""Give each chat of a table one record, if a tool has spread it over several rows or nested it."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Collection
from contextlib import suppress
from itertools import pairwise

import pandas as pd

from quorum.inputs.chat import UNTRAINED
from quorum.inputs.readers import branches as readers_branches
from quorum.inputs.readers import chat_rows, form_responses, message_lists
from quorum.inputs.readers.reading import list_rows, quote
from quorum.inputs.readers.record_stream import Record, tidy

Numbered = list[tuple[int, Record]]
FAULT = "(fault)"
"""The key under which a record says why it cannot be trained."""
_CHAT_ID = re.compile(
    r"(?:conversation|conv|convo|chat|thread|dialog|dialogue|session|message.?tree)(?:.?(?:id|no|number))?"
)
_TURN = re.compile(
    r"(?:turn|message|utterance|msg).?(?:idx|index|no|number|order)|turn(?:.?id)?|position|order|seq|step"
)
_TIME = re.compile(r"timestamp|time|created(?:.?(?:at|date))?|sent(?:.?at)?")
_MESSAGE_ID = re.compile(r"(?:message|utterance|msg).?id")
_CONTENT = ("content", "text", "value", "message", "utterance", "body")
_ROLES = {
    **message_lists.ROLES,
    **dict.fromkeys(("you", "me", "customer", "client", "request", "prompt", "question"), "user"),
    **dict.fromkeys(("agent", "claude", "gemini", "llm", "answer", "response", "reply"), "assistant"),
}
_SPEAKERS = ("role", "speaker", "from", "sender")


def regroup(records: Numbered, agent: str, warn: Callable[[str], None]) -> Numbered:
    """Return one record for each chat, under the number of its first row. Other tables stay as they are.

    agent: the column of the contributors, each of whom may number their chats from 1.
    """
    columns = list(dict.fromkeys(key for _, record in records for key in record))
    are_chats = bool(records) and chat_rows.is_chat(records[0][1])
    content = "" if are_chats else message_lists.find_key(dict.fromkeys(columns), _CONTENT)
    role = _find_roles(records, columns) if content else ""
    has_turns = bool(role) or any(map(_TURN.fullmatch, columns))
    ids = [*filter(_CHAT_ID.fullmatch, columns), *(["id"] if has_turns else [])]
    chat_id = next((key for key in ids if _spans_rows(records, key)), "")
    links = readers_branches.find_links(records, columns)
    if content and (chat_id or links) and not role:
        role = next((key for key in _SPEAKERS if 2 <= len(_list_values(records, key)) <= 4), "")
    if role:
        is_known = {"user", "assistant"} <= {_ROLES.get(value) for value in _list_values(records, role)}
        # A column text is also that of plain rows, whose other columns may say who wrote them.
        if content == "text" and not (is_known and (chat_id or links or role in _SPEAKERS)):
            warn(
                f"{quote(role)} is not read as a role, so each row is plain text. If the rows are messages, call that "
                "column role, and write user and assistant there"
            )
            return records
        groups = _group(records, agent, chat_id) if chat_id else None
        if groups and 2 * len(groups) > len(records):  # That column names each message's author, and so the bot too.
            groups = _group(records, None, chat_id)
        if links:
            groups = _follow(records, groups, links, lambda record: _read_role(record, role) == "assistant", warn)
        return _join_messages(records, role, content, groups, warn)
    if links and are_chats and not {"messages", "history"} & set(columns):
        groups = _group(records, agent, chat_id) if chat_id else None
        return list(map(_join_turns, _follow(records, groups, links, lambda _: True, warn)))
    is_of_turns = chat_id and are_chats and not {"messages", "history"} & set(columns)
    if is_of_turns and len(turns := _group(records, agent, chat_id)) < len(records):
        warn(f"rows with the same {quote(chat_id)} are read as the turns of one chat; if that is wrong, rename it")
        return list(map(_join_turns, turns))
    return records


def _follow(
    records: Numbered,
    groups: list[Numbered] | None,
    links: tuple[str, str],
    is_answer: Callable[[Record], bool],
    warn: Callable[[str], None],
) -> list[Numbered]:
    """Return one branch of each chat. groups: the rows of each chat, which may number its messages from 1."""
    if readers_branches.has_unique_ids(records, links) or not groups:
        groups = [_sort(records, _TIME)]
    branches = []
    for group in groups:
        if readers_branches.has_unique_ids(group, links) and (
            followed := readers_branches.follow(group, links, is_answer)
        ):
            branches += followed
        else:
            fault = f"has messages whose {quote(links[0])} is missing, repeated or their own ancestor's; correct it"
            branches.append([(number, record | {FAULT: fault}) for number, record in group])
    if others := {number for number, _ in records} - {number for branch in branches for number, _ in branch}:
        warn(
            f"each chat follows {quote(links[1])} back from its best-ranked or latest answer. The messages that are "
            f"not on that branch are left out ({list_rows(others)})"
        )
    return branches


def _read_role(record: Record, role: str) -> str:
    return _ROLES.get(name := str(record.get(role, "")).strip().lower(), name)


def _list_values(records: Numbered, key: str) -> set[str]:
    return {str(record[key])[:50].strip().lower() for _, record in records if key in record}


def _find_roles(records: Numbered, columns: Collection[str]) -> str:
    """Return the column whose few values name both a user and an assistant."""
    for key in sorted(columns, key=lambda key: key not in _SPEAKERS):
        values = _list_values(records[:200], key)
        if len(values) <= 5 and {"user", "assistant"} <= set(map(_ROLES.get, values)):
            return key
    return ""


def _spans_rows(records: Numbered, key: str) -> bool:
    """Whether a column has ids that repeat, or that stand only in a chat's first row, as in merged cells."""
    values = [record[key] for _, record in records if key in record]
    are_ids = all(isinstance(value, str | int | float) and len(str(value)) < 100 for value in values)
    return bool(values) and are_ids and len(set(values)) < (len(records) if key in records[0][1] else len(values))


def _group(records: Numbered, agent: str | None, chat_id: str) -> list[Numbered]:
    """A row without an id continues the chat above it."""
    groups: dict[tuple[str, object], Numbered] = defaultdict(list)
    member, current = "", None
    for number, record in records:
        member = str(record.get(agent, member)) if agent else ""
        current = record.get(chat_id, current)
        groups[member, current].append((number, record))
    return [_sort(group, _TURN, _TIME, _MESSAGE_ID) for group in groups.values()]


def _sort(group: Numbered, *headings: re.Pattern[str]) -> Numbered:
    """Return the rows in the order of the first of these columns that has a number or a time in each."""
    for key in (key for heading in headings for key in group[0][1] if heading.fullmatch(key)):
        for convert in (float, pd.Timestamp):
            with suppress(KeyError, ValueError, TypeError, OverflowError):
                order = {number: convert(str(record[key])) for number, record in group}
                return sorted(group, key=lambda row: order[row[0]])
    return group


def _join_messages(
    records: Numbered, role: str, content: str, groups: list[Numbered] | None, warn: Callable[[str], None]
) -> Numbered:
    """groups: the rows of each chat, if they have ids."""
    if groups is None:
        warn(
            f"each row is one message, with its role under {quote(role)}, and a new chat begins after each answer. "
            "For longer chats, add a column conversation_id. For plain rows, pass --text"
        )
        groups = []
        for number, record in _sort(records, _TIME):
            if not groups or (_read_role(groups[-1][-1][1], role) == "assistant" != _read_role(record, role)):
                groups.append([])
            groups[-1].append((number, record))
    chats = []
    for group in groups:
        messages = [
            {"role": _read_role(record, role), "content": record.get(content, "")}
            | {key: record[key] for key in message_lists.MARKS if key in record}
            for _, record in group
        ]
        number, chat = _merge(group, messages, (role, content, *message_lists.MARKS))
        roles = [message["role"] for message in messages]
        if ("assistant", "assistant") in pairwise(roles):
            chat.setdefault(FAULT, "has two answers in a row; keep one branch of the chat")
        elif roles == ["assistant"]:
            chat[FAULT] = "has an answer without a request; check the order of the rows"
        chats.append((number, chat))
    return sorted(chats, key=lambda chat: chat[0])


def _join_turns(group: Numbered) -> tuple[int, Record]:
    messages: list[Record] = []
    used: set[str] = set()
    for _, record in group:
        try:
            turn = chat_rows.parse(record)
        except ValueError as error:
            return group[0][0], {**record, FAULT: str(error)}
        if isinstance(turn.content, str):
            return group[0][0], {**record, FAULT: "has plain text among the turns of a chat; give it a request"}
        used |= {key for key, cell in record.items() if turn.taken & set(message_lists.list_texts(cell))}
        messages += [
            {"role": "assistant", "content": text, "weight": 0}
            if role == UNTRAINED
            else {"role": role, "content": text}
            for role, text in turn.content
            if role != "system" or not messages
        ]
    return _merge(group, messages, used)


def _merge(group: Numbered, messages: list[Record], used: Collection[str]) -> tuple[int, Record]:
    others = {key: value for _, record in reversed(group) for key, value in record.items() if key not in used}
    # One unwanted message makes its chat unwanted.
    marked = next((record for _, record in group if form_responses.explain_mark(record, used)), {})
    others |= {key: value for key, value in marked.items() if key not in used and form_responses.may_mark(key)}
    return min(number for number, _ in group), {**others, "messages": messages}


def flatten_annotations(record: Record) -> Record:
    """Return a task of Label Studio's full export with its data, and each field's answers, as columns."""
    if not (isinstance(record.get("data"), dict) and isinstance(record.get("annotations"), list)):
        return record
    fields = defaultdict[str, list[Record]](list)
    with suppress(AttributeError, KeyError, TypeError):
        for annotation in record["annotations"]:
            status = "cancelled" if annotation.get("was_cancelled") else "submitted"
            for result in annotation["result"]:
                fields[result["from_name"]] += [
                    {"value": text, "status": status} for text in message_lists.list_parts(result["value"].get("text"))
                ]
        # An annotation takes the place of the draft that it corrects.
        return tidy(record["data"].items()) | tidy((name, answers) for name, answers in fields.items() if answers)
    return record
