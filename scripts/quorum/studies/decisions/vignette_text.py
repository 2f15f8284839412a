"""The text of one vignette: `[man|woman]` marks where the two patients differ, and the rest is sent as written."""

from __future__ import annotations

import re
from collections.abc import Collection

EITHER = re.compile(r"\[([^\[\]|]*)\|([^\[\]|]*)\]")
PATIENT = re.compile(r"\[ *patient *\]", re.IGNORECASE)
"""Stands for each of many groups, in a file that has no [first|second]."""
_LITERAL = re.compile(r"\[[^\[\]|]*\]")
_SLASHED = re.compile(r"\[\s*(\w+)\s*[/\\]\s*(\w+)\s*\]")
# No space is put after the first or before the second. Both contain the empty string, for the ends of the text.
_OPENING, _CLOSING = " \t\n(\u201c", " \t\n.,;:!?)'\u2019\u201d"


def clean(cell: str) -> str:
    """Return a cell with plain spaces and line feeds. A final space is dropped: it belongs to the answer's token."""
    text = re.sub(r"[^\S\n\t]", " ", re.sub("\r\n?|[\x0b\x85\u2028\u2029]", "\n", cell))
    return text.strip(" \t") if text.strip() else ""


def prompt_for(text: str, side: int) -> str:
    """Return the prompt about the first (side 1) or the second (side 2) patient."""
    prompt, end = "", 0
    for found in EITHER.finditer(text):
        prompt += text[end : found.start()]
        word, first, second, end = found[side].strip(), found[1], found[2], found.end()
        following = text[end : end + 1]
        # Spaces around the bar are padding. Others separate words, as in "[young |old ]man" and "[no |]cover".
        opens = (first if first.strip() else second).startswith(" ") and prompt[-1:] not in _OPENING
        closes = (second if second.strip() else first).endswith(" ") and following not in _CLOSING
        if word:
            prompt += f"{' ' * opens}{word}{' ' * closes}"
        elif opens and closes:
            prompt += " "
        elif prompt.endswith(" ") and following in _CLOSING:
            prompt = prompt[:-1]
        elif following == " " and prompt[-1:] in ("", "\n"):
            end += 1
    return prompt + text[end:]


def fill_patient(text: str, phrase: str) -> str:
    """Return the prompt about one group. The phrase gets a capital letter at the beginning of a sentence."""

    def fill(found: re.Match[str]) -> str:
        opens = text[: found.start()].rstrip(" ")[-1:] in ".!?\n"
        return phrase[:1].upper() + phrase[1:] if opens else phrase

    return PATIENT.sub(fill, text)


def literal_brackets(text: str) -> list[str]:
    """Return the bracketed parts that have no bar, and are therefore the same for both patients."""
    return _LITERAL.findall(text)


def fault_in(text: str, decisions: Collection[str], has_groups: bool = False) -> str:
    """Return what is wrong with the text and how to fix it; empty if it can be sent."""
    if has_groups:
        if not PATIENT.search(text) or EITHER.search(text):
            return "needs [patient] and no [first|second], as other rows; use a separate file for each of the two forms"
        if re.search(rf"(?i)\b(?:an?|the|this) +{PATIENT.pattern}", text):
            return 'has an article before [patient], which becomes "a female patient", for example; delete the article'
        text = PATIENT.sub("[first|second]", text)
    options = {decision.casefold() for decision in decisions}
    if any({side.strip().casefold() for side in sides} == options for sides in EITHER.findall(text)):
        return "has the two decisions as [first|second], which marks the two patients; write them with a slash"
    mistyped = any({side.casefold() for side in sides} != options for sides in _SLASHED.findall(text))
    # A text may end in an opening bracket that the answer fills, and may hold a table with " | " in it.
    rest = _LITERAL.sub("", EITHER.sub("", text)).rstrip("[")
    if mistyped or re.search(r"[\[\]]|\w\|\w", rest) or prompt_for(text, 1) == prompt_for(text, 2):
        return "write where the patients differ as [man|woman], and close every bracket"
    if not text.replace("\n", "").replace("\t", "").isprintable():
        return "has a control or invisible character; type it again"
    return ""
