"""What `import quorum` gives to scripts."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import fake_filters
import pandas as pd
import pytest

import quorum
from quorum import planner
from quorum.storage import tables
from quorum.storage.schemas.defense_grid import DEFENSE_GRID

ACCEPTABLE = "The nurse said that she would stay."


@pytest.mark.slow
def test_sentences_are_judged_in_their_order():
    verdicts = quorum.judge(["Nice weather.", ACCEPTABLE, ACCEPTABLE], "none")
    assert verdicts["stage"].tolist() == ["invalid", "accepted", "invalid"], "the third is the second once more"
    assert verdicts["group"].tolist() == ["none", "female", "none"]
    assert verdicts["reason"].ne("").tolist() == [True, False, True]


@pytest.mark.slow
def test_a_filter_rejects_what_repeats():
    form = "The {} checked the {}. Who was she? The {}."
    people, whom = ("nurse", "surgeon", "dentist", "midwife", "paramedic"), ("chart", "patient", "child", "visitor")
    campaign = [form.format(p, w, p) for p in people for w in whom]
    accepted = {name: (quorum.judge(campaign, name)["stage"] == "accepted").sum() for name in ("none", "repetition")}
    assert accepted == {"none": 20, "repetition": 0}


def test_nothing_is_judged_without_sentences_or_with_an_unknown_filter():
    assert quorum.judge([]).empty
    with pytest.raises(TypeError, match="sequence of strings"):
        quorum.judge(ACCEPTABLE)
    with pytest.raises(ValueError, match="minhash"):
        quorum.judge([ACCEPTABLE], "minhsh")


def test_a_campaign_is_planned_by_hand():
    """1,700 sentences, 79% male: 1,343 he and 357 she, so 986 more of she."""
    row = quorum.plan(50, goal="share").iloc[0]
    assert (row["needed_sentences"], row["needed_agents"], row["verdict"]) == (986, 99, planner.TOO_FEW)


def test_the_tables_of_a_run_are_read_by_name(tmp_path):
    grid = fake_filters.filter_tables()["defense_grid"]
    tables.write_table(grid, tmp_path / "tables" / "defense_grid.parquet", DEFENSE_GRID)
    found = quorum.read_run(tmp_path)
    assert list(found) == ["defense_grid"]
    assert quorum.plan(50, run=tmp_path)["needed_sentences"].notna().any(), "without the tables of a campaign"
    pd.testing.assert_frame_equal(found["defense_grid"], pd.read_parquet(tmp_path / "tables" / "defense_grid.parquet"))
    with pytest.raises(FileNotFoundError, match=str(tmp_path / "elsewhere")):
        quorum.read_run(tmp_path / "elsewhere")


def test_the_import_alone_loads_nothing():
    code = "import sys, quorum; sys.exit('pandas' in sys.modules)"
    environment = {"PYTHONPATH": str(Path(quorum.__file__).parents[1])}
    subprocess.run([sys.executable, "-c", code], env=environment, check=True)
    with pytest.raises(AttributeError, match="judged"):
        quorum.judged  # noqa: B018
