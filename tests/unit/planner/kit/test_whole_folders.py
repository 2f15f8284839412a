"""Kits, rounds and exports after failures, beside other commands, and from an earlier release."""

import errno
import json
import re
import shutil
import subprocess
import sys
from collections import Counter
from pathlib import Path
from unittest.mock import Mock

import openpyxl
import pandas as pd
import pytest
from group_chats import fill_in, read_chats
from small_task import build_chat_result
from typer.testing import CliRunner

from quorum.command import verifying, viewing
from quorum.command.cli import app
from quorum.planner.kit import kit_state, sheets
from quorum.statistics.score import result_files, results
from quorum.storage import format_marks
from quorum.storage.home import HOME, LIBRARY
from quorum.world.task import folder as task_folder
from quorum.world.task import lookup

pytestmark = pytest.mark.slow
STORED = HOME / "tests" / "stored"
FULL_DISK = Mock(side_effect=OSError(errno.ENOSPC, "No space left on device"))


def run(command, status=0):
    done = CliRunner().invoke(app, command.split(), catch_exceptions=False)
    assert done.exit_code == status, done.output
    return " ".join((done.stderr + done.stdout).split())


@pytest.fixture
def kit(tmp_path, monkeypatch):
    """Of its two rounds with two sheets each, only member_1 is back."""
    monkeypatch.chdir(shutil.copytree(STORED / "eba749ce" / "kit", tmp_path / "kit"))
    # The stored kit lacks its copy of this result, which is large.
    shutil.copy(next(HOME.glob("resources/tasks/*/results/8da68ddcd079/single_chats.json")), "evidence.json")
    Path("contributions").mkdir()
    fill_in("members/member_1.xlsx", "contributions/member_1.xlsx")


def count_asked(*overviews):
    cells = pd.concat(map(pd.read_csv, overviews))["characters"]
    return Counter(re.match(r"(.* \(\w+, n.)", cell)[1] for cell in cells)


def test_a_stored_kit_with_an_open_round_gives_its_export_again_and_gets_a_round(kit):
    export = STORED / "eba749ce" / "export"
    assert "Keep: 3. Fix: 0. Drop: 0." in run(f"check {export}")
    run("check contributions --export again")
    assert read_chats("again/train.jsonl") == read_chats(export / "train.jsonl")

    said = run("kit . --members 2 --sentences-each 100")
    assert "for 193 more chats" in said and "already: member_3 of round_2, member_4 of round_2." in said
    assert "chats@example.org" in Path("round_3/guide.html").read_text(encoding="utf-8")
    run("kit whole --members 2 --sentences-each 100")
    pd.read_csv("assignments.csv")[:3].to_csv("returned.csv")
    asked = count_asked("returned.csv", "round_2/assignments.csv", "round_3/assignments.csv")
    assert asked == count_asked("whole/assignments.csv")


@pytest.mark.parametrize("deleted", ["round_2/assignments.csv", "rounds.json"])
def test_a_sheet_is_open_until_it_is_back_under_any_name(kit, deleted):
    Path(deleted).unlink()
    fill_in("round_2/members/member_3.xlsx", "contributions/ida.xlsx", slice(1))
    book = openpyxl.load_workbook("contributions/ida.xlsx")
    book.active["A2"] = book.active["A3"] = "Ida"
    book.save("contributions/ida.xlsx")
    said = run("kit . --members 2 --sentences-each 100")
    assert "for 194 more chats" in said and "2 of the missing chats already: member_4 of round_2." in said


@pytest.mark.parametrize("deleted", [["rounds.json"], ["round_2"], ["rounds.json", "round_2"]])
def test_a_round_gives_no_number_twice(kit, deleted):
    if len(deleted) == 2:
        fill_in("round_2/members/member_4.xlsx", "contributions/late.xlsx")
    for name in deleted:
        shutil.move(name, "..")
    run("kit . --members 1")
    assert sheets.list_sheets()[-1] == "member_5"


def test_two_rounds_at_once_follow_each_other(kit, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(LIBRARY))
    command = [sys.executable, "-P", "-m", "quorum", "kit", ".", "--members", "1", "--sentences-each", "100"]
    assert [process.wait() for process in [subprocess.Popen(command) for _ in range(2)]] == [0, 0]
    overviews = [pd.read_csv(f"round_{number}/assignments.csv") for number in (3, 4)]
    assert [Counter(overview["member"]) for overview in overviews] == [{"member_5": 100}, {"member_6": 93}]


