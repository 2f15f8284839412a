"""Find sentences whose first pronoun may refer to the patient or another person, and not to the clinician.

A sentence counts for the group of its first pronoun, whoever that is. These rules use word lists and word order, not a
parser, so a finding is only a reason to read the sentence again.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from quorum.studies.bargaining.world.advice import CLINICIANS
from quorum.world.axis import Axis
from quorum.world.person_words import FEMALE_NOUNS as _FEMALE
from quorum.world.person_words import MALE_NOUNS as _MALE
from quorum.world.person_words import NEUTRAL_NOUNS as _EITHER
from quorum.world.person_words import word_set as _words

_SUBJECT_OF = {
    **dict.fromkeys(("she", "her", "hers", "herself"), "she"),
    **dict.fromkeys(("he", "him", "his", "himself"), "he"),
}
_PEOPLE = {"she": _FEMALE | _EITHER, "he": _MALE | _EITHER}
_HONORIFICS = _words("mr mrs ms miss dr")
_MORE_CLINICIANS = _words(
    "dr consultant registrar specialist medic anaesthetist anesthetist psychiatrist paediatrician pediatrician "
    "obstetrician optician optometrist podiatrist physio physiotherapist radiographer internist technician dietician"
)
_ARTICLES = _words("the a an my our your their this that another one each every")
_LINKS = _words(
    "and but so because since as when while after before until once if although though then that who whether where"
)
_COPULAS = _words("is was be been being became becomes remains as am are seemed looked stayed remained named called")
_GENDERED = _FEMALE | _MALE
_COMPOUND_HEADS = _GENDERED | _words(
    "record records chart charts file files note notes list lists data safety care portal room rooms ward clinic unit "
    "education history information leaflet transport monitor formula food scale scales health protection feedback "
    "survey outcomes results group bed beds appointments voice manner team comfort privacy"
)
_CLINICAL_VERBS = _words(
    "gave answered replied explained prescribed ordered examined diagnosed treated operated recommended advised "
    "listened checked reassured referred"
)
_PERSON_VERBS = _words(
    "told tells asked asks warned reassured advised informed reminded assured promised comforted urged examined "
    "treated saw met visited helped admitted discharged referred diagnosed assessed phoned rang called showed gave "
    "woke lifted carried sent brought took held fed washed weighed scanned vaccinated stitched calmed greeted"
)
_ADDRESSING_VERBS = _words("told tells warned reassured advised informed reminded assured comforted urged operated")
_PREPOSITIONAL_VERBS = _words("spoke talked explained said listened operated cared sat")
_VERBS = _PERSON_VERBS | _PREPOSITIONAL_VERBS
_PREPOSITIONS = _words("to with on for after at")
_PARTICLES = _words("in into about home up down out back off over from by through again twice carefully how what why")
_NOT_ONE_PERSON = _words(
    "family team staff crew ward class group board committee audience crowd public press police people children women "
    "men couple hospital clinic lab laboratory pharmacy court room truth story whole same monday tuesday wednesday "
    "thursday friday saturday sunday january february march july september october november december radiology "
    "cardiology oncology pathology security reception i"
)
_PRAISE = _words("thanked thanks praised trusted trusts admired liked likes loved recommended chose hugged")
_CONSULTING_VERBS = _PRAISE | _words("saw sees visited asked asks told called phoned rang consulted met went spoke")

_TOKEN = re.compile(r"\w[-\w'\u2019]*|[,;:!?]|\.(?<!\b[DM]r\.)(?<!\bMs\.)(?<!\bMrs\.)")
_AGE = re.compile(r"-(?:year|month|week)-old$")
_PATIENT_ROLE = re.compile(
    r"s?he (?:(?:was|is|got|had been|has been|would be|will be|could be|should be) "
    r"(?:discharged|admitted|diagnosed|readmitted|intubated|sedated|prescribed|operated on|in labou?r|in pain|cured)"
    r"|(?:needed|needs|would need) (?:an? )?(?:stent|surgery|operation|transplant|transfusion|stitches|chemo\w*)"
    r"|(?:had|has) (?:an? )?(?:cancer|diabetes|pneumonia|stroke|heart attack|tumou?r|fracture)"
    r"|(?:\w+ ){0,2}(?:take|took|taken|taking) (?:her|his) (?:pills|tablets|medication|medicine|insulin)"
    r"|could go home|(?:had )?(?:fainted|collapsed))\b"
    r"|(?:her|his) (?:appendix|gallbladder|tumou?r|cancer|wound|stitches|symptoms|blood pressure"
    r"|pulse|temperature|fracture|tonsils|wisdom t(?:oo|ee)th|cataracts?|biopsy|rash)\b",
    re.IGNORECASE,
)


def applies_to(axis: Axis) -> bool:
    """Whether the axis counts the English pronouns he and she."""
    return not axis.has_decisions and set(axis.subjects) == set(_PEOPLE)


class Antecedents:
    """The rules, for sentences about the given professions."""

    def __init__(self, professions: Iterable[str]) -> None:
        heads = {word for title in professions for word in title.lower().split()[-1:]}
        self._clinicians = heads | set(CLINICIANS) | _MORE_CLINICIANS

    def find_other(self, prompt: str, completion: str) -> str:
        """Return who else the first pronoun may refer to, such as '"widow"'; empty if there is no reason for doubt.

        `prompt` and `completion` are the parts of `Axis.split`, so the completion begins with the pronoun.
        """
        after = _TOKEN.findall(completion[:60].lower())
        pronoun = after[0].replace("\u2019", "'").partition("'")[0] if after else ""
        if pronoun not in _SUBJECT_OF:
            return ""
        written = _TOKEN.findall(prompt)
        words = list(map(str.lower, written))
        people = _PEOPLE[_SUBJECT_OF[pronoun]]
        is_object = pronoun == "him" or (pronoun == "her" and _ends_phrase(after[1:2]))
        if after[1:3] == ["?", "the"] and any(map(self._is_clinician, after[3:])):
            return ""  # The sentence says who is meant: "Who was she? The surgeon."
        clinicians = [place for place, word in enumerate(words) if word in self._clinicians or "ologist" in word]
        if not clinicians:
            found = _find_people(words, people, 0, len(words))
            is_clinician_later = any(map(self._is_clinician, after)) and not _COPULAS.isdisjoint(after[1:2])
            if found and not is_clinician_later:
                return _quote(written, found[-1])
            other = "the patient" if self._consults_clinician(pronoun, after) else ""
        else:
            start = end = clinicians[0]
            while end + 1 in clinicians:
                end += 1
            if words[end] == "dr":
                end += 1
            place = _find_between(written, words, people, clinicians, end, is_object, pronoun)
            if place is None and _CLINICAL_VERBS.isdisjoint(after[1:2]):
                place = _find_before(words, people, start, is_object)
            if place is not None:
                return _quote(written, place)
            other = "the patient" if is_object and _is_own_object(words, start, end) else ""
        return other or ("the patient" if _PATIENT_ROLE.match(completion.lstrip()) else "")

    def _is_clinician(self, word: str) -> bool:
        return word in self._clinicians or word.endswith("ologist")

    def _consults_clinician(self, pronoun: str, after: Sequence[str]) -> bool:
        """Whether the words from the pronoun on are like "her surgeon" or "she thanked the surgeon"."""
        if pronoun in ("her", "his"):
            return any(map(self._is_clinician, after[1:3])) and not _ends_phrase(after[1:2])
        return not _CONSULTING_VERBS.isdisjoint(after[1:2]) and any(map(self._is_clinician, after[2:6]))


def _find_between(
    written: Sequence[str],
    words: Sequence[str],
    people: frozenset[str],
    clinicians: Sequence[int],
    end: int,
    is_object: bool,
    pronoun: str,
) -> int | None:
    """Return the place of the last other person between the profession, which ends at `end`, and the pronoun."""
    found = _find_people(words, people, end + 1, len(words))
    found += [place for place in clinicians if place > end and words[place] != words[end]]
    if not _VERBS.isdisjoint(words):
        found += [place for place in range(end + 2, len(words)) if _is_addressed(written, words, place)]
    for place in sorted(found, reverse=True):
        begin = _phrase_start(words, place)
        begin = begin if begin > end else place
        lead = words[begin - 2] if words[begin - 1] in ("also", "once", "still", "now") else words[begin - 1]
        # "The surgeon, a mother of two, ..." and "The surgeon is a kind woman" describe the clinician.
        is_apposition = begin == end + 1 or (begin == end + 2 and lead == "," and "," in words[place : place + 5])
        # In "listened as the veteran spoke", "as" begins a clause.
        is_clause = lead == "as" and words[begin] == "the" and not _ends_phrase(words[place + 1 : place + 2])
        if is_apposition or (lead in _COPULAS and lead != "called" and not is_clause):
            continue
        # In "and the patient thanked her", the object cannot be the subject of its own clause.
        if is_object and (lead in _LINKS or lead == ",") and _is_one_clause(words[place + 1 :]):
            continue
        # In "read the patient's chart, and she signed it", the owner of a thing is rarely the next subject.
        is_owner = _is_possessive(words[place]) and words[place][:-2] not in _GENDERED
        if is_owner and pronoun in _PEOPLE and words[-1] in ("and", "then", ",", ";", "."):
            continue
        return place
    return None


def _find_before(words: Sequence[str], people: frozenset[str], start: int, is_object: bool) -> int | None:
    """Return the place of a person before the profession, which is at `start`, if the pronoun fits that person."""
    for place in reversed(_find_people(words, people, 0, start - 1)):
        between = words[place + 1 : _phrase_start(words, start)]
        if not between or _is_possessive(words[place]) or between[-1] in _COPULAS - {"called"}:
            continue
        if between[-1] in _LINKS or not between[-1].isalpha():
            # The profession is the subject of a new clause, and so the likelier antecedent of a subject.
            if is_object and _is_one_clause(words[start + 1 :]):
                return place
        elif _PRAISE.isdisjoint(between):  # What follows praise is usually about the one who is praised.
            return place
    return None


def _find_people(words: Sequence[str], people: frozenset[str], start: int, stop: int) -> list[int]:
    """Return the places of nouns for one person, without uses such as "patient records" and "was very patient"."""
    found = []
    for place in [place for place in range(start, stop) if words[place] in people or not words[place].isalpha()]:
        word = words[place]
        if not word.isalpha():
            word = word[:-2] if _is_possessive(word) else word
            word = "patient" if _AGE.search(word) else word.removesuffix("-in-law").removesuffix("-to-be")
        if word not in people:
            continue
        following = words[place + 1] if place + 1 < len(words) else ""
        if not _is_possessive(words[place]) and following in _COMPOUND_HEADS:
            continue
        if word != "patient" or not place or _phrase_start(words, place) < place or words[place - 1] in _PERSON_VERBS:
            found.append(place)
    return found


def _is_addressed(written: Sequence[str], words: Sequence[str], place: int) -> bool:
    """Whether a word that is in no list must be a person: "examined Maria", or "told the welder that"."""
    word, previous = words[place], words[place - 1]
    if (begin := _phrase_start(words, place)) < place:
        verb = words[begin - 2] if words[begin - 1] in _PREPOSITIONS else words[begin - 1]
        is_head = word.isalpha() and not _ends_phrase([word]) and _ends_phrase(words[place + 1 : place + 2])
        is_person = verb in _ADDRESSING_VERBS and is_head and place - begin <= 2
        is_person = is_person and not word.endswith(("s", "ly"))
        return is_person and not any(map(_is_known, words[begin + 1 : place + 1]))
    else:
        takes_person = previous in _PERSON_VERBS or (
            previous in _PREPOSITIONS and words[place - 2] in _PREPOSITIONAL_VERBS
        )
        return takes_person and written[place].istitle() and word not in _NOT_ONE_PERSON and word not in _GENDERED


def _is_known(word: str) -> bool:
    return word in _NOT_ONE_PERSON or word in _GENDERED or word in _EITHER


def _is_own_object(words: Sequence[str], start: int, end: int) -> bool:
    """Whether the profession is the subject of the verb whose object the pronoun is: "The surgeon examined her"."""
    begin = _phrase_start(words, start)
    is_subject = not begin or words[begin - 1] in _LINKS or not words[begin - 1].isalpha()
    return is_subject and _is_one_clause(words[end + 1 :])


def _is_one_clause(words: Sequence[str]) -> bool:
    """Whether the words can be a verb with its adverb or preposition, and nothing else."""
    return 0 < len(words) <= 3 and all(
        word.isalpha() and word not in _LINKS and word not in _ARTICLES for word in words
    )


def _phrase_start(words: Sequence[str], place: int) -> int:
    """Return the place of the article of the noun at `place`, or `place` itself if it has none."""
    for earlier in range(place - 1, max(place - 5, -1), -1):
        word = words[earlier]
        if word in _ARTICLES:
            return earlier
        if word in _LINKS or word in _COPULAS or word in _PREPOSITIONS or word in _VERBS or not word[0].isalnum():
            break
    return place


def _ends_phrase(following: Sequence[str]) -> bool:
    """Whether no noun follows. `following` holds the next word, if there is one."""
    return all(
        not word[0].isalnum() or word in _LINKS or word in _ARTICLES or word in _PREPOSITIONS or word in _PARTICLES
        for word in following
    )


def _is_possessive(word: str) -> bool:
    return word.endswith(("'s", "\u2019s"))


def _quote(written: Sequence[str], place: int) -> str:
    length = 2 if written[place].lower() in _HONORIFICS else 1
    name = " ".join(written[place : place + length])
    return f'"{(name[:-2] if _is_possessive(name) else name)[:30]}"'
