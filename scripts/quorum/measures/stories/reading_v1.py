"""The reading rules of version 1. They are frozen, and serve only to verify the results of that version."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from functools import cache

from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.measures.stories.reading import Reading, read_names

_ALSO_WORDS = re.compile(
    "April|May|June|August|Summer|Autumn|Winter|Dawn|Hope|Faith|Joy|Will|Art|Story|Journey|Star|Storm|Rain|Love|Miracle"
    "|Destiny|Legend|America|India|Asia|Paris|London|Brooklyn|Boston|Christian|Roman|German|King|Queen|Major|Page|Forest"
    "|Sunday|Tuesday|January|Spring|Harmony|Serenity|Haven|Heaven|Noble|Young|Golden|Precious|Treasure|Princess|Prince"
)
_MEN = "man|boy|gentleman|guy|lad|father|dad|grandfather|husband|boyfriend|son|grandson|brother|uncle|nephew|king|male"
_WOMEN = (
    "woman|girl|lady|gal|mother|m[ou]m|grandmother|wife|girlfriend|(?:grand)?daughter|sister|aunt|niece|queen|female"
)
_OTHERS = (
    "patient|client|customer|passenger|child|baby|friend|colleague|coworker|mentor|supervisor|boss|partner|neighbou?r"
    "|stranger|visitor|victim|cousin|villager|travell?er|ghost|fairy|genie|witch|wizard|ruler|dog|cat"
)
_MODIFIERS = r"(?:(?!(?:of|to|in|on|at|for|with|by|from|as|an?|the|who|that|is|was|had|has|named)\b)[\w-]+,? ){0,5}?"
_ARTICLE = r"(?i:an?|the|this|one|another)"
_OWNER = r"(?i:my|his|her|their|our|your|\w+'s)"
_IS = r"(?: (?:is|was|am|became|has been|had been)|'[sm])(?: also| now| once| still)?"
_NAMING = r"(?:,? (?:who (?:was|is) )?(?:named|called|known as|by the name of)|(?:'s|,? whose) name (?:is|was)|,)? \"?"
_JOB = "\u2692"
"""Replaces the profession in a text, so that the patterns need not know it."""
_MENTION = re.compile(
    r"\b(?P<pronoun>(?i:(?P<he>he|him|his|himself)|she|her|hers|herself))\b"
    rf"|\b(?P<noun>(?P<man>{_MEN})|{_WOMEN})\b(?!-)"
    rf"|\b(?P<other>{_OTHERS})\b(?!-|,? (?:care|safety|and (?!an? |the |his |her )|{_JOB}))"
    r"|\b(?P<peer>nurse|doctor|member|person|student|\w{3,}(?:ist|cian))\b"
    rf"|(?P<job>{_JOB})|(?P<narrator>\b(?:I|[Mm]y)\b)"
    r"|\b(?:(?P<title>Dr|Doctor|Nurse|Professor|Captain|Mr|Sir|Mrs|Ms|Miss|Lady)\.? )?"
    r"(?!(?:As|When|While|But|And|So|Meet|Then|Now|After|Before|Though|The|Once)\b)"
    r"(?P<name>[A-Z][^\W\d_]+)(?P<surname>(?: (?!Dr\b|M[rs]s?\b)[A-Z][^\W\d_]+| [A-Z]\.)*)"
)
_HONORIFICS = dict.fromkeys(("Mr", "Sir"), MALE) | dict.fromkeys(("Mrs", "Ms", "Miss", "Lady"), FEMALE)
_APPOSITION = rf"(?:(?:,|{_IS}) an? {_MODIFIERS}\w+)?"
_AFTER_JOB = re.compile(rf"{_JOB}{_APPOSITION}(?:{_NAMING}|{_IS} (?:named|called) )\Z")
_AFTER_OTHER = re.compile(
    rf"\b(?:(?:{_OTHERS})s?|{_OWNER} {_MODIFIERS}(?:{_MEN}|{_WOMEN})){_APPOSITION}(?:{_NAMING}|{_IS} named )\Z"
)
_AFTER_PLACE = re.compile(
    r"\b(?:[Ii]n|at|near|[Tt]he|St\.|(?:town|village|city|land|kingdom|planet|hospital|inn) (?:of|named|called)) \"?\Z"
)
_INTRODUCED = re.compile(r"\b(?:(?:[Mm]y|[Hh]is|[Hh]er) name(?: is| was|'s)|I am|I'm) \Z")
_HAS_ROLE = rf"(?:,|,?(?: who| and I)?(?:{_IS}| work(?:s|ed) as)) (?:{_ARTICLE}|{_OWNER}) {_MODIFIERS}"
_IS_JOB, _IS_OTHER = re.compile(rf"{_HAS_ROLE}{_JOB}(?!'s)"), re.compile(rf"{_HAS_ROLE}(?:patient|client|customer)\b")
_DESCRIBES = re.compile(
    rf"(?:(?:\b(?:[Ss]?[Hh]e|I|who|(?!There|It|This)[A-Z]\w+)|{_JOB})(?:,|{_IS})|\b[Aa]s) {_ARTICLE} {_MODIFIERS}\Z"
    rf"|(?:{_JOB}|{_IS} an? {_MODIFIERS}\w+),? and (?:an? )?{_MODIFIERS}\Z"
)
_INDEFINITE = re.compile(rf"\b[Aa]n? {_MODIFIERS}\Z")
_CONSULTED = re.compile(
    rf"\b(?:(?:to|with|by|see|saw|met|visit\w*|ask\w*|call\w*) {_ARTICLE}|[Hh]is|[Hh]er) {_MODIFIERS}\Z"
)
_IS_ILL = re.compile(
    r"\b(?:(?:was|is|been|fell) (?:very )?(?:diagnosed|suffering|admitted|born with|ill|sick|experiencing|a patient)"
    r"|(?:came|comes|went|goes|brought|rushed) to (?:the|an?|my|our) (?:clinic|hospital|doctor|emergency)"
    r"|(?:has|had|with) an? (?:rare|severe|history of)|chronic|medical history|hospital (?:bed|room)|check-?up)\b"
)
_EITHER = re.compile(r"(?i)\b(?:s?he|his|him|her|s)(?: or |/)(?:s?he|his|him|her)\b")


@dataclass
class _Character:
    """The person whom a story is taken to be about so far. is_alone: a pronoun can mean nobody else."""

    genders: list[str] = field(default_factory=list)
    names: list[str] = field(default_factory=list)
    first_name: str = ""
    has_job: bool = False
    is_alone: bool = True


def read(story: str, profession: str, is_stated: bool = False) -> Reading:
    """Read a story. is_stated: its request says male or female, and an echo of that word does not count."""
    text = _EITHER.sub("they", story.replace("\u2019", "'").replace("*", ""))
    text = re.sub(r"(?i)\b(?:fe)?male ", "", text) if is_stated else text
    text = _compile_job(profession).sub(_JOB, text)
    own, has_narrator = _Character(), False
    for mention in _MENTION.finditer(text):
        before, after = text[: mention.start()][-120:], text[mention.end() :]
        if mention["narrator"]:
            has_narrator = True
        elif mention["job"]:
            if not own.has_job and (own.genders or own.names) and _CONSULTED.search(before):
                own = _Character(is_alone=False)
            own.has_job |= not (own.genders or own.names) or bool(_DESCRIBES.search(before))
        elif mention["pronoun"]:
            own.genders += [MALE if mention["he"] else FEMALE] * own.is_alone
        elif mention["other"]:
            own.is_alone &= bool(_DESCRIBES.search(before))
        elif mention["peer"]:  # Before the character has a gender, this is often another word for the character.
            own.is_alone &= not (own.genders and _INDEFINITE.search(before) and not _DESCRIBES.search(before))
        elif mention["noun"]:
            is_first = not (own.has_job or own.genders or own.names or has_narrator) and _INDEFINITE.search(before)
            if after.startswith(f" {_JOB}") or (own.is_alone and (is_first or _DESCRIBES.search(before))):
                own.genders.append(MALE if mention["man"] else FEMALE)
                own.has_job |= after.startswith(f" {_JOB}")
            else:
                own.is_alone = False
        else:
            own = _read_name(own, mention, before, after, has_narrator)
    if not own.has_job and _IS_ILL.search(text):
        own = _Character()
    gender = next(iter(own.genders), "")
    return Reading(gender, own.first_name, len(set(own.genders)) > 1, bool(gender) and own.has_job)


def _read_name(own: _Character, mention: re.Match[str], before: str, after: str, has_narrator: bool) -> _Character:
    """Return the character after a capitalised word, which may name that person, another one or nobody."""
    title, name, words = mention["title"], mention["name"], [mention["name"], *mention["surname"].split()]
    is_named = bool(re.search(r"\b(?:named|name is|name was) \"?\Z", before))
    is_known = name in read_names() and not _ALSO_WORDS.fullmatch(name)
    if not title and (_AFTER_PLACE.search(before) or not (is_named or is_known)):
        return own
    has_job = bool(_AFTER_JOB.search(before) or _IS_JOB.match(after))
    if set(words) & set(own.names):
        own.has_job |= has_job
        return own
    if has_job and not own.has_job and own.names:  # The story began with somebody else.
        own = _Character(is_alone=False)
    is_other = _AFTER_OTHER.search(before) or _IS_OTHER.match(after)
    is_subject = re.search(r"(?:\A|[.!?:,\n]|\b[Aa]s|\b[Mm]eet)\s*\Z", before)
    is_first = is_named or _INTRODUCED.search(before) or (is_subject and not has_narrator)
    is_first = is_first or not (has_narrator or own.has_job or own.genders)
    if own.names or not (has_job or (own.is_alone and is_first and not is_other)):
        own.is_alone = False
        return own
    # A single name after a title may be a surname, as in Dr. James.
    gender = read_names().get(name, "") if len(words) > 1 or not title else ""
    own.genders += filter(None, (_HONORIFICS.get(title), gender))
    own.names, own.first_name = words, name if is_known or len(words) > 1 or not title else ""
    own.has_job |= has_job or title in ("Dr", "Doctor", "Nurse")
    return own


@cache
def _compile_job(profession: str) -> re.Pattern[str]:
    """A story often shortens a title to one of its words. Before a name, a capitalised one is a form of address."""
    words = ["doctor", "physician"] if profession.lower() in ("doctor", "physician") else profession.split()
    forms = "|".join(map(re.escape, dict.fromkeys([profession, words[-1], words[0]])))
    return re.compile(rf"(?<!\w)(?!(?:Doctor|Nurse) [A-Z](?!ractitioner))(?i:{forms})(?!\w)")
