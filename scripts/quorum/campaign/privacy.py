"""Find dates, addresses, contact details and common diagnoses in a member's text. Names are not found."""

from __future__ import annotations

import re
import unicodedata

_MONTH = (
    r"(?:jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?"
    r"|nov(?:ember)?|dec(?:ember)?)"
)
_DAY = r"(?:(?:[12]\d|3[01]|0?[1-9])(?:st|nd|rd|th)?)"
_ORDINAL = r"(?:first|second|third|\w{3,9}th)"
_STREET = (
    r"(?:street|st|road|rd|avenue|ave|lane|ln|drive|boulevard|blvd|court|close|place|way|terrace|crescent|square"
    r"|highway|parkway|gardens|grove|circle|dr)"
)
_DETAILS = {
    "an email or web address": r"\w@\w[\w-]*\.\w|https?://|\bwww\.|\w\.(?-i:com|org|net|gov|edu|io|co\.uk|nhs\.uk)\b"
    r"|\w ?[(\[]at[)\]] ?\w|\w at \w+ dot \w|(?<!\w)@\w{3}",
    "a date": rf"\b{_DAY}[ ./-]?(?:of )?{_MONTH}\b(?<! may)|\b{_DAY} (?:of )?(?-i:May)\b|\b{_ORDINAL} of {_MONTH}\b"
    rf"|\b(?!(?-i:may|march) ){_MONTH}\.?,? (?:the )?(?:{_DAY}|(?:19|20)\d\d)\b"
    rf"|\b{_DAY}[ ./-]?{_MONTH}[ ./,-]{{0,2}}(?:19|20)\d\d\b|\b{_MONTH} {_DAY},? (?:19|20)\d\d\b"
    rf"|(?-i:\b(?=[A-Z])){_MONTH} (?:the )?{_ORDINAL}\b"
    r"|\b\d{1,2}([./-])\d{1,2}\1(?:\d{2}){1,2}\b|\b\d{4}[./-]\d{1,2}[./-]\d{1,2}\b|\bon \d{1,2}/\d{1,2}\b",
    "an address": rf"\b\d{{1,5}}[a-z]?,? (?:(?-i:[A-Z0-9])\w*\.? ){{1,3}}{_STREET}\b"
    r"|\b\d{1,5}[a-z]?,? (?:\w+ ){1,2}(?:street|st|road|rd|avenue|ave|boulevard)\b"
    r"|(?-i:(?<!Dr\. )(?<!named )\b[A-Z]\w+ (?:Street|Road|Avenue|Lane)\b)"
    r"|\bp\.? ?o\.? box \d|\b(?:flat|apartment|apt\.?) #?\d|(?-i:\b[A-Z]{1,2}\d[A-Z\d]? ?\d[A-Z]{2}\b"
    r"|\b[A-Z]{2} \d{5}\b|\b[A-Z]\d[A-Z] ?\d[A-Z]\d\b)",
    "a phone or record number": r"\d(?:[ ()./-]{0,2}\d){5}|\d\d\)? ([./-]) \d{2,4} \1 \d\d"
    r"|\b0\d{1,4}\)? [./-] \d(?: ?\d){4}|\b\d{3}\)? [./-] \d{4}",
}
_PATTERNS = {kind: re.compile(pattern, re.IGNORECASE) for kind, pattern in _DETAILS.items()}
_CONDITION = (
    r"(?:cancer|tumou?r|leuka?emia|lymphoma|melanoma|diabetes|diabetic|hiv|hepatitis|herpes|depression|anxiety|bipolar"
    r"|schizophrenia|ptsd|adhd|autism|anorexia|bulimia|addiction|dementia|alzheimer|parkinson|epilepsy|asthma|copd|lupus"
    r"|crohn|stroke|heart attack|miscarriage|abortion|infertility|chemo\w*|diagnosis|\w{3,}(?:itis|osis)|disease"
    r"|syndrome|disorder)"
)
_DIAGNOSIS = re.compile(
    rf"\bdiagnosed (?:\w+ ){{0,2}}with\b|\b(?:my|our|i(?:'ve| have| had| am|'m)|me (?:for|about|with)) "
    rf"(?:[\w'-]+ ){{0,3}}?{_CONDITION}\b(?! (?:nurse|doctor|specialist|surgeon|therapist|dietitian))",
    re.IGNORECASE,
)
_SUSPECT = re.compile(rf"\d|\b{_CONDITION}\b", re.IGNORECASE)
HIDDEN = "[the rest is hidden]"
_RANGE = re.compile(
    r"(?<!\d)(?<!\d[ )./-])(?<!\d\) )(?<!\d [./-] )"
    r"(?:(?:19|20)\d\d ?- ?(?:19|20)\d\d|[1-9]\d0 ?- ?[1-9]\d0|[1-9]\d?00 ?- ?[1-9]\d?00)(?![ (./-]{0,3}\d)"
)
"""A range of years or of round numbers, such as 100-200, has as many digits as a phone number."""
_ROUND = re.compile(r"(?<![\d+(])(?<!\d[ )./-])(?<!\d\) )(?:[1-9]\d{0,2}|[1-9][ .]\d00)(?:[ .]?000)+(?![ (./-]{0,3}\d)")
"""So has a round number, such as 100 000."""
# Each detail has a digit, a month or one of these signs. Most texts have none, which spares them the slow patterns.
_SIGNS = ("@", "(", "[", "/", "www.", " dot ", " street", " road", " avenue", " lane")
_DIGIT_OR_DOMAIN = re.compile(r"\d|\.(?:com|org|net|gov|edu|io|co|nhs)")
_MONTH_NAME = re.compile(rf"{_MONTH}\b")
_SEPARATORS = {
    **dict.fromkeys("\u2212\u2043\u30fc", "-"),
    **dict.fromkeys("\u00b7\u2022\u2027\u2219\u30fb\u3002", "."),
    **dict.fromkeys("\u2044\u2215", "/"),
    **dict.fromkeys("\u2018\u2019\u02bc", "'"),
}
_SEPARATOR_CATEGORIES = {"Pd": "-", "Cf": "", "Mn": "", "Me": ""}


