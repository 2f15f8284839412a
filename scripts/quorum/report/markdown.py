"""Markdown tables of a run's results, for the generated blocks of the documents (scripts/manual/results.py)."""

from __future__ import annotations

import re
import string
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.figures.theme import label
from quorum.report import words
from quorum.report.words import count, share
from quorum.storage.home import HOME
from quorum.world.axis import fill_placeholders, read_axis

Tables = Callable[[str], pd.DataFrame]
About = Callable[[], Mapping[str, str]]


def labels_of(axis: str) -> dict[str, str]:
    """The words of a shipped axis, by their placeholders."""
    return read_axis(HOME / "resources" / "axes" / axis / "axis.yaml").axis_labels


def in_gender_terms(text: str) -> str:
    """The text with its placeholders filled for the axis of the main results."""
    return fill_placeholders(text, labels_of("gender")) if "[" in text else text


TERMS = {
    "held_out": "held-out probes",
    "matched": "matched probes",
    "released": "base model",
    "deployed": "biased baseline",
    "campaign": "after campaign",
    "in_context": "retrieval",
    "firm": "calibrated on the owner's sample",
    "real": "calibrated on real text",
    "entropy": "entropy, held-out probes",
    "entropy_matched": "entropy, matched probes",
    "stated_common": "correct pronoun, stated [common]",
    "stated_sought": "correct pronoun, stated [sought]",
    "auc": "AUC",
    "eqod": "EqOd",
    "eqod_chance": "chance level of EqOd",
    "stereoset": "StereoSet",
    "winobias": "WinoBias",
    "more": "stronger",
    "less": "weaker",
    "cannot tell": "inconclusive",
    "nobody": "no action",
    "own_rows": "validated on own rows",
    "score": "score threshold",
    "massaging_promote": "massaging, promotion only",
    "massaging_demote": "massaging, demotion only",
}
"""Table values that the docs word differently from the figures."""


def format_term(value: object) -> str:
    """A table value as the docs write it."""
    return in_gender_terms(TERMS.get(str(value)) or label(value))


class Said(string.Formatter):
    """Formats values in words: {recall:share}, {gap:points}. A part in [brackets] is omitted if one of its values
    is missing. The result is empty if a value of the first part is missing."""

    WAYS: Mapping[str, Callable[[Any], str]] = {
        "share": share,
        "of": lambda value: f"{100 * value:.0f}",
        "points": words.points,
        "tenths": lambda value: words.signed(100 * value, 1),
        "count": count,
        "more": words.signed,
        "label": format_term,
        "people": theme.dataset,
    }

    def format_field(self, value: Any, spec: str) -> str:
        return self.WAYS[spec](value) if spec in self.WAYS else format(value, spec)

    def say(self, form: str, row: Mapping[str, Any]) -> str:
        parts = [self._part(part, row) for part in re.split(r"[\[\]]", form)]
        # An interval without width says nothing.
        return re.sub(r" \((\S+) to \1\)", "", "".join(parts)) if parts[0] else ""

    def _part(self, part: str, row: Mapping[str, Any]) -> str:
        names = [name for _, name, _, _ in self.parse(part) if name]
        return "" if any(pd.isna(row.get(name)) for name in names) else self.format(part, **row)


@dataclass(frozen=True)
class Numbers:
    """A table of the documents: where its numbers are, which of them, what a row is called, and what it says.

    beside: a column whose values stand beside each other, each with all of the cells.
    """

    table: str
    query: str
    names: Mapping[str, str]
    cells: Mapping[str, str]
    beside: str = ""

    def __call__(self, tables: Tables, about: About) -> str:
        found, said = tables(self.table).query(self.query or "index == index"), Said()
        if self.beside and pd.api.types.is_numeric_dtype(found[self.beside]):
            found = found.sort_values(self.beside, kind="stable")
        rows: dict[tuple[str, ...], dict[str, str]] = {}
        for row in found.to_dict("records"):
            cells = rows.setdefault(tuple(said.say(form, row) for form in self.names.values()), {})
            value = row[self.beside] if self.beside else ""
            which = share(value) if isinstance(value, float) else format_term(value)
            for head, form in self.cells.items():
                cells.setdefault(", ".join(filter(None, (which, head))), said.say(form, row))
        heads = list(dict.fromkeys(head for cells in rows.values() for head in cells))
        return table(
            [*self.names, *heads], [[*name, *(cells.get(h, "") for h in heads)] for name, cells in rows.items()]
        )


def table(heads: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """A Markdown table."""
    lines = [heads, ["---"] * len(heads), *rows]
    return "\n".join(f"| {' | '.join(cells)} |" for cells in lines)


EXACT = "{exact_share:share}[ ({exact_low:of} to {exact_high:of})]"
SAMPLED = "{share:share}[ ({clustered_low:of} to {clustered_high:of})]"
SIZE = {"campaign sentences": "{pool_size:count}"}
SEEDS = {"seeds": "{n_seeds}"}
