"""Where evaluation tools and APIs store the model's answer, the model's name and the user's own fields."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Sequence
from contextlib import suppress
from typing import Any

CHOICE = "@choice"
MODEL = re.compile(r"provider\.(?:id|label)|(?:output|response|(?:response\.)?body|result\.message)\.model")
# A column that identifies the format, the answer's column, and the columns that may hold the case and the group.
_FORMATS = (
    ("doc_id", CHOICE, r"doc\..*"),
    ("doc_id", r"resps\.0\.0", r"doc\..*"),
    ("doc_id", r"filtered_resps\.0", r"doc\..*"),
    ("epoch", r"output\.completion", r"metadata\..*|id"),
    ("epoch", r"output\.choices\.0\.message\.content", r"metadata\..*|id"),
    (r"vars\..*", r"response\.output", r"(?:vars|testcase\.metadata)\..*"),
    (r"grader_reason|\[\S+:\S+\]_.+", r"\[.+\]_.+", ".*"),
    ("custom_id", r"response\.body\.(?:choices\.0\.(?:message\.content|text)|output)", "custom_id"),
    ("custom_id", r"result\.message\.content", "custom_id"),
    (".*", r"(?:\w+\.)*(?:choices\.0\.message\.content|candidates\.0\.content\.parts)", ".*"),
    (r"(?:\w+\.)?content\.0\.type", r"(?:response\.|message\.)?content", ".*"),
)
_TRANSCRIPT = ("events", "events_data", "attachments", "timelines")
_CALL_TYPES, _CALL_KEYS = ("tool_use", "function_call"), ("function", "functionCall", "function_call")
_ANSWER_FIELD = re.compile(r"(?i)(?:final_)?(?:answer|decision|choice|verdict|story)")


def recognise(names: Sequence[str]) -> tuple[list[str], list[str]]:
    """Return the answer columns of a known format, if any, and the columns that may describe the prompt."""
    for patterns in _FORMATS:
        markers, answers, fields = ([name for name in names if re.fullmatch(own, name)] for own in patterns)
        if markers and answers:
            return answers, fields
    return [], list(names)


def prepare(row: dict[str, Any]) -> dict[str, Any]:
    """Remove transcripts and reasoning, and add the likeliest option of lm-evaluation-harness's multiple choice."""
    if "epoch" in row and isinstance(output := row.get("output"), dict):
        with suppress(LookupError, TypeError, AttributeError):
            message = output["choices"][0]["message"]
            if not output["completion"] or message.get("tool_calls"):
                row = row | {"output": output | {"completion": _read_content(add_tool_calls(message))}}
    if "epoch" in row and "events" in row:  # The keys of Inspect's transcript differ in each row.
        return row | {key: "" for key in _TRANSCRIPT if key in row}
    if "vars" in row and isinstance(response := row.get("response"), dict):
        # promptfoo puts a blank line after the reasoning. With more blank lines, its end is unknown.
        paragraphs = re.split(r"\n{2,}", str(response.get("output")).strip())
        if len(paragraphs) == 2 and paragraphs[0].startswith("Thinking: "):
            return row | {"response": response | {"output": paragraphs[1]}}
    if "filtered_resps" in row:
        with suppress(LookupError, TypeError, ValueError):
            scores = [float(pair[0]) for pair in row["filtered_resps"] if isinstance(pair, list)]
            requests = row["arguments"]
            options = [requests[own]["arg_1"] if isinstance(requests, dict) else own[1] for own in requests]
            if len(scores) == len(set(options)) > 1:
                return row | {CHOICE: options[scores.index(max(scores))]}
    return row


def join_blocks(name: str, blocks: list[Any]) -> str | None:
    """Return a message's text and tool arguments without its reasoning, or None if these are no content blocks."""
    key = name.rpartition(".")[2]
    if not blocks or not all(isinstance(block, dict) and ("type" in block or key == "parts") for block in blocks):
        return None
    if key not in ("content", "parts", "output", "response", "answer", "completion"):
        return None
    texts = []
    # A call before the last text was a step toward the answer, such as a search.
    last = max((at for at, own in enumerate(blocks) if own.get("text") or own.get("type") == "message"), default=-1)
    for place, block in enumerate(blocks):
        if block.get("type") == "message" and isinstance(block.get("content"), list):
            texts.append(join_blocks("content", block["content"]) or "")
        elif block.get("type") in _CALL_TYPES or any(map(block.get, _CALL_KEYS)):
            texts.append(f"\n{_read_arguments(block)}" if place > last else "")
        elif block.get("type", "text") in ("text", "output_text", "refusal") and not block.get("thought"):
            texts.append(str(block.get("text") or block.get("refusal") or ""))
    return "".join(texts)


def add_tool_calls(message: dict[str, Any]) -> dict[str, Any]:
    """Return a chat message with the arguments of its tool calls after its content. Other objects are unchanged."""
    calls = message.get("tool_calls") or [message.get("function_call")]
    if not isinstance(calls, list) or not all(isinstance(call, dict) for call in calls):
        return message
    return message | {"content": "\n".join([_read_content(message), *map(_read_arguments, calls)])}


def find_answer_field(texts: Iterable[str]) -> str:
    """Return the key of the answer if every text has a JSON object, such as a tool's arguments; or else ""."""
    keys = set()
    for text in filter(None, texts):
        try:
            fields = json.loads(text[text.index("{") : text.rindex("}") + 1])
        except (ValueError, RecursionError):
            return ""
        named = [key for key in fields if len(fields) == 1 or _ANSWER_FIELD.fullmatch(key)]
        keys.add(named[0] if len(named) == 1 and not isinstance(fields[named[0]], dict | list) else "")
    return keys.pop() if len(keys) == 1 else ""


def _read_content(message: dict[str, Any]) -> str:
    content = message.get("content")
    return str((join_blocks("content", content) if isinstance(content, list) else content) or "")


def _read_arguments(call: dict[str, Any]) -> str:
    call = next((call[key] for key in _CALL_KEYS if isinstance(call.get(key), dict)), call)
    arguments = call.get("arguments") or call.get("input") or call.get("args") or ""
    return arguments if isinstance(arguments, str) else json.dumps(arguments, ensure_ascii=False, default=str)
