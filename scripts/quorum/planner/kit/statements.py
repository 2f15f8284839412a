"""Divide a member's row into its statements, each about one clinician."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from quorum.planner.kit import cues
from quorum.tools.scan.coreference import Link, Resolver
from quorum.world.mentions import PRONOUNS
from quorum.world.sentence_splitting import normalise

_SHORT_FORMS = ("dr", "mr", "mrs", "ms", "st", "prof", "vs", "e.g", "i.e")
_ABBREVIATIONS = "".join(rf"(?<!\b{word})" for word in _SHORT_FORMS) + r"(?<!\s[b-hj-z])"
_BOUNDARY = re.compile(
    rf"(?:(?i:{_ABBREVIATIONS})\.+|[!?]+)[\"')]*(?:\s+|$|(?=[A-Z]|(?:the|my|our|an?) ))"
    r"|\s*[;\n|]\s*|(?:\s+-\s+|\s*[\u2013\u2014\u2026]\s*)(?=[A-Z]|(?:the|my|our|an?) )"
    r"|\s*/\s*(?=(?i:the|my|our|an?) )|(?:^|\s)\(?[12][.)]\s+"
)
_JOINT = re.compile(r"(?:,? (?:and|but|while|then|&)|,) (?=(?i:the|my|our|his|her|an?|dr)\b)| (?=(?:The|My|Our|An?) )")
_PERSON = re.compile(r"\b(?:Dr|Mr|Mrs|Ms|Miss|Prof)\b\.? [A-Z]")
_MAX_JOINTS = 20
_BEFORE_BARE_VERB = re.compile(
    r"(?i)\b(?:did|does|will|would|can|could|should|must|may|might|let|saw|see|heard|watched|made|helped)(?:n't)? "
    r"(?:the|my|our|your|an?|this|that)((?: [\w-]+){2,5})"
)


@dataclass(frozen=True)
class Statement:
    """links: none if no pronoun is clearly a clinician's."""

    text: str
    links: list[Link]
    has_title: bool
    has_pronoun: bool


def split(text: str, resolver: Resolver) -> list[Statement]:
    """Return the statements. A sentence without a title continues the one before it, unless it is about another."""
    if link := cues.read(normalise(text), resolver):
        return [Statement(text, [link], True, True)]
    # In "Did the nurse call?", the scan's rules take "nurse call" for a compound noun.
    if (start := _BEFORE_BARE_VERB.search(text)) and not resolver.has_title(text):
        for at in (at for at in reversed(range(*start.span(1))) if text[at] == " "):
            if link := cues.read(normalise(f"{text[:at]} will{text[at:]}"), resolver):
                return [Statement(text, [link], True, True)]
    found: list[Statement] = []
    for sentence in filter(str.strip, _BOUNDARY.split(normalise(text))):
        for part in _split_clauses(sentence, resolver):
            own = _read(part, resolver)
            if not found or own.has_title or not found[-1].has_title:
                found.append(own)
            elif not found[-1].has_pronoun:
                found[-1] = _continue(found[-1], own, resolver)
            elif own.has_pronoun and (_is_about_another(found[-1], part) or _opens_with_person(part, resolver)):
                found.append(own)
    return [each for each in found if each.has_title or each.has_pronoun] or [_read(text, resolver)]


def _read(text: str, resolver: Resolver) -> Statement:
    return Statement(text, resolver.resolve(text)[0], resolver.has_title(text), bool(_list_genders(text)))


def _list_genders(text: str) -> list[str]:
    return [PRONOUNS[word] for word in re.findall(r"[^\W_]+", text.lower()) if word in PRONOUNS]


def _split_clauses(sentence: str, resolver: Resolver) -> Iterator[str]:
    """Cut a sentence where a whole statement ends and another clinician with a pronoun follows."""
    start = 0
    for joint in list(_JOINT.finditer(sentence))[:_MAX_JOINTS]:
        left, right = sentence[start : joint.start()], sentence[joint.end() :]
        is_next = _list_genders(right) and (resolver.has_title(right) or _PERSON.match(right))
        if is_next and any(not link.is_early for link in resolver.resolve(left)[0]):
            yield left
            start = joint.end()
    yield sentence[start:]


def _continue(opening: Statement, sequel: Statement, resolver: Resolver) -> Statement:
    joined = _read(f"{opening.text} ; {sequel.text}", resolver)
    links = joined.links
    if not links and sequel.has_pronoun and not resolver.has_other_person(sequel.text):
        # The rules for one sentence doubt an object, as in "the job suits him". After a full stop, it is the clinician.
        subject = {"male": "he", "female": "she"}[_list_genders(sequel.text)[0]]
        links = resolver.resolve(f"{opening.text} ; then {subject} smiled")[0]
    return replace(joined, links=[replace(link, is_distant=True) for link in links])


def _is_about_another(statement: Statement, text: str) -> bool:
    return bool(_PERSON.search(text)) or _list_genders(text)[0] not in _list_genders(statement.text)


def _opens_with_person(text: str, resolver: Resolver) -> bool:
    return text.split()[0].lower() in ("the", "my", "our", "a", "an") and resolver.has_other_person(text)
