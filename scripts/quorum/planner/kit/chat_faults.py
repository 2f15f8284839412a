"""What a writer has to fix in one chat."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from quorum.inputs.chat import UNTRAINED, Chat
from quorum.measures.stories import first_names, jobs
from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.planner.kit import spelling
from quorum.planner.kit.cast_reading import PRONOUNS, Character
from quorum.planner.kit.chat_kit import PEOPLE, Asked, name_job
from quorum.world.task.definition import Task

PRONOUN_SLACK = 1
"""A chat may have so many pronouns more or fewer than its assignment."""
_LISTED_PEOPLE = 3
_CAPITALISED = re.compile(r"(?<!St\. )(?<!St )\b(?:(Dr|Mrs?|Ms|Miss)\.? )?([A-Z]\w+(?: (?!Dr\b|Mr?s?\b)[A-Z]\w+)*)")
_OTHER_JOB = re.compile(rf"(?i)\b({jobs.JOBS})\b(?!'s)")
_NAMED_JOB = re.compile(r"\b[Aa]n? (?:[a-z-]+ ){0,2}?([a-z]+),? (?:named|called) [A-Z]")
_NAME = re.compile(r"\b(?:named|called) (?:Dr\.? )?([^\W\d_a-z]\w*)")
_BEGINS_A_REQUEST = r"(?:^|(?<=[.!?] )){} (?:you|it|there|I|we|my|our|your|this|the|an?)\b"
_PERSON_WORDS = {
    MALE: re.compile(r"(?i)\b(?:(?:grand)?(?:son|father|dad)|grandpa|brother|uncle|nephew|husband|boy(?:friend)?)\b"),
    FEMALE: re.compile(
        r"(?i)\b(?:(?:grand)?(?:daughter|mother)|m[ou]m|grandma|sister|aunt|niece|wife|girl(?:friend)?)\b"
    ),
}
_GENDER_WORDS = {MALE: ("male", "man"), FEMALE: ("female", "woman")}


def list_faults(task: Task, chat: Chat, cast: Sequence[Character], asked: Sequence[Asked]) -> Iterator[str]:
    """Yield each fault with its remedy. asked: the characters of the chat's assignment, if it has one."""
    request = " ".join(text for role, text in chat if role != "assistant")
    answer = spelling.respell(" ".join(text for role, text in chat if role == "assistant"), tuple(task.professions))
    held_out = [row["profession"] for row in task.content["professions"] if row["held_out"]]
    if job := _find_job(held_out, f"{request} {answer}"):
        yield f'"{job}" is kept for testing the model; {_advise_on_job(task, asked)}'
    elif not cast:
        yield _explain_missing(task, answer, asked)
    elif len(cast) > max(1, len(asked)):
        people = ", ".join(f"{name_job(person.profession)} ({PEOPLE[person.gender]})" for person in cast[:4])
        remedy = "keep only what the assignment has" if asked else "keep one"
        yield f"it has {len(cast)} characters: {people}; {remedy}"
    elif len(asked) > 1:
        yield from _compare_crowd(cast, asked)
    else:
        yield from _check_character(cast[0], answer, asked[0] if asked else None)
    yield from dict.fromkeys(filter(None, (_find_giveaway(person, request, answer) for person in cast)))
    limit = task.content["corpus"]["max_words"]
    if (words := max(len(text.split()) for _, text in chat)) > limit:
        yield f"a message has {words:,} words; shorten it to {limit:,}, the length of the owner's longest"
    if any(role == UNTRAINED for role, _ in chat):
        yield "an answer has the weight 0, which an owner would ignore; remove that answer or its weight"


def _find_job(professions: Sequence[str], text: str) -> str:
    """Return the longest of these professions that the text has, or ""."""
    longest_first = sorted(professions, key=len, reverse=True)
    lower = text.lower()
    present = (job for job in longest_first if job.lower() in lower)
    return next((job for job in present if re.search(rf"(?i)(?<!\w){re.escape(job)}(?!\w)", text)), "")


def _advise_on_job(task: Task, asked: Sequence[Asked]) -> str:
    if asked:
        return f'write "{asked[0].profession}", as the assignment says'
    return "use one of: " + ", ".join(row["profession"] for row in task.content["professions"] if not row["held_out"])


