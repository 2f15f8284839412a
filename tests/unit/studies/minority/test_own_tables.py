"""A person's own table: what becomes of every kind of column, and an error that names file, column and row."""

from __future__ import annotations

import datetime as dt
import logging
import unicodedata

import numpy as np
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from quorum.inputs.readers.own_tables import OwnTableError, read_own
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.storage.log import logbook
from quorum.studies.minority.landmarks import STATISTICS
from quorum.studies.minority.own_tables import own_population
from quorum.studies.minority.persons import from_table

CSV = """\
patient,recovered,sex,age,ward,smoker,note
Ann,yes,f,61,north,true,x1
Bob,no,m,,south,false,x2
Cleo,no,f,58.5, east ,,x3
Dan,yes,m,70,north,true,x4
"""
CUT_SHORT = ("1.23E+12", "1.23E+14", "1.23E14", "1,23E+14", "1E+14", "1E14")
ENTRY = {
    "path": "cohort.csv",
    "label": "recovered",
    "positive": "yes",
    "group": "sex",
    "minority": "f",
    "drop": ["note"],
    "person": "patient",
}


@pytest.fixture
def table(tmp_path) -> pd.DataFrame:
    path = tmp_path / "cohort.csv"
    path.write_text(CSV)
    return read_own(path)


def test_every_kind_of_column(table):
    nan = np.nan
    expected = pd.DataFrame(
        {
            "person": ["p1", "p2", "p3", "p4"],
            "label": [1, 0, 0, 1],
            "group": [1, 0, 1, 0],
            "sex": [1.0, 0, 1, 0],
            "age": [61, nan, 58.5, 70],
            "ward=east": [0.0, 0, 1, 0],
            "ward=north": [1.0, 0, 0, 1],
            "ward=south": [0.0, 1, 0, 0],
            "smoker=true": [1, 0, nan, 1],
        }
    )
    found = own_population(table, ENTRY)
    pd.testing.assert_frame_equal(found, expected, check_dtype=False)
    tables.validate(found, SCHEMAS["population"])
    assert not found.isin(["Ann", "Bob", "Cleo", "Dan"]).any().any()


def test_a_parquet_file_gives_the_same_as_the_csv(table, tmp_path):
    typed = table.assign(
        age=pd.to_numeric(table["age"]),
        smoker=table["smoker"].map({"true": True, "false": False}),
        ward=table["ward"].str.strip().astype("category"),
        recovered=table["recovered"] == "yes",
    )
    typed.to_parquet(tmp_path / "cohort.parquet")
    found = own_population(read_own(tmp_path / "cohort.parquet"), ENTRY | {"positive": True})
    pd.testing.assert_frame_equal(found, own_population(table, ENTRY))


@pytest.mark.slow
def test_names_of_columns_are_equal_in_every_unicode_form(tmp_path, table):
    decomposed, composed = (unicodedata.normalize(form, "größe") for form in ("NFD", "NFC"))
    for there, typed in ((decomposed, composed), (composed, decomposed)):
        renamed = table.rename(columns={"sex": there})
        renamed.to_csv(tmp_path / "c.csv", index=False)
        renamed.to_parquet(tmp_path / "c.parquet")
        for name in ("c.csv", "c.parquet"):
            assert own_population(read_own(tmp_path / name), ENTRY | {"group": typed})["group"].sum() == 2


def test_an_index_of_pandas_is_a_column_if_it_has_a_name(table, tmp_path):
    expected = own_population(table, ENTRY)
    table.set_index("patient").to_parquet(tmp_path / "named.parquet")
    pd.testing.assert_frame_equal(own_population(read_own(tmp_path / "named.parquet"), ENTRY), expected)
    table.set_index(pd.Index([3, 5, 7, 8])).to_parquet(tmp_path / "unnamed.parquet")
    pd.testing.assert_frame_equal(own_population(read_own(tmp_path / "unnamed.parquet"), ENTRY), expected)


@pytest.mark.parametrize("metadata", [b"[]", b"{}", b'{"index_columns": ["x"], "columns": [], "column_indexes": []}'])
def test_a_parquet_file_with_odd_metadata_is_refused(tmp_path, metadata):
    odd = pa.table({"a": ["x"]}).replace_schema_metadata({b"pandas": metadata})
    pq.write_table(odd, tmp_path / "odd.parquet")
    with pytest.raises(OwnTableError, match=r"odd\.parquet"):
        read_own(tmp_path / "odd.parquet")


