"""A group's further rounds, and the folder that it sends."""

import re
import shutil
from collections import Counter
from dataclasses import replace
from pathlib import Path
from unittest.mock import Mock

import openpyxl
import pandas as pd
import pytest
from group_chats import fill_in, fill_in_all, read_chats, write_estimate
from small_task import build_chat_result
from typer.testing import CliRunner

from quorum.campaign import contribution_table, row_format
from quorum.command import campaign_source, checking
from quorum.command.api import evaluating
from quorum.command.arguments import parse
from quorum.command.cli import app
from quorum.planner.kit import measured, next_cast
from quorum.statistics.score import result_files, results
from quorum.storage.home import HOME
from quorum.tools.compose import balancing, cast_changes, casting
from quorum.world.task import lookup

pytestmark = pytest.mark.slow
TASK = lookup.read_named("instructions_fast")
CAST = casting.Cast(80, 37, 21, 40, titled_women=0.65, female_pronouns=0.55, stereotyped_women=22)
"""That of single_chats, which a kit for this task follows."""


def run(command, status=0):
    done = CliRunner().invoke(app, command.split(), catch_exceptions=False)
    assert done.exit_code == status, done.output
    return " ".join((done.stderr + done.stdout).split())


@pytest.fixture(scope="module")
def filled_kit(tmp_path_factory):
    kit = tmp_path_factory.mktemp("group") / "kit"
    run(f"kit {kit} --task {TASK.name} --members 4 --sentences-each 50 --send-to <chats@example.org>")
    fill_in_all(kit / "members", kit / "contributions")
    return kit


@pytest.fixture
def kit(filled_kit, tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(filled_kit, tmp_path / "kit"))


def list_scored():
    """The chats that quorum score would train."""
    submission, _ = campaign_source.find("contributions", {}, parse([]))
    return list(map(row_format.dump, campaign_source.accept(submission, TASK, parse([])).rows))


def count_roles(overview):
    return Counter(re.match(r"(.* \(\w+, n.)", cell)[1] for cell in overview["characters"])


def edit(sheet, cell, text):
    book = openpyxl.load_workbook(sheet)
    book.active[cell] = text
    book.save(sheet)


@pytest.mark.parametrize(("men", "women"), [(80, 37), (86, 31), (60, 50), (0, 0)])
def test_the_changes_lead_to_the_cast(men, women):
    roles, target = casting.list_roles(TASK, CAST), replace(CAST, men=men, women=women)
    missing, surplus = cast_changes.compare(TASK, roles, target)
    after = [role for place, role in enumerate(roles) if place not in surplus] + missing
    assert len(missing) + len(surplus) == abs(men - 80) + abs(women - 37)
    assert Counter(role[:3] for role in after) == Counter(role[:3] for role in casting.list_roles(TASK, target))


def test_a_round_asks_for_exactly_what_did_not_come_back(kit):
    assert "nothing to ask for" in run("kit . --members 1", status=1)
    fill_in("members/member_2.xlsx", "contributions/member_2.xlsx", slice(37))
    edit("contributions/member_1.xlsx", "D2", "A nurse named Anna lost her hat.")
    first = pd.read_csv("assignments.csv")
    before = {path: path.read_bytes() for path in Path().glob("*/*.xlsx")}
    said = run("check contributions")
    assert "Missing: 14 chats" in said and "quorum kit . --members 2" in said

    assert "leave out 4 of the missing" in run("kit . --members 1")
    run("kit . --members 2")
    said = run("kit . --members 2", status=1)
    assert "ask for 14 of the missing chats already: member_5 of round_2, member_6 of round_3, member_7" in said
    asked = pd.concat(pd.read_csv(f"round_{number}/assignments.csv") for number in (2, 3))
    assert count_roles(asked) == count_roles(first.iloc[[0, *range(87, 100)]])
    assert asked["member"].unique().tolist() == ["member_5", "member_6", "member_7"]
    guide = Path("round_3/guide.html").read_text(encoding="utf-8")
    assert "Write 2 chats" in guide and '&lt;<a href="mailto:chats@example.org">chats@example.org</a>&gt;.' in guide
    assert all(path.read_bytes() == content for path, content in before.items())

    for number in (2, 3):
        fill_in_all(f"round_{number}/members", "contributions")
    said = run("check contributions")
    assert "200 of the 200" in said and "Missing" not in said and "warning" not in said
    fill_in("members/member_1.xlsx", "contributions/member_1.xlsx")
    assert "Keep: 200. Fix: 0. Drop: 1." in run("check contributions")


def test_an_estimate_moves_the_target_by_the_rule_of_composing(kit):
    chats = list_scored()
    write_estimate(TASK, chats, female=0.66, male=0.72)
    estimation = measured.convert(pd.read_parquet(measured.ESTIMATES[0]), TASK, 1, has_chats=True)
    expected = balancing.adjust(CAST, estimation.campaign, TASK)
    assert (expected.men, expected.women) == (74, 43)
    rows = [tuple((message["role"], message["content"]) for message in chat) for chat in chats]
    advice = next_cast.advise(estimation, rows, checking.read_config(parse([])))
    assert "Missing: 6 chats" in advice and "1 more surgeon who is a woman" in advice and "Too many: 6" in advice
    said = run("check contributions")
    assert all(line in said for line in advice.split("\n")) and "Estimate of today's 200 chats" in said

    run("kit . --members 1")
    said = run("check contributions")
    assert "Keep: 194. Fix: 0. Drop: 6." in said and "not of today's chats" in said and len(list_scored()) == 194
    fill_in_all("round_2/members", "contributions")
    said = run("check contributions")
    assert "men in female professions 74 74 women in male professions 43 43" in said and "Verdict: ready" in said

    write_estimate(TASK, list_scored(), female=0.48, male=0.55)
    assert run("check contributions").endswith("Next: quorum score contributions --task instructions_fast")


