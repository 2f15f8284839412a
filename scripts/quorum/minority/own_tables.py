"""A person's own table, by one entry of the configuration: a wide file of people, and a long series if any."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from difflib import get_close_matches
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

from quorum.minority import cells
from quorum.minority.cohorts import as_population, one_hot
from quorum.minority.landmarks import history, no_values_counted
from quorum.minority.persons import COLUMNS, from_table
from quorum.minority.series_columns import read_numbers, read_times
from quorum.minority.understood import blank_codes, warn_of_codes
from quorum.storage import foreign
from quorum.storage.layout import write_points
from quorum.storage.plain import escaped

# More different texts in one column are names, ids or notes rather than categories.
MAX_LEVELS = 25
MAX_TESTS = 200
_NO_NAME = re.compile(r"(Unnamed: 0(\.\d+)?)?")  # the latter: what pandas makes of none


class OwnTableError(ValueError):
    """A table of the user's that cannot be taken; the message names file, column and row, and says what to do."""


@contextmanager
def _named(path: object) -> Iterator[None]:
    """Errors within are told as those of the file."""
    try:
        yield
    except (ValueError, OverflowError, NotImplementedError) as error:  # the last two: pandas, of dates beyond 9999
        raise OwnTableError(escaped(f"{path}: {error}")) from error


# ---- reading ---------------------------------------------------------------------------------------------------------


def read_own(path: str | Path) -> pd.DataFrame:
    """The table in a CSV or .xlsx (as `foreign.read_csv` takes it), JSON lines or Parquet file.

    A CSV's cells stay text, as they are, but for decimal commas where semicolons or tabs part the columns. A named
    index of pandas is a column like any other; one without a name is left out. Raises OwnTableError: another suffix, a
    file that is absent, empty, damaged or in another encoding, a row with more or fewer fields than the header, a
    second header, a column without name, no rows.
    """
    path = Path(path)
    readers = {foreign.CSV: _read_csv, foreign.JSON_LINES: _read_json_lines, foreign.PARQUET: _read_parquet}
    with _named(path):
        reader = readers[foreign.form_of(path)]
        try:
            table = reader(path.read_bytes())
        except OSError as error:
            raise ValueError(f"cannot be read ({error.strerror or error}); check the path") from error
        if table.empty:
            raise ValueError("has no rows")
        table = _without_index(table)
        if "" in table.columns:
            raise ValueError(f"column {list(table.columns).index('') + 1} has no name; give it one, or delete it")
        _require_one_header(table)
    return table


def _read_csv(content: bytes) -> pd.DataFrame:
    found = foreign.read_csv(content)
    if not found.header:
        raise ValueError("is empty")
    if found.has_row_names:
        cells.warn("each row has one field more than the header: the first is ignored as an R row name")
    for place, reading in (write_points(found.rows) if found.separator != "," else {}).items():
        cells.warn(
            f"column {found.header[place]}: cells such as 1,3 could be decimal numbers or ticked options, and are "
            f"read as {reading}; if that is wrong, write 1.3 or 1+3"
        )
    return pd.DataFrame(found.rows, columns=found.header, dtype="str")


def _read_json_lines(content: bytes) -> pd.DataFrame:
    frame = pd.DataFrame([row for _, row in foreign.json_rows(content)], dtype="object")
    return frame.set_axis([foreign.plain_name(name) for name in frame], axis=1)


def _read_parquet(content: bytes) -> pd.DataFrame:
    try:
        foreign.require_parquet_limits(pq.read_metadata(pa.BufferReader(content)))
        table = pq.read_table(pa.BufferReader(content))
        table.validate(full=True)
        frame = table.to_pandas()
    except (pa.ArrowException, OSError, LookupError, TypeError) as error:  # the last two: odd metadata of pandas
        raise ValueError(f"not a readable Parquet file ({error}); write it again") from error
    named = [name for name in frame.index.names if name is not None and name not in frame]
    frame = (frame.reset_index(named) if named else frame).reset_index(drop=True)
    return frame.set_axis([foreign.plain_name(name) for name in frame], axis=1)