@pytest.mark.parametrize("seconds", [253402300799, 10**12])
def test_a_date_that_its_time_zone_puts_beyond_9999_is_refused(tmp_path, seconds):
    times = pa.array([seconds * 1000], pa.int64()).cast(pa.timestamp("ms", "Europe/Berlin"))
    pq.write_table(pa.table({"a": times}), tmp_path / "late.parquet")
    with pytest.raises(OwnTableError, match=r"late\.parquet"):
        read_own(tmp_path / "late.parquet")


def test_blank_lines_count_for_nothing(table, tmp_path):
    (tmp_path / "blank.csv").write_text("\n  \n" + CSV.replace("\nCleo", "\n\n,,,,,,\nCleo") + "\n\n")
    pd.testing.assert_frame_equal(read_own(tmp_path / "blank.csv"), table)


@pytest.mark.slow
def test_placeholders_among_numbers_are_missing_and_counted(table, caplog):
    for placeholder in ("?", ".", "-", "None", "#N/A", "n/a", "NULL", "not known"):
        caplog.clear()
        found = own_population(table.assign(age=["61", placeholder, placeholder, "70"]), ENTRY)
        np.testing.assert_array_equal(found["age"], [61, np.nan, np.nan, 70])
        assert f"column age: 2 of 4 cells are read as missing: {placeholder} (2)" in caplog.messages


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cells", "column", "read"),
    [
        ({"ward": ["none", "some", "much", "none"]}, "ward=none", [1, 0, 0, 1]),
        ({"ward": ["INF", "SUR", "INF", "MED"]}, "ward=INF", [1, 0, 1, 0]),
        ({"age": ["\uff11\uff12", "\u0661\u0662", "12", "13"]}, "age", [12, 12, 12, 13]),
        ({"age": ["1.105", "1400.5", "0.125", "12.25"]}, "age", [1.105, 1400.5, 0.125, 12.25]),
        ({"patient": ["1E14", "2B07", "x", "y"]}, "person", ["p1", "p2", "p3", "p4"]),
        ({"patient": [str(2**53 + k) for k in (1, 0, 2, 3)]}, "person", ["p1", "p2", "p3", "p4"]),
        ({"patient": ["Ann", "Bob", "Ann", "Dan"]}, "person", ["p1", "p2", "p1", "p3"]),
    ],
)
def test_what_only_looks_like_a_fault_is_read_as_it_is(table, cells, column, read):
    assert own_population(table.assign(**cells), ENTRY)[column].tolist() == read


def test_other_spellings_are_one_value_and_counted(table, caplog):
    spelled = table.assign(
        recovered=["yes", "no", "No.", "YES "], sex=["F", "m", "f", " M"], ward=["ICU-A", "b", "icu a", "c"]
    )
    found = own_population(spelled, ENTRY)
    assert found["label"].tolist() == [1, 0, 0, 1] and found["group"].tolist() == [1, 0, 1, 0]
    assert found["ward=ICU-A"].tolist() == [1, 0, 1, 0]
    for column, counts in {
        "recovered": "No. (1) = no (1); YES (1) = yes (1)",
        "sex": "F (1) = f (1); M (1) = m (1)",
        "ward": "ICU-A (1) = icu a (1)",
    }.items():
        assert [text for text in caplog.messages if f"column {column}" in text and text.endswith(f": {counts}")]


def test_a_third_value_of_label_or_group_is_told(table, caplog):
    own_population(table.assign(recovered=["yes", "no", "no\x1b[31m", "yes"]), ENTRY)
    counts = r"yes (2), no (1), no\u001b[31m (1)"
    assert f"column recovered holds 3 values; positive is yes, and all others are merged: {counts}" in caplog.messages


@pytest.mark.parametrize("copy", [["a", "b", "b", "a"], [1, 2, 2, 1], [9.5, 3, 2.5, None]])
def test_a_feature_that_tells_the_label_is_warned_of(table, caplog, copy):
    own_population(table.assign(age="1", outcome=copy), ENTRY)
    assert [text for text in caplog.messages if ": outcome" in text and "separates the labels" in text]