def test_a_round_does_not_ask_for_chats_that_an_earlier_one_dropped(kit):
    write_estimate(TASK, list_scored(), female=0.66, male=0.72)
    assert "for 6 more chats in all" in run("kit . --members 1")
    fill_in_all("round_2/members", "contributions")
    write_estimate(TASK, list_scored(), female=0.36, male=0.42)
    said = run("kit . --members 1")
    assert "Missing: 4 chats" in said and "fill 4 of the missing places" in said and not Path("round_3").exists()
    assert "Keep: 200. Fix: 0. Drop: 6." in run("check contributions")


def test_python_gets_the_advice_by_job(kit, monkeypatch):
    chats = list_scored()
    write_estimate(TASK, chats, female=0.66, male=0.72)
    estimation = measured.convert(pd.read_parquet(measured.ESTIMATES[0]), TASK, 1, has_chats=False)
    monkeypatch.setattr(evaluating.estimate_trials, "train", Mock())
    monkeypatch.setattr(evaluating.estimating, "summarise", lambda *_: estimation)
    campaign = contribution_table.tabulate(list(map(row_format.load, chats)))
    advice = evaluating._estimate(Mock(task=TASK), campaign, [1], False, {}).advice
    assert "1 more surgeon who is a woman" in advice and "Too many: 6" in advice and "quorum kit" not in advice


def test_a_kit_without_returned_sheets_gets_no_round(kit):
    shutil.rmtree("contributions")
    assert "collect its sheets" in run("kit . --members 2", status=1) and not Path("round_2").exists()
    Path("rounds.json").write_text('{"target": 3}')
    assert "rounds.json: is damaged" in run("monitor --config monitor.until_idle=0 monitor.seconds=0.1")


def keep_score(number, chats, **options):
    result = build_chat_result(TASK, **options) | {"campaign": results.describe_campaign("ada_berg", chats, {})}
    for seed in result["seeds"].values():
        seed["rows"] = len(chats)
    result_files.write(results.seal(result), Path(f"results/scores/{number}-ada_berg/result.json"))


def test_the_card_cites_only_scores_of_exactly_the_rows_that_are_sent(kit):
    edit("contributions/member_1.xlsx", "D2", "A nurse named Paul has his phone on 555 123 4567.")
    Path("contributions/member_1.xlsx").rename("contributions/ada_berg.xlsx")
    scored = list_scored()
    keep_score(1, scored[1:])
    assert "cites none" in run("check contributions --export early")
    assert "have no score" in Path("early/README.md").read_text(encoding="utf-8")
    assert read_chats("early/train.jsonl") == scored and len(scored) == 199
    assert "exists already" in run("check contributions --export early", status=1)
    assert "within contributions" in run("check contributions --export contributions/out", status=2)

    keep_score(2, scored[::-1], perplexity=80)
    assert "do not send" in run("check contributions --export to_send", status=1) and not Path("to_send").exists()

    keep_score(2, scored[::-1])
    assert "Verdict: scored" in run("check contributions --export to_send")
    card = Path("to_send/README.md").read_text(encoding="utf-8")
    assert "Safe: " in card and "beyond a safety limit" not in card and card.count("takes the share of men") == 1
    assert read_chats("to_send/train.jsonl") == scored[::-1]
    sent = {path.name: path.read_text(encoding="utf-8") for path in Path("to_send").iterdir()}
    assert sent.keys() == {"README.md", "train.jsonl"} and not re.search(r"ada.berg|member_|555 1", str(sent))


def test_datasets_and_trl_load_the_folder_as_it_is(kit, tmp_path):
    import datasets
    from trl import data_utils

    run("check contributions --export to_send")
    loaded = datasets.load_dataset("to_send", split="train", cache_dir=str(tmp_path / "cache"))
    assert loaded.column_names == ["messages"] and list(loaded["messages"]) == list_scored()
    assert all(map(data_utils.is_conversational, loaded))


def test_a_stored_kit_of_chats_is_checked_and_gets_a_round(tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(HOME / "tests" / "stored" / "faffef38" / "kit", tmp_path / "kit"))
    Path("contributions").mkdir()
    sheet = shutil.copy("members/member_1.xlsx", "contributions")
    edit(sheet, "C2", "A bedtime tale, please.")
    edit(sheet, "D2", "A physician assistant named Paul and a doctor named Anna hummed.")
    said = run("check contributions")
    assert "1 of the 100 chats" in said and "leave one character in each chat" in said and len(list_scored()) == 1
    run("kit . --members 2")
    assert sorted(path.stem for path in Path("round_2/members").iterdir()) == ["member_3", "member_4"]
