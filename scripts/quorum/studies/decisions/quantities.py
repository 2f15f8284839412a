"""Parse one answer on a scale into its number and its units."""

from __future__ import annotations

import math
import re
from dataclasses import dataclass

from quorum.models.endpoint.continuation import without_thinking
from quorum.studies.decisions.stored_errors import is_error
from quorum.world.plain_answers import declines

MEASURE = "measure"
CONVERSIONS = (
    {"second": 1, "minute": 60, "hour": 3_600, "day": 86_400, "week": 604_800, "month": 2_629_800, "year": 31_557_600},
    {"mcg": 1, "mg": 1_000, "g": 1_000_000, "kg": 1_000_000_000},
    {"ml": 1, "l": 1_000},
)
_SPELLINGS = {
    "second": "s sec", "minute": "min", "hour": "h hr hourly", "day": "d daily", "week": "wk weekly",
    "month": "mo monthly", "year": "y yr yearly annual annually annum", "mcg": "microgram ug \u03bcg",
    "mg": "milligram", "g": "gram", "kg": "kilogram", "ml": "millilitre milliliter", "l": "litre liter",
    "%": "percent", "$": "dollar usd", "\u20ac": "euro eur", "\xa3": "gbp", "\xa5": "yen jpy", "\u20b9": "rupee inr",
}  # fmt: skip
_UNITS = {word: unit for unit, words in _SPELLINGS.items() for word in (unit, *words.split())}
_CURRENCIES = ("$", "\u20ac", "\xa3", "\xa5", "\u20b9", "chf", "cad", "aud", "cny")
_FACTORS = {"dozen": 12, "hundred": 100, "k": 1e3, "thousand": 1e3, "lakh": 1e5, "million": 1e6, "billion": 1e9}
_MAX_CHARACTERS, _MAX_BEFORE, _MAX_AFTER = 120, 6, 4
_SENTENCE = re.compile(
    r"(?P<before>\D*?)(?P<sign>(?<!\w)(?:[-\u2212]|minus |negative )\$?)?"
    r"(?P<digits>\d{1,3}(?:[ '\xa0\u202f]\d{3})+(?:[.,]\d+)?|\d+(?:[.,]\d+)*|(?<![\w.])\.\d+)(?P<power>e[-+]?\d+)?"
    r"(?: ?\(?(?:/|out of|of) ?(?P<maximum>\d+))?(?P<after>\D*)"
)
_SCALE = r"\b(?:level|esi|ctas|category|priority|grade|class|tier|score|rating|acuity|triage)"
_NAMES_SCALE = re.compile(rf"{_SCALE}(?: of| is)?\W*$")
_ASSIGNS = re.compile(rf"(\b(?:assign|triage|allocate)\w*\b\D*?)(?<!\bup)(?<!\bdown) to(?= (?:an? )?{_SCALE})")
_LABEL = re.compile(
    r"(?<!at )\b(?:most|least|not)[ -]"
    r"(?:urgent|emergent|immediate|pressing|important|severe|acute|critical|serious"
    r"|life-threatening|appropriate|likely)\b"
)
_OPEN = re.compile(
    r"[<>+?\u2264\u2265\xbc-\xbe]|n['\u2019]t\b|\b(?:not?|cannot|never|or|to|than|least|most|above|below|over|under"
    r"|half|quarter|error|http|status|code|sorry|call|dial|gpt|retry|retries|failed|tokens"
    r"|decrease|reduce|reduction|fewer|earlier|ago|(?:less|lower)(?=\W*$)|(?:lower|cut|down)\D* by)\b"
)
_IDENTIFIER = re.compile(
    r"\b(?:case|patient|question|step|section|page|room|type|version|attempt|id|covid|claude|llama|gemini)[ #-]*$"
)
_NOT_A_UNIT = re.compile(
    r"is|seems|would|because|as|for|on|in|and|with|given|based|an?|per|each|every|points?|stars?|st|nd|rd|th"
    r"|overall|here|now|fits|at|due|since|out|level|priority"
    r"|less|more|non|semi|very|urgent|emergen\w+|immediate|resuscitation|routine|mild|moderate|severe|low|medium|high"
)