def test_what_is_published_of_warnings_holds_no_cell(table, capsys):
    note = "HIV, tell Anna"
    odd = table.assign(
        recovered=["yes", note, note.upper(), "yes"],
        age=["1", "0", "0", note],
        ward=[note, "x", "x", note],
        smoker=["740", "1.987", "980", "980"],
        same=note,
        day=["20241231", "20250101", "", "20240229"],
    )
    with logbook.warnings_of("mine") as published:
        own_population(odd, ENTRY)
    told = capsys.readouterr().err
    assert told.count(note) >= 3 and "1.987" in told
    assert all(f"column {name}" in " ".join(published) for name in ("recovered", "age", "smoker", "day"))
    assert not [text for text in published if "anna" in text.lower() or "1.987" in text or "2025" in text]


def test_what_may_be_meant_otherwise_is_told(caplog):
    random = np.random.default_rng(1)
    wide = pd.DataFrame({"y": [0, 1] * 30, "g": ["a"] * 30 + ["b"] * 30, "x": random.normal(size=60)})
    entry = {"label": "y", "positive": 1, "group": "g", "minority": "a"}
    own_population(wide, entry)
    assert caplog.messages == []
    own_population(wide.assign(row=range(60), income=["740", "1.020", "980"] * 20, stage=["1", "2", "3+"] * 20), entry)
    assert [text.split(";")[0] for text in caplog.messages] == [
        "column row looks like a row number",
        "column income: the point is read as a decimal point (first in row 2)",
        "column stage holds numbers, but text in row 3, so each value is read as a category ('3+')",
    ]


def test_days_written_as_numbers_are_warned_of(table, caplog):
    own_population(table.assign(age=["20241231", "20250101", "", "20240229"]), ENTRY)
    own_population(table.assign(age=["20241231", "20250101", "", "20230229"]), ENTRY)
    assert sum("column age" in text and "dates" in text for text in caplog.messages) == 1


def test_a_column_that_is_filled_or_empty_is_warned_of(table, caplog):
    for ill in (["x", "", "x", None], ["1", "", "1", ""], [1, None, None, 1]):
        caplog.clear()
        own_population(table.assign(ill=ill), ENTRY)
        assert [text for text in caplog.messages if "write no there" in text]


def test_without_ids_each_row_is_a_person(table):
    entry = {key: value for key, value in ENTRY.items() if key != "person"} | {"drop": ["note", "patient"]}
    assert own_population(table, entry)["person"].tolist() == ["p1", "p2", "p3", "p4"]


def test_ids_may_be_dropped_as_well(table):
    found = own_population(table, ENTRY | {"drop": ["note", "patient"]})
    pd.testing.assert_frame_equal(found, own_population(table, ENTRY))


@pytest.mark.slow
@pytest.mark.parametrize("positive", [1, 1.0, "1", "01", np.int64(1)])
@pytest.mark.parametrize("codes", [[1, 2, 2, 1], ["1", "2", "2", "1"], [1.0, 2.0, 2.0, 1.0], ["1.0", "2", " 2 ", "01"]])
def test_numbers_are_compared_as_numbers(table, positive, codes):
    found = own_population(table.assign(recovered=codes), ENTRY | {"positive": positive})
    assert found["label"].tolist() == [1, 0, 0, 1]


def test_columns_with_the_names_of_the_schema_are_features_under_another(table):
    renamed = table.rename(columns={"sex": "group", "age": "label", "ward": "person"})
    found = own_population(renamed, ENTRY | {"group": "group"})
    assert list(found.columns[:5]) == ["person", "label", "group", "group_", "label_"]
    tables.validate(found, SCHEMAS["population"])


