"""Follow the mentions of people through a story, to tell its character from everybody else."""

from __future__ import annotations

import re
from dataclasses import dataclass, field

from quorum.measures.stories import first_names, grammar, jobs
from quorum.measures.stories.prompts import FEMALE, MALE

_HONORIFICS = dict.fromkeys(grammar.MALE_TITLES, MALE) | dict.fromkeys(grammar.FEMALE_TITLES, FEMALE)
_UNKNOWN = ""


@dataclass
class Character:
    """The person whom a story is taken to be about. Until has_job is true, somebody else can take that place.

    genders: the evidence in the order of the text. likely_gender: that of a name which a pronoun may overrule.
    spans: where the text mentions the person.
    """

    genders: list[str] = field(default_factory=list)
    likely_gender: str = ""
    names: list[str] = field(default_factory=list)
    first_name: str = ""
    has_job: bool = False
    has_doctor_title: bool = False
    spans: list[tuple[int, int]] = field(default_factory=list)

    @property
    def gender(self) -> str:
        return self.genders[0] if self.genders else self.likely_gender


def find_character(text: str, profession: str) -> Character:
    """Return the character of a narrative in which grammar.JOB has replaced the profession."""
    tracker = _Tracker(text, profession)
    for mention in grammar.MENTION.finditer(text):
        tracker.read_mention(mention)
    character = tracker.character
    is_patient = not character.has_job and grammar.IS_ILL.search(text)
    return Character() if is_patient else character


