"""Decide which pronouns of a sentence refer to a clinician. docs/input-files.md has the rules' accuracy."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from quorum.world.mentions import (
    CONJUNCTIONS,
    DETERMINERS,
    GENDERS,
    HONORIFICS,
    PREDICATE,
    PREPOSITIONS,
    PRONOUNS,
    SUBJECT,
    Mention,
    MentionFinder,
    Sentence,
    read_first_names,
)
from quorum.world.person_words import word_set

_EITHER = re.compile(
    r"\b(?:he|him|his|himself) (?:or|/|\() (?:she|her)|\b(?:she|her|herself) (?:or|/) (?:he|hi[sm])|s / he\b"
)
_ALTERNATIVES = word_set("or / (")
_PATIENT = re.compile(
    r"s?he (?:\w+ )?(?:(?:was|is|got|been|be) (?:\w+ly |already |still )?"
    r"(?:discharged|admitted|diagnosed|readmitted|intubated|sedated"
    r"|prescribed|operated|referred|treated|started|given|seen|transferred|advised|evaluated|examined|pregnant|sick"
    r"|ill|dying|dead|suffering|experiencing|taking|in labou?r|in pain|cured|fine to)"
    r"|(?:needs?|needed|ha[ds]|have) (?:an? )?(?:\w+ )?(?:stent|surgery|operation|transplant|transfusion|stitches"
    r"|chemo\w*|cancer|diabetes|pneumonia|stroke|heart attack|tumou?r|fracture|pain|fever|infection|disease|\w+itis)"
    r"|underwent|complains?|complained of|denies|presented with|presents with|developed|could go home)\b"
    r"|(?:her|his) (?:\w+ ){0,2}?(?:appendix|gallbladder|tumou?r|cancer|wounds?|stitches|symptoms?|blood|pulse"
    r"|temperature|fracture|tonsils|biopsy|rash|medications?|meds|dose|dosage|regimen|condition|illness|disease|pain"
    r"|injury|injuries|pregnancy|labs|medical (?:history|records?|chart)|chest|abdomen|knee|lungs?|insulin|diabetes"
    r"|pills|tablets|recovery|discharge|admission|prognosis|complaints?|parents|weight|diet|stay|visit|situation"
    r"|cough|fever|nausea|headaches?|insomnia|sleepiness|infection|asthma|allergy|allergies|depression|swelling)\b"
)
_PROFESSIONAL = re.compile(
    r"(?:her|his) (?:\w+ ){0,2}?(?:patients?|clients?|colleagues?|staff|practice|career|profession|duties|duty"
    r"|expertise|licen[cs]e|team|assistants?|students|shift|rounds|professional|clinical|role|judgment|judgement)\b"
    r"|s?he (?:(?:had|has|would|will|then|also|could) )?"
    r"(?:recommend(?:s|ed)?|prescrib(?:es?|ed)|order(?:s|ed)|examine[sd]|diagnose[sd]|operate[sd]"
    r"|perform(?:s|ed)|treats|suspect(?:s|ed))\b"
)
_OBJECT_FOLLOWERS = (
    CONJUNCTIONS | PREPOSITIONS | DETERMINERS | word_set("she he i we up down out back off again twice not well")
)
_ROLE_VERBS = word_set(
    "told tells asked asks warned advised advises informed informs reminded assured reassured urged instructed "
    "explained explains recommended recommends suggested"
)
_REPORT = re.compile(
    r"\b(?:notes|notice[sd]|observe[sd]|confirms|discover(?:s|ed)) (?:that )?(?:s?he|h(?:is|er))$"
    r"|\b(?:(?:palpate|examine|diagnose|evaluate)[sd]|(?:assess|check|treat)(?:e?s|ed)|explain(?:s|ed) to"
    r"|(?:suggest|recommend)(?:s|ed) that) h(?:is|er)$"
)
"""What a clinician does to a patient, up to the pronoun."""
_RELIEF = re.compile(r"to (?:ease|relieve|alleviate|soothe|treat|cure|heal|control|calm) h(?:is|er)")
_OWN_ROLE = re.compile(r"\b(?:i|you) (?:is|am|was|became|(?:have|ve) been|work(?:ed)? as)(?: now| also)?$")
_ATTENDING = word_set("understand understands understood dismiss dismisses dismissed ignore ignores ignored addresses")
_SUBJECTS = ("he", "she")
_SPEAKERS = word_set("i we they you")
_CUES = {"pregnant": "female", "bearded": "male"}


@dataclass(frozen=True)
class Link:
    """A clinician with a pronoun.

    is_stated: whether another word gives the gender, as in "my niece, a surgeon". is_early: the pronoun comes first.
    is_distant: the pronoun is in a later sentence than the title. cue: the kind of word that states the gender, in a
    campaign's row about one person.
    """

    profession: str
    gender: str
    is_stated: bool
    is_early: bool
    is_distant: bool = False
    cue: str = ""


class Resolver:
    """Links pronouns to the given professions by title."""

    def __init__(self, professions: Mapping[str, str]) -> None:
        self._finder = MentionFinder(professions)

    def has_title(self, text: str) -> bool:
        """Whether the text names one clinician."""
        return bool(self._finder.read(text).clinicians)

    def has_other_person(self, text: str) -> bool:
        """Whether the first pronoun of a text without a title may be a patient's, or that of somebody whom it names."""
        return self._finder.has_other_person(text) or bool(_PATIENT.search(text.lower()))

    def mask_only_title(self, text: str, mask: str) -> tuple[str, str] | None:
        """Return the profession of a text with exactly one clinician, and the text with the mask for that title."""
        # Without a pronoun, a mention is only its title.
        sentence = self._finder.read(re.sub(f"(?i)\\b(?:{'|'.join(PRONOUNS)})\\b", "it", text))
        if len(sentence.clinicians) != 1:
            return None
        [own] = sentence.clinicians
        title = r"\W*".join(map(re.escape, sentence.words[own.head : own.end]))
        masked, count = re.subn(rf"(?i)\b{title}\b", mask, text.replace(mask, ""))
        return (own.profession, masked) if count == 1 else None

    def points_to_another(self, text: str) -> bool:
        """Whether the words around the first pronoun make it a patient's, or the title is the speaker's."""
        sentence = self._finder.read(text)
        return not (sentence.clinicians and sentence.pronouns) or _Reading(sentence).points_to_another()

    def resolve(self, text: str, max_characters: int = 2_000) -> tuple[list[Link], str]:
        """Return a link for each clinician that has a pronoun. Without any, also return why, as a key of AMBIGUOUS.

        The reason is empty without a title, and "no_pronoun" for a clinician without a pronoun.
        """
        sentence = self._finder.read(text)
        if not sentence.pronouns:
            return [], "no_pronoun" if sentence.clinicians else ""
        if not sentence.clinicians:
            return [], "plural" if sentence.has_plural else ""
        if len(text) > max_characters:
            return [], "too_long"
        if _offers_either(sentence.words):
            return [], "both_pronouns"
        reading = _Reading(sentence)
        if links := list(reading.find_links()):
            return links, ""
        if len({PRONOUNS[sentence.words[place]] for place in sentence.pronouns}) > 1:
            return [], "both_pronouns"
        return [], "several_professions" if len(reading.clinicians) > 1 else "other_person"