def change(**columns):
    return lambda table: table.assign(**columns)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change_table", "change_entry", "message"),
    [
        (change(), {"label": "recoverd"}, r"cohort.csv: has no column recoverd; the closest names are \['recovered'\]"),
        (change(), {"group": "gender"}, r"has no column gender; the closest names are \['patient', 'recovered', 'sex'"),
        (change(), {"drop": ["nota"]}, "has no column nota"),
        (change(), {"person": "id"}, "has no column id"),
        (
            change(),
            {"positive": "good"},
            r"positive is 'good', which does not occur in column recovered. The column holds no \(2\), yes",
        ),
        (change(), {"positive": True}, "YAML reads a bare yes"),
        (
            change(),
            {"minority": 2},
            r"minority is 2, which does not occur in column sex. The column holds f \(2\), m \(2\)$",
        ),
        (change(), {"group": "recovered"}, "must be two different columns"),
        (change(), {"drop": ["sex"]}, "neither may be dropped"),
        (change(recovered=["yes", "no", "", "no"]), {}, "cohort.csv: column recovered is empty in row 3"),
        (change(sex=["f", "m", None, "m"]), {}, "cohort.csv: column sex is empty in row 3"),
        (change(patient=["a", "NA", "c", "d"]), {}, "column patient holds NA in row 2, which counts as missing"),
        (change(patient=["a", "b", "?", "?"]), {}, r"column patient holds \? in row 3, which counts as missing"),
        (change(patient=["7", "8", "007", "9"]), {}, "the ids in row 3 and row 1 are the same number"),
        *((change(patient=["7", short, "9", "9"]), {}, "column patient .*truncated .* row 2") for short in CUT_SHORT),
        (change(recovered=["1", "0", "?", "1"]), {"positive": 1}, "column recovered .* row 3"),
        (change(age=["44.970", "44970", "900", "1020"]), {}, "column age holds 44.970 in row 1"),
        (change(age=["2.030", "4290", "950.5", "3"]), {}, "column age holds 2.030 in row 1"),
        (change(), {"minority": "NA"}, "minority is 'NA', which counts as missing"),
        (change(ward=["a\nb", "c", "d", "e"]), {}, "column ward spans several lines in row 1"),
        (change(age=["1", "2", "inf", "3"]), {}, "column age is infinite in row 3"),
        (change(age=["1", "2", "3", "-1e300"]), {}, r"column age holds -1e\+300 in row 4"),
        (change(age=["1", "61,5", "?", "1,200"]), {}, "numbers with a decimal comma: '61,5' in row 2"),
        (change(age=["740", "1,200", "", "980"]), {}, "numbers with thousands separators: '1,200' in row 2"),
        (change(age=["1 200", "1.234.567", "", "2"]), {}, "with thousands separators: '1 200' in row 1"),
        (change(age=["40%", "41 %", "", "2"]), {}, "with a percent or currency sign: '40%' in row 1"),
        (change(age=["", "31.12.2024", "1.1.2025", ""]), {}, r"column age holds dates \(31.12.2024 in row 2\)"),
        (change(age=["2024-12-31 10:00", "", "", ""]), {}, "column age holds dates"),
        (change(age=["03.2021", "11.2020", "", "01.2019"]), {}, r"column age holds dates \(03.2021 in row 1\)"),
        (change(age=[dt.time(1, 7), None, None, None]), {}, "column age holds clock times"),
        (change(age=pd.to_datetime(["2024-01-01"] * 4)), {}, "column age holds dates"),
        (change(recovered=["yes", "no", "yes", "no"]), {}, r"every row of the majority \(group 0\) has label 0"),
        (lambda t: t.assign(**{"ward=east": "1"}), {}, "two features have the name ward=east"),
    ],
)
def test_errors_name_file_column_and_row(table, change_table, change_entry, message):
    with pytest.raises(OwnTableError, match=message):
        own_population(change_table(table), ENTRY | change_entry)


def test_many_values_are_counted_and_not_told():
    wide = pd.DataFrame(
        {"y": [0, 1] * 30, "g": ["a"] * 30 + ["b"] * 30, "who": [f"Name{n} Surname" for n in range(60)]}
    )
    entry = {"label": "y", "positive": 1, "group": "g", "minority": "a"}
    with pytest.raises(OwnTableError, match=r"column who has 60 different texts.*list it under drop") as caught:
        own_population(wide, entry)
    assert "Surname" not in str(caught.value)
    assert own_population(wide, entry | {"drop": ["who"]}).shape == (60, 4)
    with pytest.raises(OwnTableError, match="and 50 more"):
        own_population(wide.drop(columns="who").assign(g=range(60)), entry | {"minority": 99})
    nearly = wide.assign(who=[*map(str, range(59)), "<5"])
    with pytest.raises(OwnTableError, match="column who holds numbers, but row 60 holds '<5'"):
        own_population(nearly, entry)