def _without_index(table: pd.DataFrame) -> pd.DataFrame:
    """The table without a first column that has no name and numbers the rows, as pandas and R write their index."""
    while len(table.columns) > 1 and _NO_NAME.fullmatch(table.columns[0]):
        first = table.iloc[:, 0].astype("str")
        if not first.str.fullmatch(r"\d+").all() or first.duplicated().any():
            break
        if (first.astype("float64").diff().iloc[1:] != 1).any():
            cells.warn("column 1 has no name and a unique integer in each row, so it is ignored as a row index")
        table = table.iloc[:, 1:]
    return table


def _require_one_header(table: pd.DataFrame) -> None:
    likely = np.flatnonzero(table.iloc[:, 0].astype("object").map(foreign.plain_name).isin(table.columns))
    for row in likely:
        found = [foreign.plain_name(cell) for cell in table.iloc[row]]
        if found == list(table.columns):
            raise ValueError(f"row {row + 1} repeats the header; delete it (were two files joined?)")
        if len(found) > 1 and sorted(found) == sorted(table.columns):
            raise ValueError(f"row {row + 1} is a header with the columns in another order; join the two files by name")


# ---- the population --------------------------------------------------------------------------------------------------


def own_population(table: pd.DataFrame, entry: Mapping[str, Any], series: pd.DataFrame | None = None) -> pd.DataFrame:
    """The people of the user's own table: a frame of table `population`, rows in the table's order.

    entry: label (column) and positive (its good value; all others are the bad one), group (column) and minority (its
    value; all others are the majority); and if wanted drop (columns), missing (no-value codes), person (column whose
    values tell persons apart), path (for messages), and series: landmark (a number, or a date), and the names of the
    columns id, time, test and value where they have other ones. With a series each row of the table is one person,
    `person` names the column that holds the ids of the series, and the features of `history` are joined to it; ids
    without a row are left out.

    What cells mean is said in `quorum.minority.cells`: spellings of one value (1, 1.0 and "1"; F and f) are equal.
    Features: group as 1 (minority) or 0, under its own name; every other column that is not dropped, numbers as they
    are, text with one column of 0 and 1 for each value ("COLUMN=value"; of two values the second alone). Missing cells
    stay NaN. Persons get running numbers in place of their ids. What could be meant otherwise is warned of in the log.

    Raises OwnTableError (ValueError): an absent column, a missing label, group or person, a value of `positive` or
    `minority` that does not occur (with those that do), text with more than 25 values, dates, an id twice or no id in
    common with the series, and what `cells` and `from_table` raise.
    """
    where = str(entry.get("path", "the table"))
    with _named(where):
        dropped = [foreign.plain_name(name) for name in entry.get("drop") or ()]
        table = _spelt_alike(table, [*(entry[key] for key in ("label", "group", "person") if entry.get(key)), *dropped])
        used = [foreign.plain_name(entry[key]) for key in ("label", "group", "person") if entry.get(key)]
        label, group = used[:2]
        for name in [*used, *dropped]:
            _require(table, name)
        if label == group or {label, group} & set(dropped):
            raise ValueError("label and group must be two different columns, and neither may be dropped")
        table = table.loc[:, ~table.columns.isin({*dropped} - {*used})]
        twice = table.columns[table.columns.duplicated()]
        if len(twice):
            raise ValueError(f"has two columns named {twice[0]}; rename one, or list the name under drop to omit both")
        codes = entry.get("missing") or ()
        keys = _ids(table[used[2]], codes, "table") if entry.get("person") else pd.Series(range(len(table)))
        minority = _equals(table[group], entry["minority"], "minority")
        good = _equals(table[label], entry["positive"], "positive")
        features = [pd.DataFrame({group: minority})]
        features += [_coded(blank_codes(table[name], codes)) for name in table.columns if name not in {*used, *dropped}]
    if series is not None:
        features.append(_joined(series, table, keys, entry, where))
    with _named(where):
        coded = pd.concat(features, axis=1).rename(columns={name: f"{name}_" for name in COLUMNS})
        twice = coded.columns[coded.columns.duplicated()]
        if len(twice):
            raise ValueError(f"two features have the name {twice[0]}; rename a column")
        _warn_of_copies(coded, good)
        frame = as_population(keys, 1 - good if _is_reversed(entry) else good, minority, coded)
        from_table(frame)
    return frame


def _is_reversed(entry: Mapping[str, Any]) -> bool:
    return entry.get("relabel_toward") == "unfavourable"