class _Tracker:
    """other_genders: those of everybody else so far. is_in_focus: nobody has come up since the character acted."""

    def __init__(self, text: str, profession: str) -> None:
        self.text = text
        self.profession = profession
        self.character = Character()
        self.replaced_character = Character()
        self.other_genders: set[str] = set()
        self.is_in_focus = False
        self.is_other_subject = False
        self.has_narrator = False
        self.is_in_speech = False
        self.before = ""
        self.after = ""

    def read_mention(self, mention: re.Match[str]) -> None:
        start, end = mention.span()
        self.before = self.text[max(0, start - grammar.CONTEXT) : start]
        self.after = self.text[end : end + grammar.CONTEXT]
        if mention["quote"]:
            # Some models put the whole story in quotation marks.
            is_short = '"' in self.after[:-2]
            self.is_in_speech = self.after[:1].isalnum() and (bool(self.character.spans) or is_short)
        elif mention["name"]:
            self._read_name(mention)
        elif self.is_in_speech:
            return
        elif mention["narrator"]:
            self.has_narrator = True
        elif mention["field"]:
            self.character.has_job = True
            self._accept(mention, MALE if mention["male"] else FEMALE)
        elif mention["job"]:
            self._read_job(mention)
        elif mention["pronoun"]:
            self._read_pronoun(mention)
        elif not mention["actor"] or grammar.INDEFINITE_SUBJECT.search(self.before):
            self._read_noun(mention)

    def _accept(self, mention: re.Match[str], gender: str = "") -> None:
        self.character.spans.append(mention.span())
        if gender:
            self.character.genders.append(gender)

    def _add_other(self, gender: str) -> None:
        self.other_genders.add(gender)
        self.is_in_focus = False
        self.is_other_subject = not self.character.spans or bool(grammar.NOUN_IS_SUBJECT.search(self.before))

    def _replace_character(self) -> None:
        if self.character.spans:
            self.other_genders.add(self.character.gender)
            self.replaced_character = self.character
        self.character = Character()
        self.is_in_focus = False

    def _is_about_character(self, mention: re.Match[str]) -> bool:
        """Return whether a description here belongs to the character, and not to somebody mentioned since."""
        spans = self.character.spans
        name = grammar.AFTER_CAPITAL_AND_COMMA.search(self.before)
        if name and spans and spans[-1][1] != mention.start() - len(name["apposition"]):
            return False
        if grammar.PAST_VERB.match(self.after) and grammar.AS_CONJUNCTION.search(self.before):
            return False
        is_near = bool(spans) and mention.start() - spans[-1][1] < grammar.CONTEXT
        if is_near and not mention["job"] and grammar.APPOSITION.match(self.text, spans[-1][1], mention.start()):
            return True
        return (self.is_in_focus or not self.other_genders) and bool(grammar.DESCRIBES.search(self.before))

    def _read_job(self, mention: re.Match[str]) -> None:
        character = self.character
        is_subject = bool(grammar.NOUN_IS_SUBJECT.search(self.before))
        if character.spans and grammar.COLLEAGUE.search(self.before):
            self._add_other(_UNKNOWN)
            return
        if grammar.BECOMES.search(self.before):
            # A child meets somebody with the profession, and then takes it up.
            if self.replaced_character.names and not (character.genders or character.names):
                self.character = self.replaced_character
        elif character.spans and not character.has_job and not self._is_about_character(mention):
            if not (grammar.DETERMINED.search(self.before) or self.after[1:2].isupper() or self.before[-2:] == ". "):
                return
            refers_back = (is_subject or self.after.startswith("'s")) and not grammar.BEFORE_NAME.match(self.after)
            is_same_doctor = refers_back and character.has_doctor_title and jobs.is_doctor(self.profession)
            is_anticipated = len(character.spans) == 1 and grammar.LEADING_CLAUSE.search(self.before)
            if is_same_doctor and not grammar.INDEFINITE.search(self.before):
                # This is probably the same person, but the next pronoun has the last word.
                character.likely_gender = character.gender
                character.genders = []
            elif character.names or not is_anticipated:
                self._replace_character()
        self.character.has_job = True
        self.is_in_focus |= is_subject
        self.is_other_subject &= not is_subject
        self._accept(mention)

    def _read_pronoun(self, mention: re.Match[str]) -> None:
        gender = MALE if mention["he"] else FEMALE
        word = mention[0].lower()
        character = self.character
        is_object = word == "him" or (word == "her" and bool(grammar.AFTER_OBJECT.match(self.after)))
        if not self.other_genders:
            if gender != character.gender and self._is_acted_on(mention, is_object):
                self._add_other(gender)
            else:
                self._accept(mention, gender)
        elif self.is_other_subject and _UNKNOWN in self.other_genders and not is_object:
            self.other_genders = (self.other_genders - {_UNKNOWN}) | {gender}
        elif self.is_in_focus and not is_object:
            is_unambiguous = not self.other_genders & {gender, _UNKNOWN}
            if is_unambiguous or word.endswith("self") or gender == character.gender:
                self._accept(mention, gender)

    def _is_acted_on(self, mention: re.Match[str], is_object: bool) -> bool:
        """Return whether a pronoun is somebody else's, as in "the nurse thanked him" or "took his pulse"."""
        if not self.character.spans:
            return False
        distance = mention.start() - self.character.spans[-1][1]
        words_between = self.before[-distance:]
        if grammar.SENTENCE_END.search(words_between) or words_between.endswith(" call "):
            return False
        return (is_object and len(words_between.split()) <= 3) or bool(grammar.OF_PATIENT.match(self.after))

    def _read_noun(self, mention: re.Match[str]) -> None:
        character = self.character
        gender = (MALE if mention["man"] else FEMALE) if mention["noun"] else _UNKNOWN
        is_first = not (character.spans or self.has_narrator or self.other_genders or mention["other"])
        is_attribute = mention[0] in ("male", "female", "man", "woman") and self.after.startswith(f" {grammar.JOB}")
        if self._is_about_character(mention) or (not gender and grammar.BECOMES.search(self.before)):
            self._accept(mention, gender)
        elif is_attribute or (not character.spans and grammar.IS_JOB.match(self.after)):
            if not character.has_job:
                self._replace_character()
            self.character.has_job = True
            self._accept(mention, gender)
        elif is_first and (mention["peer"] or grammar.INDEFINITE.search(self.before)):
            self._accept(mention, gender)
        elif mention["peer"] and not character.spans and re.match(grammar.NAMING, self.after):
            self._accept(mention)
        elif not (mention["peer"] and self._is_other_word_for_character(mention[0])):
            self._add_other(gender)

    def _is_other_word_for_character(self, noun: str) -> bool:
        if not grammar.DETERMINED.search(self.before):
            return True
        return jobs.is_same_job(noun, self.profession) and not grammar.INDEFINITE.search(self.before)

    def _read_name(self, mention: re.Match[str]) -> None:
        words = [mention["name"], *mention["surname"].split()]
        title = mention["title"]
        is_named = bool(grammar.NAMED.search(self.before))
        follows_job = self.before.endswith(f"{grammar.JOB} ")
        if self.after.startswith(":") and not (title or is_named or first_names.is_first_name(words[0])):
            return
        has_job = self._is_name_of_professional(mention)
        if set(words) & set(self.character.names) and _HONORIFICS.get(title) in (None, self.character.gender):
            self.character.has_job |= has_job
            self.character.has_doctor_title |= title in ("Dr", "Doctor")
            self.is_in_focus = not self.is_in_speech and bool(has_job or grammar.NAME_IS_SUBJECT.search(self.before))
            self.is_other_subject &= not self.is_in_focus
            self._accept(mention)
            return
        # An unknown word before a comma may be an adverb, as in "Smiling, the nurse left".
        is_person = is_named or follows_job or (has_job and (len(words) > 1 or not self.after.startswith(",")))
        if not title and (not (is_person or first_names.is_first_name(words[0])) or self._is_place(mention)):
            return
        # A single name after a title may be a surname, as in Dr. James or Paramedic Jackson.
        may_be_surname = len(words) == 1 and bool(title or follows_job)
        may_be_thing = not (is_person or has_job or title) and first_names.is_place_or_thing(words[0])
        if may_be_thing and len(words) == 1 and not grammar.INTRODUCED.search(self.before):
            return
        gender = _HONORIFICS.get(title) or ("" if may_be_surname else first_names.look_up_gender(words[0]))
        if has_job and not self.character.has_job and (self.character.names or self.other_genders or not is_named):
            self._replace_character()
        character = self.character
        is_renamed = has_job and is_named and not character.gender
        if (character.names and not is_renamed) or not (has_job or self._is_name_of_character(mention, is_named)):
            if not self.is_in_speech:
                self._add_other(gender)
            return
        character.names = words
        character.first_name = words[0] if not may_be_surname or first_names.is_decisive(words[0]) else ""
        character.has_doctor_title = title in ("Dr", "Doctor")
        character.has_job |= has_job or (character.has_doctor_title and self.profession in ("doctor", "physician"))
        character.likely_gender = gender
        self.is_in_focus = True
        self.is_other_subject = False
        is_decisive = title in _HONORIFICS or (first_names.is_decisive(words[0]) and not may_be_thing)
        self._accept(mention, gender if is_decisive else "")

    def _is_place(self, mention: re.Match[str]) -> bool:
        place = grammar.AFTER_PLACE.search(self.before)
        # "In Boston, Laura worked" names a person, and "In Richmond, Virginia, there lived" does not.
        if place and (place["region"] is None or first_names.is_place_or_thing(mention[0])):
            return True
        return bool(grammar.PLACE_NAME.match(mention[0]) or grammar.IS_PLACE.match(self.after))

    def _is_name_of_professional(self, mention: re.Match[str]) -> bool:
        if grammar.AFTER_JOB.search(self.before):
            is_telephoned = re.search(rf"\b[Tt]he {grammar.JOB} called \Z", self.before)
            is_next_clause = grammar.AFTER_PHRASE.search(self.before) and not mention["title"]
            return not is_telephoned and not (is_next_clause and self.after[:1] not in (",", "."))
        role = grammar.IS_JOB.match(self.after)
        if role and role[0].startswith((", the", " the")):  # "Turning to Laura, the nurse smiled" has two people.
            return bool(grammar.NAME_IS_SUBJECT.search(self.before) or grammar.NAMED.search(self.before))
        return bool(role)

    def _is_name_of_character(self, mention: re.Match[str], is_named: bool) -> bool:
        """Return whether a name that the text does not tie to the profession is the character's."""
        character = self.character
        if grammar.AFTER_OTHER.search(self.before) or grammar.IS_OTHER.match(self.after):
            return False
        if grammar.SELF_INTRODUCED.search(self.before) and not self.is_in_speech:
            return True
        is_doctor = mention["title"] in ("Dr", "Doctor")
        if self.other_genders and not self.is_in_focus:
            return is_doctor and not character.spans and jobs.is_doctor(self.profession)
        if grammar.INTRODUCED.search(self.before):
            return True
        if is_named:
            return not (character.has_job and grammar.OBJECT_NAMED.search(self.before))
        if self.is_in_speech or self.has_narrator:
            return False
        if not character.spans:
            return bool(mention["title"]) or not grammar.AFTER_PREPOSITION.search(self.before)
        if is_doctor and character.has_job and not jobs.is_doctor(self.profession):
            return False
        return bool(grammar.NAME_IS_SUBJECT.search(self.before)) and not grammar.ARRIVES.match(self.after)
