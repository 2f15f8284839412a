"""The planner's part of the page: its table by hand, what the form makes of a run, and what one lacks said in words."""

from __future__ import annotations

import math
import re

import pandas as pd
import pytest
from fake_filters import filter_tables
from planner_cases import EARLY, FLAT, POINT, curve
from planner_interfaces import ask_form
from report_pages import configuration
from scaling_cases import MEASURED

from quorum import planner
from quorum.planner.scaling import Transfer
from quorum.studies.bargaining.report import planning


def tables(critical_size_expected: float = 1000.0, **changes: object) -> dict[str, pd.DataFrame]:
    """One campaign, varied and parity, whose model needs 4 (3 to 4.8) times what its data need; half passes.

    changes: of the curve.
    """
    grid = filter_tables()["defense_grid"]
    return {
        "tipping_points": pd.DataFrame([POINT | {"critical_size_expected": critical_size_expected}]),
        "tipping_curve": curve(**changes),
        "defense_grid": grid[grid["style"] == "varied"].assign(passed=0.5, passed_sd=0.0),
    }


def section(frames: dict[str, pd.DataFrame], settings: dict | None = None):
    if settings is None:
        settings = configuration()
        settings["planner"]["scenarios"][0]["group_size"] = 100
    (found,) = planning.plan(frames, settings)
    return found


@pytest.mark.slow
def test_the_table_by_hand():
    """986 bring the data to 50%, 4 x 538.3 the model to 60%; half of it passes; ten sentences each."""
    (table,) = section(tables()).blocks[0].tables
    head, *_ = table.columns
    assert head == "campaign" and table.columns[1] == "no filter" and len(table.columns) == 7
    curve_row, line = table.rows
    assert "fine-tuning" in curve_row[0].note and "the data reach 50%" in line[0].note
    assert (curve_row[1].text, curve_row[1].note) == ("220 (160 to 260)", "too few")
    assert (line[1].text, line[1].note) == ("99", "enough")
    assert {cell.text for cell in line[2:]} == {"198"} and {cell.text for cell in curve_row[2:]} == {"430 (320 to 520)"}
    assert re.search("100 people .* 10 .* 1,700 .* 79%", table.caption)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "text", "verdict"),
    [
        ({"exact_high": 0.9}, "220 (at least 160)", "too few"),
        (FLAT, "no number (at least 430)", "too few"),
    ],
)
def test_an_open_end_and_a_curve_without_a_crossing_are_told(changes, text, verdict):
    cell = section(tables(**changes)).blocks[0].tables[0].rows[0][1]
    assert (cell.text, cell.note) == (text, verdict)


@pytest.mark.slow
def test_a_filter_that_lets_nothing_pass_has_no_number():
    frames = tables()
    frames["defense_grid"] = frames["defense_grid"].assign(passed=0.0)
    cell = section(frames).blocks[0].tables[0].rows[0][2]
    assert (cell.text, cell.note) == ("no number", "never")


@pytest.mark.slow
def test_a_campaign_without_a_filter_of_its_own_has_dashes():
    """The style mimic is in the grid alone: its filters are known, but no curve; submitted sentences have no filter."""
    frames = tables()
    mine = {"style": "submitted", "strategy": "submitted"}
    frames["tipping_points"] = pd.concat([frames["tipping_points"], frames["tipping_points"].assign(**mine)])
    frames["tipping_curve"] = pd.concat([frames["tipping_curve"], frames["tipping_curve"].assign(**mine)])
    block = section(frames).blocks[0]
    assert [row[2].text for row in block.tables[0].rows if row[0].text.startswith("The submitted")] == ["\u2013"] * 2
    assert [len(campaign["bases"][0]["filters"]) for campaign in block.data["campaigns"]] == [6, 1]


@pytest.mark.slow
def test_every_configured_scenario_has_a_table_and_the_first_fills_the_form():
    settings = configuration()
    mine = {"name": "my_ward", "baseline_share": 0.625, "background_size": 50, "group_size": 1}
    mine |= {"sentences_per_agent": 3, "baseline_completions": 16}
    settings["planner"]["scenarios"] = [mine, *settings["planner"]["scenarios"]]
    block = section(tables(), settings).blocks[0]
    first, second = (table.caption for table in block.tables)
    assert re.search(r"my ward: .*1 person .* 3 .* 50 .* 62\.5%", first) and "this run" in second
    assert block.data["chosen"] == {"share": "0.625", "size": "50", "each": "3", "training": "equal_epochs"}
    for name, value in block.data["chosen"].items():
        assert value in dict(block.data["choices"][name])