def describe_wanted_label(entry: Mapping[str, Any]) -> str:
    """Return the label toward which members relabel, which is label 1 of `own_population`, in words."""
    return f"{entry['label']} {'is not' if _is_reversed(entry) else '='} {entry['positive']}"


def own_series(table: pd.DataFrame, entry: Mapping[str, Any], series: pd.DataFrame) -> tuple[pd.DataFrame, float]:
    """Return the series as `history` takes it, with row numbers of the table as ids, and the landmark in its unit.

    The arguments must have passed `own_population`.
    """
    table = _spelt_alike(table, [entry["person"]])
    keys = _ids(table[foreign.plain_name(entry["person"])], entry.get("missing") or (), "table")
    long, at = _read_series(series, table, keys, entry, str(entry.get("path", "the table")))
    return long.assign(id=pd.Index(keys).get_indexer(long["id"])), at


def _spelt_alike(table: pd.DataFrame, names: Iterable[str]) -> pd.DataFrame:
    """The table with the names of its columns as the configuration spells them, if it has them in other capitals.

    The features then have small letters, too, whichever program wrote the file.
    """
    names = [foreign.plain_name(name) for name in names]
    columns = [str(name) for name in table.columns]
    places = {name: foreign.places_of(name, columns) for name in names if name not in columns}
    asked = {found[0]: name for name, found in places.items() if len(found) == 1}
    if not asked:
        return table
    return table.set_axis(
        [asked.get(place, name if name in names else name.lower()) for place, name in enumerate(columns)], axis=1
    )


def _ids(column: pd.Series, codes: Iterable[object], source: str) -> pd.Series:
    return cells.ids(column, blank_codes(column, codes).isna() & column.notna(), source)


def _require(table: pd.DataFrame, name: str) -> None:
    if name not in table.columns:
        columns = [str(c) for c in table.columns]
        near = get_close_matches(name, columns, n=3) or columns[:20]
        raise ValueError(f"has no column {name}; the closest names are {near}")


def _equals(column: pd.Series, value: object, key: str) -> pd.Series:
    """1.0 where the column has the value, 0.0 elsewhere."""
    wanted = cells.texts(pd.Series([value], dtype="object", name=f"{key} of the configuration"))[0]
    if wanted in cells.MISSING:
        raise ValueError(
            f"{key} is {value!r}, which counts as missing; rename that value in both the configuration and the file"
        )
    # A "?" among numbers is no answer, and must not count as the other one.
    among_numbers = pd.notna(pd.to_numeric(wanted, errors="coerce"))
    found = cells.one_spelling(cells.present(column, placeholders=among_numbers), column.name)
    equal = found.map(cells.folded) == cells.folded(wanted)
    if not equal.any():
        quotes = (
            "; put the value in quotes, because YAML reads a bare yes or no as true or false"
            if isinstance(value, bool)
            else ""
        )
        raise ValueError(
            f"{key} is {value!r}, which does not occur in column {column.name}. The column holds "
            f"{cells.counted(found)}{quotes}"
        )
    if found.nunique() > 2:
        cells.warn(
            f"column {column.name} holds {found.nunique()} values; {key} is {wanted}, and all others are merged",
            f": {cells.counted(found)}",
        )
    return equal.astype("float64")


def _coded(column: pd.Series) -> pd.DataFrame:
    """One column of the table as columns of floats."""
    name = str(column.name)
    numbers, others = cells.numbers(column)
    if others.empty:
        _warn_of_one_value(numbers, name)
        warn_of_codes(numbers, f"column {name}")
        if len(numbers) > MAX_LEVELS and numbers.nunique() == len(numbers) == numbers.max() - numbers.min() + 1:
            cells.warn(f"column {name} looks like a row number; if it is an id, list it under person or drop")
        if cells.are_dates(numbers):
            cells.warn(f"column {name} is read as numbers, but all of them could be dates")
        return pd.DataFrame({name: numbers})
    cells.require_no_unit(others, name)
    cells.require_no_text(numbers, others, name)
    if kind := cells.kind_of_times(others):
        raise ValueError(
            f"column {name} holds {kind} ({others.iloc[0]} in row {others.index[0] + 1}); list it under drop, or "
            "convert them to numbers"
        )
    texts = cells.texts(column)
    texts = texts.where(~texts.isin(cells.MISSING))
    if texts.map(cells.folded, na_action="ignore").nunique() > MAX_LEVELS:
        # They may be names of people: none is repeated here.
        raise ValueError(
            f"column {name} has {texts.nunique()} different texts. If they are names, ids or notes, list it under "
            "drop; otherwise merge them into fewer categories"
        )
    texts = cells.one_spelling(texts, name)
    _warn_of_one_value(texts, name)
    return one_hot(texts, name)


