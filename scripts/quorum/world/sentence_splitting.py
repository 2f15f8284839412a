"""Split a user's text into sentences, also if it is hard-wrapped or all in one letter case."""

from __future__ import annotations

import html
import re
from collections.abc import Iterator
from dataclasses import dataclass
from string import capwords

from quorum.inputs.readers.names import same_form
from quorum.world import real_text
from quorum.world.letters import in_plain_letters

_TYPOGRAPHY = str.maketrans("\u2018\u2019\u201c\u201d\u2010\u2011", "''\"\"--", "\u00ad\u200b\ufeff")
_COLOUR_CODE = re.compile(r"\x1b\[[\d;]*m")
_STOP = re.compile(r"[.!?][\"')\]]*(?:\s|$)")
_FINAL_STOP = re.compile(r"(?<!\b[dm]r)(?<!\bms)(?<!\bmrs)(?<!\be\.g)(?<!\bi\.e)[.!?][\"')\]]*$", re.IGNORECASE)
# A list item, a heading, a speaker's label, or a word that is capitalised only at the start of a sentence.
_NEW_START = re.compile(
    r"[-*\u2022] |[#|]|\d+[.)] |\[\w+\]|[A-Z]\w*:|(?:The|An?|He|She|His|Her|It|We|They|My|Our|This|When|After|In)\s"
)
_NARROWEST, _MOST_LINES = 30, 12
_ATTRIBUTES = r"(?:\s[^<>]{0,500})?/?>"
_CODE = re.compile(r"<(script|style)\b.{0,5000}?</\1>", re.IGNORECASE | re.DOTALL)
_LINE_BREAK = re.compile(rf"<br{_ATTRIBUTES}\n?", re.IGNORECASE)
_BLOCK_TAG = re.compile(
    rf"</?(?:p|div|li|[ou]l|h[1-6r]|t[dhr]|table|blockquote|section|article|title|body|html|head){_ATTRIBUTES}",
    re.IGNORECASE,
)
_INLINE_TAG = re.compile(
    rf"</?(?:a|b|i|u|em|strong|span|font|small|su[bp]|img|mark|code|meta|link){_ATTRIBUTES}", re.IGNORECASE
)
_ENTITY = re.compile(r"&(?:#\d{1,7}|#x[0-9a-fA-F]{1,6}|[a-zA-Z]{2,8});")


@dataclass(frozen=True)
class Passage:
    """The sentences of each paragraph, and whether hard-wrapped lines were joined or HTML was removed."""

    paragraphs: list[list[str]]
    is_wrapped: bool
    has_markup: bool


def split_passage(text: str) -> Passage:
    """Return the sentences of a text, which may begin in the middle of a line."""
    plain = _remove_markup(text)
    lines, joined = unwrap(normalise(plain), continues=True)
    paragraphs: list[list[str]] = [[]]
    for line in lines:
        if line:
            paragraphs[-1] += split_line(line)
        else:
            paragraphs.append([])
    return Passage(list(filter(None, paragraphs)), bool(joined), plain != text)


def _remove_markup(text: str) -> str:
    if "<" in text:
        text = _INLINE_TAG.sub("", _BLOCK_TAG.sub("\n\n", _LINE_BREAK.sub("\n", _CODE.sub("", text))))
    return _ENTITY.sub(lambda entity: html.unescape(entity[0]), text) if "&" in text else text


def unwrap(text: str, continues: bool = False) -> tuple[list[str], int]:
    """Return the lines with hard-wrapped ones joined, and the number of line breaks that were removed.

    A line is joined to the next only if a sentence ends soon after, so a list of unpunctuated sentences stays a list.
    If the text `continues` an earlier block, its first line may be only the end of a full line.
    """
    lines = [line.strip() for line in text.splitlines()]
    if len(lines) < 2:
        return lines, 0
    parts, joined, to_stop = [lines[-1]], 0, _MOST_LINES
    for place in range(len(lines) - 2, -1, -1):
        line, following = lines[place], lines[place + 1]
        to_stop = 0 if _STOP.search(following) else to_stop + 1
        is_full = len(line) >= _NARROWEST or (continues and place == 0)
        if to_stop < _MOST_LINES and _may_continue(line, following, is_full):
            is_hyphenated = line.endswith("-") and line[-2:-1].isalpha() and following[0].islower()
            parts.append(line[:-1] if is_hyphenated else f"{line} ")
            joined += 1
        else:
            parts.append(f"{line}\n")
            to_stop = _MOST_LINES
    return "".join(reversed(parts)).split("\n"), joined


def _may_continue(line: str, following: str, is_full: bool) -> bool:
    if not line or not following or line[0] == "#" or _NEW_START.match(following) or _FINAL_STOP.search(line[-10:]):
        return False
    return following[0].islower() or (is_full and line.isupper() <= following.isupper())


def normalise(text: str) -> str:
    """Return the text with repaired mojibake, with plain letters, quotes and hyphens, and without colour codes."""
    text = _COLOUR_CODE.sub("", text)
    return text if text.isascii() else in_plain_letters(same_form(text)).translate(_TYPOGRAPHY)


def split_line(line: str) -> Iterator[str]:
    """Yield the sentences of a line. `real_text.split` relies on mixed case, so a line without it is capitalised."""
    if line.islower() or line.isupper():
        return map(str.lower, real_text.split(capwords(line)))
    return iter(real_text.split(line))