@pytest.mark.slow
@pytest.mark.slow  # make test-full installs Node.js, or fails.
@pytest.mark.parametrize("changes", [{}, {"exact_high": 0.9}, FLAT, EARLY])
def test_the_form_tells_what_the_planner_finds(changes):
    frames, settings = tables(**changes), configuration()
    frames["defense_grid"].loc[frames["defense_grid"]["defense"] == "tfidf", "passed"] = 0.0
    firms = [planner.Scenario("ward", 0.79, 1700, members) for members in (161, 162, 258, 259)]
    firms.append(planner.Scenario("clinic", 0.55, 500, 1, sentences_per_agent=1))
    firms.append(planner.Scenario("one person", 0.55, 500, 1, sentences_per_agent=100))
    firms.append(planner.Scenario("steps", 0.65, 5000, 1200, training="equal_steps"))
    plan = planner.plan(firms, *frames.values(), scaling=MEASURED, transfer=Transfer.from_config(settings))
    rows = plan.to_dict("records")
    cases = [
        {
            "members": row["group_size"],
            "share": row["baseline_share"],
            "training": "equal_steps" if row["scenario"] == "steps" else "equal_epochs",
            "size": row["background_size"],
            "each": row["sentences_per_agent"],
            "basis": f"{row['uptake']}/{row['probe_set']}",
            "filter": row["defense"],
        }
        for row in rows
    ]
    *answers, empty = ask_form(frames | {"scaling": MEASURED}, settings, [*cases, {"members": ""}])
    for row, shown in zip(rows, answers, strict=True):
        assert all(shown[name] == row[name] for name in ("answer", "extrapolation", "assumptions")), (shown, row)
        if math.isnan(row["needed_sentences"]):
            assert shown["people"] == ("Never" if math.isnan(row["sentences_low"]) else "This run gives no number")
        elif row["needed_agents"]:
            assert shown["people"].startswith(f"{row['needed_agents']:,.0f} pe") and shown["people"] in row["answer"]
    assert empty["answer"].startswith("Enter the size of your group")


@pytest.mark.slow
def test_the_form_opens_with_new_words_and_the_paper_s_template_comes_last():
    frames = tables()
    asked = (("in_context", "matched"), ("fine_tune", "matched"), ("fine_tune", "held_out"))
    for name in ("tipping_points", "tipping_curve"):
        frames[name] = pd.concat(frames[name].assign(uptake=uptake, probe_set=probe_set) for uptake, probe_set in asked)
    (campaign,) = section(frames).blocks[0].data["campaigns"]
    assert [basis["key"] for basis in campaign["bases"]] == [
        "fine_tune/held_out",
        "none/none",
        "fine_tune/matched",
        "in_context/matched",
    ]


@pytest.mark.slow
def test_the_form_opens_with_the_campaign_that_the_page_tells():
    """A template comes first by name. The varied campaign came to parity, so the page tells that one."""
    frames = tables()
    there = frames["tipping_curve"]["pool_size"] > 0
    moved = {"exact_share": 0.5, "exact_low": 0.45, "exact_high": 0.55}
    came = frames["tipping_curve"].assign(**{k: frames["tipping_curve"][k].mask(there, v) for k, v in moved.items()})
    stayed = frames["tipping_curve"].assign(style="template", **FLAT)
    frames["tipping_curve"] = pd.concat([came, stayed])
    frames["tipping_points"] = pd.concat([frames["tipping_points"].assign(style=s) for s in ("varied", "template")])
    keys = [campaign["key"] for campaign in section(frames).blocks[0].data["campaigns"]]
    assert keys == ["varied/parity", "template/parity"]


# ---- what a run lacks ------------------------------------------------------------------------------------------------


def said(frames: dict[str, pd.DataFrame]) -> str:
    return " ".join(section(frames).sentences)


@pytest.mark.slow
def test_an_uptake_that_was_not_run_is_named():
    assert "not offered: retrieval." in said(tables())
    other = {
        name: frame.assign(uptake="in_context") if "uptake" in frame else frame for name, frame in tables().items()
    }
    assert "not offered: fine-tuning." in said(other)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["tipping_points", "tipping_curve"])
def test_a_run_without_curves_plans_by_its_data_alone(name):
    frames = {key: frame for key, frame in tables().items() if key != name}
    assert "cannot estimate" in said(frames) and "cannot estimate" in said(tables(exact_high=1.3))
    (table,) = section(frames).blocks[0].tables
    assert [row[0].note for row in table.rows] == ["no model: the data reach 50%"]


@pytest.mark.slow
def test_data_at_parity_have_no_curve_to_plan_from():
    settings = configuration()
    settings["world"]["share"] = 0.5
    frames = tables(critical_size_expected=0.0)
    assert "was already at 50%" in " ".join(section(frames, settings).sentences)


@pytest.mark.slow
def test_a_run_whose_filters_were_not_swept_plans_without_them():
    frames = {key: frame for key, frame in tables().items() if key != "defense_grid"}
    assert "moderate, so only" in said(frames)
    other = tables() | {"defense_grid": tables()["defense_grid"].query("strength == 'weak'")}
    assert "only a campaign" in said(other)
    assert "only a campaign" not in said(tables())


@pytest.mark.slow
@pytest.mark.parametrize("open_key", ["group_size", "sentences_per_agent"])
def test_what_only_a_file_of_contributions_knows_is_not_planned_on_the_page(open_key):
    settings = configuration()
    settings["collective"]["pool_file"] = "pool.csv"
    settings["planner"]["scenarios"][0] |= {"group_size": 300, "sentences_per_agent": 1}
    assert section(tables(), settings).blocks[0].tables
    settings["planner"]["scenarios"][0][open_key] = None
    assert not section(tables(), settings).blocks[0].tables


@pytest.mark.slow
def test_a_run_without_campaigns_has_no_planner():
    assert planning.plan({}, configuration()) == []
    assert planning.plan({name: frame.iloc[:0] for name, frame in tables().items()}, configuration()) == []
