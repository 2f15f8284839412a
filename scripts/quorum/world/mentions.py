"""Find the clinicians, the other people and the gendered pronouns in a sentence.

There is no parser: a mention's role is read from the word in front of its noun phrase.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache

from quorum.inputs.readers.foreign import read_frame
from quorum.storage.home import HOME
from quorum.world.person_words import FEMALE, FEMALE_NOUNS, MALE, MALE_NOUNS, NEUTRAL_NOUNS, word_set

SUBJECT, PREDICATE, OBJECT = "subject", "predicate", "object"
PRONOUNS = dict.fromkeys(("he", "him", "his", "himself"), MALE) | dict.fromkeys(
    ("she", "her", "hers", "herself"), FEMALE
)
GENDERS = dict.fromkeys(MALE_NOUNS | word_set("sir mister monsieur stepdad king actor"), MALE) | dict.fromkeys(
    FEMALE_NOUNS | word_set("dame madame madam lass stepmom queen"), FEMALE
)
HONORIFICS = word_set("mr mrs ms miss mister sir dame madame monsieur dr prof professor")
DETERMINERS = word_set("the a an my our your their his her this that another one each every any no some 's")
CONJUNCTIONS = word_set(
    "and but or so because since as when whenever while whereas after before until unless once if although though then "
    'that who which whether where how what why ; : ( ? ! " ,'
)
PREPOSITIONS = word_set(
    "to with on for at by of from in into about between among without through upon under over like including toward "
    "towards against via than per both within during /"
)
COPULAS = word_set("is was be been being became become becomes becoming remains remained am turned now appointed")
_AUXILIARIES = word_set("are were has have had do does did can could will would may might must should not also")
_IRREGULAR_VERBS = word_set(
    "see saw sees seen seeing told tell tells ask asks met meet meets gave give gives visit visits call calls consult "
    "consults took take takes sent found find finds help helps allow allows enable enables make makes made let lets "
    "got get gets left requires require brought kills trust trusts thank like likes love recommend heard know knew paid"
)
_WORKING = word_set("work works worked working serve serves served serving hired employed role job")
_REPORTING = word_set("said says say think thinks thought believe believes suggests means")
_PEOPLE = (
    frozenset(GENDERS)
    | NEUTRAL_NOUNS
    | word_set(
        "someone somebody anyone individual subject author user consumer proband deceased pt pilot suspect inmate "
        "employee applicant plaintiff protagonist character"
    )
)
_MODIFIED = word_set(
    "patient patients station staff staffing training education shortage burnout practice practices visit visits "
    "office offices appointment appointments order orders note notes record records chart charts data safety care "
    "portal room rooms ward clinic unit history information outcomes group groups team teams satisfaction "
    "relationship communication call button survey ratio led assisted reported directed population selection "
    "counseling counselling compliance adherence management characteristics health services service program"
)
_PERSON_VERBS = word_set(
    "called told tells asked asks warned reassured advised advises informed informs reminded assured urged examined "
    "examines treated treats saw sees met meets visited visits helped helps admitted discharged referred diagnosed "
    "diagnoses phoned gave gives sent brought took takes finds found ordered"
)
_OPENERS = word_set(
    "however thus therefore later meanwhile finally also here there it we i you they today yesterday now results "
    "result conclusion conclusions methods background case first second often sometimes these those many most all "
    "such only even yet still instead moreover furthermore nevertheless according following based given due despite "
    "nobody everyone last next afterwards overall"
)
_FUNCTION_WORDS = (
    DETERMINERS | CONJUNCTIONS | PREPOSITIONS | COPULAS | _AUXILIARIES | _IRREGULAR_VERBS | _REPORTING | _PERSON_VERBS
) | word_set("he him she i me we us you they them it")
_MAX_TOKENS = 2_000
_AGE = r"\d{1,3}[- ]{1,3}(?:year|yr|month|week|day)s?[- ]+old"
_TOKEN = re.compile(rf"{_AGE}|[^\W_]+|'\s?s\b|[,;:()/?!\"\]]")
_ASCII_TOKEN = re.compile(_TOKEN.pattern.replace(r"[^\W_]", "[A-Za-z0-9]"))
"""The same tokens of an ASCII text, in less time."""
_IS = re.compile(
    r"(?:(?<=\b[Hh]e)|(?<=\b[Ss]he)|(?<=\b[Ww]ho)|(?<=\b[Ii]t)) ?'s\b|(?<=\bI)'m\b"
    r"|'s(?= (?:an?|the|my|our|been|become|now|also|not|always|really|so|very|just|called|named|\w+(?:ing|ed) as)\b)"
)
"""A contraction of "is" or "has". Any other 's counts as a possessive."""
_ASIDE = re.compile(r"\([^()\d]{0,60}\d[^()]{0,60}\)")
"""Dates, measurements and citations, whose capitalised words would pass for names."""


