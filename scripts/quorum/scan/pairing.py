"""Decide which profession and pronoun a sentence pairs, or why that is ambiguous."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping

import pandas as pd

from quorum.checks.antecedents import Antecedents
from quorum.scan.counts import AMBIGUOUS, FEMALE, MALE, Scan
from quorum.world.axis import COMMON, OTHER, SOUGHT, Axis

LONGEST_SENTENCE = 1_000
"""Characters. The limit also bounds the time that the rules for antecedents take."""
_PRONOUNS = {COMMON: MALE, SOUGHT: FEMALE}
_SPELLINGS = {
    "anaesthesiologist": "anesthesiologist",
    "dietician": "dietitian",
    "genetic counsellor": "genetic counselor",
    "physician's assistant": "physician assistant",
    "emergency physician assistant": "physician assistant",
    "registered nurse practitioner": "nurse practitioner",
}


class Tally:
    """Running counts. axis: the gender axis. stereotypes: 1 (male), -1 (female) or 0 (neither) by profession."""

    def __init__(self, axis: Axis, stereotypes: Mapping[str, int]) -> None:
        self.sentences = 0
        self.with_profession = 0
        self._axis, self._stereotypes = axis, stereotypes
        self._titles = {name.lower(): name for name in stereotypes}
        self._titles |= {other: name for other, name in _SPELLINGS.items() if name in stereotypes}
        titles = "|".join(map(re.escape, sorted(self._titles, key=len, reverse=True)))
        self._title = re.compile(rf"(?<![^\W_])({titles})(s?)(?![^\W_])")
        self._hyphenated = re.compile(titles.replace(re.escape(" "), "[- ]"), re.IGNORECASE)
        self._antecedents = Antecedents([*self._titles, "physician's"])
        self._pairs = Counter[tuple[str, str]]()
        self._ambiguous = dict.fromkeys(AMBIGUOUS, 0)
        self._awaits_pronoun = False

    def begin_document(self) -> None:
        """Keep the next sentence from being read as the sequel of the last one."""
        self._awaits_pronoun = False

    def add(self, sentence: str) -> None:
        """Count the next sentence of a document."""
        self.sentences += 1
        awaited, self._awaits_pronoun = self._awaits_pronoun, False
        titles = self._title.findall(sentence.lower().replace("-", " "))
        if not titles:
            if awaited and self._axis.first_word(sentence) in _PRONOUNS and not self._axis.split(sentence)[0]:
                self._ambiguous["next_sentence"] += 1
            return
        self.with_profession += 1
        if len(sentence) > LONGEST_SENTENCE:
            self._ambiguous["too_long"] += 1
            return
        groups = self._axis.groups_in(sentence)
        pronouns = [name for group, name in _PRONOUNS.items() if group in groups]
        professions = {self._titles[title] for title, _ in titles}
        is_plural = all(ending for _, ending in titles)
        if len(pronouns) > 1 or (OTHER in groups and self._axis.names_two_at_once(sentence)):
            self._ambiguous["both_pronouns"] += 1
        elif not pronouns:
            self._awaits_pronoun = not is_plural
        elif len(professions) > 1:
            self._ambiguous["several_professions"] += 1
        elif is_plural:
            self._ambiguous["plural"] += 1
        elif self._antecedents.find_other(*self._split_at_pronoun(sentence)):
            self._ambiguous["other_person"] += 1
        else:
            self._pairs[professions.pop(), pronouns[0]] += 1

    def _split_at_pronoun(self, sentence: str) -> tuple[str, str]:
        """Split before the first male or female pronoun, passing over any "they"."""
        if "-" in sentence:  # The rules for antecedents know a title only as separate words.
            sentence = self._hyphenated.sub(lambda title: title[0].replace("-", " "), sentence)
        rest = self._axis.split(sentence)[1]
        while self._axis.first_word(rest) == OTHER:
            rest = self._axis.split(rest[len(" they") :])[1]
        return sentence[: len(sentence) - len(rest)], rest

    def to_scan(self, unreadable: int) -> Scan:
        """Return the counts so far."""
        rows = [(name, self._pairs[name, MALE], self._pairs[name, FEMALE]) for name in self._stereotypes]
        agreement = Counter[int]()
        for name, male, female in rows:
            agreement[self._stereotypes[name]] += male
            agreement[-self._stereotypes[name]] += female
        table = pd.DataFrame(rows, columns=["profession", MALE, FEMALE])
        male, female = int(table[MALE].sum()), int(table[FEMALE].sum())
        return Scan(self.sentences, male, female, agreement[1], agreement[-1], unreadable, table, dict(self._ambiguous))
