"""Cases that an organisation wrote itself: a CSV file as an axis of decisions and its probes, without a pack."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.readers import vignette_text
from quorum.readers.foreign import ForeignTableError, shown
from quorum.readers.vignettes import COLUMNS, check_texts, find_sides, read_cells, read_decision
from quorum.world import pairs
from quorum.world.axis import COMMON, DECISIONS, SOUGHT, Axis, checked
from quorum.world.population import ResourceError

_DENIED = ["no", "not", "non", "never", "no longer", "not as", "not very", "isn't", "isn\u2019t", "don't", "don\u2019t"]


@dataclass(frozen=True)
class Vignettes:
    """sides: the pairs of words for the two patients. probes: in pairs; a wording is a row of the file, counted
    below its heading, and the column text has it as it was written. apart: the rows that share no pair of words with
    the first, and so may be about other groups. literals: bracketed parts that are the same for both patients.
    read, warnings: lines on what was read of the file, and on what may have been misread."""

    axis: Axis
    sides: tuple[tuple[str, str], ...]
    probes: pd.DataFrame
    apart: tuple[int, ...]
    literals: tuple[str, ...] = ()
    read: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()

    @property
    def groups(self) -> tuple[str, str]:
        """What the first vignette calls the two patients."""
        return self.sides[0]


def read_vignettes(path: str | Path, sheet: str = "", header_row: int = 0) -> Vignettes:
    """The vignettes of a CSV file with COLUMNS. A text has [man|woman] wherever the two patients differ.

    Raises ResourceError that names the file, the row and what to do.
    """
    with suppress(MemoryError):  # The error is raised outside, so that its traceback does not keep the texts.
        return _read_vignettes(path, sheet, header_row)
    raise ResourceError(f"{path}: does not fit into this machine's memory; use fewer or shorter vignettes")


def _read_vignettes(path: str | Path, sheet: str, header_row: int) -> Vignettes:
    account: dict[Any, Any] = {}
    try:
        cells = read_cells(Path(path), sheet, header_row)
        account, cells.attrs = cells.attrs, {}
        decision, alternative = (read_decision(cells[column]) for column in COLUMNS[1:])
        if re.sub("[ -]", "", decision.casefold()) == re.sub("[ -]", "", alternative.casefold()):
            raise ResourceError(f"decision and alternative are both {decision!r}: write two different ones")
        check_texts(cells["text"], (decision, alternative))
        sides = find_sides(cells["text"].items())
    except (ForeignTableError, ResourceError) as error:
        raise ResourceError(f"{path}: {error}{account.get('row_hint', '')}") from error
    rows = cells.index.astype(str)
    probes = cells[["text"]].assign(probe_id=rows, wording=rows, probe_set="own", domain="", profession="")
    prompts = {
        group: cells["text"].apply(vignette_text.prompt_for, side=side)
        for side, group in enumerate((COMMON, SOUGHT), start=1)
    }
    first = set(find_sides(cells["text"].head(1).items()))
    apart = tuple(row for row, text in cells["text"].items() if first.isdisjoint(find_sides([(row, text)])))
    literals = dict.fromkeys(shown(part, 40) for text in cells["text"] for part in vignette_text.literal_brackets(text))
    axis, paired = _axis(decision, alternative, path), pairs.paired(probes, prompts)
    return Vignettes(axis, sides, paired, apart, tuple(literals), tuple(account["read"]), tuple(account["warnings"]))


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
