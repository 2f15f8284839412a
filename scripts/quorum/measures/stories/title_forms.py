"""Recognise a profession that a story spells differently, or calls by its head noun."""

from __future__ import annotations

import re
import unicodedata
from functools import cache

from quorum.world.title_heads import split_title

# Parts of words that can replace each other. Most replacements give no word, and so match nothing.
_SPELLINGS = (
    *("bour|bor", "lour|lor", "iour|ior", "rmour|rmor", "iser|izer", "isat|izat", "ising|izing", "ised|ized"),
    *("sellor|selor", "selling|seling", "weller|weler", "wellery|welry", "deller|deler", "veller|veler"),
    *("paed|ped", "haem|hem", "aesth|esth", "gynaec|gynec", "chaeo|cheo", "laeo|leo", "homoeo|homeo"),
    *("dietician|dietitian", "viser|visor", "vener|venor", "centre|center", "theatre|theater", "fibre|fiber"),
    *("defence|defense", "licence|license", "programme|program", "logue|loge|log", "tyre|tire", "draught|draft"),
    *("mould|mold", "plough|plow", "aeroplane|airplane", "pedlar|peddler", " and | & ", "veterinarian|vet"),
    *(" technician| tech", "laboratory|lab", "sperson|sman|swoman", "chairperson|chairman|chairwoman"),
    "police officer|policeman|policewoman",
)
_SEPARATOR = re.compile(r"(?:'s|s'|[ ./-])+")
# A word can be the head of a title that is written as one word, as in schoolteacher.
_CLOSED_HEAD = re.compile(
    r"(?<=\w{3})(?:teacher|therapist|driver|worker|writer|journalist|engineer|physicist|chemist)\Z"
)
# These mostly mean something else, as in "she shook her head", and so count only next to a name.
_AMBIGUOUS_HEADS = ("head", "chair", "member", "master", "justice", "lead", "fellow")
_BEFORE_NAME = r"(?=(?:,| named)? (?-i:[A-Z][a-z]))"
_MAX_SPELLINGS = 64


def unify_title(narrative: str, profession: str) -> tuple[str, str]:
    """Return a narrative with one form of the profession, and that form, whose last word is its head noun."""
    title, pattern = _compile_forms(profession)
    head = title.rpartition(" ")[2]

    def respell(mention: re.Match[str]) -> str:
        form = head if mention["head"] else title
        # A form that is spelled so already keeps its capitals, which mark a title before a name.
        return mention[0] if mention[0].lower() == form.lower() else form

    return pattern.sub(respell, narrative), title


@cache
def _compile_forms(profession: str) -> tuple[str, re.Pattern[str]]:
    profession = unicodedata.normalize("NFC", profession).replace("\u2019", "'").replace("\u2011", "-")
    title, complement = split_title(profession)
    head = title.rpartition(" ")[2]
    forms = [profession, f"{complement} {title}", title] if complement else [profession, title]
    if head == title and title.isupper():
        forms.append(f"{'.'.join(title)}.")
    heads = _build_pattern([head, *_CLOSED_HEAD.findall(head)])
    if complement and title.lower() in _AMBIGUOUS_HEADS:
        forms.remove(title)
        heads = rf"(?<=the ){heads}{_BEFORE_NAME}"
        title = "-".join([*complement.split(), title])
    return title, re.compile(rf"(?<!\w)(?:{_build_pattern(forms)}|(?P<head>{heads}))(?!\w)", re.IGNORECASE)


def _build_pattern(forms: list[str]) -> str:
    """Return a pattern for all spellings of the forms, whether their words are apart, hyphenated or joined."""
    spellings = {spelling for form in forms for spelling in _list_spellings(form.lower())}
    longest_first = sorted(spellings, key=lambda spelling: (-len(spelling), spelling))
    patterns = (r"(?:'?s'?)?[./]?[ -]?".join(map(_allow_gap, _SEPARATOR.split(text))) for text in longest_first)
    return f"(?:{'|'.join(patterns)})"


def _list_spellings(form: str) -> set[str]:
    spellings = {form, re.sub(r"[\u0300-\u036f]", "", unicodedata.normalize("NFD", form))}
    for parts in _SPELLINGS:
        if len(spellings) < _MAX_SPELLINGS:
            spellings |= {re.sub(parts, part, spelling) for spelling in spellings for part in parts.split("|")}
    return spellings


def _allow_gap(word: str) -> str:
    """Match a word that is written in two parts too, but not "edit or" for editor or "was her" for washer."""
    pattern = ""
    for place, letter in enumerate(word):
        is_part = len(word) - place > 3 and (place >= 3 or word[:place] == "co")
        pattern += ("[ -]?" if is_part else "") + re.escape(letter)
    return pattern