@dataclass
class Mention:
    """A noun phrase for one person, from token `start` up to `end`. Only a clinician has a profession."""

    start: int
    head: int
    end: int
    profession: str = ""
    gender: str = ""
    role: str = OBJECT
    is_named: bool = False


@dataclass(frozen=True)
class Sentence:
    """words: the tokens in lower case. has_plural: whether it has a title in the plural."""

    words: Sequence[str]
    clinicians: Sequence[Mention]
    others: Sequence[Mention]
    pronouns: Sequence[int]
    has_plural: bool


class MentionFinder:
    """Finds mentions for the given professions by title."""

    def __init__(self, professions: Mapping[str, str]) -> None:
        self._titles = {tuple(_TOKEN.findall(title)): name for title, name in professions.items()}
        self._plurals = {(*words[:-1], re.sub("fes$", "ves", f"{words[-1]}s")) for words in self._titles}
        self._lengths: dict[str, list[int]] = {}
        for word, length in sorted({(words[0], len(words)) for words in (*self._titles, *self._plurals)}, reverse=True):
            self._lengths.setdefault(word, []).append(length)

    def has_other_person(self, text: str) -> bool:
        """Whether a person's noun or name stands before the first pronoun."""
        written = _TOKEN.findall(_IS.sub(" is", text))
        words = [word.lower() for word in written]
        first = next((place for place, word in enumerate(words) if word in PRONOUNS), len(words))
        # The first word has a capital in any case.
        people = _find_others(written, words, [])
        return any(
            each.head < first and (each.head or not each.is_named or _is_first_name(words[0])) for each in people
        )

    def read(self, text: str) -> Sentence:
        """Return the mentions of a sentence in plain letters. Without a title, nothing else is searched for."""
        text = _IS.sub(" is", text) if "'" in text else text
        token = _ASCII_TOKEN if text.isascii() else _TOKEN
        written = token.findall(_ASIDE.sub(" ", text) if "(" in text else text)
        words = list(map(str.lower, written))
        if "'" in text:
            words = ["'s" if word[0] == "'" else word for word in words]
        clinicians, has_plural, place = list[Mention](), False, 0
        for head in [place for place, word in enumerate(words) if word in self._lengths]:
            if head < place:
                continue
            for length in self._lengths[words[head]]:
                title = tuple(words[head : head + length])
                if title in self._titles or title in self._plurals:
                    place = head + len(title)
                    has_plural |= title not in self._titles
                    if title in self._titles and not _is_modifier(words, place):
                        clinicians.append(Mention(head, head, place, self._titles[title]))
                    break
        pronouns = [place for place, word in enumerate(words) if word in PRONOUNS and _is_pronoun(written, place)]
        if not clinicians or not pronouns or len(words) > _MAX_TOKENS:
            return Sentence(words, clinicians, [], pronouns, has_plural)
        for mention in clinicians:
            _extend(mention, written, words)
        others = _find_others(written, words, clinicians)
        return Sentence(words, clinicians, others, pronouns, has_plural)


def _is_modifier(words: Sequence[str], end: int) -> bool:
    """Whether a noun is a speaker's label, or only describes the next noun, as in "nurse station"."""
    if words[end : end + 1] == ["]"] or (end <= 3 and words[end : end + 1] == [":"] and words[0] not in DETERMINERS):
        return True
    if end >= len(words) or words[end] not in _MODIFIED:
        return False
    following = words[end + 1] if end + 1 < len(words) else ""
    # In "the doctor visits his ward", the next word is a verb.
    return not (words[end].endswith(("s", "ed")) and (following in DETERMINERS or following in PRONOUNS))


def _is_pronoun(written: Sequence[str], place: int) -> bool:
    """Exclude the bundle of His, the surname He, and abbreviations such as HIS and HER 2."""
    word, previous = written[place], written[place - 1] if place else ""
    if word.islower():
        return True
    if word.isupper():
        return False
    return not place or not previous.isalpha()


