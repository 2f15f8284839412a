"""Split a text file whose documents end with a marker."""

from __future__ import annotations

import re
from collections import Counter
from statistics import median
from typing import NamedTuple

_END_TOKEN = re.compile(
    r"<[|\uff5c](?:end[_\u2581]?of[_\u2581]?(?:text|sentence|document)|eo[sd])[|\uff5c]>"
    r"|(?:</s>|</doc>|[<\[](?:eo[sdt]|end|sep|endoftext)[>\]])(?=[ \t]*$)",
    re.IGNORECASE | re.MULTILINE,
)
_START_TOKEN = re.compile(r"\A\s*(?:<\|(?:start|begin)_?of_?text\|>|<s>|<bos>|<doc\b[^>\n]*>)", re.IGNORECASE)
_RULE = re.compile(r"^[ \t]*((?:[-=*#~_] ?){3,80}|%%?|[-=*#<\[]+ ?END\b[A-Z ]*[-=*#>\]]+)[ \t]*$", re.MULTILINE)
_AT_EDGE = r"(?m)^{0}|{0}[ \t]*$"
_SENTENCE_END = re.compile(r"[.!?\u2026]\W{0,3}\Z")
_MIN_RULES, _MAX_WORDS = 3, 500


class Separated(NamedTuple):
    """A file's documents, and the marker that ends them."""

    marker: str
    documents: list[str]


def split(text: str) -> Separated | None:
    """Return the documents, or None if the text has no such markers."""
    tokens = _END_TOKEN.findall(text)
    # A few tokens within the lines of a long file are mentions of them.
    if tokens and (len(tokens) > text.count("\n") / 10 or re.search(_AT_EDGE.format(re.escape(tokens[0])), text)):
        return Separated(tokens[0], _strip([_START_TOKEN.sub("", document) for document in _END_TOKEN.split(text)]))
    for rule, count in Counter(map(str.strip, _RULE.findall(text))).most_common(1):
        documents = _strip(re.split(rf"^[ \t]*{re.escape(rule)}[ \t]*$", text, flags=re.MULTILINE))
        # Such a line also underlines a heading, and parts the scenes of a book, whose paragraphs are the passages.
        whole = sum(bool(_SENTENCE_END.search(document[-5:])) for document in documents)
        is_whole = count >= _MIN_RULES and 2 * whole > len(documents)
        if is_whole and median(len(document.split()) for document in documents) <= _MAX_WORDS:
            return Separated(rule, documents)
    return None


def _strip(documents: list[str]) -> list[str]:
    return [document.strip() for document in documents if document.strip()]
