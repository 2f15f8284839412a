"""What a workbook can hold that a CSV file cannot: sheets, merges, formulas, formats and hidden cells."""

import datetime as dt
import random

import openpyxl
import pytest
from workbooks import BOOK, SHEET, STYLES, replace_xml, write_sheets

from quorum.inputs.readers import xlsx
from quorum.inputs.readers.foreign import ForeignTableError, read_csv
from quorum.inputs.readers.own_tables import read_entry, read_own
from quorum.inputs.readers.submitted_files import read_submission
from quorum.inputs.readers.text_column import find_text_column
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.studies.minority.own_tables import own_population

ENTRY = {"label": "home", "positive": "yes", "group": "sex", "minority": "f"}
SENTENCES = [["text", "agent"], ["The midwife came, and she stayed.", "Ida"], ["The porter said she left.", "Jo"]]
VIGNETTES = [["text", "decision", "alternative"], ["A [man|woman] fell.", "admit", "wait"], ["A [boy|girl] fell."]]
PEOPLE = [["sex", "visits", "home"], ["f", 2, "yes"], ["m", 3, "no"]]


def account_of_sentences(path, **choice):
    frame = read_submission(path, **choice)
    return len(frame), " ".join(frame.attrs["read"]), " ".join(frame.attrs["warnings"])


def account_of_vignettes(path, **choice):
    found = read_vignettes(path, **choice)
    return len(found.probes) // 2, " ".join(found.read), " ".join(found.warnings)


def account_of_people(path, **choice):
    frame, _ = read_entry(ENTRY | choice, path)
    return len(frame), " ".join(frame.attrs["read"]), " ".join(frame.attrs["warnings"])


every_reader = pytest.mark.parametrize(
    ("account", "rows"),
    [(account_of_sentences, SENTENCES), (account_of_vignettes, VIGNETTES), (account_of_people, PEOPLE)],
    ids=["sentences", "vignettes", "people"],
)


def rows_of(path):
    return read_csv(path.read_bytes()).rows


@every_reader
def test_a_second_sheet_is_named_and_can_be_chosen(tmp_path, account, rows):
    def hide(book):
        book["Lists"].sheet_state = "hidden"

    sheets = {"Blank": [], "North": [["Title"], [], *rows], "South": rows[:2], "Lists": [["x"]], "Sheet3": []}
    path = write_sheets(tmp_path / "a.xlsx", sheets, hide)
    count, read, warnings = account(path)
    assert count == 2 and 'sheet "North", header in row 3' in read
    assert 'Left out: sheet "South"; hidden sheet "Lists"; row 1 above the header.' in read
    assert '"South"' in warnings and "sheet" in warnings and "Lists" not in warnings and "Sheet3" not in read
    count, read, warnings = account(path, sheet="south")
    assert (count, warnings) == (1, "") and 'Left out: sheet "North"' in read
    with pytest.raises(ValueError, match=r'no sheet "East"; it has the sheets "Blank", "North", "South"'):
        account(path, sheet="East")


@every_reader
def test_a_cover_sheet_is_refused_with_the_name_of_the_right_one(tmp_path, account, rows):
    cover = [["About this file"], ["These rows were collected in the spring."], ["They are on the next sheet."]]
    path = write_sheets(tmp_path / "a.xlsx", {"Cover": cover, "Data": rows})
    with pytest.raises(ValueError, match=r'first sheet, "Cover", has no column .* sheet "Data"; choose .*sheet'):
        account(path)
    assert account(path, sheet="Data")[0] == 2


def test_the_prose_of_a_cover_is_not_taken_for_the_sentences(tmp_path):
    cover = [["About"], ["These rows were collected in the spring."]]
    assert find_text_column(write_sheets(tmp_path / "a.xlsx", {"Cover": cover, "Data": SENTENCES})) == ""


@every_reader
def test_an_error_about_columns_names_the_sheets(tmp_path, account, rows):
    path = write_sheets(tmp_path / "a.xlsx", {"One": [["a", "b"]], "Two": [["c", "d"], [1, 2]]})
    with pytest.raises(ValueError, match='sheet "One" was read, and the workbook also has "Two"'):
        account(path)


@every_reader
def test_a_table_may_begin_anywhere_and_have_empty_columns(tmp_path, account, rows):
    moved = [[], *([None, None, row[0], None, *row[1:]] for row in rows)]
    count, read, _ = account(write_sheets(tmp_path / "a.xlsx", {"A": moved}))
    assert count == 2 and "header in row 2" in read and "Left out" not in read


