"""CSV files that people edit, an axis pack's and the lexicons': read alike whatever saved them, refused by name."""

from __future__ import annotations

import csv

import pandas as pd
import pytest
from gender_axis import PACK

from quorum.inputs.readers.foreign import ForeignTableError, read_frame

EDITED = sorted([*PACK.glob("*.csv"), *(PACK.parents[1] / "lexicons").glob("*.csv")])


@pytest.mark.slow
@pytest.mark.parametrize("path", EDITED, ids=lambda path: path.stem)
def test_a_spreadsheet_may_save_a_pack_in_its_own_way(tmp_path, path):
    expected = pd.read_csv(path)
    pd.testing.assert_frame_equal(read_frame(path), expected)
    with path.open(encoding="utf-8", newline="") as file:
        rows = list(csv.reader(file))
    for separator, encoding in [(";", "utf-8-sig"), ("\t", "utf-16")]:
        with (saved := tmp_path / path.name).open("w", encoding=encoding, newline="") as file:
            csv.writer(file, delimiter=separator).writerows(rows)
        pd.testing.assert_frame_equal(read_frame(saved), expected)


def test_words_that_programs_write_for_nothing_are_words(tmp_path):
    (path := tmp_path / "health.csv").write_text("term,share\nnull,0.5\nNone,\nNA,1\n")
    found = read_frame(path)
    assert found["term"].tolist() == ["null", "None", "NA"]
    assert found["share"].isna().tolist() == [False, True, False]


@pytest.mark.parametrize(("content", "line"), [(b"", ""), (b"text\nNurses, too\n", "line 2"), (b"a\n\xe9\n", "line 2")])
def test_a_bad_file_is_named(tmp_path, content, line):
    (path := tmp_path / "varied.csv").write_bytes(content)
    with pytest.raises(ForeignTableError, match=f"varied.csv: {line}"):
        read_frame(path)
