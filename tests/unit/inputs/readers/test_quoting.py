"""Quotation marks that belong to a table's texts, and those that its writer added."""

import csv
import io
from pathlib import Path

import pytest

from quorum.inputs.readers.submitted_files import read_submission
from quorum.inputs.readers.user_file import UserFile

ENCLOSED = ['"The nurse came in, and he sat."', '"She is our new surgeon."']
TEXTS = [
    ENCLOSED,
    [*ENCLOSED, '"Sit down," he said.', "No marks, none at all."],
    ['""Sit," he said, "here.""', 'She said "no".'],
]


def read(name, text):
    found = read_submission(UserFile(Path(name), text.encode()))
    return found["text"].tolist(), " ".join(found.attrs["warnings"])


@pytest.mark.parametrize("texts", TEXTS)
@pytest.mark.parametrize("line", ["{}\r\n", "{}\tx\n", "x\t{}\n"])
def test_a_tsv_file_without_escapes_keeps_its_marks(texts, line):
    found, warning = read("a.tsv", "".join(map(line.format, ["text", *texts])))
    assert (found, "are kept" in warning) == (texts, texts == ENCLOSED)


def test_an_open_mark_swallows_no_rows():
    found, warning = read("a.tsv", 'text\tn\n"He came.\t1\nHe left."\t2\n')
    assert found == ['"He came.', 'He left."']
    assert "not closed" in warning


@pytest.mark.parametrize("texts", [*TEXTS, ["He came in\nand sat down.", "She\tleft, and so did he."]])
@pytest.mark.parametrize("quoting", [csv.QUOTE_MINIMAL, csv.QUOTE_ALL])
@pytest.mark.parametrize("others", [[], ["x"]])
def test_a_writers_quoting_is_removed(texts, quoting, others):
    csv.writer(file := io.StringIO(), delimiter="\t", quoting=quoting).writerows([t, *others] for t in ["text", *texts])
    assert read("a.tsv", file.getvalue()) == (texts, "")


@pytest.mark.parametrize(("name", "line"), [("a.txt", "{}\n"), ("a.csv", "{};x\n"), ("a.csv", "{}\tx\n")])
def test_other_files_lose_needless_marks_with_a_warning(name, line):
    found, warning = read(name, "".join(map(line.format, ["text", *ENCLOSED])))
    assert found == [text[1:-1] for text in ENCLOSED]
    assert "are removed" in warning


def test_quoted_texts_between_commas_need_no_warning():
    assert read("a.csv", f"text,n\n{ENCLOSED[1]},1\n") == ([ENCLOSED[1][1:-1]], "")
