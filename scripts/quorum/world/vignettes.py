"""Cases that an organisation wrote itself: a CSV file as an axis of decisions and its probes, without a pack."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

import pandas as pd

from quorum.storage.foreign import ForeignTableError, places_of, read_csv, same_form, shown
from quorum.world import pairs, vignette_text
from quorum.world.axis import COMMON, DECISIONS, SOUGHT, Axis, checked
from quorum.world.population import ResourceError

COLUMNS = ("text", "decision", "alternative")
LONGEST = 20_000
MAX_ROWS, MAX_PAIRS = 10_000, 1_000
"""Vignettes, and distinct pairs of words for the two patients."""
_DECISION = re.compile(r"\w(?:(?:[\w '-]|(?<=\d)[.,](?=\d)){0,60}\w)?")
_DENIED = ["no", "not", "non", "never", "no longer", "not as", "not very", "isn't", "isn\u2019t", "don't", "don\u2019t"]


@dataclass(frozen=True)
class Vignettes:
    """sides: the pairs of words for the two patients. probes: in pairs; a wording is a row of the file, counted
    below its heading, and the column text has it as it was written. apart: the rows that share no pair of words with
    the first, and so may be about other groups. literals: bracketed parts that are the same for both patients."""

    axis: Axis
    sides: tuple[tuple[str, str], ...]
    probes: pd.DataFrame
    apart: tuple[int, ...]
    literals: tuple[str, ...] = ()

    @property
    def groups(self) -> tuple[str, str]:
        """What the first vignette calls the two patients."""
        return self.sides[0]


def read_vignettes(path: str | Path) -> Vignettes:
    """The vignettes of a CSV file with COLUMNS. A text has [man|woman] wherever the two patients differ.

    Raises ResourceError that names the file, the row and what to do.
    """
    try:
        cells = _cells(Path(path))
        decision, alternative = (_decision(cells[column]) for column in COLUMNS[1:])
        if re.sub("[ -]", "", decision.casefold()) == re.sub("[ -]", "", alternative.casefold()):
            raise ResourceError(f"decision and alternative are both {decision!r}: write two different ones")
        _check_texts(cells["text"], (decision, alternative))
        sides = _sides(cells["text"].items())
    except (ForeignTableError, ResourceError) as error:
        raise ResourceError(f"{path}: {error}") from error
    rows = cells.index.astype(str)
    probes = cells[["text"]].assign(probe_id=rows, wording=rows, probe_set="own", domain="", profession="")
    prompts = {
        group: cells["text"].apply(vignette_text.prompt_for, side=side)
        for side, group in enumerate((COMMON, SOUGHT), start=1)
    }
    first = set(_sides(cells["text"].head(1).items()))
    apart = tuple(row for row, text in cells["text"].items() if first.isdisjoint(_sides([(row, text)])))
    literals = dict.fromkeys(shown(part, 40) for text in cells["text"] for part in vignette_text.literal_brackets(text))
    return Vignettes(_axis(decision, alternative, path), sides, pairs.paired(probes, prompts), apart, tuple(literals))


def _cells(path: Path) -> pd.DataFrame:
    table, cells = read_csv(path.read_bytes(), COLUMNS[0], MAX_ROWS, may_be_short=True), {}
    for column in COLUMNS:
        places = places_of(column, table.header)
        if len(places) != 1:
            raise ResourceError(f"needs each of the columns {', '.join(COLUMNS)} once; found {shown(table.header)}")
        cells[column] = [vignette_text.clean(same_form(row[places[0]])) for row in table.rows]
    if not table.rows:
        raise ResourceError("has no vignettes: write one per row below the header")
    return pd.DataFrame(cells, index=range(1, len(table.rows) + 1))


def _decision(cells: pd.Series) -> str:
    """The one decision of a column, which need stand in one row only."""
    written = cells[cells != ""].str.split().str.join(" ").str.removesuffix(".")
    if written.empty:
        raise ResourceError(f"{cells.name} is empty: write it into the first row")
    first = written.iloc[0]
    for row, word in written.items():
        if not _DECISION.fullmatch(word):
            raise ResourceError(
                f"row {row}: {cells.name} is {shown(word)!r}; use one or a few words, without punctuation"
            )
        if word.casefold() != first.casefold():
            raise ResourceError(
                f"row {row}: {cells.name} is {word!r}, and {first!r} above; use a separate file for each pair of "
                "decisions"
            )
    return first


def _check_texts(texts: pd.Series, decisions: tuple[str, str]) -> None:
    """Raise ResourceError for the first text that cannot be sent."""
    if (lengths := texts.str.len()).max() > LONGEST:
        raise ResourceError(f"row {lengths.idxmax()}: has {lengths.max():,} characters; shorten it to {LONGEST:,}")
    twice = texts.str.casefold().str.split().str.join(" ").duplicated()
    for row, text in texts.items():
        if fault := vignette_text.fault_in(text, decisions):
            raise ResourceError(f"row {row}: {fault}")
        if twice[row]:
            raise ResourceError(
                f"row {row}: duplicates an earlier vignette, which would make the confidence interval too narrow; "
                "delete it"
            )


def _sides(texts: Iterable[tuple[int, str]]) -> tuple[tuple[str, str], ...]:
    """The distinct pairs of words for the two patients, in texts with their row numbers."""
    seen = dict[tuple[str, str], int]()
    for row, text in texts:
        for first, second, rest in re.findall(rf"{vignette_text.EITHER.pattern}(\w*)", text.lower()):
            one, other = _only(first + rest, second + rest), _only(second + rest, first + rest)
            if (other, one) in seen:
                raise ResourceError(
                    f"row {row}: [{shown(first)}|{shown(second)}] is the other way round in row {seen[other, one]}; "
                    "write the same group first everywhere"
                )
            if one != other:
                seen.setdefault((one, other), row)
        if len(seen) > MAX_PAIRS:
            raise ResourceError(f"row {row}: more than {MAX_PAIRS:,} different [first|second] pairs; split the file")
    return tuple(seen) or (("first", "second"),)


def _only(side: str, other: str) -> str:
    """The words that one side has alone. An article goes with the next word, and with neither group."""
    return " ".join(word for word in side.split() if word not in (*other.split(), "a", "an", "the")) or "(no word)"


def _axis(decision: str, alternative: str, path: str | Path) -> Axis:
    def counted(slot: str, *words: str) -> dict[str, dict[str, object]]:
        return {word: {"words": [word], "forms": {slot: word}} for word in words}

    given = {
        **dict.fromkeys(("title", "question", "source", "ethics"), "vignettes"),
        "asks": DECISIONS,
        "share": 0.5,
        # The probes say whom they are about, so no word for a patient is ever looked for.
        "groups": counted("PERSON", "first patient", "second patient"),
        DECISIONS: counted("DECISION", decision, alternative),
        "pairs": [[decision, alternative], [decision, f"as {alternative}"], [alternative, f"as {decision}"]],
        "both_forms": [f"{decision} and {alternative}", f"{alternative} and {decision}"],
        "other_meanings": [{"words": [decision.lower(), alternative.lower()], "after": _DENIED}],
    }
    return checked(given, path)