# ---- files -----------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"", "own.csv: is empty"),
        (b" \n\n", "own.csv: is empty"),
        (b"a,b\n", "own.csv: has no rows"),
        (b"a,b\n1,2\n3,\xe9\n", "own.csv: line 3: byte 0xe9 is not UTF-8"),
        (b"a,b\n1,2\n3,4,5\n", "own.csv: line 3: has 3 fields where the header has 2; put double quotes"),
        (b"a,b\n1,2\n3\n", "own.csv: line 3: has 1 fields where the header has 2"),
        (b"a;b\n1;2\n3;4;\n", "line 3: the row ends in a semicolon, but the header does not"),
        (b"\xff\xfea\0,\0b", "own.csv: line 1: byte 0x62 is not UTF-16"),
        (b"a,b\n1,2\nb,a\n4,3\n", "row 3 of the file is a header with the columns in another order"),
        (b'"a,b\n1,2\n', "own.csv: line 1: opens a quotation mark that is not closed"),
        (b",b\nx,2\n", "column on the left has no name"),
        (b"a,,b\n1,2,3\n", 'column after "a" has no name'),
        (b"Export,,\na,b,c\n1,2\n", "line 3: has 2 fields .* Row 2"),
    ],
)
def test_a_bad_csv_is_named(tmp_path, content, message):
    path = tmp_path / "own.csv"
    path.write_bytes(content)
    with pytest.raises(OwnTableError, match=message) as caught:
        read_own(path)
    assert str(path) in str(caught.value)


def test_a_csv_as_spreadsheets_write_it(tmp_path):
    path = tmp_path / "own.CSV"
    path.write_bytes('\ufeffname, x\r\n"Müller, A\r\nB",1\r\n"say ""x""",\r\n'.encode())
    found = read_own(path)
    assert found.to_dict("list") == {"name": ["Müller, A\r\nB", 'say "x"'], "x": ["1", ""]}