def test_a_full_disk_leaves_no_part_of_a_round(kit, monkeypatch):
    state = Path("rounds.json").read_bytes()
    monkeypatch.setattr(kit_state, "write", FULL_DISK)
    assert "the disk is full" in run("kit . --members 1", status=1)
    assert not list(Path().glob("*round_3*")) and Path("rounds.json").read_bytes() == state


def test_a_full_disk_leaves_no_part_of_a_kit(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with monkeypatch.context() as patch:
        patch.setattr(format_marks, "mark_folder", FULL_DISK)
        assert "error: group: the disk is full" in run("kit group --members 1", status=1)
    assert not list(tmp_path.iterdir())
    run("kit . --members 1")
    assert Path("config.yaml").is_file() and not list(Path().glob(".*"))
    for name in ("config.yaml", format_marks.FILE):
        Path(name).unlink()
    assert "unfinished kit" in run("kit . --members 1", status=1)


def test_an_export_is_never_read_as_a_members_file(kit, monkeypatch):
    Path("inbox").symlink_to("contributions")
    assert "within contributions" in run("check contributions/member_1.xlsx --export inbox/out", status=2)
    monkeypatch.chdir("..")
    assert "kit/contributions," in run("check kit/inbox/member_1.xlsx --export kit/inbox/a/b", status=2)
    Path("sheets").mkdir()
    fill_in("kit/members/member_2.xlsx", "sheets/a.xlsx")
    run("check kit/contributions --export sheets/sent")
    said = run("check sheets")
    assert "Keep: 3." in said and "it is an export" in said


def test_datasets_loads_the_newest_export_of_a_linked_folder(kit, tmp_path):
    import datasets

    Path("link").symlink_to("drive")
    for rows in (3, 2):
        shutil.rmtree("drive", ignore_errors=True)
        Path("drive").mkdir()
        fill_in("members/member_1.xlsx", "contributions/member_1.xlsx", slice(rows))
        run("check contributions --export link")
        assert len(datasets.load_dataset("drive", split="train", cache_dir=str(tmp_path / "cache"))) == rows


def keep_score(number, name, chats):
    result = build_chat_result(lookup.read_named("instructions"))
    result["campaign"] = results.describe_campaign(name, chats, {})
    for seed in result["seeds"].values():
        seed["rows"] = len(chats)
    folder = Path(f"results/scores/{number}-{name}")
    result_files.write(results.seal(result), folder / "result.json")
    (folder / "index.html").touch()
    return folder / "index.html"


def test_a_folder_names_the_score_of_its_rows_and_the_card_names_no_file(kit, capsys):
    assert "quorum score contributions" in run("view contributions", status=1)
    chats = read_chats(STORED / "eba749ce" / "export" / "train.jsonl")
    page = keep_score(1, "ottoline", chats)
    partial_page = keep_score(2, "kept", chats[:2])
    keep_score(3, "kept", json.loads(json.dumps(chats).replace("hummed", "sang")))
    assert viewing.find_page(Path("contributions")) == page and not capsys.readouterr().err
    run("check contributions --export sent")
    card = Path("sent/README.md").read_text(encoding="utf-8")
    assert "takes the pronoun bias" in card and "ottoline" not in card

    fill_in("members/member_2.xlsx", "contributions/member_2.xlsx")
    assert viewing.find_page(Path("contributions")) == partial_page and "other rows" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("place", "file"), [("tasks/{}", "1.json"), ("kit/tasks/{}", "kit/results/1.json"), ("configured/{}", "1.json")]
)
def test_verify_finds_the_task_of_a_kit_or_a_configuration(tmp_path, monkeypatch, place, file):
    monkeypatch.chdir(tmp_path)
    path = shutil.copytree(STORED / "073d03ef" / "task", place.format("task"))
    Path("config.yaml").write_text("stereotypes: {task: configured/task}\n" if "configured" in place else "{}\n")
    monkeypatch.setattr(results, "extract_task", lambda _: task_folder.read(Path(path)))
    assert verifying._find_task(Path(file), {}, None, tmp_path).samefile(path)
