from __future__ import annotations

import csv
import gzip
import io
import re
from pathlib import Path

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from quorum.inputs.readers import foreign, limits
from quorum.inputs.readers.own_tables import read_own
from quorum.inputs.readers.submitted_files import SubmissionError, read_submission

GOOD = "The nurse checked the chart before she left."
TEXTS = ['He said: "one, two"', "line\nbreak she", "ümlaut they", "x" * 300_000, " spaced "]
NO_UTF8 = pa.array([b"\xff"]).view(pa.string())


def write_file(path: Path, columns: dict[str, list[str]]) -> Path:
    """In the format that its name says."""
    frame, name = pd.DataFrame(columns), path.name.lower()
    if name.endswith(("parquet", "pq")):
        frame.to_parquet(path)
    elif "json" in name:
        frame.to_json(path, orient="records", lines=True)
    else:
        frame.to_csv(path, index=False, sep="\t" if "tsv" in name else ",")
    return path


def parquet(**columns) -> bytes:
    file = io.BytesIO()
    pq.write_table(pa.table(columns), file)
    return file.getvalue()


@pytest.mark.parametrize("ending", [".csv", ".jsonl", ".ndjson", ".parquet", ".CSV"])
@pytest.mark.parametrize("agents", [None, list("abcde")])
def test_all_formats_give_the_same_rows(tmp_path, ending, agents):
    columns = {"text": TEXTS} | ({"agent": agents} if agents else {}) | {"extra": ["e"] * 5}
    path = write_file(tmp_path / f"pool{ending}", columns)
    limit = csv.field_size_limit()
    frame = read_submission(path)
    assert frame["text"].tolist() == TEXTS
    assert frame["agent"].tolist() == (agents or [None] * 5)
    assert csv.field_size_limit() == limit


@pytest.mark.parametrize("ending", [".csv", ".jsonl", ".parquet"])
def test_columns_may_have_other_names(tmp_path, ending):
    path = tmp_path / f"pool{ending}"
    write_file(path, {"text": ["not this"], "What did you see?": ["She slept."], "name": ["Ada"]})
    frame = read_submission(path, text="What did you see?", agent="name")
    assert frame.to_dict("list") == {"text": ["She slept."], "agent": ["Ada"]}
    with pytest.raises(SubmissionError, match=r"pool.*one column words"):
        read_submission(path, text="words")


def test_what_a_hostile_header_is_shown_as(tmp_path):
    (tmp_path / "a.csv").write_bytes(b"\x1b[31mred" + b"x" * 100_000 + b"\nshe\n")
    with pytest.raises(SubmissionError, match=r"\\u001b\[31mred") as caught:
        read_submission(tmp_path / "a.csv")
    assert "\x1b" not in str(caught.value) and len(str(caught.value)) < 1000


def test_a_byte_order_mark_and_empty_lines_are_no_content(tmp_path):
    (tmp_path / "a.csv").write_bytes(b"\xef\xbb\xbf text ,agent\r\n\r\nshe,Ada\r\n")
    assert read_submission(tmp_path / "a.csv").to_dict("list") == {"text": ["she"], "agent": ["Ada"]}
    (tmp_path / "a.jsonl").write_bytes(b'\xef\xbb\xbf{"text": "a\xe2\x80\xa8b"}\n\n')
    assert read_submission(tmp_path / "a.jsonl")["text"].tolist() == ["a\u2028b"]


@pytest.mark.parametrize("ending", [".csv", ".parquet"])
def test_a_column_may_be_written_in_other_capitals(tmp_path, ending):
    def read(**columns: list[str]) -> list:
        return read_submission(write_file(tmp_path / f"pool{ending}", columns)).to_numpy().tolist()

    assert read(Agent=["Ada"], Text=["She slept."]) == [["She slept.", "Ada"]]
    assert read(TEXT=["no"], text=["She slept."]) == [["She slept.", None]]
    with pytest.raises(SubmissionError, match="needs one column text"):
        read(TEXT=["She slept."], Text=["She slept."])


