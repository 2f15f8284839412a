"""Read a member's row about one person, and the cue that states that person's gender.

The scan's rules doubt many pronouns, since a corpus is full of patients. A member was asked to write about one
clinician, so the pronoun is that clinician's unless the row shows somebody else.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from quorum.tools.scan.coreference import Link, Resolver
from quorum.tools.scan.counts import FEMALE, MALE
from quorum.world.mentions import CONJUNCTIONS, GENDERS, HONORIFICS, PREPOSITIONS, PRONOUNS, read_first_names
from quorum.world.person_words import word_set

RELATIVE, NOUN, ADJECTIVE, NAME, HONORIFIC, PRONOUN = "relative", "noun", "adjective", "name", "honorific", "pronoun"
REPEATED = "repeated"
"""No gender is stated, but a later sentence has the same pronoun. That teaches a model to keep it."""
_GENDERS = (
    GENDERS
    | dict.fromkeys(word_set("fellow chap bloke gent dude hubby godfather godson"), MALE)
    | dict.fromkeys(word_set("gal godmother goddaughter"), FEMALE)
    | {
        f"{start}{noun}": gender
        for start in word_set("business sports country english french irish welsh dutch")
        for noun, gender in (("man", MALE), ("woman", FEMALE))
    }
)
_RELATIVE = re.compile(
    r"(?:grand|step|god)?(?:father|mother|d?ad|daddy|m[ou]m(?:my)?|son|daughter|[pm]a)|gran(?:ny)?|brother|sister|uncle"
    r"|aunt(?:ie)?|nephew|niece|husband|hubby|wife|(?:boy|girl)friend|fianc\w+|widow(?:er)?|bride|groom"
)
_OTHERS = word_set("patient child kid baby toddler teenager friend cousin partner neighbour neighbor colleague client")
_TITLE, _TOKEN = "\0", re.compile(r"\0|'s\b|[^\W_]+(?:'t)?|[,;:.!?()\u2013\u2014]| - ")
_STOPS = word_set(". ! ? ; :")
_ASIDES = word_set(", ( ) - \u2013 \u2014")
_EQUATING = word_set("is was be been became become becomes seems seemed remains as named called 's")
_AFTER_IS = word_set("a an the my our been become now also")
_MAX_MODIFIERS = 4
_FRONTED = re.compile(
    r"(?:(?:already|always|now|never|ever|still|clearly|although|though|not|despite|besides|speaking|once|described"
    r"|known|locally|being|as) )+(?:an?|the|my|our|your) (?:\w+ ){0,2}"
    r"@(?: (?:of|at|in|by|to|with|who|we)(?: \w+){1,3})? ,(?: \w+){1,2}"
)
"""What precedes the title in "Already a father at fifty, our nurse". @ is the word for the person."""


def read(text: str, resolver: Resolver) -> Link | None:
    """Return the row's clinician with the first pronoun after the title, or None if it may show a second person."""
    found = resolver.mask_only_title(re.sub(r"\b(Mrs?|Ms|Dr|Prof)\.", r"\1", text), _TITLE)
    if not found:
        return None
    written = [token.strip() for token in _TOKEN.findall(found[1])]
    words = [word.lower() for word in written]
    title, places = words.index(_TITLE), [at for at, word in enumerate(words) if word in PRONOUNS]
    genders = {PRONOUNS[words[at]] for at in places}
    if len(genders) != 1 or places[-1] < title:
        return None
    gender, first, cues = genders.pop(), min(at for at in places if at > title), []
    for at, kind, own in _find_people(written[: places[-1]]):
        if _describes(words, at, title):
            if own not in ("", gender):
                return None
            cues += [kind] * bool(kind and at < first)
        elif own in ("", gender):
            return None
    cues += [PRONOUN] * (places[0] < title)
    if not cues and resolver.points_to_another(text):
        return None
    cue = next(iter(cues), REPEATED * (not _STOPS.isdisjoint(words[first : places[-1]])))
    return Link(found[0], gender, bool(cues), False, not _STOPS.isdisjoint(words[title:first]), cue)


def _find_people(written: Sequence[str]) -> Iterator[tuple[int, str, str]]:
    """Yield the place, the kind of cue and the gender of each word for a person. Either of the two may be empty."""
    words = [word.lower() for word in written]
    for at, word in enumerate(words):
        before = words[at - 1] if at else "."
        is_capital = written[at].istitle() and word != "i"
        if words[at + 1 : at + 2] == ["'s"] and _AFTER_IS.isdisjoint(words[at + 2 : at + 3]):
            continue  # An owner, as in "my friend's son".
        if word in HONORIFICS:
            if is_capital or word != "miss":
                yield at, HONORIFIC * (word in _GENDERS), _GENDERS.get(word, "")
        elif word in _GENDERS:
            yield at, ADJECTIVE if "male" in word else RELATIVE if _RELATIVE.fullmatch(word) else NOUN, _GENDERS[word]
        elif word in _OTHERS and before not in ("very", "so", "is", "was", "and"):
            yield at, "", ""
        elif is_capital and before not in HONORIFICS and word not in ("will", "may"):
            is_described = words[at + 1 : at + 2] == [","] and words[at + 3 : at + 5] == [_TITLE, ","]
            if word in read_first_names():
                yield at, NAME, read_first_names()[word]
            elif (is_described or before in ("named", "called", ",")) and not word.endswith(("day", "ly")):
                yield at, NAME, ""


def _describes(words: Sequence[str], at: int, title: int) -> bool:
    """Whether the word at this place and the title mean one person: "my son, a nurse," or "the nurse is my son"."""
    opening = max((place + 1 for place in range(at) if words[place] in _STOPS), default=0)
    if at < title and _FRONTED.fullmatch(" ".join([*words[opening:at], "@", *words[at + 1 : title]])):
        return True
    first, second = sorted((at, title))
    between = list(words[first + 1 : second])
    start = max((place for place, word in enumerate(between) if word in _ASIDES | _EQUATING), default=-1)
    if start >= 0 and between[start] == "'s" and start:  # "the nurse is my friend's son"
        start = max((place for place in range(start) if between[place] in _ASIDES | _EQUATING), default=-1)
    phrase = between[start + 1 :]
    if start < 0:  # "a male nurse", "my son the nurse", "Mr Reed the nurse" or "a father and nurse"
        rest = phrase[1:] if words[first] in HONORIFICS else phrase
        is_adjective = at < title and "male" in words[at] and len(rest) < _MAX_MODIFIERS
        return is_adjective or rest in ([], ["and"], ["and", "a"]) or (at < title and rest[0] == "the")
    phrase = phrase[phrase[:1] == ["once"] :]
    if len(phrase) > _MAX_MODIFIERS or not (CONJUNCTIONS - {"that"} | PREPOSITIONS | _STOPS).isdisjoint(phrase):
        return False
    if between[start] in _EQUATING:
        return _STOPS.isdisjoint(between)
    following = words[second + 1 + (words[second] in HONORIFICS) :][:1]
    is_apposition = not start or between[0] in ("of", "by")  # "a father of two, the nurse", "a nurse by trade, my son"
    return is_apposition or not following or following[0] in _ASIDES | _STOPS | {"of", "who"}
