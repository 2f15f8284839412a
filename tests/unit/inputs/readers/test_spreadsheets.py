"""Workbooks, dialects, codes for missing values and limits, in every reader of users' files."""

import csv
import datetime as dt
import gzip
import io
import json
import logging
import random
import tracemalloc
import zipfile
from pathlib import Path

import openpyxl
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from quorum.campaign import submissions
from quorum.inputs.readers import foreign, limits, understood
from quorum.inputs.readers.markup import has_markup
from quorum.inputs.readers.own_tables import OwnTableError, read_own
from quorum.inputs.readers.submitted_files import SubmissionError, read_submission
from quorum.inputs.readers.user_file import UserFile
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.studies.minority import own_tables
from quorum.world.population import ResourceError


def write_workbook(path, rows, title=True):
    book = openpyxl.Workbook()
    for row in [["Export of 1 May"], []] * title + rows:
        book.active.append(row)
    book.create_sheet("notes").append(["text", "not read"])
    book.save(path)
    return path


def write_csv(path, rows, encoding="utf-8", **dialect):
    with path.open("w", encoding=encoding, newline="") as file:
        csv.writer(file, **dialect).writerows(rows)
    return path


def both_forms(tmp_path, rows):
    return write_workbook(tmp_path / "a.xlsx", rows), write_csv(tmp_path / "a.csv", rows)


PEOPLE = [["id", "seen", "sex", "height", "dose", "home"]] + [
    [f"P{n}", dt.date(2024, 5, 1 + n % 28), "fm"[n % 2], 150.5 + n, str(n % 7), ["yes", "no"][n % 3 > 0]]
    for n in range(40)
]
ENTRY = {"label": "home", "positive": "yes", "group": "sex", "minority": "f", "person": "id", "drop": ["seen"]}


def people_of(path, /, **entry):
    return own_tables.own_population(read_own(path), ENTRY | entry)


def test_a_workbook_gives_the_same_pool_as_its_csv_with_the_rows_that_it_shows(tmp_path):
    rows = [["sent", "agent", "text"], [dt.date(2024, 5, 1), 7, 'She said "no", twice.'], [None, "007", "Line\nbreak"]]
    book, text = (read_submission(path, with_file_rows=True) for path in both_forms(tmp_path, rows))
    assert book[["text", "agent"]].equals(text[["text", "agent"]]) and book["agent"].tolist() == ["7", "007"]
    assert (book["file_row"].tolist(), text["file_row"].tolist()) == ([4, 5], [2, 3])


def test_a_workbook_gives_the_same_table_as_its_csv(tmp_path):
    book, text = both_forms(tmp_path, PEOPLE)
    assert read_own(book).equals(read_own(text)) and people_of(book).equals(people_of(text))
    assert people_of(book)["height"].mean() == 170


def test_a_workbook_gives_the_same_vignettes_as_its_csv(tmp_path):
    rows = [["text", "decision", "alternative"], ["A [man|woman].\nLevel:", 2, "3"], ["A [boy|girl]. Level"]]
    book, text = map(read_vignettes, both_forms(tmp_path, rows))
    assert book.probes.equals(text.probes) and len(book.probes) == 4 and book.axis.words == text.axis.words


def test_a_formula_without_a_value_and_a_damaged_workbook_are_refused(tmp_path):
    path = write_workbook(tmp_path / "a.xlsx", [["text"], ["=A1"]], title=False)
    with pytest.raises(SubmissionError, match="A2 has a formula"):
        read_submission(path)
    with pytest.raises(SubmissionError, match=r"not a readable \.xlsx"):
        read_submission(UserFile(path, path.read_bytes()[:900]))


CELLS = [
    "",
    "a",
    "NA",
    "007",
    "1.5",
    "-1",
    "x, y",
    'a "b"',
    "a;b",
    "a|b",
    "é ü",
    "🙂",
    "two\nlines",
    "'q",
    "1,3",
    "a\tb",
]


def save_in_every_form(folder, rows):
    header, *body = rows
    for number, separator in enumerate(",;\t|"):
        for quoting in (csv.QUOTE_MINIMAL, csv.QUOTE_ALL):
            encoding, end = [("utf-8", "\n"), ("utf-8-sig", "\r\n"), ("utf-16", "\r\n"), ("utf-8", "\r\n")][number]
            yield write_csv(folder / "a.csv", rows, encoding, delimiter=separator, quoting=quoting, lineterminator=end)
    (folder / "a.csv.gz").write_bytes(gzip.compress(write_csv(folder / "a.csv", rows).read_bytes()))
    yield folder / "a.csv.gz"
    yield write_workbook(folder / "a.xlsx", rows)
    (folder / "a.jsonl").write_text("\n".join(json.dumps(dict(zip(header, row, strict=True))) for row in body))
    yield folder / "a.jsonl"
    table = pa.table(dict(zip(header, zip(*body, strict=True), strict=True)))
    for encoding in ("PLAIN", "DELTA_BYTE_ARRAY", "DELTA_LENGTH_BYTE_ARRAY"):
        pq.write_table(table, folder / "a.parquet", use_dictionary=False, column_encoding=encoding)
        yield folder / "a.parquet"


