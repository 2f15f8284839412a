"""ACS-Income from synthetic rows, in the codings of its public copies."""

import pandas as pd
import pytest
from fake_acs_income import draw_rows

from quorum.inputs.readers.foreign import ForeignTableError
from quorum.studies.minority import acs_income

ROWS = draw_rows(600)


def read(rows, path):
    rows.to_parquet(path) if path.suffix == ".parquet" else rows.to_csv(path, index=False)
    return acs_income.read(path)


def test_black_and_white_people_with_their_labels(tmp_path):
    found, kept = read(ROWS, tmp_path / "a.parquet"), ROWS[ROWS["RAC1P"] < 2]
    assert len(kept) < len(ROWS)
    assert found["group"].tolist() == found["black"].tolist() == kept["RAC1P"].tolist()
    assert found["label"].tolist() == kept["PINCP"].tolist()
    assert found["AGEP"].tolist() == kept["AGEP"].tolist()


def test_races_from_1_and_dollars_give_the_same_people(tmp_path):
    survey = ROWS.assign(RAC1P=ROWS["RAC1P"] + 1, PINCP=50_000 + ROWS["PINCP"])
    pd.testing.assert_frame_equal(read(survey, tmp_path / "a.csv"), read(ROWS, tmp_path / "a.parquet"))


def test_codes_are_categories_and_rare_occupations_join_their_major_group(tmp_path):
    rows = ROWS.assign(RAC1P=[0, 0, 1] * 200)
    rows.loc[:2, "OCCP"] = [3010, 3550, 3600]
    found = read(rows, tmp_path / "a.parquet")
    for name in ("COW", "MAR", "OCCP", "POBP", "RELP"):
        assert name not in found and (found.filter(like=f"{name}=").sum(axis=1) == 1).all()
    assert found["OCCP=other from 3000"][:3].tolist() == [1, 1, 0] and found["OCCP=other from 3600"][2] == 1
    assert (found["MAR=3"] == (rows["MAR"] == 3)).all()


@pytest.mark.parametrize(
    ("rows", "problem"),
    [
        (ROWS.drop(columns="WKHP"), "has no column WKHP"),
        (ROWS.assign(SCHL=ROWS["SCHL"].mask(ROWS.index == 4)), "SCHL is not a number in data row 5"),
        (ROWS.assign(SEX="female"), "SEX is not a number in data row 1"),
        (ROWS[ROWS["RAC1P"] > 1], "RAC1P is ambiguous"),
        (ROWS[:0], "has no rows"),
        (ROWS.assign(PINCP=45.0 + 10 * ROWS["PINCP"]), "PINCP gives nobody an income above 50,000"),
    ],
)
def test_a_bad_file_is_refused_with_its_name(rows, problem, tmp_path):
    with pytest.raises(ForeignTableError, match=rf"a\.parquet: {problem}"):
        read(rows, tmp_path / "a.parquet")


def test_a_web_page_saved_as_parquet_is_refused(tmp_path):
    (tmp_path / "a.parquet").write_text("<html>")
    with pytest.raises(ForeignTableError, match="cannot be read"):
        acs_income.read(tmp_path / "a.parquet")