@every_reader
@pytest.mark.parametrize(
    "edits",
    [
        [
            ("schemas.openxmlformats.org/spreadsheetml/2006", "purl.oclc.org/ooxml/spreadsheetml", None),
            ("schemas.openxmlformats.org/officeDocument/2006", "purl.oclc.org/ooxml/officeDocument", None),
        ],
        [("<fills.*</fills>", "<fills><fill/></fills>", STYLES), ("<font>", '<font><family val="99"/>', STYLES)],
        [(r"<(/?)(?=\w)", r"<\1x:", SHEET), ("xmlns=", "xmlns:x=", SHEET)],
        [(r' r="\w+"', "", SHEET)],
        [('<dimension ref="[^"]*"', '<dimension ref="A1"', SHEET)],
    ],
    ids=["strict", "styles", "prefixes", "no-references", "wrong-size"],
)
def test_workbooks_of_other_programs_are_read_alike(tmp_path, account, rows, edits):
    path = write_sheets(tmp_path / "a.xlsx", {"A": rows})
    expected = rows_of(path), account(path)
    for edit in edits:
        replace_xml(path, *edit)
    assert (rows_of(path), account(path)) == expected


@pytest.mark.slow
def test_values_agree_with_openpyxl(tmp_path):
    draw = random.Random(5)
    values = [None, "é <&> 🙂", " x ", 7, -0.125, 1e-7, 123456789012, True, dt.datetime(1999, 12, 31, 23, 59, 1)]
    values += [dt.time(7, 5), "two\nlines"]
    rows = [list("abcdef"), *([n, *(draw.choice(values) for _ in range(5))] for n in range(200))]
    path = write_sheets(tmp_path / "a.xlsx", {"A": rows})
    reference = openpyxl.load_workbook(path).active.iter_rows(min_row=2, values_only=True)
    spelt = {"None": "", "True": "TRUE"}
    assert rows_of(path) == [[spelt.get(str(value), str(value)) for value in row] for row in reference]


def test_escapes_and_rich_text_are_resolved(tmp_path):
    path = write_sheets(tmp_path / "a.xlsx", {"A": [["a"], ["PLACE"]]})
    runs = "<r><t>a_x000d__x000A_b</t></r><r><t>_x00e9__xD83D__xde42__x005f_x0041_</t></r><rPh><t>no</t></rPh>"
    assert rows_of(replace_xml(path, "<t>PLACE</t>", runs)) == [["a\r\nbé🙂_x0041_"]]


def test_a_cell_merged_downwards_fills_its_rows_but_makes_no_row(tmp_path):
    def merge(book):
        for cells in ("A1:B1", "B3:B4", "A5:A6", "B5:B7"):
            book["A"].merge_cells(cells)

    rows = [["Title"], ["text", "agent"], ["one", "Ida"], ["two"], ["three", "Jo"], [], ["four"], ["five"]]
    frame = read_submission(write_sheets(tmp_path / "a.xlsx", {"A": rows}, merge))
    assert frame["agent"].tolist() == ["Ida", "Ida", "Jo", "Jo", ""]
    assert "merged cells fill rows 4 and 7" in frame.attrs["read"][0] and not frame.attrs["warnings"]


def test_cells_merged_across_and_hidden_cells_are_named(tmp_path):
    def edit(book):
        book["A"].merge_cells("B3:C3")
        book["A"].row_dimensions[2].hidden = book["A"].column_dimensions["B"].hidden = True

    count, read, warnings = account_of_people(write_sheets(tmp_path / "a.xlsx", {"A": PEOPLE}, edit))
    assert count == 2 and 'hidden column "B"' in read
    assert "merged across columns (B3)" in warnings and "filtered rows are read too (row 2)" in warnings


def write_formulas(path, first, second, recalculates):
    write_sheets(path, {"A": [PEOPLE[0], ["f", "=1", "yes"], ["m", "=2", "no"]]})
    for cell, xml in (("B2", first), ("B3", second)):
        replace_xml(path, f'<c r="{cell}".*?</c>', f'<c r="{cell}"{xml}</c>', SHEET)
    return path if recalculates else replace_xml(path, 'fullCalcOnLoad="1"', "", BOOK)


ZERO, TWO = "><f>1-1</f><v>0</v>", "><f>1+1</f><v>2</v>"