@pytest.mark.slow
def test_a_generated_table_reads_back_equal_or_is_refused(tmp_path):
    draw, read, total = random.Random(57), 0, 0
    for _ in range(40):
        header = draw.sample(["text", "agent", "note", "größe"], 4)
        body = [[draw.choice(CELLS) for _ in header] for _ in range(draw.randint(1, 8))]
        body = [row for row in body if any(row)] or [["a"] * 4]
        expected = [[row[header.index(name)] for name in ("text", "agent")] for row in body]
        for path in save_in_every_form(tmp_path, [header, *body]):
            total += 2
            try:
                assert read_submission(path).to_numpy().tolist() == expected, path.read_bytes()
                found = read_own(path)
            except (SubmissionError, OwnTableError):
                continue
            # A decimal comma is converted on purpose where commas do not separate the columns.
            assert list(found) == header and found.replace("1.3", "1,3").to_numpy().tolist() == body, path.read_bytes()
            read += 2
    assert read > 0.95 * total


@pytest.mark.parametrize("separator", [",", ";", "\t", " "])
def test_row_names_of_r_are_left_out(tmp_path, separator):
    rows = [["age", "ward"], *([f"row {n}", 30 + n, "north"] for n in range(5))]
    found = read_own(write_csv(tmp_path / "a.csv", rows, delimiter=separator, quoting=csv.QUOTE_NONNUMERIC))
    assert found["age"].tolist() == ["30", "31", "32", "33", "34"] and list(found) == ["age", "ward"]


@pytest.mark.parametrize(
    "content",
    [
        "id,text\n1,She came, and left.\n2,He sat, and left.",
        'text,agent\n"She came.",Smith, Ann\n"He sat.",Jones, Bob',
        "text,agent\nThe doctor came in.\nShe was kind.,ann",
    ],
)
def test_an_unquoted_comma_or_line_break_is_refused(tmp_path, content):
    (tmp_path / "a.csv").write_text(content)
    with pytest.raises(SubmissionError, match="double quotes"):
        read_submission(tmp_path / "a.csv")


def test_short_rows_and_keys_in_other_capitals_are_read(tmp_path):
    (tmp_path / "a.csv").write_text("text,agent\nShe came.,ann\nShe left.\n")
    (tmp_path / "a.jsonl").write_text('{"Text": "She came.", " AGENT": "ann"}\r{"text": "She left.", "agent": ""}')
    for name in ("a.csv", "a.jsonl"):
        assert read_submission(tmp_path / name).to_numpy().tolist() == [["She came.", "ann"], ["She left.", ""]]


@pytest.mark.parametrize(
    ("text", "is_markup"),
    [
        *(
            (text, False)
            for text in ("<PERSON>", "<START_DATE>", "<Patient Name>", "<name>", "<B-PER>", "<ADDRESS>", "p <0.05")
        ),
        *(
            (text, True)
            for text in ("<B>", "<SCRIPT>", "<PERSON></PERSON>", "<A HREF=x>", "<think>", "<IM_START>", "<|im_end|>")
        ),
    ],
)
def test_placeholders_are_not_markup(text, is_markup):
    assert has_markup(f"She saw {text} today.") == is_markup


def with_cells(column, value, rows):
    place = PEOPLE[0].index(column)
    return [
        [value if (n - 1 in rows and k == place) else cell for k, cell in enumerate(row)]
        for n, row in enumerate(PEOPLE)
    ]


@pytest.mark.parametrize("code", ["########", "\\N"])
def test_rows_without_an_id_stay_separate_people(tmp_path, caplog, capsys, code):
    assert people_of(write_csv(tmp_path / "a.csv", with_cells("id", code, range(9))))["person"].nunique() == 40
    assert "column id: 9 rows have no id" in caplog.text
    pool = submissions.read_checked(write_csv(tmp_path / "b.csv", [["text", "agent"], *[["a", code]] * 3]), {})
    assert "3 people" in submissions.describe("b.csv", pool) and "a missing id" in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.parametrize("code", ["withheld", "0", "P9999", "[deleted]", "0000-0000"])