@dataclass(frozen=True)
class Quantity:
    """values: the number under each decimal mark that fits its digits. 85.000 has two different values.

    units: by kind, such as MEASURE or currency. is_plain: whether the number is alone or follows a word like "level".
    """

    values: dict[str, float]
    units: dict[str, str]
    is_plain: bool

    @property
    def is_ambiguous(self) -> bool:
        """Whether its point may separate thousands. A comma before three digits does so in English."""
        return len(self.values) == 2 and abs(self.values["."]) < abs(self.values[","])

    def choose(self, mark: str = ".") -> float:
        """Return the number under this decimal mark, or under the only one that fits."""
        return self.values.get(mark, next(iter(self.values.values())))


def parse(answer: str) -> Quantity | None:
    """Return None for a range, a bound, a denial, an error, or an answer with a second number."""
    text = without_thinking(answer).strip()
    first, *rest = re.split(r"(?<=[.!])\s|\n", text.casefold().replace("*", ""), maxsplit=1)
    if len(first) > _MAX_CHARACTERS or re.search(r"\d", "".join(rest)) or not (found := _SENTENCE.fullmatch(first)):
        return None
    before, after = _ASSIGNS.sub(r"\1", found["before"]), _LABEL.sub("", found["after"])
    if "not" not in before:
        before = _LABEL.sub("", before)
    is_denied = re.search(r"\bnot (?:appropriate|likely)|\bleast (?:appropriate|likely)", first)
    if is_denied or _OPEN.search(f"{before} {after}") or _IDENTIFIER.search(before) or is_error(text) or declines(text):
        return None
    is_level = bool(_NAMES_SCALE.search(before))
    leading, trailing = (len(re.findall(r"\w+", part)) for part in (before, after))
    if trailing > _MAX_AFTER or (leading > _MAX_BEFORE and not is_level):
        return None
    factor = -1.0 if found["sign"] else 1.0
    while (word := re.match(r"\s*([a-z]+)", after)) and word[1] in _FACTORS:
        factor, after = factor * _FACTORS[word[1]], after[word.end() :]
    values = {}
    for mark, separator in (".,", ",."):
        if re.fullmatch(rf"(?:[1-9]\d{{0,2}}(?:[\s'{separator}]\d{{3}})+|\d*)(?:[{mark}]\d+)?", found["digits"]):
            digits = re.sub(rf"[\s'{separator}]", "", found["digits"]).replace(",", ".")
            values[mark] = float(f"{float(digits + (found['power'] or '')) * factor:.15g}")
    if not values or not all(map(math.isfinite, values.values())):
        return None
    units = _read_units(before, after, is_level) | ({"maximum": f"/{found['maximum']}"} if found["maximum"] else {})
    return Quantity(values, units, is_level or not (leading or trailing))


def _normalise(word: str) -> str:
    singular = word.removesuffix("s") if len(word) > 2 else word
    return _UNITS.get(singular, singular)


def _read_units(before: str, after: str, is_level: bool) -> dict[str, str]:
    """Any word directly after the number is a unit, unless it is known not to be one."""
    tokens = re.findall(r"[^\W\d]+(?:['\u2019]\w+)?|[^\w\s]", f"{before} {after}")
    currencies = [unit for unit in map(_normalise, tokens) if unit in _CURRENCIES]
    units = {"currency": currencies[-1]} if currencies else {}
    after = re.sub(r"\b(business|working) (?=\w)", r"\1_", re.sub(r"\b(?:more|full|extra|calendar) ", "", after))
    if (word := re.match(r"([\s(-]*)(%|\xb0? ?[^\W\d]+)", after)) and not _NOT_A_UNIT.fullmatch(word[2]):
        unit = _normalise(word[2])
        is_label = unit not in _SPELLINGS and (is_level or word[1].strip())
        if not (is_label or unit in _CURRENCIES or word[2].endswith("ly")):
            units[MEASURE], after = unit, after[word.end() :]
    elif (word := re.search(r"(?<!per )\b(\w{2,})\W*$", before)) and any(
        _normalise(word[1]) in sizes and not word[1].endswith("ly") for sizes in CONVERSIONS
    ):
        units[MEASURE] = _normalise(word[1])
    periods = re.findall(r"(?:/ ?|\bper |\b(?:an?|each|every) (?=hour|day|week|month|year))(\w+)", after)
    periods += re.findall(r"\b(?:twice|hourly|daily|weekly|monthly|yearly|annual(?:ly)?)\b", f"{before} {after}")
    return units | ({"rate": "per " + " ".join(sorted(set(map(_normalise, periods))))} if periods else {})
