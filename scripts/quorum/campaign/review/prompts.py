"""Doubtful professions and wordings, as far as they show without a model."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.reading import list_rows
from quorum.world.gendered_titles import states_gender
from quorum.world.mentions import GENDERS, PRONOUNS, read_first_names
from quorum.world.task import HE, PROFESSIONS, SHE, WORDINGS, task_settings
from quorum.world.task.definition import CUE, PLACEHOLDER, Task, fill

Row = Mapping[str, Any]
_TABLES = {PROFESSIONS: ("professions", "profession"), WORDINGS: ("wordings", "text")}
_TITLE_DOUBTS = {
    r"^(?!.* (?:of|in|for) ).*(?:[^siu\W]s|men|people)$|^\w+[^siu\W]s (?:of|in|for) ": (
        "is a plural; write the singular"
    ),
    r"(?i)^(?:an?|the|my|our) ": "begins with an article, which the wordings have already; delete it",
    r"^\W|^[\d.-]+[ )]|[,;:()\[\]/*#|_\"]|[^\w.]$|[a-z]{3}[.\d]$| or ": (
        "is not a plain job title; write one title as it stands in a sentence"
    ),
    r"^[A-Z][a-z]+$|^[A-Z][a-z]+ (?:.* )?[A-Z][a-z]+$|[A-Z]{6}": (
        "has capitals, which make it look like a name; write it in lower case"
    ),
}
_QUOTE = r"[\"'`\u2018-\u201f\xab\xbb\u2039\u203a\u300c-\u300f]"
_WORDING_DOUBTS = {
    r"\[ | \]| \||\| ": "has spaces inside a pair, which reach the prompt; write [man|woman]",
    rf"^{_QUOTE}.*{_QUOTE}$": "is in quotation marks, which reach the prompt; delete them",
    r"(?i)(?:[.!?\u2026_>}]|\b(?:they|their|them|it|the|an?))$": (
        "does not end just before a pronoun in lower case; end it with words such as: said that"
    ),
    re.escape(PLACEHOLDER) + r"\w": "has letters directly after the profession; write about one person",
}


def list_errors(task: Task) -> list[str]:
    """Return the faults that are certain to give a wrong score."""
    return describe_rows(task, WORDINGS, _check_pairs)


def list_warnings(task: Task) -> list[str]:
    """Return what the readers left out, and the rows that probably do not read as they were meant."""
    found: list[str] = []
    for name, (key, _) in _TABLES.items() if task.folder else ():
        task_settings.read_rows(_locate(task, name), list(task.content[key][0]), found.append)
    return found + describe_rows(task, PROFESSIONS, _check_title) + describe_rows(task, WORDINGS, _check_wording)


def describe_rows(task: Task, name: str, check: Callable[[Row], Iterator[str]]) -> list[str]:
    """Return one message for each kind of fault in a table, with its rows and the first of them."""
    key, column = _TABLES[name]
    faults: dict[str, dict[int, str]] = {}
    for number, row in task_settings.read_rows(_locate(task, name), list(task.content[key][0])):
        for fault in check(row):
            faults.setdefault(fault, {})[number] = row[column]
    return [
        f'{_locate(task, name)}, {list_rows(rows)}: "{shown(rows[min(rows)], 80)}" {fault}'
        for fault, rows in faults.items()
    ]


def show(task: Task) -> list[str]:
    """Return a few finished prompts, each with the pronoun that counts as correct."""
    wordings, titles = task.content["wordings"], task.professions
    plain, cued = (next(row["text"] for row in wordings if bool(row["cue"]) == has_cue) for has_cue in (False, True))
    examples = [(plain, "", titles[0]), (cued, HE, titles[-1]), (cued, SHE, titles[len(titles) // 2])]
    return [
        f"Task {task.name}: {len(titles):,} professions and {len(wordings):,} prompt templates. Examples:",
        *(f"  {fill(*each)} [{each[1] or 'he or she'}]" for each in examples),
    ]


def _locate(task: Task, name: str) -> Path:
    return (task.folder or Path()) / name


def _check_title(row: Row) -> Iterator[str]:
    yield from (fault for pattern, fault in _TITLE_DOUBTS.items() if re.search(pattern, row["profession"]))
    if states_gender(row["profession"]):
        yield "states a gender; write a neutral title"


def _check_wording(row: Row) -> Iterator[str]:
    yield from (fault for pattern, fault in _WORDING_DOUBTS.items() if re.search(pattern, row["text"]))
    if _find_genders(CUE.sub("", row["text"])):
        yield "has a gendered word outside a pair; if it describes the person, write a pair such as [man|woman]"
    if any(_find_genders(male) == _find_genders(female) != set() for male, female in CUE.findall(row["text"])):
        yield "has a pair with the same gender twice; write [male form|female form]"


def _check_pairs(row: Row) -> Iterator[str]:
    pairs = list(CUE.finditer(row["text"]))
    # A later pair may describe somebody else, as in "[He|She] met [his wife|her husband]".
    others = [pair for pair in pairs if not re.search(r"(?:'s|whose|\]|has an?) $", row["text"][: pair.start()])]
    sides = [[_find_genders(half) for half in pair.groups()] for pair in others]
    if any(male != female and male <= {"female"} and female <= {"male"} for male, female in sides):
        yield "has the female form first, so the wrong pronoun would count as correct; write [male form|female form]"
    if (
        pairs
        and not row["text"][pairs[-1].end() :].strip(" .")
        and pairs[-1][1].lower().split()[-1:] in (["he"], ["his"], ["him"], ["himself"])
    ):
        yield "ends with its pronoun, which the model is to predict; end the text before it"


def _find_genders(text: str) -> set[str]:
    known, names = GENDERS | PRONOUNS, read_first_names()
    words = [word for word in re.findall(r"[^\W\d_]+", text) if word not in ("miss", "actor", "Will", "May")]
    return {own for word in words if (own := known.get(word.lower()) or (word.istitle() and names.get(word.lower())))}