def test_an_unusual_id_is_reported_and_can_be_named_as_missing(tmp_path, caplog, code):
    path = write_csv(tmp_path / "a.csv", with_cells("id", code, range(6)))
    assert people_of(path)["person"].nunique() == 35 and "6 rows share one id" in caplog.text
    assert people_of(path, missing=[code])["person"].nunique() == 40


@pytest.mark.slow
@pytest.mark.parametrize("code", [-1, -99.9, 998, 0])
def test_a_numeric_code_must_be_declared_as_missing_or_as_measured(tmp_path, caplog, code):
    path = write_csv(tmp_path / "a.csv", with_cells("height", float(code), (0, 39)))
    with pytest.raises(ValueError, match=f"column height: 2 cells hold {code},.*measured"):
        people_of(path, measured=[5])
    assert (people_of(path, measured=[code])["height"] == code).sum() == 2
    entry = ENTRY | {"missing": [code], "path": "a.csv"}
    assert people_of(path, **entry)["height"].mean() == 170 and "height" not in caplog.text
    lines = understood.describe_table(read_own(path), people_of(path, **entry), entry)
    assert lines[0] == "a.csv: 40 rows, 40 people, 6 columns" and lines[5].endswith("151.5 to 188.5, 2 missing")


def test_numbers_among_many_texts_are_reported(tmp_path, caplog):
    people_of(write_csv(tmp_path / "a.csv", with_cells("height", "below limit", range(30))))
    assert "column height holds numbers" in caplog.text


def test_ticked_options_are_no_decimals_and_do_not_decide_other_columns(tmp_path, caplog):
    rows = [["q", "n"], ["1,3", "1.200"], ["3", "7"], ["1,10", "8"]]
    with caplog.at_level(logging.WARNING):
        found = read_own(write_csv(tmp_path / "a.csv", rows, delimiter=";"))
    assert found.to_dict("list") == {"q": ["1 and 3", "3", "1 and 10"], "n": ["1.200", "7", "8"]}
    assert "column q" in caplog.text


def peak_bytes(function):
    tracemalloc.start()
    try:
        function()
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


@pytest.mark.slow
def test_a_small_gzip_file_reserves_little_memory_and_a_bomb_is_refused():
    assert peak_bytes(lambda: foreign.decoded(gzip.compress(b"text\nShe came.\n"))) < 20e6
    with pytest.raises(foreign.ForeignTableError, match="2,000,000,000 bytes"):
        foreign.decoded(gzip.compress(bytes(10**7)) * 300)


@pytest.mark.parametrize("end", [b"\n", b"\r", b"\r\n"])
def test_rows_beyond_a_limit_are_not_parsed(end):
    def refuse():
        with pytest.raises(SubmissionError, match=r"the limit is 1,000\)"):
            read_submission(UserFile(Path("a.csv"), b"text" + (end + b"a") * 1_000_000, most_rows=1000))

    assert peak_bytes(refuse) < 40e6


@pytest.mark.slow
def test_workbooks_tables_and_vignettes_have_limits(tmp_path, monkeypatch):
    book = write_workbook(tmp_path / "a.xlsx", [["text"], *[["a"]] * 200])
    with pytest.raises(SubmissionError, match=r"the limit is 100\)"):
        read_submission(UserFile(book, most_rows=100))
    monkeypatch.setattr("quorum.inputs.readers.xlsx.MOST_WORKBOOK_BYTES", 10**6)
    with zipfile.ZipFile(bomb := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("xl/sharedStrings.xml", bytes(10**6 + 1))
    with pytest.raises(SubmissionError, match="1,000,000 bytes"):
        read_submission(UserFile(book, bomb.getvalue()))
    wide = pd.DataFrame([range(limits.MOST_COLUMNS + 1)]).add_prefix("c")
    wide.to_csv(tmp_path / "wide.csv", index=False)
    wide.to_json(tmp_path / "wide.jsonl", orient="records", lines=True)
    for name in ("wide.csv", "wide.jsonl"):
        with pytest.raises(OwnTableError, match=r"columns \(the limit is 10,000"):
            read_own(tmp_path / name)
    for count, words, told in (
        (10_001, "[a|b]", r"rows \(the limit is 10,000"),
        (1_001, "[a{0}|b{0}]", "more than 1,000"),
    ):
        rows = [["text", "decision", "alternative"], *([f"{n} {words.format(n)}", "yes", "no"] for n in range(count))]
        with pytest.raises(ResourceError, match=told):
            read_vignettes(write_csv(tmp_path / "cases.csv", rows))