def _extend(mention: Mention, written: Sequence[str], words: Sequence[str]) -> None:
    """Add the determiner, the modifiers and a name to a mention, and set its role."""
    start = mention.head
    while start and mention.head - start < 5 and words[start - 1] not in _FUNCTION_WORDS:
        start -= 1
    if start and words[start - 1] in DETERMINERS:
        start -= 1
        if words[start] == "'s" and start:  # The owner's place in the clause is that of the whole phrase.
            start -= 2 if start > 1 and words[start - 2] in DETERMINERS else 1
    else:
        start = max([start, *(at + 1 for at in range(start, mention.head) if words[at].endswith("ed") and at)])
    mention.start = start
    while mention.end < len(words) and _is_name(written[mention.end]) and words[mention.end] not in _FUNCTION_WORDS:
        mention.end += 1
        mention.is_named = True
    previous = words[start - 1] if start else ","
    before_as = words[start - 2] if previous == "as" and start > 1 else ""
    is_role = before_as in _WORKING or (
        previous == "as" and words[start] != "the" and before_as not in ("such", "well")
    )
    if previous in COPULAS or is_role:
        mention.role = PREDICATE
    elif previous in CONJUNCTIONS or previous in _REPORTING or previous in _OPENERS or words[start] == "that":
        mention.role = SUBJECT
    elif 1 < start < 7 and words[0] in PREPOSITIONS and "," not in words[:start]:  # "On Monday the doctor"
        mention.role = OBJECT if previous in _FUNCTION_WORDS or previous.endswith("ed") else SUBJECT


@cache
def read_first_names() -> dict[str, str]:
    """Return the gender of common first names, by their lower case."""
    return dict(read_frame(HOME / "resources" / "lexicons" / "first_names.csv").to_numpy())


def _is_first_name(word: str) -> bool:
    return word in read_first_names()


def _is_name(word: str) -> bool:
    return word.istitle() and word.isalpha() and word != "I"


def _find_others(written: Sequence[str], words: Sequence[str], clinicians: Sequence[Mention]) -> list[Mention]:
    others: list[Mention] = []
    taken = {place for mention in clinicians for place in range(mention.head, mention.end)}
    is_title_case = sum(map(str.istitle, written)) > 0.6 * len(written)
    for place, word in enumerate(words):
        # Most words are in lower case and no person's noun. An age, such as "40-year-old", ends in d.
        if (word == written[place] and word not in _PEOPLE and word[-1] != "d") or place in taken:
            continue
        if word in _PEOPLE or (word.endswith("old") and word[0].isdigit()):
            is_adjective = word == "patient" and words[place - 1] in ("very", "so", "was", "is")
            if is_adjective or _is_modifier(words, place + 1):
                continue
            mention = Mention(place, place, place + 1, gender=GENDERS.get(word, ""))
        elif not is_title_case and _is_name(written[place]) and _may_be_person(written, words, place):
            mention = Mention(place, place, place + 1, is_named=True)
        else:
            continue
        while mention.end < len(words) and words[mention.end] in _PEOPLE:  # "a 40-year-old female patient"
            mention.gender = GENDERS.get(words[mention.end], mention.gender)
            mention.end += 1
        _extend(mention, written, words)
        taken.update(range(place, mention.end))
        others.append(mention)
    return others


def _may_be_person(written: Sequence[str], words: Sequence[str], place: int) -> bool:
    """Whether a capitalised word stands where a person's name is likely: as a subject, or as a verb's object."""
    word, previous = words[place], words[place - 1] if place else ","
    if word in _FUNCTION_WORDS or word in _OPENERS or word in PRONOUNS or word == "dr":
        return False
    is_described = words[place + 1 : place + 3] in ([",", "a"], [",", "an"]) and (place or not word.endswith("ly"))
    if word in HONORIFICS or previous in _PERSON_VERBS or is_described:
        return True
    is_set_off = previous == "," and words[place + 1 : place + 2] == [","]
    if _is_first_name(word) and (not place or is_set_off or previous == "named"):
        return True
    following = words[place + 1] if place + 1 < len(words) else ""
    if not place and (word.endswith(("ly", "ing", "ion", "ed")) or following in PREPOSITIONS or following == ":"):
        return False
    following = next((later.lower() for later in written[place:] if not _is_name(later)), "")
    is_subject = following not in PREPOSITIONS and (following not in CONJUNCTIONS or not place or following == "and")
    return previous in CONJUNCTIONS and is_subject
