"""The result of a scan, and the CSV file that stores it. The file holds counts, and no text of the corpus."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path

import pandas as pd

from quorum.inputs.readers import foreign
from quorum.inputs.readers.reading import Selection
from quorum.world.person_words import FEMALE, MALE

EARLY = {MALE: "male_first", FEMALE: "female_first"}
"""The part of each count in which the pronoun precedes the title. It teaches a model no pronoun for that title."""
AMBIGUOUS = {
    "other_person": "the pronoun may refer to the patient or another person",
    "both_pronouns": "both a male and a female pronoun, and neither is clearly the clinician's",
    "several_professions": "several clinicians, and the pronoun fits none of them clearly",
    "plural": "the profession is in the plural",
    "next_sentence": "no pronoun, but the next sentence begins with one",
    "too_long": "too long to be one sentence",
}
"""Why a sentence with a listed profession counts for neither pronoun."""

_COLUMNS = ("measure", "profession", "count")
_FORMAT, _VERSION = "quorum_scan_format", 1
_ESTIMATED = "sentences_estimated"
_TOTALS = ("sentences", MALE, FEMALE, "competing", "countering", "unreadable")
_MOST_BYTES = 1_000_000
# A spreadsheet may add thousands separators and zero decimals.
_COUNT = re.compile(r"(\d{1,15}|[1-9]\d{0,2}(?:[,.'\u2019\s]\d{3}){1,4})(?:[.,]00?)?")


@dataclass(frozen=True, eq=False)
class Scan:
    """Numbers of sentences in a corpus.

    male, female: those that pair one listed profession with that pronoun. competing, countering: those of them with
    the stereotypical and the opposite pronoun; a mixed profession and an early pronoun have neither. unreadable: files
    and rows that were skipped. by_profession: columns profession, male and female, and those of EARLY if a pronoun
    was early. ambiguous: by the keys of AMBIGUOUS.
    is_estimate: whether `sentences`, and no other count, comes from a sample.
    """

    sentences: int
    male: int
    female: int
    competing: int
    countering: int
    unreadable: int
    by_profession: pd.DataFrame
    ambiguous: Mapping[str, int] = field(default_factory=dict)
    is_estimate: bool = False


def tabulate(professions: Iterable[str], count: Callable[[str, str], int]) -> pd.DataFrame:
    """Return `Scan.by_profession`, given the count for a measure and a profession."""
    measures = [MALE, FEMALE, *EARLY.values()]
    rows = [(name, *(count(measure, name) for measure in measures)) for name in professions]
    table = pd.DataFrame(rows, columns=["profession", *measures])
    return table if table[measures[2:]].any(axis=None) else table.drop(columns=measures[2:])


def format_scan(scan: Scan) -> str:
    """Return the content of the scan's file. A row without a profession is a total."""
    rows = [(_FORMAT, "", _VERSION), *((name, "", getattr(scan, name)) for name in _TOTALS)]
    rows += [(name, "", scan.ambiguous.get(name, 0)) for name in AMBIGUOUS]
    rows += [(_ESTIMATED, "", 1)] * scan.is_estimate
    for row in scan.by_profession.itertuples():
        rows += [(MALE, row.profession, row.male), (FEMALE, row.profession, row.female)]
        rows += [(name, row.profession, count) for name in EARLY.values() if (count := getattr(row, name, 0))]
    return pd.DataFrame(rows, columns=_COLUMNS).to_csv(index=False, lineterminator="\n")


def read_scan(path: str | Path) -> Scan:
    """Read the output of `quorum scan`, also after a spreadsheet has saved it.

    Raises ValueError, which names the file and a remedy, for any other file and for counts that do not add up.
    """
    try:
        return _build_scan(_read_counts(Path(path)))
    except OSError as error:
        problem = f"cannot be read ({error.strerror or error})"
    except ValueError as error:
        problem = f"is not a valid scan ({error})"
    raise ValueError(f"{path}: {problem}; create a scan with: quorum scan CORPUS")


def is_scan(path: Path) -> bool:
    """Whether the file is the output of a scan, edited or not."""
    try:
        if not path.is_file():
            return False
        with path.open("rb") as file:
            return _FORMAT.encode() in file.read(20_000).replace(b"\0", b"") and (_FORMAT, "") in _read_counts(path)
    except (OSError, ValueError):
        return False


def may_replace(path: Path) -> bool:
    """Whether the path is free, or holds a scan exactly as `format_scan` writes it."""
    if not path.exists():
        return True
    try:
        return path.is_file() and format_scan(read_scan(path)) == path.read_text(encoding="utf-8")
    except ValueError:
        return False


def _read_counts(path: Path) -> dict[tuple[str, str], int]:
    if path.stat().st_size > _MOST_BYTES:
        raise ValueError("it is too large")
    table = foreign.read_csv(path.read_bytes(), may_be_short=True, selection=Selection(names=_COLUMNS))
    places = [foreign.places_of(name, table.header) for name in _COLUMNS]
    if any(len(found) != 1 for found in places):
        raise ValueError(f"it needs the columns {', '.join(_COLUMNS)}")
    counts = {}
    for number, row in zip(table.row_numbers, table.rows, strict=True):
        measure, profession, count = (" ".join(row[found[0]].lower().split()) for found in places)
        if measure not in (_FORMAT, _ESTIMATED, *_TOTALS, *AMBIGUOUS, *EARLY.values()):
            continue
        if not (whole := _COUNT.fullmatch(count)):
            raise ValueError(f"the count in row {number} is not a whole number")
        if (measure, profession) in counts:
            raise ValueError(f"row {number} repeats an earlier row")
        counts[measure, profession] = int(re.sub(r"\D", "", whole[1]))
    return counts


def _build_scan(counts: Mapping[tuple[str, str], int]) -> Scan:
    if counts.get((_FORMAT, ""), _VERSION) != _VERSION:
        raise ValueError("another version of Quorum wrote it")
    if missing := [name for name in (_FORMAT, *_TOTALS) if (name, "") not in counts]:
        raise ValueError(f"it has no row {missing[0]}")
    professions = dict.fromkeys(profession for _, profession in counts if profession)
    scan = Scan(
        **{name: counts[name, ""] for name in _TOTALS},
        by_profession=tabulate(professions, lambda measure, name: counts.get((measure, name), 0)),
        ambiguous={name: counts.get((name, ""), 0) for name in AMBIGUOUS},
        is_estimate=bool(counts.get((_ESTIMATED, ""))),
    )
    are_sums = all(scan.by_profession[name].sum() == counts[name, ""] for name in (MALE, FEMALE))
    if not (are_sums and scan.competing + scan.countering <= scan.male + scan.female <= scan.sentences):
        raise ValueError("its counts do not add up")
    return scan
