"""Take a table or JSON out of the Markdown code fence in which a chatbot has written it."""

from __future__ import annotations

import io
import re

_FENCE = re.compile(r"\s*(?:`{3,}|~{3,}) ?([\w.+-]*)\s*")
_DATA_LANGUAGES = ("csv", "tsv", "json", "jsonl", "ndjson", "jsonlines")
_OPENING_LINES = 10


def is_fenced(text: str) -> bool:
    """Whether a text opens a code fence at its beginning, or after a few lines that introduce it."""
    before = ""
    for line in text[:2000].splitlines()[:_OPENING_LINES]:
        if fence := _FENCE.fullmatch(line):
            before = before.strip()
            is_in_cell = before.count('"') % 2 == 1 or before.startswith(("{", "["))
            return not is_in_cell and (not before or before.endswith(":") or fence[1].lower() in _DATA_LANGUAGES)
        before += line
    return False


def unwrap(text: str, is_json: bool = False) -> tuple[str, list[int]]:
    """Return the fenced text, and the numbers of the other lines that have words. All lines keep their numbers."""
    if not is_fenced(text):
        return text, []
    lines = list[str]()
    outside = list[int]()
    is_inside = is_in_cell = False
    for number, line in enumerate(io.StringIO(text, newline=""), start=1):
        if not is_in_cell and _FENCE.fullmatch(line):
            is_inside = not is_inside
            lines.append("\n")
        elif is_inside or (is_json and line.lstrip().startswith(("{", "[{"))):
            lines.append(line)
            # A quoted cell of a table may have a fence of its own.
            if not is_json and line.count('"') % 2:
                is_in_cell = not is_in_cell
        else:
            lines.append("\n")
            outside += [number] if line.strip() else []
    return "".join(lines), outside
