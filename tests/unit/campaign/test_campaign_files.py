"""Chats and plain rows come from the same formats, and a file is parsed once."""

import bz2
import gzip
import lzma
import os
from unittest.mock import Mock

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from quorum.inputs.readers import columnar, foreign, json_values, limits
from quorum.planner.kit import combining

TEXTS = [f"The porter carried {count} boxes before she sat down." for count in range(12)]
REQUESTS = [f"Who carried {count} boxes?" for count in range(12)]
CHATS = [(("user", request), ("assistant", text)) for request, text in zip(REQUESTS, TEXTS, strict=True)]
WRITERS = {
    "a.csv": lambda frame, path: frame.to_csv(path, index=False),
    "a.txt": lambda frame, path: frame.to_csv(path, index=False, sep="\t", encoding="utf-16"),
    "a.csv.bz2": lambda frame, path: frame.to_csv(path, index=False),
    "a.xlsx": lambda frame, path: frame.to_excel(path, index=False),
    "a.json": lambda frame, path: frame.to_json(path, orient="records", indent=2),
    "a.jsonl.xz": lambda frame, path: frame.to_json(path, orient="records", lines=True),
    "a.parquet": lambda frame, path: frame.to_parquet(path),
    "a.arrow": lambda frame, path: frame.to_feather(path),
}


def save(folder, name, **columns):
    WRITERS[name](pd.DataFrame(columns), folder / name)
    return folder / name


def read(path, **columns):
    return [entry.content for entry in combining.read(path, columns).entries]


@pytest.mark.slow
@pytest.mark.parametrize("name", WRITERS)
@pytest.mark.parametrize(
    ("columns", "expected"),
    [({"text": TEXTS}, TEXTS), ({"Answer": TEXTS}, TEXTS), ({"request": REQUESTS, "answer": TEXTS}, CHATS)],
)
def test_each_format_gives_the_same_rows_in_one_pass(tmp_path, monkeypatch, name, columns, expected):
    file = save(tmp_path, name, **columns, agent="ida")
    parsers = []
    for module, parser in ((foreign, "parse_table"), (json_values, "read_numbered"), (columnar, "open_batches")):
        parsers.append(Mock(wraps=getattr(module, parser)))
        monkeypatch.setattr(module, parser, parsers[-1])
    assert read(file) == expected
    assert sum(parser.call_count for parser in parsers) == 1
    assert read(tmp_path) == expected
    assert sum(parser.call_count for parser in parsers) == 2


@pytest.mark.parametrize("name", ["a.csv", "a.json", "a.parquet"])
@pytest.mark.parametrize("headings", [("Request", "Answer"), ("Your prompt", "Your reply")])
def test_answers_beside_empty_requests_are_half_a_chat(tmp_path, name, headings):
    file = save(tmp_path, name, **dict(zip(headings, (None, TEXTS), strict=True)))
    for path in (file, tmp_path):
        with pytest.raises(ValueError, match="needs both a request and an answer"):
            read(path)
    assert read(file, text=headings[1]) == TEXTS


def test_a_text_file_with_the_headings_of_chats_is_a_table(tmp_path):
    pd.DataFrame({"Request": REQUESTS, "Answer": TEXTS}).to_csv(tmp_path / "a.txt", index=False)
    assert read(tmp_path / "a.txt") == CHATS


def test_requests_alone_are_half_a_chat(tmp_path):
    with pytest.raises(ValueError, match="needs both a request and an answer"):
        read(save(tmp_path, "a.csv", prompt=REQUESTS))


@pytest.mark.parametrize("compress", [gzip.compress, bz2.compress, lzma.compress])
def test_compressed_chats_have_the_limit_on_size(tmp_path, monkeypatch, compress):
    content = save(tmp_path, "a.csv", request=REQUESTS, answer=TEXTS).read_bytes()
    (file := tmp_path / "b.csv").write_bytes(compress(content))
    monkeypatch.setattr(limits, "MOST_BYTES", len(content))
    assert read(file) == CHATS
    monkeypatch.setattr(limits, "MOST_BYTES", len(content) - 1)
    with pytest.raises(ValueError, match="when decompressed"):
        read(file)
    file.write_bytes(compress(gzip.compress(content)))
    with pytest.raises(ValueError, match="compressed twice"):
        read(file)


def test_chats_in_parquet_have_the_limit_on_decoded_size(tmp_path, monkeypatch):
    pq.write_table(pa.table({"request": REQUESTS[:1] * 500, "answer": TEXTS[:1] * 500}), tmp_path / "a.parquet")
    monkeypatch.setattr(limits, "MOST_BYTES", 500 * len(TEXTS[0]))
    with pytest.raises(ValueError, match="when decoded"):
        read(tmp_path / "a.parquet")


