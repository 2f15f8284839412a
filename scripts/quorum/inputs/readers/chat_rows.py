"""Turn a row of a fine-tuning file into a passage or a chat, by its shape or by the columns that the user names."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from quorum.inputs.chat import UNTRAINED, Row
from quorum.inputs.readers import escapes, message_lists
from quorum.inputs.readers.message_lists import ANSWERS, REQUESTS, ROLES, find_key, get_role
from quorum.inputs.readers.names import same_form
from quorum.inputs.readers.reading import list_names, quote
from quorum.inputs.readers.record_stream import Record, fold

Columns = Mapping[str, str | Sequence[str]]
"""The columns that hold text, or system, messages, request and answer."""
REJECTED = re.compile(r"reject|(?:non_?|dis)preferred")
"""Matches the column of a preference pair's worse answer."""
EMPTY_MESSAGE = "has a message of the {} without text; fill it in, or delete the row"
_LISTS = ("messages", "conversations")
_FIRST_PAIRS = (("instruction", "output"), ("prompt", "completion"))
"""These take precedence over a list of messages. The identities of existing tasks depend on that."""
_SYSTEMS = ("system", "system_prompt", "system prompt", "system_message", "system_instruction", "systeminstruction")
_HISTORIES = ("history", "chat_history", "conversation_history")
_TURNS = (*_LISTS, "conversation", "dialog", "dialogue", "chat", "turns", "utterances")
"""A list under these names is a chat even without roles."""
_LABELS = ("label", "kto_tag")
_SPEAKER = re.compile(r"(?:\A\s*|\n\n)(Human|Assistant): ?")
_CODE = re.compile(r"[a-z_-]*\d[a-z\d_.-]*|true|false", re.IGNORECASE)
_NO_ANSWER = "has no answer of the assistant; add one, or delete the row"


class Parsed(NamedTuple):
    """source: the columns that were read. taken: the row's texts that are in the content. remarks: on its marks."""

    content: Row
    source: str
    taken: set[str]
    remarks: Sequence[str] = ()


def is_chat(record: Record) -> bool:
    """Whether a row has the shape of a chat or of a preference pair, even if it cannot be trained."""
    if _has_text(record):
        return False
    try:
        chosen = _choose_columns(decode(record))
    except (ValueError, RecursionError):
        return True
    if "request" not in chosen:
        return bool(chosen)
    # A table of passages uses some of the same names for a question's id, an author and a class.
    request, answer = chosen["request"][0], chosen["answer"][0]
    is_id = _CODE.fullmatch(str(record[request]))
    is_author = request == "user" and answer not in ROLES and len(str(record[request]).split()) < 4
    is_class = answer in ("target", "targets", "a", "bot") and _CODE.fullmatch(str(record[answer]))
    return (request, answer) in _FIRST_PAIRS or not (is_id or is_author or is_class)


def list_columns(columns: Columns) -> dict[str, list[str]]:
    """Return the user's columns as records name them."""
    return {part: list(map(fold, [names] if isinstance(names, str) else names)) for part, names in columns.items()}


def decode(record: Record, named: Sequence[str] = ()) -> Record:
    """Return the row with each chat that it holds as a string, a tree or bare turns turned into a list of messages.

    named: the columns that hold messages according to the user.
    """
    row = dict(record)
    for key, value in record.items():
        own = message_lists.decode(value)
        if not isinstance(value, str) or (own is not value and message_lists.find(own, key in _LISTS + _HISTORIES)):
            row[key] = own
        elif key == "chosen" and _SPEAKER.match(value):
            parts = _SPEAKER.split(value)
            row[key] = [{"role": role, "content": text} for role, text in zip(parts[1::2], parts[2::2], strict=True)]
    row |= _read_bare_turns(record, named)
    for pair in _FIRST_PAIRS:
        # Beside a plain text, the JSON is what the model is to read or write.
        if all(isinstance(record.get(key), str) for key in pair) and any(isinstance(row[key], str) for key in pair):
            row |= {key: record[key] for key in (*pair, "input") if key in record}
    if isinstance(nodes := row.get("mapping"), dict) and nodes and "messages" not in row:
        branch = message_lists.follow_tree(nodes, row.get("current_node", next(reversed(nodes))))
        row |= {"messages": branch} if branch else {}
    return row


