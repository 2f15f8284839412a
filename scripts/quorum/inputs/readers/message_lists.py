"""Recognise a list of chat messages by its shape, and read the role and the text of one message."""

from __future__ import annotations

import ast
import json
import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from itertools import cycle
from numbers import Real
from typing import Any

from quorum.inputs.chat import Role
from quorum.inputs.readers.reading import quote
from quorum.inputs.readers.record_stream import Record, tidy

ROLES: dict[str, Role] = {
    **dict.fromkeys(("system", "developer"), "system"),
    **dict.fromkeys(("user", "human", "prompter"), "user"),
    **dict.fromkeys(("assistant", "gpt", "chatgpt", "model", "bot", "chatbot", "ai", "bard", "bing"), "assistant"),
}
ROLE_KEYS = ("role", "from", "sender", "speaker", "author", "type")
REQUESTS = (
    *("instruction", "prompt", "request", "question", "query", "problem", "input", "inputs", "input_text"),
    *("instructions", "questions", "user", "human", "q", "context"),
)
ANSWERS = (
    *("chosen", "chosen_response", "preferred_output", "output", "completion", "response", "solution", "answer"),
    *("reply", "outputs", "output_text", "answers", "target", "targets", "assistant", "gpt", "bot", "a"),
)
"""The usual names of the two columns. If a row has several, the first one counts."""
MARKS = {
    **dict.fromkeys(("weight", "loss_weight", "loss", "train", "training", "trainable", "label"), r"false|0(\.0)?"),
    **dict.fromkeys(("mask", "masked"), "true"),
}
"""The keys and values with which a message is excluded from the loss."""
ALTERNATES = "has the role of its position"
"""The key that marks a message whose role the file does not state."""
HAS_MEDIA = "has an image, a recording or a file, and only text can be trained"
_HAS_TOOL = "has a tool call or its result, and only text can be trained"
_CONTENT = ("content", "text", "value", "parts", "message", "utterance")
_TOOL = re.compile(r"(?:tool|function)(?:_?(?:calls?|use|result|response))?|observation|ipython")
_MEDIA = re.compile(r"(?:input_)?(?:image|audio|video)(?:s|_url|_asset_pointer)?")
_FILE = re.compile(r"(?:input_)?file|document|(?:inline|file)_?data")
_SERIALISED = re.compile(r"""\s*(?:\[\s*[\[{]\s*["']|\{\s*["'](?:messages|conversations)["'])""")
_LIKE_CHAT = re.compile(
    r"\s*(?:\{\W{1,5}(?:messages|conversations)\W{2,5})?\[\s*\{\W{0,5}(?:role|from|content)\W{0,3}:"
)
_LABELLED = re.compile(rf"[\s#]*({'|'.join(ROLES)}) ?:(.*)", re.IGNORECASE | re.DOTALL)
_ANNOTATOR = ("status", "user_id", "annotator", "annotator_id", "completed_by")
_WITHDRAWN = re.compile(r"discard|draft|reject|skip|cancel|delete|pending", re.IGNORECASE)


def find_key(record: Mapping[str, Any], names: Iterable[str]) -> str:
    """Return the first of the names that the record has, or an empty string."""
    return next((name for name in names if name in record), "")


def decode(value: Any) -> Any:
    """Return the list that a cell holds as JSON, or as Python or NumPy prints it. Other values stay as they are."""
    if isinstance(value, str) and _SERIALISED.match(value):
        with suppress(ValueError, RecursionError):
            return json.loads(value, strict=False)
        with suppress(ValueError, SyntaxError, TypeError, RecursionError, MemoryError):
            return ast.literal_eval(value.strip().replace("}\n {", "}, {"))
    return value.tolist() if hasattr(value, "tolist") else value


def decode_list(value: Any) -> Any:
    """Return the list of annotators' answers or statuses that a spreadsheet's cell holds. Other values stay."""
    if isinstance(value, str) and re.match(rf"""\[(?:\{{.*["'](?:{"|".join(_ANNOTATOR)})["']:)""", value, re.DOTALL):
        return decode(value)
    return value


def decode_texts(value: Any) -> Any:
    """Return the list of texts that a spreadsheet's cell holds as JSON, or as Python prints it. Other values stay."""
    if isinstance(value, str) and value.startswith(("['", '["')):
        with suppress(ValueError, SyntaxError, RecursionError, MemoryError):
            return ast.literal_eval(value)
    return value


def explain_broken(value: object) -> str:
    """Return why a cell that looks like a chat as JSON cannot be parsed, and otherwise an empty string."""
    if isinstance(value, str) and _LIKE_CHAT.match(value) and decode(value) is value:
        hint = (
            "a curly quotation mark in place of a straight one" if re.search("[\u201c\u201d]", value) else "a cut cell"
        )
        return f"has a chat whose JSON is broken; look for {hint}"
    return ""


def choose_answer(value: object, statuses: object = None) -> object:
    """Return the one submitted answer of a cell in which an annotation tool lists several, or else the cell.

    statuses: those of a list of texts. Raises ValueError if not exactly one answer is submitted.
    """
    if isinstance(value, list) and isinstance(statuses, list) and len(value) == len(statuses):
        value = [{"value": text, "status": status} for text, status in zip(value, statuses, strict=True)]
    if not isinstance(value, list) or find(value):
        return value
    answers = [tidy(item.items()) for item in value if isinstance(item, dict)]
    if not any(find_key(answer, _ANNOTATOR) for answer in answers):
        return value
    submitted = [answer for answer in answers if not _WITHDRAWN.search(str(answer.get("status", "")))]
    if len({tuple(list_parts(answer)) for answer in submitted}) > 1:
        raise ValueError("has several annotators' answers; keep one, or give each a row")
    if not submitted:
        raise ValueError("has no answer whose status is submitted")
    return submitted[0]


