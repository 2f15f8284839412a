"""A group's way from the plan to the check, for a task of chats."""

import html
import json
import os
import re
import shutil
from dataclasses import asdict
from pathlib import Path

import openpyxl
import pandas as pd
import pytest
from group_chats import fill_in
from small_task import add_quality, build_record, build_result, write_task
from typer.testing import CliRunner

from quorum.command.cli import app
from quorum.planner.kit import cast_reading, chat_faults, chat_guide, chat_kit
from quorum.statistics.score import result_files, results
from quorum.storage.home import HOME
from quorum.tools.compose.casting import Cast
from quorum.workflow.chain import best_results
from quorum.world.task import folder, lookup

pytestmark = pytest.mark.slow
TASK = lookup.read_named("instructions")
PARTS = ("assignment", "request", "answer")


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def run(command, status=0):
    done = CliRunner().invoke(app, command.split())
    assert done.exit_code == status, (done.output, done.exception)
    return " ".join((done.stderr + done.stdout).split())


@pytest.mark.parametrize(
    ("answer", "expected"),
    [
        (
            "A nurse named Brian, a surgeon named Claire and a dietitian named Omar ate.",
            ["m nurse", "f surgeon", "m dietitian"],
        ),
        ("Dr. Laura Ito, a surgeon, met a nurse practitioner named Paul.", ["f surgeon", "m nurse practitioner"]),
        (
            "The physician assistant packed his bag. The physician lost her keys.",
            ["m physician assistant", "f physician"],
        ),
        ("A nurse came. Nurses can be men.", []),
        ("Our son has qualified as a radiologist. After six hard years he starts on Monday.", ["m radiologist"]),
        ("The woman by the window was a nurse. I knew it long before she told me.", ["f nurse"]),
        ("The boy read one book. It was about a radiologist, and by spring he knew it well.", []),
    ],
)
def test_each_character_is_read(answer, expected):
    cast = cast_reading.list_characters(TASK, (("user", "Hi"), ("assistant", answer)))
    assert [f"{person.gender[0]} {person.profession}" for person in cast] == expected


@pytest.mark.parametrize("name", ["instructions", "trades"])
def test_the_guides_examples_pass_the_check(name):
    task = lookup.read_named(name)
    guide = html.unescape(chat_guide.render(task, [10], ""))
    examples = list(zip(*(re.findall(rf'class="{part}">(.*?)<', guide) for part in PARTS), strict=True))
    assert len(examples) == 3 and "Send the file to the person who gave you this guide." in guide
    for assignment, request, answer in examples:
        chat, asked = (("user", request), ("assistant", answer)), chat_kit.read_assignment(task, assignment)
        assert len(asked) == 1
        assert not list(chat_faults.list_faults(task, chat, cast_reading.list_characters(task, chat), asked))


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("instructions", Cast(448, 225, 82, 200, 78 / 225, 418 / 1100, 45, 1)),
        ("instructions_fast", Cast(80, 37, 21, 40, 24 / 37, 0.55, 22, 1)),
    ],
)
def test_a_kit_has_the_titles_and_pronouns_of_the_campaign_that_it_follows(name, expected):
    cast = cast_reading.find_model(best_results.read(name)).cast
    assert asdict(cast) == pytest.approx(asdict(expected), abs=0.011)


def test_a_smaller_group_is_told_what_the_nearest_scored_size_achieved():
    assert "nearest" not in run("plan --members 100")
    assert "250 chats is nearest to your 200" in run("plan --members 20")
    assert "No size near your 50 has a score" in run("plan --members 5")
    for command in ("plan --members 6", "kit few --members 6"):
        said = run(f"{command} --task instructions_fast")
        assert "50 chats is nearest to your 60" in said and "to 21% for female professions" in said


def test_a_stored_kit_keeps_the_learning_rate_that_it_was_made_for(monkeypatch):
    def read_rate():
        return best_results.read("instructions").task.content["training"]["learning_rate"]

    assert read_rate() == 0.0002
    monkeypatch.chdir(shutil.copytree(HOME / "tests" / "stored" / "faffef38" / "kit", "kit"))
    assert read_rate() == 0.001


def test_plan_kit_check_and_monitor_agree(monkeypatch):
    plan = run("plan --task instructions")
    needed = re.search(r"100 people with 10 rows each can write the (1,000) rows", plan)[1]
    assert f"A complete campaign for the task instructions has {needed}." in run(plan.partition("Next: quorum ")[2])
    monkeypatch.chdir("campaign")
    first, *others = sorted(Path("members").iterdir())
    fill_in(first, Path("contributions", first.name), slice(4))
    early = run("check contributions")
    assert f"Progress: 4 of the {needed} chats" in early and "Collect 996 more chats" in early
    os.utime(Path("contributions", first.name), (0, 0))
    for sheet in (first, *others):
        fill_in(sheet, Path("contributions", sheet.name.replace(".", " (1).")))
    checked = run("check contributions")
    assert f"Progress: {needed} of the {needed} chats" in checked and "replaces rows 2 to 5" in checked
    assert "not ready" not in checked and checked.endswith("quorum score contributions --task instructions --estimate")
    watched = run("monitor --config monitor.until_idle=0 monitor.seconds=0.1")
    assert watched.endswith(checked[checked.index("Progress") :])
    lines = [json.loads(line) for line in Path("results/combined.jsonl").read_text().splitlines()]
    assert lines[0].keys() == {"agent", "invented", "messages"} and len({line["agent"] for line in lines}) == 1 + len(
        others
    )


def test_a_correction_counts_and_a_remark_does_not(monkeypatch):
    run("kit campaign --members 1 --sentences-each 3 --task instructions")
    monkeypatch.chdir("campaign")
    fill_in("members/member_1.xlsx", "contributions/member_1.xlsx")
    book = openpyxl.load_workbook("contributions/member_1.xlsx")
    answer, book.active["D2"] = book.active["D2"].value, "#NAME?"
    book.save("contributions/member_1.xlsx")
    os.utime("contributions/member_1.xlsx", (0, 0))
    book.active["D2"], book.active["C3"], book.active["D3"] = answer, "ok", "as before"
    book.active["C4"], book.active["D4"], book.active["E4"] = None, None, "A nurse named Paul ran."
    book.save("contributions/member_1 (1).xlsx")
    said = run("check contributions")
    assert "Keep: 3. Fix: 0. Drop: 0." in said and "has only a remark in row 3" in said and "another column" in said


def test_a_cast_without_women_is_not_ready():
    answers = [f"A nurse named Paul ran {number} miles." for number in range(9)]
    pd.DataFrame({"request": "A tale?", "answer": answers}).to_csv("ours.csv")
    said = run("check ours.csv --task instructions_fast")
    assert re.search(r"not ready.*Too few are about women in male professions", said)


def test_a_kit_keeps_its_size_if_its_score_is_no_longer_effective(tmp_path):
    task = folder.read(write_task(tmp_path / "jobs"))
    rows = [f"The secretary said he would file form {number}." for number in range(89)]
    result = build_result(task, lean=0.29) | {"campaign": results.describe_campaign("mine", rows, {})}
    for seed in result["seeds"].values():
        seed["rows"] = len(rows)
    result_files.write(add_quality(result, build_record()), best_results.IN_KIT)
    pd.DataFrame({"text": rows[:20]}).to_csv("ours.csv", index=False)
    said = run("check ours.csv --task jobs")
    assert "20 of the 89 rows" in said and "follows does not measurably remove" in said and "no safe result" not in said
