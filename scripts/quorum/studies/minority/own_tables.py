"""A person's own table, by one entry of the configuration: a wide file of people, and a long series if any."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from difflib import get_close_matches
from typing import Any

import pandas as pd

from quorum.inputs.readers import cells, foreign
from quorum.inputs.readers.own_tables import named_errors
from quorum.inputs.readers.series_columns import read_numbers, read_times
from quorum.inputs.readers.understood import blank_codes, refuse_codes
from quorum.studies.minority.cohorts import as_population, one_hot
from quorum.studies.minority.landmarks import history, no_values_counted
from quorum.studies.minority.persons import COLUMNS, from_table

# More different texts in one column are names, ids or notes rather than categories.
MAX_LEVELS = 25
MAX_TESTS = 200


# ---- the population --------------------------------------------------------------------------------------------------


def own_population(table: pd.DataFrame, entry: Mapping[str, Any], series: pd.DataFrame | None = None) -> pd.DataFrame:
    """The people of the user's own table: a frame of table `population`, rows in the table's order.

    entry: label (column) and positive (its good value; all others are the bad one), group (column) and minority (its
    value; all others are the majority); and if wanted drop (columns), missing (no-value codes), measured (real
    numbers that look like such codes), person (column whose
    values tell persons apart), path (for messages), and series: landmark (a number, or a date), and the names of the
    columns id, time, test and value where they have other ones. With a series each row of the table is one person,
    `person` names the column that holds the ids of the series, and the features of `history` are joined to it; ids
    without a row are left out.

    What cells mean is said in `readers.cells`: spellings of one value (1, 1.0 and "1"; F and f) are equal.
    Features: group as 1 (minority) or 0, under its own name; every other column that is not dropped, numbers as they
    are, text with one column of 0 and 1 for each value ("COLUMN=value"; of two values the second alone). Missing cells
    stay NaN. Persons get running numbers in place of their ids. What could be meant otherwise is warned of in the log.

    Raises OwnTableError (ValueError): an absent column, a missing label, group or person, a value of `positive` or
    `minority` that does not occur (with those that do), text with more than 25 values, dates, an id twice or no id in
    common with the series, and what `cells` and `from_table` raise.
    """
    where = str(entry.get("path", "the table"))
    with named_errors(where, row_hint=table.attrs.get("row_hint", "")):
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
        minority = _equals(table[group], entry["minority"], "minority", codes)
        good = _equals(table[label], entry["positive"], "positive", codes)
        features = [pd.DataFrame({group: minority})]
        features += [_coded(blank_codes(table[name], codes)) for name in table.columns if name not in {*used, *dropped}]
    numbers = [(f"column {name}", column) for frame in features for name, column in frame.items()]
    if series is not None:
        long, at = _read_series(series, table, keys, entry, where)
        source = entry["series"].get("path", "the series")
        numbers += [(f"{source}, test {foreign.shown(test, 40)}", rows["value"]) for test, rows in long.groupby("test")]
        features.append(_joined(long, at, keys, entry))
    with named_errors(where):
        refuse_codes(numbers, entry.get("measured") or ())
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
        raise ValueError(f"has no column {name}; the closest names are {near}{table.attrs.get('hint', '')}")


def _equals(column: pd.Series, value: object, key: str, codes: Iterable[object] = ()) -> pd.Series:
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
    is_code = blank_codes(found, codes).isna() & ~equal
    # In a column of two values, such as -1 and 1, the code is one of the two classes.
    if is_code.any() and not (is_code | equal).all():
        row = cells.row_of(is_code)
        raise ValueError(
            f"column {column.name} holds {foreign.shown(found[row - 1])} in row {row} ({is_code.sum()} rows in all), "
            "which is listed under missing; each row needs a value there. Delete these rows, or remove the code from "
            "missing"
        )
    if is_code.any():
        cells.warn(f"column {column.name}: a code listed under missing is read as the second of its two values")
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
    times = cells.find_times(others)
    texts = cells.texts(column)
    texts = texts.where(~texts.isin(cells.MISSING))
    if texts.map(cells.folded, na_action="ignore").nunique() > MAX_LEVELS:
        if len(times):
            raise ValueError(
                f"column {name} holds dates or times ({foreign.shown(times.iloc[0])} in row {times.index[0] + 1}); "
                "list it under drop, or convert them to numbers"
            )
        # They may be names of people: none is repeated here.
        raise ValueError(
            f"column {name} has {texts.nunique()} different texts. If they are names, ids or notes, list it under "
            "drop; otherwise merge them into fewer categories"
        )
    if len(times):
        cells.warn(
            f"column {name} seems to hold dates or durations, and each value is read as a category; list it under "
            "drop, or convert them to numbers",
            f" ({times.iloc[0]} in row {times.index[0] + 1})",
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


def _joined(long: pd.DataFrame, at: float, keys: pd.Series, entry: Mapping[str, Any]) -> pd.DataFrame:
    """The features of the series, one row for each row of the table, whose ids are the keys."""
    with named_errors(entry["series"].get("path", "the series")):
        features = history(long, at)
        if features.empty:
            raise ValueError(f"nothing was measured before the landmark {entry['series']['landmark']}")
    return no_values_counted(features.reindex(keys).reset_index(drop=True))


def _read_series(
    series: pd.DataFrame, table: pd.DataFrame, keys: pd.Series, entry: Mapping[str, Any], where: str
) -> tuple[pd.DataFrame, float]:
    """Return the rows of the series whose ids are among the keys, and the landmark."""
    described = entry["series"]
    with named_errors(where, row_hint=table.attrs.get("row_hint", "")):
        if keys.duplicated().any():
            raise ValueError(
                f"the {entry['person']} in row {cells.row_of(keys.duplicated())} is a duplicate; with a series, each "
                "person must have exactly one row"
            )
    with named_errors(described.get("path", "the series"), row_hint=series.attrs.get("row_hint", "")):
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
