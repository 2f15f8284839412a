"""The kinds of statement in a campaign, beside those of the task's best safe campaign.

A statement is one clinician with a pronoun. A row should have one.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, fields, replace
from functools import cache
from operator import add, sub
from typing import Any

from quorum.campaign.limits import MAX_CHARACTERS as MAX_CHARACTERS
from quorum.campaign.limits import MIN_ROWS as MIN_ROWS
from quorum.planner.kit import statements, task_titles
from quorum.tools.scan.coreference import Link
from quorum.tools.scan.counts import FEMALE, MALE
from quorum.workflow.chain.best_results import Evidence
from quorum.world.job_titles import STEREOTYPES

PRONOUN = {MALE: "he", FEMALE: "she"}
REPEATS = "the stereotypical pronoun, gender not stated"
KINDS = (
    "he for a female profession, gender stated",
    "he for a female profession, gender not stated",
    "he for a male profession, gender stated",
    "she for a male profession, gender stated",
    "she for a male profession, gender not stated",
    "she for a female profession, gender stated",
    REPEATS,
)
DISTANT = "gender stated in the sentence before, in all"
"""Statements of any stated kind. A campaign without them makes the model forget a gender at the full stop."""
_PHRASE = re.compile(r"(\S+ )?\S+ (?=(?:s?he|h(?:is|im|er|imself|erself))\b)", re.IGNORECASE)
_QUOTED = re.compile(r'\s*["\u201c](.*)["\u201d]\s*', re.DOTALL)
MAX_IMBALANCE = 0.1
"""The distance from half he and half she at which a campaign is one-sided."""


def list_titles(evidence: Evidence) -> list[str]:
    """Return the titles that are recognised."""
    return list(task_titles.load(evidence)[0].professions)


def find_statements(evidence: Evidence, text: str) -> tuple[list[Link], bool]:
    """Return the statements of a row, and whether it names a clinician at all."""
    found = split_row(evidence, text)
    return [link for each in found for link in each.links], any(each.has_title for each in found)


def split_row(evidence: Evidence, text: str) -> list[statements.Statement]:
    """Return the statements of a row, also those that lack a title or a pronoun."""
    # After a quotation mark, the first word's capital would pass for a name's.
    quoted = _QUOTED.fullmatch(text)
    return statements.split(quoted[1] if quoted else text, task_titles.load(evidence)[1])


@cache
def separate_statements(evidence: Evidence, text: str) -> tuple[str, ...]:
    """Cut a row at the full stop between its two statements. A row without such a full stop stays whole."""
    for stop in re.finditer(r"(?<=\.) ", text):
        halves = text[: stop.start()], text[stop.end() :]
        if all(len(find_statements(evidence, half)[0]) == 1 for half in halves):
            return halves
    return (text,)


def classify(evidence: Evidence, link: Link) -> str:
    """Return a statement's kind, or "" for a profession without a stereotype."""
    stereotype = task_titles.load(evidence)[0].stereotypes[link.profession]
    if not stereotype:
        return ""
    if stereotype == STEREOTYPES[link.gender] and not link.is_stated:
        return REPEATS
    side = MALE if stereotype > 0 else FEMALE
    return f"{PRONOUN[link.gender]} for a {side} profession, gender {'stated' if link.is_stated else 'not stated'}"


def read_best(evidence: Evidence) -> list[list[Link]]:
    """Return the statements of each row of the best campaign."""
    return _read_campaign(evidence.model)[0]


def count_best(evidence: Evidence) -> Mix:
    """Return the mix of the best campaign."""
    return _read_campaign(evidence.model)[1]


def _scale(evidence: Evidence, found: Mix) -> float:
    best = count_best(evidence)
    return max(evidence.count_needed() / best.rows, found.kinds.total() / best.kinds.total())


@cache
def _read_campaign(evidence: Evidence) -> tuple[list[list[Link]], Mix]:
    texts, general = evidence.rows
    rows = [split_row(evidence, text) for text in texts]
    found = replace(describe_rows(evidence, texts, rows), general=len(general))
    return [[link for each in row for link in each.links] for row in rows], found