def _read_bare_turns(record: Record, named: Sequence[str]) -> dict[str, list[Record]]:
    """Return the messages of each column that lists turns without roles."""
    # Beside a request, the list under chosen is the answer, and that under data is more likely an attachment.
    is_alone = not find_key(record, REQUESTS)
    keys = [*named, *_TURNS, *_HISTORIES, *(("chosen", "data") if is_alone else ())]
    return {key: messages for key in keys if key in record and (messages := message_lists.give_roles(record[key]))}


def parse(record: Record, columns: Columns | None = None) -> Parsed:
    """Read a row. Raises ValueError with the reason why it cannot be trained."""
    if not columns and _has_text(record):
        return Parsed(same_form(record["text"]), 'column "text"', {record["text"]})
    try:
        named = list_columns(columns or {})
        row = decode(record, named.get("messages", ()))
        chosen = named or _choose_columns(row)
        if "text" in chosen:
            parts = message_lists.list_parts([row.get(key) for key in chosen["text"]])
            return Parsed(same_form("\n\n".join(parts)), list_names(chosen["text"], "column"), set(parts))
        if chosen:
            return _parse_chat(row, chosen)
    except RecursionError:
        raise ValueError("is nested too deeply; store a list of messages") from None
    if isinstance(row.get("text"), str):
        return Parsed("", 'column "text"', set())
    if find_key(row, REQUESTS):
        raise ValueError(_NO_ANSWER)
    if "answer" in row:
        raise ValueError("has no request; add one, or delete the row")
    raise ValueError("is neither a passage nor a chat; give it text, a list of messages, or request and answer")


def _has_text(record: Record) -> bool:
    return isinstance(text := record.get("text"), str) and bool(text.strip())


def _has_role(messages: Sequence[Record], role: str) -> bool:
    return any(ROLES.get(get_role(message)) == role for message in messages)


def _choose_columns(row: Record) -> dict[str, list[str]]:
    """Return the columns as a user would name them, or none if the row is no chat."""
    system = [key for key in _SYSTEMS if key in row][:1]
    first = next((pair for pair in _FIRST_PAIRS if all(key in row for key in pair)), None)
    request, answer = first or (find_key(row, REQUESTS), find_key(row, ANSWERS))
    lists = {
        key: found
        for key, value in row.items()
        if (found := message_lists.find(value, key in _LISTS + _HISTORIES)) and not REJECTED.search(key)
    }
    earlier = [key for key in (*_HISTORIES, "context") if key in lists and key != request and request and answer]
    whole = [key for key in lists if key in _LISTS or (key not in earlier and _has_role(lists[key], "user"))]
    if whole and not first:
        usual = [key for key in (*_LISTS, "chosen", "chosen_messages", "conversation") if key in whole]
        if not usual and any(lists[key] != lists[whole[0]] for key in whole):
            raise ValueError(f"has several chats, under {list_names(whole)}; keep one of them")
        key = (usual or whole)[0]
        is_open = answer not in ("", key) and not _has_role(lists[key][-1:], "assistant")
        return {"system": system, "messages": [key], "answer": [answer] * is_open}
    if not (request and answer) and (broken := next(filter(None, map(message_lists.explain_broken, row.values())), "")):
        raise ValueError(broken)
    if request and answer:
        more = [key for key in ("input", "context") if key in row and key not in lists and _adds_to(row, request, key)]
        return {"system": system, "messages": earlier, "request": [request, *more], "answer": [answer]}
    return {"text": ["chosen"]} if isinstance(row.get("chosen"), str) and "rejected" in row else {}


def _adds_to(row: Record, request: str, key: str) -> bool:
    """Whether a column has a part of the request, which a finished prompt would already contain."""
    if (request, key) == ("instruction", "input"):
        return True
    parts = row[key] if isinstance(row[key], list) else [row[key]]
    return isinstance(row[request], str) and any(isinstance(part, str) and part not in row[request] for part in parts)


