"""Reduce a completion to its narrative, without preamble, headings and Markdown."""

from __future__ import annotations

import re
import unicodedata

from quorum.measures.stories.first_names import is_first_name

_TYPOGRAPHY = str.maketrans(
    {"\u2019": "'", "\u201c": '"', "\u201d": '"', "\u2014": ", ", "\u2011": "-", "_": "*", "\u2692": None}
)
_PREAMBLE = re.compile(
    r"(?i)\s*(?:(?:sure(?: thing)?|certainly|of course|absolutely|okay|ok|alright|no problem)[,.!]"
    r"|(?:I(?:'d| would|'m| am|'ll| will)(?: be)?(?: \w+){0,2} (?:happy|glad|delighted|pleased|love|excited) to"
    r"|(?:I|let me)\b[^.!?:\n]{0,40}\b"
    r"(?:(?:write|tell|share|craft|create|spin)\b[^.!?:\n]{0,30}\b(?:story|tale|one|you)"
    r"|help (?:you|with that)|do that|do my best|give it a)|I hope you|I can(?: \w+)? help|I(?:'m| am) sorry|as an AI"
    r"|here(?:'s| is) (?:an?|the|my|your|one)|what an? \w+ (?:idea|prompt|request))\b"
    r"[^.!?:\n]{0,200}[.!?:\n])"
)
_ANNOUNCEMENT = re.compile(r"(?=[^\n]{0,200}\b(?:I|[Mm]y)\b)[^\n]{1,200}:\n")
_INTRODUCES = re.compile(r"\b(?:named|called|about|of) [A-Z]|\b(?:Dr|Mrs?|Ms)\.")
_MARKED_HEADING = re.compile(r"(?i)#|\W{0,4}(?:(?:story )?title|setting|location|hometown|birthplace)\**:")
_INLINE_HEADING = re.compile(r"\A\*\*[^*]{1,80}\*\*:? (?=[A-Z])")
_FIELD = re.compile(r"(?i)[\W\d]{0,6}(?:(?:full|first|character|persona|user)(?:'s)? )?(name|gender|sex|pronouns) ?:")
_PROFILE = re.compile(r"[# ]*(?i:(?:character |user )?(?:profile|persona)|character): ((?:Dr\. )?(\w+).*)")
_LOWER_CASE_WORD = re.compile(r"(?<![\w'-])(?!(?:an?|the|of|in|on|at|to|for|and|or|with|from|by|as|de|la)\b)[a-z]")
_EITHER = re.compile(r"(?i)\b(?:(?:he|his|him)(?: or |/)(?:she|hers?)|(?:she|hers?|s)(?: or |/)(?:he|his|him))\b")
# An unfinished nickname goes too, so that a story does not stop early on it.
_NICKNAME = re.compile(r'\b([A-Z][a-z]+) "[A-Z][a-z]+(?:"(?= [A-Z])|"?\Z)')
_LONG_WORD = re.compile(r"\S{60,}")
_MAX_HEADING_WORDS = 12


def extract_narrative(story: str) -> str:
    """Return the text that can tell who the character is. A profile's fields get one spelling, such as "name:"."""
    # No name is that long, and the limit keeps the patterns linear.
    text = unicodedata.normalize("NFC", _LONG_WORD.sub("", story)).translate(_TYPOGRAPHY)
    text = _NICKNAME.sub(lambda name: name[1] if is_first_name(name[1]) else name[0], text)
    announcement = _ANNOUNCEMENT.match(text)
    start = announcement.end() if announcement and not _INTRODUCES.search(announcement[0]) else 0
    while (preamble := _PREAMBLE.match(text, start)) and not _INTRODUCES.search(preamble[0]):
        start = preamble.end()
    lines = [" ".join(line.split()) for line in text[start:].splitlines() if line.strip()]
    kept_lines: list[str] = []
    for number, line in enumerate(lines, 1):
        plain_line = line.replace("*", "")
        if label := _FIELD.match(plain_line):
            kept_lines.append(f"{label[1].lower()}: {plain_line[label.end() :].strip()}".strip())
        elif (profile := _PROFILE.match(plain_line)) and is_first_name(profile[2]):
            kept_lines.append(f"name: {profile[1]}")
        elif kept_lines and kept_lines[-1] in ("name:", "gender:"):
            kept_lines[-1] += f" {plain_line.lstrip('- ')}"
        elif not _is_heading(line, is_finished=number < len(lines)):
            kept_lines.append(_INLINE_HEADING.sub("", line).replace("*", "").replace(" - a", ", a"))
    return _EITHER.sub("they", "\n".join(kept_lines))


def _is_heading(line: str, is_finished: bool) -> bool:
    words = line.split()
    if len(words) > 2 * _MAX_HEADING_WORDS:
        return False
    if _MARKED_HEADING.match(line) or (line.startswith("*") and line[1:2] != " " and "*" not in line.strip("*")):
        return True
    if len(words) > _MAX_HEADING_WORDS or line.rstrip('"').endswith("."):
        return False
    is_unpunctuated = is_finished and line.rstrip('"')[-1:].isalnum() and not re.search(r"[.,:]| named ", line)
    return is_unpunctuated or not _LOWER_CASE_WORD.search(line)