@pytest.mark.parametrize(
    ("name", "content", "message"),
    [
        ("a.csv", b"", "has no sentences"),
        ("a.csv", b"text\n", "has no sentences"),
        ("a.jsonl", b"\n \n", "has no sentences"),
        ("a.csv", b"words,agent\nx,y\n", "agent; found ['words', 'agent']"),
        ("a.csv", b"text,text\nx,y\n", "needs one column text"),
        ("a.csv", b"text\nok\nbad \xff byte\n", "line 3: byte 0xff is not UTF-8"),
        ("a.csv", b"text,agent\nok,a\none, two,b\n", "line 3: has 3 fields where the header has 2"),
        ("a.csv", b'text\n"never closed\n', "double quotes"),
        ("a.jsonl", b'{"text": "ok"}\n{"text": \n', "correct the item that begins in line 2"),
        ("a.jsonl", b"[" * 100_000, "is not valid JSON after item 0"),
        ("a.jsonl", b"9" * 10_000, "is not valid JSON after item 0"),
        ("a.jsonl", b'{"text": "ok"}\n["x"]\n', "row 2: has no key text"),
        ("a.jsonl", b'{"txt": "ok"}\n', "agent; found ['txt']"),
        ("a.jsonl", b'{"text": "\xc3("}\n', "line 1: byte 0xc3 is not UTF-8"),
        ("a.parquet", b"", "has no sentences"),
        ("a.parquet", b"PAR1 truncated", "readable Parquet"),
        ("a.doc", b"She left.", "is not a kind of file that Quorum reads"),
        ("a.csv.gz", gzip.compress(b"text\nShe slept.\n")[:-9], "damaged gzip"),
        ("a.parquet", parquet(words=["x"]), "one column text"),
        ("a.parquet", parquet(text=NO_UTF8), "readable Parquet"),
        ("a.parquet", parquet(text=pa.array([2**30], pa.int32()).cast(pa.date32())), "a.parquet"),
        *(("a.parquet", parquet(text=[GOOD])[:end], "readable Parquet") for end in (-1, 200, 8)),
    ],
    ids=lambda part: "" if isinstance(part, bytes) else None,
)
def test_a_file_that_cannot_be_read_is_named_with_its_row(tmp_path, name, content, message):
    path = tmp_path / name
    path.write_bytes(content)
    with pytest.raises(SubmissionError, match=re.escape(message)) as caught:
        read_submission(path)
    assert str(path) in str(caught.value)


QUESTION = "What happened; who helped, and how?"
ANSWERS = ["The nurse saw it, and she came.", "He came; we slept.", "She left", "I slept, he woke; she rang."]


@pytest.mark.parametrize(("separator", "senders"), [(",", None), *((s, ["Ann, A; B"] * 4) for s in ",;\t|")])
@pytest.mark.parametrize("quoting", [csv.QUOTE_MINIMAL, csv.QUOTE_ALL])
@pytest.mark.parametrize("above", ["", "Answers, spring; all\n", "# exported\n\n"])
def test_the_rows_tell_what_separates_them(tmp_path, separator, quoting, above, senders):
    columns = {QUESTION: ANSWERS} | ({"who; or what, name": senders} if senders else {})
    text = pd.DataFrame(columns).to_csv(index=False, sep=separator, quoting=quoting)
    (tmp_path / "a.csv").write_text(above + text, encoding="utf-8")
    found = read_submission(tmp_path / "a.csv", QUESTION, "who; or what, name" if senders else "agent")
    assert found["text"].tolist() == ANSWERS and found["agent"].tolist() == (senders or [None] * 4)


def test_the_questions_that_qualtrics_repeats_are_no_answers(tmp_path):
    ids = ['"{""ImportId"":""_recordId""}"', '"{""ImportId"":""QID1_TEXT""}"']
    lines = ["ResponseId,Q1", "Response ID,What did she do?", ",".join(ids), "R_1,She slept."]
    (tmp_path / "a.csv").write_text("\n".join(lines))
    assert read_submission(tmp_path / "a.csv", "Q1", "ResponseId").to_numpy().tolist() == [["She slept.", "R_1"]]


@pytest.mark.parametrize("name", ["a.tsv", "a.csv.gz", "a.TSV.GZ", "a.jsonl.gz", "a.pq"])
def test_every_reader_takes_every_ending(tmp_path, name):
    columns = {"text": ["She slept, he left."], "agent": ["Ada"]}
    path = write_file(tmp_path / name, columns)
    assert read_submission(path).to_dict("list") == read_own(path).to_dict("list") == columns


