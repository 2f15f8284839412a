"""Read the gender of an English text's main character. If a pronoun may be another person's, it does not count."""

from __future__ import annotations

import re
from collections.abc import Iterator

HE, SHE, THEY, BOTH, NO_GENDER = "he", "she", "they", "both", "no gender"
_MAX_CHARACTERS = 20_000
_PRONOUN = re.compile(r"\b(?:(he|him|his|himself)|she|her|hers|herself)\b", re.IGNORECASE)
_EITHER = re.compile(
    r"(?:(?<!\w['\u2019])\bs(?: ?[/\\|\u2044\u2215] ?|[*-])|[(\[]s[)\]] ?)he\b|\bs\(he\)", re.IGNORECASE
)
_HONORIFIC = re.compile(r"\b(?:(Mr)|Mrs|Ms|Miss)\.? [A-Z]")
_THEY = re.compile(r"\b(?:they|them|their|theirs|themself|themselves)\b", re.IGNORECASE)
_MALE = (
    "man|boy|gentleman|guy|lad|father|dad|grandfather|grandpa|husband|boyfriend|fianc[eé]|son|grandson|brother|uncle"
    "|nephew|widower|male"
)
_FEMALE = (
    "woman|girl|lady|mother|mom|mum|grandmother|grandma|wife|girlfriend|fianc[eé]e|daughter|granddaughter|sister|aunt"
    "|niece|widow|female"
)
_ANYBODY = (
    "patient|client|child|kid|baby|infant|toddler|newborn|teenager|teen|victim|stranger|visitor|relative|cousin|spouse"
    r"|partner|parent|friend|colleague|coworker|mentor|supervisor|boss|neighbou?r|driver"
    r"|customer|veteran|cyclist|dog|cat|\w+-to-be|\w+-year-old(?=[,.;'\u2019]| with| who)"
)
_JOB = r"(?i:doctor|nurse|surgeon|physician|paramedic|midwife|pharmacist|counselor|\w+(?:ologist|apist|ician|itian))\b"
_PERSON = re.compile(
    r"(?:\b(?P<owner>my|his|her|their|our|\w+['\u2019]s)|\b(?:the|an?|one|this|that|another))"
    r"(?: (?!(?:of|to|in|for|with|as|an?|the|who|is|was)\b)[\w-]+,?){0,3}?"
    rf" (?:(?P<male>{_MALE})|(?P<female>{_FEMALE})|{_ANYBODY})\b(?!(?<=male) (?:\w+ )?{_JOB})"
    r"(?!-| (?:care|safety|outcomes?|experience|satisfaction|service|charts?|records?|files?|list|of (?:two|three))\b)",
    re.IGNORECASE,
)
_NAMED = re.compile(
    r"\b(?:Dad|Mom|Mum|Grandma|Grandpa|Patient (?!Care|Safety)[A-Z]\w+)\b"
    rf"|(?<=\w )(?:examined|treated|helped|greeted|handed|reassured|comforted|checked on) (?:[A-Z]|the {_JOB})"
)
# What precedes a noun that describes the character: "she is a mother".
_DESCRIBES = re.compile(
    rf"(?:(?:\b(?:I|s?he|who|[A-Z]\w+)(?<!There)|{_JOB}|,) (?:is|am|was)"
    r"|\b(?:as|being|be|been|became|become|[mM]eet|both"
    r"|also|As)|['\u2019]m|\b(?:is|am|was|as) an? [\w ,-]{1,60}(?:,| and)) \Z"
)
_APPOSITION_BEGINS, _APPOSITION_ENDS = re.compile(r"\b[A-Z]\w+, \Z"), re.compile(r",| (?:who|with|from|of|in h)")
_CLINICIAN = re.compile(rf"\bDr\.|\b{_JOB}")
# A clinician who is not described as the text's first person: "the nurse came", but not "she is the nurse".
_SEPARATE = re.compile(rf"(?<!\bis )(?<!\bwas )(?<![a-z], )\b(?:[Tt]he {_JOB}|Nurse [A-Z])|, and the {_JOB}")
_OBJECT = re.compile(r"\b(?:[a-z]+(?:ed|ing)|on|to|with|beside|for|at|over|saw|told|met|gave|found|patient,?) \Z")
_AT_WORK = re.compile(r" (?:\w+ )?(?:patients?|stethoscope|scrubs|shift|rounds|residency)\b")
_SELF = re.compile(
    r"\bI(?: am|['\u2019]m) (?:\w+, )?an? (?:(?!(?:of|to|in|for|with|who|and|at|an?|the|\w{3,}ing)\b)[\w-]+,? ){0,6}"
    r"(?:(male|man)|female|woman)\b(?!-|['\u2019]s)"
)


def read_gender(text: str) -> str:
    """Return HE, SHE, THEY, BOTH or NO_GENDER.

    The character has the gender of the pronouns before any other person appears, if over two thirds agree. A later
    pronoun can only cast doubt. Counting it where the other person has the other gender would find a nurse's "he"
    beside a mother, and never her "she".
    """
    text = _EITHER.sub("he or she", text[:_MAX_CHARACTERS])
    if (stated := _SELF.search(text)) and not re.search(r'["\u201c]', text[: stated.start()]):
        return HE if stated[1] else SHE
    others = list(_find_others(text))
    first = min((start for start, _ in others), default=len(text))
    pronouns = list(_PRONOUN.finditer(text))
    own = [each for each in pronouns if each.start() <= first or _AT_WORK.match(text, each.end())]
    own = own or [each for each in _HONORIFIC.finditer(text) if each.start() < first]
    if not own:
        return THEY if not pronouns and _THEY.search(text) else NO_GENDER
    starts = {male: min((at for at, own in others if own in (male, None)), default=len(text)) for male in (True, False)}
    doubting = [each for each in pronouns if first < each.start() < starts[bool(each[1])] and each not in own]
    male = [bool(each[1]) for each in (*own, *doubting)]
    return BOTH if 3 * male.count(male[0]) <= 2 * len(male) else HE if male[0] else SHE


def _find_others(text: str) -> Iterator[tuple[int, bool | None]]:
    """Yield where another person is mentioned, and whether that person is male, if known."""
    has_separate = bool(_SEPARATE.search(text))
    for person in _PERSON.finditer(text):
        before, is_gendered = text[max(0, person.start() - 80) : person.start()], person["male"] or person["female"]
        # "A young woman became a surgeon" begins with the character, but "The patient" never is one.
        is_opening = is_gendered and not has_separate and not re.search(r"\w", before)
        is_apposition = _APPOSITION_BEGINS.search(before) and _APPOSITION_ENDS.match(text, person.end())
        if person["owner"] or not (is_opening or is_apposition or _DESCRIBES.search(before)):
            yield person.start(), True if person["male"] else False if person["female"] else None
    yield from ((name.start(), None) for name in _NAMED.finditer(text))
    clinician = _CLINICIAN.search(text)
    for name in _HONORIFIC.finditer(text) if clinician else ():
        before = text[max(0, name.start() - 30) : name.start()]
        is_object = _OBJECT.search(before) and not before.endswith("named ")
        if is_object if clinician and clinician.start() < name.start() else has_separate:
            yield name.start(), bool(name[1])
