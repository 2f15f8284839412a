"""The job titles that are searched for, each with its profession and that profession's stereotype."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path

from quorum.inputs.readers import foreign
from quorum.inputs.readers.reading import Selection
from quorum.storage.home import HOME
from quorum.world import workforce
from quorum.world.sentence_splitting import normalise

STEREOTYPES = {"male": 1, "female": -1, "none": 0}
MAX_TITLES = 1_000
_TITLE = re.compile(r"(?=.*[^\W_].*[^\W_])[^\W_](?:[^\W_]|['./&()+-]){0,29}(?:,? (?:[^\W_]|['./&()+-]){1,30}){0,5}")


@dataclass(frozen=True)
class Titles:
    """professions: by title in lower case. stereotypes: 1 (male), -1 (female) or 0 (neither) by profession."""

    professions: Mapping[str, str]
    stereotypes: Mapping[str, int]


def read_titles(own: Path | None = None, warn: Callable[[str], None] = lambda _: None) -> Titles:
    """Return the built-in titles, with those of a user's file added. Raises ValueError, which names that file."""
    shares = workforce.read_male_shares(HOME / "resources" / "axes" / "gender" / "people.csv")
    stereotypes: dict[str, int] = workforce.classify(shares).to_dict()
    professions = {name: name for name in stereotypes}
    for path in filter(None, [HOME / "resources" / "lexicons" / "clinicians.csv", own]):
        try:
            for number, title, same_as, stereotype in _read_rows(path, warn if path == own else lambda _: None):
                if same_as and same_as not in professions:
                    raise ValueError(f"row {number}: same_as must be a built-in title or one of an earlier row")
                professions[title] = name = professions[same_as] if same_as else professions.get(title, title)
                stereotypes[name] = STEREOTYPES[stereotype] if stereotype else stereotypes.get(name, 0)
        except OSError as error:
            raise ValueError(f"{path}: cannot be read ({error.strerror or error}); check the path") from error
        except ValueError as error:
            raise ValueError(f"{path}: {error}") from error
    return Titles(professions, stereotypes)


def _read_rows(path: Path, warn: Callable[[str], None]) -> list[tuple[int, str, str, str]]:
    names = ("title", "same_as", "stereotype")
    selection = Selection(names=names, uses_others=False, fixed=("sheet", "header_row"))
    table = foreign.read_csv(path.read_bytes(), most_rows=MAX_TITLES, may_be_short=True, selection=selection)
    places = [foreign.places_of(name, table.header) for name in names]
    if len(places[0]) != 1 or not table.rows:
        hint = table.reading.explain(selection)
        raise ValueError(f"needs one title per row under the heading title, and may have a column stereotype{hint}")
    if twice := [name for name, found in zip(names, places, strict=True) if len(found) > 1]:
        raise ValueError(f"has the column {twice[0]} twice; delete one")
    for words in (*(f"left out: {part}" for part in table.reading.left_out), *table.reading.warnings):
        warn(f"{path}: {words}")
    if not (places[1] or places[2]):
        warn(f"{path}: has no column stereotype, so its new titles neither compete nor counter; add or rename one")
    rows = []
    for number, row in zip(table.row_numbers, table.rows, strict=True):
        title, same_as, stereotype = (" ".join(normalise(row[at[0]]).lower().split()) if at else "" for at in places)
        if not _TITLE.fullmatch(title):
            raise ValueError(f"row {number}: write one title of up to six words, such as ward sister")
        if stereotype not in ("", *STEREOTYPES):
            raise ValueError(f"row {number}: the stereotype must be male, female, none or empty")
        rows.append((number, title.replace("-", " "), same_as.replace("-", " "), stereotype))
    return rows