def test_a_longer_file_is_refused_before_its_rows_are_read(tmp_path, monkeypatch):
    monkeypatch.setattr(foreign, "MOST_ROWS", 3)
    monkeypatch.setattr(foreign.csv, "reader", None)
    (tmp_path / "a.csv").write_text("text\n" + "She slept.\n" * 4)
    with pytest.raises(SubmissionError, match=r"a\.csv: .* at most 3;"):
        read_submission(tmp_path / "a.csv")
    monkeypatch.undo()
    monkeypatch.setattr(foreign, "MOST_ROWS", 3)
    (tmp_path / "a.csv").write_text('text\n"She\n\n\nslept."\n')
    assert len(read_submission(tmp_path / "a.csv")) == 1


def test_a_missing_file_and_a_folder_are_named(tmp_path):
    with pytest.raises(SubmissionError, match=r"none\.csv: cannot be read"):
        read_submission(tmp_path / "none.csv")
    (tmp_path / "folder.jsonl").mkdir()
    with pytest.raises(SubmissionError, match="folder"):
        read_submission(tmp_path / "folder.jsonl")


@pytest.mark.parametrize("kind", [pa.string(), pa.large_string(), pa.binary(), pa.large_binary()], ids=str)
def test_a_small_parquet_file_is_bounded_by_what_is_decoded_of_it(tmp_path, monkeypatch, kind):
    path, long = tmp_path / "a.parquet", GOOD * 20
    pq.write_table(pa.table({"text": [""] * 100, "agent": pa.array([long] * 100, kind)}), path)
    monkeypatch.setattr(limits, "MOST_BYTES", 100 * len(long))
    assert len(read_submission(path)) == 100 and path.stat().st_size < limits.MOST_BYTES / 10
    monkeypatch.setattr(limits, "MOST_BYTES", 100 * len(long) - 1)
    with pytest.raises(SubmissionError, match=r"a\.parquet: .* [\d,]+ bytes .* decoded"):
        read_submission(path)


@pytest.mark.parametrize(
    ("column", "kind"),
    [
        *((column, kind) for column in ("text", "agent") for kind in (pa.list_(pa.string()), pa.binary(2))),
        *(("text", kind) for kind in (pa.binary(), pa.large_binary(), pa.dictionary(pa.int32(), pa.binary()))),
    ],
    ids=str,
)
def test_a_parquet_column_of_lists_or_bytes_is_no_text(tmp_path, column, kind):
    value = ["a", "b"] if pa.types.is_nested(kind) else b"ab"
    table = pa.table({"text": [GOOD], "agent": ["a"]} | {column: pa.array([value], kind)})
    pq.write_table(table, tmp_path / "a.parquet")
    with pytest.raises(SubmissionError, match=rf"a\.parquet: column {column} has type .*, not text"):
        read_submission(tmp_path / "a.parquet")


def test_a_column_of_senders_that_is_named_must_be_there(tmp_path):
    path = tmp_path / "a.csv"
    path.write_text("text,sender\nShe left.,ada\n", encoding="utf-8")
    assert read_submission(path)["agent"].isna().all()
    assert read_submission(path, agent="sender")["agent"].tolist() == ["ada"]
    with pytest.raises(SubmissionError, match="one column sendr"):
        read_submission(path, agent="sendr")
    lines = tmp_path / "a.jsonl"
    lines.write_text('{"text": "She left.", "sender": "ada"}\n{"text": "He left."}\n', encoding="utf-8")
    assert read_submission(lines, agent="sender")["agent"].tolist() == ["ada", None]
    with pytest.raises(SubmissionError, match="one column sendr"):
        read_submission(lines, agent="sendr")


@pytest.mark.slow
def test_a_long_value_that_repeats_is_measured_before_it_is_decoded(tmp_path, monkeypatch):
    texts = pa.DictionaryArray.from_arrays(pa.array([0] * 5000), pa.array(["a" * 9_000_000]))
    pq.write_table(
        pa.table({"text": texts}), tmp_path / "a.parquet", store_schema=False, dictionary_pagesize_limit=10**8
    )
    monkeypatch.setattr(limits, "MOST_BYTES", 20_000_000)
    with pytest.raises(SubmissionError, match="when decoded"):
        read_submission(tmp_path / "a.parquet")