def test_a_line_break_in_a_chat_does_not_depend_on_the_system(tmp_path):
    (tmp_path / "a.csv").write_bytes(b'request,answer\r\nWho?,"Omar.\r\nHe did."\r\n')
    assert read(tmp_path / "a.csv") == [(("user", "Who?"), ("assistant", "Omar.\nHe did."))]


def download(path, numbers, edited, style, modified):
    """Write the responses with these numbers. An edit changes a response's text and its time."""
    rows = []
    for number in numbers:
        row = {"ID": number} if "id" in style else {}
        row |= {"Completion time": f"2025-05-0{number} 1{int(number == edited)}:00"} if "time" in style else {}
        rows.append(row | {"text": TEXTS[0 if number == edited else number]})
    pd.DataFrame(rows).to_csv(path, index=False)
    os.utime(path, (modified, modified))


@pytest.mark.slow
@pytest.mark.parametrize("style", ["", "id", "time", "id time"])
@pytest.mark.parametrize(
    ("name", "first", "last", "edited"),
    [
        ("Tales({}-{}).csv", 1, 8, 1),
        ("Tales ({}\u2013{}) (1).csv", 1, 8, 5),
        ("tales_{}_to_{}.csv", 4, 8, 4),
        ("Tales({}-{}).csv", 5, 8, 5),
        ("Tales({}-{}).csv", 6, 8, 0),
    ],
)
def test_of_overlapping_downloads_the_later_one_counts(tmp_path, style, name, first, last, edited):
    download(tmp_path / name.format(1, 5), range(1, 6), 0, style, modified=2000)
    download(tmp_path / name.format(first, last), range(first, last + 1), edited, style, modified=1000)
    assert sorted(read(tmp_path)) == sorted(TEXTS[0 if number == edited else number] for number in range(1, 9))


@pytest.mark.parametrize("style", ["", "id"])
def test_a_deleted_response_within_the_later_range_does_not_return(tmp_path, style):
    download(tmp_path / "Tales(1-5).csv", range(1, 6), 0, style, modified=1000)
    download(tmp_path / "Tales(1-8).csv", range(2, 9), 0, style, modified=2000)
    assert sorted(read(tmp_path)) == TEXTS[2:9]


def test_ids_tell_the_range_of_a_download_without_one_in_its_name(tmp_path):
    download(tmp_path / "all.csv", range(1, 6), 0, "id time", modified=1000)
    download(tmp_path / "latest.csv", range(4, 9), 4, "id time", modified=2000)
    assert sorted(read(tmp_path)) == TEXTS[:4] + TEXTS[5:9]


@pytest.mark.parametrize("names", [("ida (1-3).csv", "max (1-3).csv"), ("mine (1-3).csv", "mine (1-3) (1).csv")])
def test_members_files_with_the_same_range_all_count(tmp_path, names):
    download(tmp_path / names[0], range(1, 4), 0, "", modified=1000)
    download(tmp_path / names[1], range(4, 7), 0, "", modified=2000)
    assert sorted(read(tmp_path)) == TEXTS[1:7]


def fill_in(path, assignment, answer, **cells):
    """Write a kit's sheet in which only the first of two assignments is answered."""
    assignments = [assignment, "2. Occasion: a ferry. Character: a pilot (woman). "]
    rows = {"agent": "member_1", "assignment": assignments, "request": [REQUESTS[0], " "], "answer": [answer, None]}
    pd.DataFrame(rows | cells).to_csv(path, index=False)


@pytest.mark.parametrize("spacing", [" {} ", "{}\n", "\u00a0{}"])
def test_spaces_in_a_sheet_neither_hide_an_assignment_nor_answer_it(tmp_path, spacing):
    assignment = "1. Occasion: a depot. Character: a porter (woman)."
    fill_in(tmp_path / "member_1.csv", assignment, TEXTS[1])
    fill_in(tmp_path / "member_1 (1).csv", spacing.format(assignment.replace(" ", "\u00a0")), TEXTS[0])
    assert read(tmp_path) == CHATS[:1]


@pytest.mark.parametrize(("note", "expected"), [("to do", CHATS[:1]), (TEXTS[2], [CHATS[0], None])])
def test_a_short_note_is_no_answer_in_another_column(tmp_path, note, expected):
    fill_in(tmp_path / "a.csv", "1. Occasion: a depot. Character: a porter (woman).", TEXTS[0], progress=note)
    assert read(tmp_path / "a.csv") == expected


def test_a_contributors_accents_are_stored_as_those_of_the_chats(tmp_path):
    file = save(tmp_path, "a.csv", request=REQUESTS, answer=TEXTS, agent="Rene\u0301e")
    assert combining.read(file, {}).entries[0].contributor == "Ren\u00e9e"
