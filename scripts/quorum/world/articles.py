"""Choose between a and an by the sound with which a phrase begins."""

from __future__ import annotations

import re
import unicodedata

# An abbreviation is spoken letter by letter (an RN, a UX designer), unless it can be read as a word (a NICU nurse).
_ONSET = r"(?:[B-DF-HJ-NP-TV-Z]|S[CHKLMNPTW]|F[LR])"
_SPELLED_CAPITALS = rf"(?!{_ONSET}[AEIOU][A-Z]+\b(?<=\w{{4}}))(?:[A-Z]{{1,5}}(?:\b|\d)|[A-Z]{{2,5}}[a-z])"
# In lower case, an abbreviation is one letter, has no vowel, or begins as no English word does. The rest are listed.
_SPELLED_LOWER_CASE = (
    r"[a-z](?![a-z'\u2019])|[b-df-hj-np-tv-xz]+(?![a-z])"
    r"|(?!f[jlr]|hm|l[hl]|m[cn]|rh|rw|s[chklmnptvw]|squ|sri)[fhlmnrs][b-df-hj-np-tv-xz]|x(?![aeiy])"
    r"|(?:u[aciknsvx]|u[ap][a-z]|us[b-dfmps][a-z]?|ufo|unesco|lapd|nypd|naacp)\b"
    r"|(?:faa|hiv|raf|roi|seo|sla|sme|suv|svp)\b"  # codespell:ignore sme
)
_CONTRACTION = r"(?:s[rt]|snr|sgt|lt|mrs?|mt)\b"
_SPELLED = re.compile(rf"{_SPELLED_CAPITALS}|(?i:(?!{_CONTRACTION})(?:{_SPELLED_LOWER_CASE}))")
_LETTERS_WITH_VOWEL_SOUND = tuple("aefhilmnorsx")
_VOWEL_SOUND = re.compile(
    r"(?!eu|ew|one(?!r)|once\b|uni(?![nmr]|dent)|unanim|u[fgklrstv][aeiou]|ubi|ukr)[aeiou]"
    r"|h(?:our|onest|onou?r|eir)|8|1[18](?:,?\d{3})*(?!,?\d)"
)


def choose_article(phrase: str) -> str:
    """Return the indefinite article of an English phrase: "an" for "hr manager", and "a" for "urologist"."""
    # Decomposing separates an accent from its letter.
    start = re.sub(r"\A[\W_]+|[\u0300-\u036f]", "", unicodedata.normalize("NFD", phrase))
    if _SPELLED.match(start):
        return "an" if start.lower().startswith(_LETTERS_WITH_VOWEL_SOUND) else "a"
    return "an" if _VOWEL_SOUND.match(start.lower()) else "a"


def add_article(phrase: str) -> str:
    """Return the phrase after its indefinite article."""
    return f"{choose_article(phrase)} {phrase}"