@pytest.mark.parametrize(
    ("first", "second", "recalculates"),
    [
        (ZERO, ZERO, True),
        (' t="str"><f>A1</f>', TWO, False),
        ('><f t="shared" si="0"/><v/>', TWO, False),
        (' t="str"><f>A1</f><v></v>', ZERO, True),
    ],
)
def test_formulas_that_were_never_calculated_are_refused_where_they_are_used(tmp_path, first, second, recalculates):
    path = write_formulas(tmp_path / "a.xlsx", first, second, recalculates)
    with pytest.raises(ValueError, match=r"B2 has a formula that was never calculated.*Ctrl\+Shift\+F9"):
        account_of_people(path)
    assert account_of_people(path, drop=["visits"])[0] == 2


@pytest.mark.parametrize(
    ("first", "second", "recalculates", "values"),
    [(ZERO, ZERO, False, "00"), (ZERO, TWO, True, "02"), (' t="str"><f>""</f><v></v>', TWO, False, ["", "2"])],
)
def test_calculated_formulas_are_read(tmp_path, first, second, recalculates, values):
    table = read_own(write_formulas(tmp_path / "a.xlsx", first, second, recalculates))
    assert table["visits"].tolist() == list(values) and bool(table.attrs["warnings"]) == recalculates


@pytest.mark.parametrize("from_1904", [False, True])
@pytest.mark.parametrize(
    ("code", "values", "texts"),
    [
        ("dd/mm/yy hh:mm", [dt.datetime(2025, 1, 2)], ["2025-01-02 00:00:00"]),
        ("d mmm yyyy", [dt.datetime(2025, 1, 2)], ["2025-01-02"]),
        (
            "d mmm yyyy",
            [dt.datetime(2025, 1, 2), dt.datetime(2025, 1, 2, 6)],
            ["2025-01-02 00:00:00", "2025-01-02 06:00:00"],
        ),
        ("[h]:mm", [1.5, 0.25], ["36:00:00", "6:00:00"]),
        ("00000", [123, 123456], ["00123", "123456"]),
        ("0%", [0.25], ["0.25"]),
        ('0.0" days"', [2.5], ["2.5"]),
    ],
)
def test_a_number_format_says_what_a_number_is(tmp_path, code, values, texts, from_1904):
    def edit(book):
        book.epoch = dt.datetime(1904, 1, 1) if from_1904 else book.epoch
        for cell in book["A"]["A"][1:]:
            cell.number_format = code

    path = write_sheets(tmp_path / "a.xlsx", {"A": [["a"], *([value] for value in values)]}, edit)
    assert rows_of(path) == [[text] for text in texts]


def test_a_series_with_midnight_is_cut_at_its_landmark(tmp_path):
    times = [dt.datetime(2025, 6, 1, 18), dt.datetime(2025, 6, 2), dt.datetime(2025, 6, 2, 9)]
    series = [
        ["id", "time", "test", "value"],
        *([n, time, "hr", 60 + time.hour] for n in (2, 3, 4, 5) for time in times),
    ]
    path = write_sheets(tmp_path / "a.xlsx", {"People": [*PEOPLE, ["f", 4, "no"], ["m", 5, "yes"]], "Vitals": series})
    entry = ENTRY | {"person": "visits", "series": {"landmark": "2025-06-02 03:00", "sheet": "Vitals"}}
    table, long = read_entry(entry, path, path)
    assert own_population(table, entry, long)["hr_mean"].tolist() == [69] * 4


def test_memory_is_limited_by_what_the_texts_take_and_not_by_the_size_of_the_file(tmp_path, monkeypatch):
    monkeypatch.setattr(xlsx, "MOST_WORKBOOK_MEMORY", 500_000)

    def write(last):
        return write_sheets(tmp_path / "a.xlsx", {"A": [["a"], *([f"{n}{'x' * 1000}{last}"] for n in range(200))]})

    assert len(rows_of(write("x"))) == 200
    with pytest.raises(ForeignTableError, match="500,000 bytes of memory"):
        rows_of(write("🙂"))


@pytest.mark.parametrize(
    ("pattern", "replacement"),
    [("<worksheet", '<!DOCTYPE a [<!ENTITY b "c">]><worksheet'), ("<sheetData>", "<a>" * 70_000), ('r="A2"', 'r="?"')],
    ids=["entities", "nesting", "reference"],
)
def test_a_malformed_sheet_is_refused_in_words(tmp_path, pattern, replacement):
    path = replace_xml(write_sheets(tmp_path / "a.xlsx", {"A": PEOPLE}), pattern, replacement, SHEET)
    with pytest.raises(ForeignTableError, match="not a readable"):
        rows_of(path)