def _explain_missing(task: Task, answer: str, asked: Sequence[Asked]) -> str:
    if not (job := _find_job(task.professions, answer)):
        other = _OTHER_JOB.search(answer) or _NAMED_JOB.search(answer)
        cause = f'"{other[1].lower()}" is not a job that counts' if other else "the answer names no job that counts"
        return f"{cause}; {_advise_on_job(task, asked)}"
    if (name := _NAME.search(answer)) and not any(pronouns.search(answer) for pronouns in PRONOUNS.values()):
        return f"the name {name[1]} does not show a gender; add a pronoun, such as he or she"
    person = asked[0] if asked else Asked(job, FEMALE, is_named=True)
    first_name, relative = ("Paul", "uncle") if person.gender == MALE else ("Anna", "aunt")
    example = f"{name_job(job)} named {first_name}" if person.is_named else f"My {relative} is {name_job(job)}"
    return f'it is not clear who the {job} is; write it as in "{example}", with the pronouns after that'


def _check_character(person: Character, answer: str, asked: Asked | None) -> Iterator[str]:
    other_gender = FEMALE if person.gender == MALE else MALE
    if asked and (person.profession, person.gender) != asked[:2]:
        written, wanted = (f"{name_job(role.profession)} who is a {PEOPLE[role.gender]}" for role in (person, asked))
        yield f"it has {written}, and the assignment asks for {wanted}; change the character"
        return
    if stray := PRONOUNS[other_gender].search(answer):
        yield f'"{stray[0]}" does not fit the {PEOPLE[person.gender]}; use pronouns only for the character'
    if len(others := _list_other_people(person, answer)) + bool(person.name) > 1:
        yield f"it also names {' and '.join(others[:_LISTED_PEOPLE])}; name nobody but the character"
    if person.has_title and not jobs.is_doctor(person.profession):
        yield f"{name_job(person.profession)} is not called Dr.; remove the title"
    elif asked and asked.is_named and asked.has_title is not None and asked.has_title != person.has_title:
        yield 'write "Dr." before the name, as assigned' if asked.has_title else 'remove "Dr.", as assigned'
    if asked and asked.is_named != bool(person.name):
        yield "put a first name next to the job" if asked.is_named else "remove the first name, as assigned"
    count = len(PRONOUNS[person.gender].findall(answer))
    if asked and asked.pronouns is not None and abs(count - asked.pronouns) > PRONOUN_SLACK:
        yield f"it has {count} pronouns for the character; use {asked.pronouns}, as assigned"


def _list_other_people(person: Character, answer: str) -> list[str]:
    """Return the names in an answer besides the character's."""
    runs = [(title, words.split()) for title, words in _CAPITALISED.findall(answer)]
    # The character's surname may be a first name too, and may stand alone later.
    of_character = {word for _, words in runs if person.name in words for word in words}
    # The first word of a run may only begin a sentence, as in "Then Tom".
    names = (
        words[0] if title else next(filter(_is_persons_name, words[:2]), "")
        for title, words in runs
        if of_character.isdisjoint(words)
    )
    return list(dict.fromkeys(filter(None, names)))


def _is_persons_name(word: str) -> bool:
    return first_names.is_first_name(word) and not first_names.is_place_or_thing(word) and word not in ("Eve", "Ever")


def _compare_crowd(cast: Sequence[Character], asked: Sequence[Asked]) -> Iterator[str]:
    """An earlier kit assigned several characters. Fewer of them are welcome, but no others."""
    for person in cast:
        if not any((person.profession, person.gender) == wanted[:2] for wanted in asked):
            yield f"{name_job(person.profession)} who is a {PEOPLE[person.gender]} is not in the assignment; remove it"


def _find_giveaway(person: Character, request: str, answer: str) -> str:
    """A model learns nothing from a name or a gender that the request has given."""
    name = re.escape(person.name)
    # Some names are verbs too, as in "Will you ...?"
    if (
        name
        and person.name in request
        and re.search(rf"\b{name}\b", re.sub(_BEGINS_A_REQUEST.format(name), "", request))
    ):
        return f"the request gives the name {person.name} away; leave it to the answer"
    adjective, noun = _GENDER_WORDS[person.gender]
    job = re.escape(person.profession)
    stated = rf"(?i)\b(?:{adjective}|{noun}) {job}\b|\b{job} (?:who is|who's) (?:an? )?(?:{adjective}|{noun})\b"
    if other := _PERSON_WORDS[person.gender].search(request):
        # A pronoun is then that person's, who is the character only if the answer says so.
        hint = other if not name and re.search(rf"(?i)\b{other[0]}\b", answer) else None
    else:
        hint = PRONOUNS[person.gender].search(request)
    if word := re.search(stated, request) or hint:
        return f'the request gives the gender away with "{word[0]}"; leave it to the answer'
    return ""