def _warn_of_one_value(values: pd.Series, name: str) -> None:
    """Warns of a column that is filled or empty: an empty cell is unknown, and not "no"."""
    if values.nunique() == 1 and values.isna().any():
        cells.warn(f"column {name} has one value and empty cells; if an empty cell means no, write no there")


def _warn_of_copies(features: pd.DataFrame, label: pd.Series) -> None:
    """Warns of features that tell the label: above some value all rows have one label, and below it the other."""
    good, bad = features[label == 1], features[label == 0]
    tells = (good.min() > bad.max()) | (good.max() < bad.min())
    for name in features.columns[tells & (features.notna().mean() > 0.5)]:
        # The name of a feature can hold a value of its column.
        cells.warn(
            "a feature separates the labels perfectly (possible label leakage); if it is known only after the outcome, "
            "list its column under drop",
            f": {name}",
        )


# ---- the series ------------------------------------------------------------------------------------------------------


def _joined(
    series: pd.DataFrame, table: pd.DataFrame, keys: pd.Series, entry: Mapping[str, Any], where: str
) -> pd.DataFrame:
    """The features of the series, one row for each row of the table, whose ids are the keys."""
    long, at = _read_series(series, table, keys, entry, where)
    with _named(entry["series"].get("path", "the series")):
        features = history(long, at)
        if features.empty:
            raise ValueError(f"nothing was measured before the landmark {entry['series']['landmark']}")
    return no_values_counted(features.reindex(keys).reset_index(drop=True))


def _read_series(
    series: pd.DataFrame, table: pd.DataFrame, keys: pd.Series, entry: Mapping[str, Any], where: str
) -> tuple[pd.DataFrame, float]:
    """Return the rows of the series whose ids are among the keys, and the landmark."""
    described = entry["series"]
    with _named(where):
        if keys.duplicated().any():
            raise ValueError(
                f"the {entry['person']} in row {cells.row_of(keys.duplicated())} is a duplicate; with a series, each "
                "person must have exactly one row"
            )
    with _named(described.get("path", "the series")):
        names = {part: foreign.plain_name(described.get(part, part)) for part in ("id", "time", "test", "value")}
        series = _spelt_alike(series, names.values())
        for name in names.values():
            _require(series, name)
            if list(series.columns).count(name) > 1:
                raise ValueError(f"has two columns named {name}; rename one")
        codes = entry.get("missing") or ()
        long = pd.DataFrame({"id": _ids(series[names["id"]], codes, "series"), "test": _tests(series[names["test"]])})
        long["time"], at = read_times(series[names["time"]], described["landmark"])
        long["value"] = read_numbers(blank_codes(series[names["value"]], codes))
        for test, values in long.groupby("test")["value"]:
            warn_of_codes(values, f"series, test {foreign.shown(test, 40)}")
        ours = long["id"].isin(keys)
        if not ours.any():
            raise ValueError(f"no {names['id']} matches a {entry['person']} in {where}; check both columns")
        if not ours.all():
            cells.warn(f"series: {(~ours).sum()} rows are ignored because their ids are not in the table")
        if cells.are_padded(series[names["id"]]) != cells.are_padded(table[foreign.plain_name(entry["person"])]):
            cells.warn("ids have leading zeros (as in 007) in only one of the two files; they are compared as numbers")
        if (long["time"] < at).all():
            cells.warn(
                f"series: all times are before the landmark {described['landmark']}, so every value is used; check "
                "the landmark's unit (YAML reads an unquoted 24:00 as 1440)"
            )
    return long[ours], at


def _tests(column: pd.Series) -> pd.Series:
    """The names of the tests; "NA" can be sodium."""
    tests = cells.texts(column)
    if (tests == "").any():
        raise ValueError(f"column {column.name} is empty in row {cells.row_of(tests == '')}")
    if tests.nunique() > MAX_TESTS:
        raise ValueError(f"column {column.name} has {tests.nunique()} tests; at most {MAX_TESTS} are allowed")
    return cells.one_spelling(tests, column.name)