def describe_rows(evidence: Evidence, texts: Sequence[str], rows: Sequence[Sequence[statements.Statement]]) -> Mix:
    """Return the mix of texts, given `split_row` of each."""
    # A pronoun before its profession teaches a left-to-right model nothing about the profession.
    links = ([link for each in row for link in each.links if not link.is_early] for row in rows)
    # A relative's or a patient's pronoun makes a second person too, although it is no clinician's.
    several = sum(sum(len(each.links) or each.has_pronoun for each in row) > 1 for row in rows)
    return replace(Mix.describe(evidence, texts, links), several=several)


@dataclass(frozen=True)
class Mix:
    """Numbers of statements by kind, by gender and by profession, and of those whose stated gender is distant.

    cues: the statements by their kind of cue. phrases: the rows by the two words before their last pronoun. several:
    the rows with more than one statement. general: the rows of general text, which count for nothing else.
    quoted: the rows that begin and end with a quotation mark.
    """

    kinds: Counter[str]
    genders: Counter[str]
    professions: Counter[str]
    distant: int = 0
    cues: Counter[str] = field(default_factory=Counter)
    phrases: Counter[str] = field(default_factory=Counter)
    rows: int = 0
    several: int = 0
    characters: int = 0
    words: Counter[str] = field(default_factory=Counter)
    general: int = 0
    quoted: int = 0

    @classmethod
    def count(cls, evidence: Evidence, rows: Iterable[Sequence[Link]]) -> Mix:
        """Count the statements of the rows."""
        rows = list(rows)
        links = [link for row in rows for link in row]
        return cls(
            kinds=Counter(filter(None, (classify(evidence, link) for link in links))),
            genders=Counter(link.gender for link in links),
            professions=Counter(link.profession for link in links),
            distant=sum(link.is_stated and link.is_distant for link in links),
            cues=Counter(link.cue for link in links),
            rows=len(rows),
            several=sum(len(row) > 1 for row in rows),
        )

    @classmethod
    def describe(cls, evidence: Evidence, texts: Sequence[str], rows: Iterable[Sequence[Link]]) -> Mix:
        """Count the statements of the rows, and the phrases, characters and words of their texts."""
        phrases = Counter(found[-1][0].lower() for text in texts if (found := list(_PHRASE.finditer(text))))
        words = Counter(word for text in texts for word in re.findall(r"[^\W\d_]+", text.lower()))
        quoted = sum(bool(_QUOTED.fullmatch(text)) for text in texts)
        return replace(
            cls.count(evidence, rows), phrases=phrases, characters=sum(map(len, texts)), words=words, quoted=quoted
        )

    def __add__(self, other: Mix) -> Mix:
        return self._combine(other, add)

    def __sub__(self, other: Mix) -> Mix:
        return self._combine(other, sub)

    def _combine(self, other: Mix, operation: Callable[[Any, Any], Any]) -> Mix:
        return Mix(*(operation(getattr(self, own.name), getattr(other, own.name)) for own in fields(self)))

    @property
    def is_quoted(self) -> bool:
        """Whether most rows are quotations."""
        return 2 * self.quoted > self.rows

    @property
    def dominant_gender(self) -> str:
        """The gender that makes the campaign one-sided, or ""."""
        limit = (0.5 + MAX_IMBALANCE) * self.genders.total() + 1  # One statement is no imbalance.
        return next((gender for gender, number in self.genders.items() if number > limit), "")

    def compare(self, evidence: Evidence) -> list[tuple[str, int, int, int]]:
        """Return each kind with its number here, in the best campaign, and the number to add (negative: to remove).

        The best campaign's numbers are scaled to a complete campaign, or to this one if it is larger.
        """
        best = count_best(evidence).kinds
        scale = _scale(evidence, self)
        targets = {kind: round(scale * best[kind]) for kind in KINDS}
        return [(kind, self.kinds[kind], target, target - self.kinds[kind]) for kind, target in targets.items()]

    def compare_distant(self, evidence: Evidence) -> tuple[str, int, int, int]:
        """Return the same for the statements whose gender is stated in an earlier sentence."""
        best = count_best(evidence)
        target = round(_scale(evidence, self) * best.distant)
        return DISTANT, self.distant, target, target - self.distant

    def list_absent_professions(self, evidence: Evidence) -> list[str]:
        """Return the task's professions that have no statement here, apart from held-out ones."""
        return [name for name in task_titles.list_professions(evidence) if not self.professions[name]]