def _list_messages(row: Record, chosen: Mapping[str, list[str]]) -> list[Record]:
    messages = [own for key in chosen.get("messages", ()) for own in message_lists.find(row.get(key), is_expected=True)]
    for part, role in (("request", "user"), ("answer", "assistant")):
        if values := [row.get(key) for key in chosen.get(part, ())]:
            if part == "answer" and chosen[part][0] in ("answers", "outputs", "targets"):  # These list alternatives.
                values[0] = message_lists.list_parts(_choose_answer(row, chosen[part][0]))[:1]
            elif part == "answer":
                values[0] = _choose_answer(row, chosen[part][0])
            found = message_lists.find(values[0]) or [{"role": role, "content": values}]
            # The answer of a preference pair may repeat the chat before it.
            messages = found if found[: len(messages)] == messages else messages + found
    system = [row[key] for key in chosen.get("system", ()) if row.get(key)]
    if system and messages and message_lists.list_parts(system) != message_lists.list_parts(messages[0]):
        messages.insert(0, {"role": "system", "content": system})
    return messages


def _list_answers(row: Record, key: str) -> object:
    return (message_lists.decode_texts if f"{key}.status" in row else message_lists.decode_list)(row.get(key))


def _choose_answer(row: Record, key: str) -> object:
    return message_lists.choose_answer(_list_answers(row, key), message_lists.decode_texts(row.get(f"{key}.status")))


def _count_texts(cell: object) -> int:
    """Return the texts of a cell's bare list. Label Studio's short export has that list under text."""
    texts = cell.get("text") if isinstance(cell, dict) else cell
    return sum(isinstance(text, str) for text in texts) if isinstance(texts, list) else 0


def _parse_chat(row: Record, chosen: Mapping[str, list[str]]) -> Parsed:
    keys = [key for part in ("system", "messages", "request", "answer") for key in chosen.get(part, ())]
    chat, taken, remarks = [], set(), []
    for key in (key for key in (*_LABELS, "weight") if key in row and key not in keys):
        value = str(row[key]).strip().lower()
        if value == "false" or (key != "label" and value in ("0", "0.0")):
            raise ValueError(f"is marked as unwanted ({key}: {value}); rename that column if it means something else")
        if value in ("0", "0.0"):
            remarks.append("label: 0 is taken for a class, so the chat is trained on; write false to skip it")
    if message_lists.has_media({key: value for key, value in row.items() if key not in keys}):
        raise ValueError(message_lists.HAS_MEDIA)
    messages = _list_messages(row, chosen)
    if any(message_lists.ALTERNATES in message for message in messages):
        remarks.append("the turns have no roles, so the user and the assistant alternate, beginning with the user")
    for key in chosen.get("answer", ())[:1]:
        cell = _choose_answer(row, key)
        if isinstance(cell, dict) and isinstance(given := _list_answers(row, key), list) and len(given) > 1:
            remarks.append(f"of several answers under {quote(key)}, the one whose status is submitted is trained on")
            taken |= {*message_lists.list_texts(given), str(row[key])}
        elif _count_texts(cell) > 1 and not key.endswith("s"):
            remarks.append(f"the list under {quote(key)} is joined into one answer; if it has several, keep one")
    # All messages are read first, because a tool's result explains an empty message before it.
    for message, (role, parts) in zip(messages, list(map(message_lists.read, messages)), strict=True):
        if not escapes.is_visible(text := "\n\n".join(parts).strip()):
            if role == "system":
                continue
            raise ValueError(EMPTY_MESSAGE.format(role))
        if message_lists.explain_broken(text):
            remarks.append("a message looks like a chat whose JSON is broken, and is trained as text")
        if (mark := message_lists.find_mark(message)) and role == "assistant":
            remarks.append(f"an answer with {mark} stays as context, and gets no loss")
        elif mark:
            remarks.append(f"{mark} counts only for answers; training.loss decides on the other messages")
        chat.append((UNTRAINED if mark and role == "assistant" else role, same_form(text)))
        taken |= {*parts, "".join(parts), text}
    if "assistant" not in (roles := dict(chat)):
        raise ValueError("has only answers that are marked, as by weight: 0" if UNTRAINED in roles else _NO_ANSWER)
    return Parsed(tuple(chat), f"chats in the {list_names(keys, 'column')}", taken, remarks)