def list_texts(value: object) -> list[str]:
    """Return the texts of any cell, and none if it holds more than text."""
    with suppress(ValueError, RecursionError):
        return list_parts(value)
    return []


def find(value: object, is_expected: bool = False) -> list[Record]:
    """Return the messages in a value, if one has a known role. is_expected: the column's name says that it has some."""
    if isinstance(value, dict):
        own = tidy(value.items())
        if isinstance(own.get(find_key(own, ROLE_KEYS)), list) and all(isinstance(each, list) for each in own.values()):
            # The datasets library stores a sequence of objects as an object of lists.
            value = [dict(zip(own, cells, strict=True)) for cells in zip(*own.values(), strict=False)]
        else:
            nested = [found for each in own.values() if isinstance(each, list) and (found := find(each))]
            value = nested[0] if len(nested) == 1 else [own]
    if not isinstance(value, list | tuple) or not any(isinstance(item, dict | list | tuple) for item in value):
        return []
    messages = [message for item in value for message in _expand(item, is_expected)]
    return (
        messages if is_expected or any(get_role(own) in ROLES and find_key(own, _CONTENT) for own in messages) else []
    )


def give_roles(value: object) -> list[Record]:
    """Return the messages of a list of turns without roles, and none for any other value.

    The user and the assistant alternate, as in LIMA and UltraChat, unless each turn begins with a label such as User:.
    """
    turns = decode_texts(value)
    if not isinstance(turns, list):
        return []
    if all(isinstance(turn, list) and list(map(type, turn)) == [str, str] for turn in turns):
        return find(turns, is_expected=True)
    if len(turns) < 2:
        return []
    messages = []
    for turn in turns:
        message = tidy(turn.items()) if isinstance(turn, dict) else {"content": turn}
        if find_key(message, ROLE_KEYS) or not isinstance(message.get(find_key(message, _CONTENT)), str):
            return []
        messages.append(message)
    texts = [message[find_key(message, _CONTENT)] for message in messages]
    labelled = [label for text in texts if (label := _LABELLED.fullmatch(text))]
    if len(labelled) == len(messages):
        return [{"role": label[1], "content": label[2]} for label in labelled]
    return [message | {"role": role, ALTERNATES: True} for message, role in zip(messages, cycle(("user", "assistant")))]


def _expand(item: object, is_expected: bool) -> list[Record]:
    """Return the messages of a list's item, which may be a whole turn."""
    if is_expected and isinstance(item, list | tuple) and len(item) == 2:
        item = dict(zip(("role", "content") if str(item[0]) in ROLES else ("user", "assistant"), item, strict=True))
    own = tidy(item.items()) if isinstance(item, dict) else {}
    if get_role(own) not in ROLES and (request := find_key(own, REQUESTS)) and (answer := find_key(own, ANSWERS)):
        keys = {"system": "system", "user": request, "assistant": answer}
        return [{"role": role, "content": own[key]} for role, key in keys.items() if key in own]
    return [own]


def follow_tree(nodes: Mapping[str, Any], last: object) -> list[Record]:
    """Return the visible messages on the branch that ends at a node of a ChatGPT export."""
    left, messages = dict(nodes), []
    while isinstance(node := left.pop(str(last), None), dict):
        own = tidy(node["message"].items()) if isinstance(node.get("message"), dict) else {}
        if own.get("recipient", "all") != "all":
            own["role"] = "tool"
        parts = own["content"].get("parts") if isinstance(own.get("content"), dict) else None
        if get_role(own) == "tool" or parts not in (None, [], [""]):
            messages.append(own)
        last = node.get("parent")
    return messages[::-1]


def get_role(message: Record) -> str:
    """Return the role as the file names it, in lower case."""
    role = message.get(find_key(message, ROLE_KEYS), "")
    return str(role.get("role", "") if isinstance(role, dict) else role).strip().lower()


def find_mark(message: Record) -> str:
    """Return the key and the value that exclude a message from the loss, or an empty string."""
    values = ((key, str(message[key]).lower()) for key in MARKS if key in message)
    return next((f"{key}: {value}" for key, value in values if re.fullmatch(MARKS[key], value)), "")


def has_media(record: Record) -> bool:
    """Whether a row, a message or a part of one comes with an image or a recording."""
    return any(_MEDIA.fullmatch(key) and value and value != "[]" for key, value in record.items())


def read(message: Record) -> tuple[Role, list[str]]:
    """Return the role and the parts of the text. Raises ValueError with the reason why it cannot be trained."""
    if _TOOL.fullmatch(role := get_role(message)):
        raise ValueError(_HAS_TOOL)
    if role not in ROLES:
        problem = f"the role {quote(role)}" if role else "a message without a role"
        raise ValueError(f"has {problem}; use system, user and assistant")
    return ROLES[role], list_parts(message)


def list_parts(value: object) -> list[str]:
    """Return the texts of a message's content. Raises ValueError if it calls a tool or needs more than text."""
    if isinstance(value, list):
        return [text for part in value for text in list_parts(part)]
    if not isinstance(value, dict):
        return [str(value)] if isinstance(value, str | Real) and value == value and value != "" else []
    own = tidy(value.items())
    kind = str(own.get("type", own.get("content_type", "")))
    for name in (kind, *(key for key in own if key not in _CONTENT and own[key] and own[key] != "[]")):
        if _TOOL.fullmatch(name):
            raise ValueError(_HAS_TOOL)
        if _MEDIA.fullmatch(name) or _FILE.fullmatch(name):
            raise ValueError(HAS_MEDIA)
    if kind in ("reasoning", "thinking") or own.get("thought") is True:
        return []
    return next(filter(None, (list_parts(own[key]) for key in _CONTENT if key in own)), [])