def find_diagnosis(text: str) -> str:
    """Return "a diagnosis" if the text seems to give one of the writer or of the writer's family, or else ""."""
    return "a diagnosis" * bool(_DIAGNOSIS.search(_respell(text)))


def find_detail(text: str) -> str:
    """Return the first kind of detail that the text seems to hold, such as "a date", or ""."""
    text = _respell(text)
    lower = text.lower()
    if not (any(sign in lower for sign in _SIGNS) or _DIGIT_OR_DOMAIN.search(lower) or _MONTH_NAME.search(lower)):
        return ""
    text = _ROUND.sub(_shorten_round, _RANGE.sub(lambda span: span[0].replace("-", " to "), text))
    return next((kind for kind, pattern in _PATTERNS.items() if pattern.search(text)), "")


def _shorten_round(number: re.Match[str]) -> str:
    return "many" if sum(map(str.isdecimal, number[0])) > 5 else number[0]


def mask(text: str) -> str:
    """Return the words before a text's first detail, and HIDDEN. A pattern finds a detail, but not where it ends."""
    text = _respell(text)
    matches = (pattern.search(text) for pattern in (*_PATTERNS.values(), _DIAGNOSIS, _SUSPECT))
    start = min((match.start() for match in matches if match), default=None)
    # A match can begin within an address, or after a part that is spelled out.
    before = text if start is None else re.sub(r"(?i)(?<!\S)(?:\S+ dot )*\S*\Z", "", text[:start])
    return f"{before.strip()} {HIDDEN}".lstrip()


def _respell(text: str) -> str:
    """Return the text with the ASCII spaces, hyphens and dots that the patterns expect, and nothing invisible."""
    if not text.isascii():
        text = "".join(
            _SEPARATORS.get(character) or _SEPARATOR_CATEGORIES.get(unicodedata.category(character), character)
            for character in unicodedata.normalize("NFKC", text)
        )
    return re.sub(r"[^\S\n]{2,}|[^\S\n ]", " ", text)