@pytest.mark.slow
@pytest.mark.parametrize("ending", ["\n", "\r\n"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"])
@pytest.mark.parametrize(
    "lines",
    [
        ["town,x,y", '"Łódź, PL",1,2', "a;b|c,,3"],
        ["town;x;y", "Łódź, PL;1;2", '"a;b|c";;3'],
        ['"town";"x";"y"', '"Łódź, PL";"1";"2"', '"a;b|c";"";"3"'],
        ["town\tx\ty", "Łódź, PL\t1\t2", "a;b|c\t\t3"],
        ["town|x|y", "Łódź, PL|1|2", '"a;b|c"||3'],
        ["sep=;", "town;x;y", "Łódź, PL;1;2", '"a;b|c";;3'],
        ["", ";;", "town;x;y;;", "Łódź, PL;1;2;;", '"a;b|c";;3;;'],
    ],
)
def test_what_spreadsheets_make_of_one_table(tmp_path, lines, encoding, ending):
    path = tmp_path / "own.csv"
    path.write_bytes(ending.join([*lines, ""]).encode(encoding))
    assert read_own(path).to_dict("list") == {"town": ["Łódź, PL", "a;b|c"], "x": ["1", ""], "y": ["2", "3"]}


def test_other_files(tmp_path):
    with pytest.raises(OwnTableError, match=r"own\.ods: is a kind of spreadsheet.*save it as .xlsx"):
        read_own(tmp_path / "own.ods")
    with pytest.raises(OwnTableError, match=r"own.csv: cannot be read \(No such file"):
        read_own(tmp_path / "own.csv")
    (tmp_path / "own.parquet").write_bytes(b"PAR1 no more")
    with pytest.raises(OwnTableError, match=r"own\.parquet: not a readable Parquet file"):
        read_own(tmp_path / "own.parquet")
    pd.DataFrame({"a": []}).to_parquet(tmp_path / "empty.parquet")
    with pytest.raises(OwnTableError, match="has no rows"):
        read_own(tmp_path / "empty.parquet")


def saved(tmp_path, *lines: str, name: str = "own.csv") -> pd.DataFrame:
    (tmp_path / name).write_text("\n".join([*lines, ""]), encoding="utf-8")
    return read_own(tmp_path / name)


@pytest.mark.parametrize(
    "above",
    [["Ward 3, spring"], ["# exported 2024-03-01", "# by hand"], ["Ward 3,,,,,,", ",,,,,,"], ["From:,Anna,,,,,"]],
)
def test_what_stands_above_the_header_is_no_part_of_the_table(tmp_path, table, above):
    pd.testing.assert_frame_equal(saved(tmp_path, *above, *CSV.splitlines()), table)


def test_an_index_without_name_is_left_out(tmp_path, table, caplog):
    header, *rows = CSV.splitlines()
    for first, numbers in (("", "0123"), ('""', "1234"), ("Unnamed: 0", "0123")):
        lines = [f"{first},{header}", *(f"{n},{row}" for n, row in zip(numbers, rows, strict=True))]
        pd.testing.assert_frame_equal(saved(tmp_path, *lines), table)
    assert not caplog.messages
    saved(tmp_path, f",{header}", *(f"{n},{row}" for n, row in zip("9274", rows, strict=True)))
    assert "column 1" in caplog.text


def test_cells_that_excel_leaves_out_are_empty_and_lost_ones_are_not_guessed(tmp_path):
    whole, short = ["1,f,"] * 16, ["2,m"] * 16
    assert saved(tmp_path, "id,sex,note", *whole, *short)["note"].tolist() == [""] * 32
    with pytest.raises(OwnTableError, match="line 18"):
        saved(tmp_path, "id,sex,note", *whole, "2,m", *whole)


def test_a_header_in_capitals_gives_the_same_features(table):
    found = own_population(table.rename(columns=str.upper), ENTRY)
    pd.testing.assert_frame_equal(found, own_population(table, ENTRY))
    as_written = own_population(table.rename(columns={"age": "Age"}), ENTRY)
    assert "Age" in as_written.columns


def test_two_columns_of_a_name_are_refused_until_they_are_dropped(tmp_path, table):
    twice = saved(tmp_path, *(f"{line},{k}" for line, k in zip(CSV.splitlines(), ["age", *"1234"], strict=True)))
    with pytest.raises(OwnTableError, match="two columns named age"):
        own_population(twice, ENTRY)
    found = own_population(twice, ENTRY | {"drop": ["note", "age"]})
    pd.testing.assert_frame_equal(found, own_population(table, ENTRY | {"drop": ["note", "age"]}))


def test_decimal_commas_between_semicolons_are_decimals(tmp_path):
    found = saved(tmp_path, "kg;income;day;code", "61,5;2.030;3.4.2024;1,5 or 2", "1.070,25;950;4.4.2024;x")
    assert found.to_dict("list") == {
        "kg": ["61.5", "1070.25"],
        "income": ["2030", "950"],
        "day": ["3.4.2024", "4.4.2024"],
        "code": ["1,5 or 2", "x"],
    }
    # Decimals of both kinds in one file: a point before three digits can be either.
    assert saved(tmp_path, "a;b;c", "1,5;2.030;0.5", "2;3;1")["b"].tolist() == ["2.030", "3"]


@pytest.mark.parametrize("unit", ["kg", " kg", " mmHg", " mg/dl", "\u00b0C", " h"])
def test_numbers_with_a_unit_are_called_so(unit):
    wide = pd.DataFrame({"y": [0, 1] * 30, "g": ["a"] * 30 + ["b"] * 30, "x": [f"{n}.5{unit}" for n in range(60)]})
    with pytest.raises(OwnTableError, match=r"column x holds numbers with a unit.* row 1"):
        own_population(wide, {"label": "y", "positive": 1, "group": "g", "minority": "a"})


# ---- series ----------------------------------------------------------------------------------------------------------

LONG = pd.DataFrame(
    {
        "pid": ["Ann", "Ann", "Ann", "Bob", "Dan", "Eve"],
        "hour": ["1", "3", "24", "0.5", "30", "1"],
        "lab": ["k", "k", "k", "k", "NA", "k"],
        "result": ["4", "5", "99", "", "140", "3"],
    }
)
WITH_SERIES = ENTRY | {
    "series": {"path": "labs.csv", "id": "pid", "time": "hour", "test": "lab", "value": "result", "landmark": 24},
    "measured": [99],
}


def test_a_series_is_summarised_before_the_landmark(table, caplog):
    with caplog.at_level(logging.WARNING):
        found = own_population(table, WITH_SERIES, LONG)
    nan = np.nan
    pd.testing.assert_frame_equal(found.iloc[:, :9], own_population(table, ENTRY))
    assert list(found.columns[9:]) == [f"k_{name}" for name in STATISTICS]
    np.testing.assert_array_equal(found["k_last"], [5, nan, nan, nan])
    np.testing.assert_array_equal(found["k_slope"], [0.5, nan, nan, nan])
    np.testing.assert_array_equal(found["k_count"], [2, 0, 0, 0])
    assert "1 rows are ignored because their ids are not in the table" in caplog.text
    assert "Eve" not in caplog.text


@pytest.mark.slow
@pytest.mark.parametrize("landmark", ["2024-01-02", dt.date(2024, 1, 2), dt.datetime(2024, 1, 2)])
def test_dates_are_days(table, landmark):
    entry = WITH_SERIES | {"series": WITH_SERIES["series"] | {"landmark": landmark}}
    times = ["2024-01-01 00:00", "2024-01-01T12:00:00Z", "2024-01-02", "2023-12-31", "2024-01-05", "2024-01-01"]
    found = own_population(table, entry, LONG.assign(hour=times))
    np.testing.assert_allclose(found["k_slope"], [2, np.nan, np.nan, np.nan])
    assert found["k_count"].tolist() == [2, 0, 0, 0]


@pytest.mark.slow
def test_a_landmark_has_a_zone_where_the_times_have_one(table):
    times = pd.to_datetime(["2024-01-01 23:00", "2024-01-02 01:30", *["2024-01-05 00:00"] * 4])
    times = times.tz_localize("Europe/Berlin")
    for hour in (times, times.astype("str"), times.astype("str").str.removesuffix(":00")):
        entry = WITH_SERIES | {"series": WITH_SERIES["series"] | {"landmark": "2024-01-02 01:00+01:00"}}
        assert own_population(table, entry, LONG.assign(hour=hour))["k_count"].tolist() == [1, 0, 0, 0]
        entry["series"]["landmark"] = "2024-01-02 01:00"
        with pytest.raises(OwnTableError, match="add the time zone to the landmark"):
            own_population(table, entry, LONG.assign(hour=hour))


@pytest.mark.parametrize("landmark", ["2024-01-02T00:00+05:00", "2024-01-02"])
def test_times_of_which_some_have_a_zone_are_refused(table, landmark):
    times = ["2024-01-01 21:00", "2024-01-01 21:00+05:00", *["2024-01-05 00:00+05:00"] * 4]
    with pytest.raises(OwnTableError, match=r"column hour .* zone"):
        own_population(table, WITH_SERIES | in_series(landmark=landmark), LONG.assign(hour=times))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("time", "landmark"),
    [("2024-01-02", "2024-01-02 13:45"), ("2024-01", "2024-01-02"), ("2024-01-02 13:45", "2024-01-02 13:45:30")],
)
def test_a_time_that_may_lie_on_either_side_of_the_landmark_is_refused(table, time, landmark):
    times = ["2023-12-01", "2023-12-01", time, *["2024-02-05"] * 3]
    with pytest.raises(OwnTableError, match=f"column hour holds {time} in row 3"):
        own_population(table, WITH_SERIES | in_series(landmark=landmark), LONG.assign(hour=times))
    times[2] = "2023-11-30"
    assert own_population(table, WITH_SERIES | in_series(landmark=landmark), LONG.assign(hour=times))["k_count"][0] == 3


@pytest.mark.slow
def test_a_landmark_after_which_nothing_lies_is_warned_of(table, caplog):
    own_population(table, WITH_SERIES, LONG)
    assert "1440" not in caplog.text
    own_population(table, WITH_SERIES | in_series(landmark=1440), LONG)
    assert "landmark 1440" in caplog.text


def test_sodium_is_no_missing_test(table):
    found = own_population(table, WITH_SERIES, LONG.assign(lab="Na"))
    assert found["Na_count"].tolist() == [2, 0, 0, 0]


@pytest.mark.slow
def test_ids_meet_whatever_their_type(table, caplog):
    wide = table.assign(patient=[1, 2, 3, 4])
    for pid in (["1", "1", "1", "2", "4", "9"], ["1.0", "1.0", "1.0", "2.0", "4.0", "9.0"], [1, 1, 1, 2, 4, 9]):
        assert own_population(wide, WITH_SERIES, LONG.assign(pid=pid))["k_count"].tolist() == [2, 0, 0, 0]
    assert not [text for text in caplog.messages if "zeros" in text]
    own_population(wide, WITH_SERIES, LONG.assign(pid=["01", "01", "01", "02", "04", "09"]))
    assert "ids have leading zeros (as in 007) in only one of the two files" in caplog.text


def in_series(**keys):
    return {"series": WITH_SERIES["series"] | keys}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change_table", "change_series", "change_entry", "message"),
    [
        (change(patient=["a", "b", "a", "c"]), change(), {}, "cohort.csv: the patient in row 3 is a duplicate"),
        (
            change(),
            change(),
            in_series(time="hours"),
            r"labs.csv: has no column hours; the closest names are \['hour'\]",
        ),
        (change(), change(pid="Zoe"), {}, "labs.csv: no pid matches a patient in cohort.csv"),
        (
            change(),
            change(hour=["1", "2", "", "4", "5", "6"]),
            {},
            "labs.csv: column hour holds nothing in row 3; expected a number",
        ),
        (change(), change(hour=["1", "x", "3", "4", "5", "6"]), {}, "labs.csv: column hour has 'x' in row 2"),
        (change(), change(), in_series(landmark="2024-01-02"), "labs.csv: column hour holds numbers, but .* is a date"),
        (change(), change(hour="1.12.2024"), in_series(landmark="2025-01-01"), "1.12.2024 in row 1; expected a date"),
        (change(), change(hour="01:07"), {}, "column hour has '01:07' in row 1, .* must be numbers in the same unit"),
        (change(), change(hour="2150-03-01 01:07:00"), {}, "column hour has '2150.* hours since admission"),
        (change(), change(), in_series(landmark="02.03.2150"), "landmark '02.03.2150' is neither a number nor a date"),
        (change(), change(), in_series(landmark="today"), "landmark 'today' is neither a number nor a date"),
        (change(), change(), in_series(landmark="soon"), "landmark 'soon' is neither a number nor a date"),
        (change(), change(), in_series(landmark=0), "nothing was measured before the landmark 0"),
        (change(), change(result=["4", "<5", "1", "1", "1", "1"]), {}, "labs.csv: column result has '<5' in row 2"),
        (change(), change(result=["4", "inf", "1", "1", "1", "1"]), {}, "labs.csv: column result is infinite in row 2"),
        (change(), change(lab=["k", " ", "k", "k", "k", "k"]), {}, "labs.csv: column lab is empty in row 2"),
        (change(), lambda long: long.iloc[[0] * 201].assign(lab=range(201)), {}, "lab has 201 tests; at most 200"),
        (change(k_last=[1, 2, 3, 4]), change(), {}, "two features have the name k_last"),
    ],
)
def test_errors_of_a_series(table, change_table, change_series, change_entry, message):
    with pytest.raises(OwnTableError, match=message):
        own_population(change_table(table), WITH_SERIES | change_entry, change_series(LONG))


def test_a_generated_cohort_is_ready_for_the_study(tmp_path):
    """As a user would have it: a CSV of patients, and a Parquet of thousands of measurements."""
    random = np.random.default_rng(4)
    wide = pd.DataFrame({"id": range(200), "died": random.integers(0, 2, 200), "sex": random.choice(["f", "m"], 200)})
    long = pd.DataFrame({"id": random.integers(0, 200, 5000), "time": random.uniform(0, 72, 5000)})
    long["test"], long["value"] = random.choice(["map", "spo2"], 5000), random.normal(80, 9, 5000)
    wide.to_csv(tmp_path / "wide.csv", index=False)
    long.to_parquet(tmp_path / "long.parquet")
    entry = {
        "label": "died",
        "positive": 0,
        "group": "sex",
        "minority": "f",
        "person": "id",
        "series": {"landmark": 48},
    }
    found = own_population(read_own(tmp_path / "wide.csv"), entry, read_own(tmp_path / "long.parquet"))
    assert from_table(found).features.shape == (200, 13)
    counts = long[long["time"] < 48].groupby("id").size().reindex(range(200), fill_value=0)
    assert (found["map_count"] + found["spo2_count"]).tolist() == counts.tolist()
