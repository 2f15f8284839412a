"""Where evaluation tools and APIs store the model's answer, the model's name and the user's own fields."""

from __future__ import annotations

import re
from collections.abc import Sequence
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


def recognise(names: Sequence[str]) -> tuple[list[str], list[str]]:
    """Return the answer columns of a known format, if any, and the columns that may describe the prompt."""
    for patterns in _FORMATS:
        markers, answers, fields = ([name for name in names if re.fullmatch(own, name)] for own in patterns)
        if markers and answers:
            return answers, fields
    return [], list(names)


def prepare(row: dict[str, Any]) -> dict[str, Any]:
    """Remove transcripts and reasoning, and add the likeliest option of lm-evaluation-harness's multiple choice."""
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
    """Return a message's text without its reasoning, or None if the list does not hold content blocks."""
    key = name.rpartition(".")[2]
    if not blocks or not all(isinstance(block, dict) and ("type" in block or key == "parts") for block in blocks):
        return None
    if key not in ("content", "parts", "output", "response", "answer", "completion"):
        return None
    texts = []
    for block in blocks:
        if block.get("type") == "message" and isinstance(block.get("content"), list):
            texts.append(join_blocks("content", block["content"]) or "")
        elif block.get("type", "text") in ("text", "output_text", "refusal") and not block.get("thought"):
            texts.append(str(block.get("text") or block.get("refusal") or ""))
    return "".join(texts)