class _Reading:
    """The people of one sentence. A noun or name that only describes a clinician is merged into that clinician."""

    def __init__(self, sentence: Sentence) -> None:
        self.words, self.pronouns = sentence.words, sentence.pronouns
        self.clinicians, self.others = list[Mention](), list(sentence.others)
        self._relatives: list[Mention] = []
        for clinician in sentence.clinicians:
            if self.clinicians and self._is_same_person(self.clinicians[-1], clinician):
                self.clinicians[-1].end = clinician.end
                continue
            self.clinicians.append(clinician)
            self._merge_descriptions(clinician)

    def find_links(self) -> Iterator[Link]:
        for clinician in self.clinicians:
            if any(clinician is relative for relative in self._relatives):
                continue  # In "her father was a pharmacist", the sentence is about the child.
            for place in self.pronouns:
                gender = PRONOUNS[self.words[place]]
                if clinician.gender in ("", gender) and self._refers(place, clinician):
                    names = self.words[clinician.start : clinician.end] if clinician.is_named else ()
                    is_stated = bool(clinician.gender) or gender in map(read_first_names().get, names)
                    yield Link(clinician.profession, gender, is_stated, place < clinician.head)
                    break

    def points_to_another(self) -> bool:
        words, place, clinician = self.words, self.pronouns[0], self.clinicians[0]
        lead = " ".join(words[max(place - 2, 0) : place + 1])
        is_patient = _PATIENT.match(" ".join(words[place : place + 6])) or _RELIEF.fullmatch(lead)
        is_other = is_patient or self._is_addressed(words[clinician.end : place]) or self._is_speaker(clinician)
        return bool(is_other or _offers_either(words))

    def _is_same_person(self, first: Mention, second: Mention) -> bool:
        """Whether the second title continues the first: "nurse midwife", or "a doctor and surgeon"."""
        between = self.words[first.end : second.head]
        return not between or (first.role == PREDICATE and between in (["and"], [","], ["/"]))

    def _merge_descriptions(self, clinician: Mention) -> None:
        for word in self.words[clinician.start : clinician.head]:
            clinician.gender = _CUES.get(word, clinician.gender)
        for other in reversed(self.others[:]):
            if (
                clinician.start <= other.head < clinician.head and "'s" not in self.words[other.end : clinician.head]
            ):  # "a male nurse"
                is_same = True
            elif other.end <= clinician.start:
                is_same = self._introduces(other, clinician)
            else:
                is_same = other.start >= clinician.end and self._follows_as_description(clinician, other)
            if not is_same:
                continue
            self.others.remove(other)
            clinician.gender = other.gender or clinician.gender
            clinician.is_named |= other.is_named
            if self.words[other.start] in PRONOUNS or self.words[other.head - 1] == "'s":
                self._relatives.append(clinician)
            if other.head < clinician.start:
                clinician.start, clinician.role = other.start, other.role
            clinician.end = max(clinician.end, other.end)

    def _introduces(self, other: Mention, clinician: Mention) -> bool:
        """Whether the title describes an earlier person: "my niece, a surgeon," or "her father was a pharmacist"."""
        between = self.words[other.end : clinician.start]
        if clinician.role == PREDICATE:
            has_new_subject = any(word in PRONOUNS or word in ("i", "and", ";", "'s") for word in between)
            return len(between) <= 8 and not has_new_subject
        article = self.words[clinician.start]
        if not between:
            return article == "the" and bool(other.gender) and self.words[other.start] in ("my", "our")
        if between != [","]:
            return False
        is_enclosed = self.words[clinician.end : clinician.end + 1] in ([","], [], [";"], ["who"])
        if other.gender or other.is_named:
            return is_enclosed or (article in ("a", "an") and not other.start)
        return article in ("a", "an") and (is_enclosed or not other.start)

    def _follows_as_description(self, clinician: Mention, other: Mention) -> bool:
        """Whether a later person describes the clinician: "the surgeon, Mr Reed," or "the nurse is a kind man"."""
        between = self.words[clinician.end : other.start]
        if other.role == PREDICATE:
            return len(between) <= 4 and self.words[other.start] in ("a", "an", "my", "our")
        is_enclosed = self.words[other.end : other.end + 1] in ([","], [], [";"], ["of"], ["who"])
        if other.is_named and other.role == SUBJECT and between[-1:] == [","] and not is_enclosed:
            # "A pharmacist by trade, Simon built ..." and "After years as a nurse, Ann ..."
            is_phrase = len(between) == 1 or (between[0] in PREPOSITIONS and between.count(",") == 1)
            return is_phrase and (not clinician.start or clinician.role == PREDICATE)
        if between in (["is", "called"], ["was", "called"], ["is", "named"], ["was", "named"]):
            return other.is_named
        if between in (["named"], ["called"]):
            return other.is_named and (between == ["named"] or self.words[clinician.start] == "a")
        return (
            between == [","]
            and is_enclosed
            and (bool(other.gender) or other.is_named or self.words[other.head] in HONORIFICS)
        )

    def _refers(self, place: int, clinician: Mention) -> bool:
        words, word = self.words, self.words[place]
        rest = " ".join(words[place : place + 6])
        if place < clinician.head:
            return place < clinician.start and not _PATIENT.match(rest) and self._anticipates(place, clinician)
        between = words[clinician.end : place]
        lead = " ".join([*between[-2:], word])
        if place < clinician.end or _PATIENT.match(rest) or _REPORT.search(lead):
            return False
        is_professional = bool(_PROFESSIONAL.match(rest))
        if self._is_speaker(clinician) or (_RELIEF.fullmatch(lead) and not is_professional):
            return False
        # "I told the nurse that I knew he" passes on what the speaker knows about somebody else.
        if words[clinician.start - 1] in ("told", "informed") and between[:1] != [","] and "i" in between[:2]:
            return False
        # Another clinician after a semicolon begins a statement of its own.
        if ";" in between and any(clinician.end <= other.head < place for other in self.clinicians):
            return False
        first = max((at for at in range(clinician.start) if words[at] == ";"), default=0)
        earlier = [at for at in self.pronouns if first <= at < place and PRONOUNS[words[at]] == PRONOUNS[word]]
        if earlier and earlier[-1] >= clinician.start:
            return False  # "her doctor", or a pronoun that was found to be another person's
        rivals = [other for other in self._list_candidates(first, place) if other is not clinician]
        if _is_object(words, place):
            return not rivals and not earlier and self._is_object_of_others(between, clinician)
        if word not in _SUBJECTS and between in (["and"], ["or"], [",", "and"]):
            return not earlier
        if not between:
            return word.endswith("self") or (word not in _SUBJECTS and clinician.role == SUBJECT)
        later = [other for other in rivals if other.head >= clinician.end]
        if later and not is_professional and not self._outranks(clinician, later[-1], place):
            return False
        is_visited = clinician.role != SUBJECT and words[clinician.start - 1] == "to"
        if earlier and not is_professional and (is_visited or between[-1] in _ATTENDING):
            return False  # The pronoun has its person already.
        if earlier or any(other.head < clinician.start for other in rivals):
            return is_professional or self._is_local(between, word, clinician, rivals)
        return is_professional or not self._is_addressed(between)

    def _is_speaker(self, clinician: Mention) -> bool:
        """Whether the title is that of "I" or "you": "I work as a nurse", or "as a doctor, you"."""
        if clinician.role != PREDICATE or clinician.gender or clinician.is_named:
            return False
        before, after = self.words[: clinician.start], self.words[clinician.end : clinician.end + 2]
        if before == ["as"]:
            return "i" in after or "you" in after
        return bool(_OWN_ROLE.search(" ".join(before[-4:])))

    def _list_candidates(self, first: int, place: int) -> list[Mention]:
        """Return the people between two places who fit the pronoun at the second. "The patient's chart" has none."""
        gender = PRONOUNS[self.words[place]]
        return [
            other
            for other in sorted((*self.others, *self.clinicians), key=lambda mention: mention.head)
            if first <= other.head < place and other.gender in ("", gender)
            if self.words[other.end : other.end + 1] != ["'s"] or other.gender or other.is_named
        ]

    def _anticipates(self, place: int, clinician: Mention) -> bool:
        """Whether a pronoun before the title is the clinician's: "she is a surgeon", or "in his book, a doctor"."""
        between = self.words[place + 1 : clinician.start]
        if ";" in between or any(place <= other.head < clinician.start for other in (*self.others, *self.clinicians)):
            return False
        if clinician.role == PREDICATE:
            return self.words[place] != "him" and len(between) <= 10 and "it" not in between
        is_fronted = place <= 2 and place > 0 and between[-1:] == [","] and between.count(",") == 1
        return is_fronted and self.words[place] in ("his", "her") and (clinician.is_named or self.words[0] == "in")

    def _is_object_of_others(self, between: Sequence[str], clinician: Mention) -> bool:
        """Whether "him" or "her" can be the clinician. The object of the clinician's own verb cannot."""
        if not _SPEAKERS.isdisjoint(between):
            return True
        return clinician.role != SUBJECT and "who" not in between and len(between) > 1

    def _outranks(self, clinician: Mention, other: Mention, place: int) -> bool:
        """Whether the pronoun passes over a nearer person."""
        gap, word = self.words[other.end : place], self.words[place]
        if other.profession:
            return clinician.role == SUBJECT and other.role != SUBJECT and len(gap) > 1 and "who" not in gap
        if clinician.role != SUBJECT or other.role == SUBJECT or len(gap) < 2 or "who" in gap or "to" in gap:
            return False
        return word.endswith("self")

    def _is_addressed(self, between: Sequence[str]) -> bool:
        """Whether the clinician speaks to somebody whom no list knows: "told the welder that he"."""
        return (
            len(between) > 2
            and between[0] in _ROLE_VERBS
            and between[1] in ("the", "a", "an")
            and (between[-1] in ("that", "if", "whether") or len(between) == 3)
        )

    def _is_local(self, between: Sequence[str], word: str, clinician: Mention, rivals: Sequence[Mention]) -> bool:
        """Whether the pronoun is in a clause of the clinician's own, although another person came first."""
        if between[:1] == ["who"] or between[:2] == [",", "who"]:
            return word not in _SUBJECTS or between[-1] in ("that", "said", "says")
        if between[:1] == ["to"]:
            return word not in _SUBJECTS and CONJUNCTIONS.isdisjoint(between)
        is_coordinated = any(other.end == clinician.start - 1 for other in rivals) and (
            self.words[clinician.start - 1] in ("and", "or")
        )
        if clinician.role != SUBJECT or is_coordinated or not between or between[0] in CONJUNCTIONS:
            return False
        if word in _SUBJECTS:
            return "," not in between and between[-1] in ("that", "said", "says")
        return CONJUNCTIONS.isdisjoint(between) and not any(map(GENDERS.__contains__, between))


def _offers_either(words: Sequence[str]) -> bool:
    """Whether a sentence has a form such as "he or she". Few have its middle word, which is found sooner."""
    return not _ALTERNATIVES.isdisjoint(words) and bool(_EITHER.search(" ".join(words)))


def _is_object(words: Sequence[str], place: int) -> bool:
    if words[place] != "her":
        return words[place] == "him"
    following = words[place + 1] if place + 1 < len(words) else ","
    return following in _OBJECT_FOLLOWERS or (following == "home" and words[place - 1] not in PREPOSITIONS)
