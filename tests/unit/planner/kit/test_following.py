"""The planner, the kit and the check follow a task's best safe result, and copies of a sheet are told apart."""

import os
import re
import shlex
from pathlib import Path

import pandas as pd
import pytest
from campaigns import combine
from small_task import publish_safe, write_task
from typer.testing import CliRunner

import quorum
from quorum.command.cli import app
from quorum.inputs.readers.submitted_files import read_submission
from quorum.planner.kit import kit_writing, returned, stereotype_goal
from quorum.planner.kit.returned import USUAL as COLUMNS
from quorum.storage.home import HOME
from quorum.workflow.chain import best_results
from quorum.world.task import PLAIN

EVIDENCE = best_results.read_published(PLAIN)
ROWS = [f"The {who} had {n} pens." for n in range(60) for who in ("secretary said he", "engineer said she")]
OLD, NEW = ([f"The nurse said he had {n} {things}." for n in range(3)] for things in ("pens", "hats"))
pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("quorum.storage.log.run_lock.hold", lambda _: None)


def run(command, status=0):
    result = CliRunner().invoke(app, shlex.split(command), catch_exceptions=False)
    assert result.exit_code == status, result.output
    return " ".join((result.stderr + result.stdout).split())


def test_only_a_safe_result_is_followed_and_a_better_one_takes_its_place(monkeypatch):
    home = write_task(Path("jobs"))
    publish_safe(home, ROWS[:20], "ruinous", lean=0.01, perplexity=80)
    for command in ("plan", "kit early --members 2"):
        assert "quorum compose composed.csv --task jobs" in run(f"{command} --task jobs")
    assert set(pd.read_csv("early/assignments.csv")["profession"]) == {"engineer", "secretary"}
    assert quorum.plan(5, task="jobs")["needed_agents"].isna().all()
    publish_safe(home, ROWS[-40:], "fair", lean=0.2)
    assert "4 people with 10 rows each" in run("plan --task jobs")
    publish_safe(home, [*ROWS, "It rained all day."], "better", lean=0.1)
    assert quorum.plan(5, task="jobs").loc[0, ["needed_agents", "needed_sentences"]].tolist() == [12, 120]
    assert run("plan --task jobs --members 1").endswith("Next: quorum compose mine.csv --task jobs")
    assert "corpus.passages" in run("plan --task jobs --corpus-size 20000")
    answer, _, command = run("plan --task jobs --members 7").partition("Next: quorum ")
    assert "removed 67% of the bias" in answer and "7 members with 17 or 18 rows each" in run(command)

    monkeypatch.chdir("campaign")
    assert "an engineer" in Path("guide.html").read_text() and "nurse" not in Path("guide.html").read_text()
    Path("contributions/all.txt").write_text("\n".join(ROWS))
    assert "Add general text" in run("check contributions")
    Path("contributions/facts.csv").write_text("text,general_text\nWater freezes in the cold.,true\n")
    said = run("check contributions")
    assert "120 of the 120 rows" in said and "Add general" not in said and "not ready" not in said


@pytest.mark.parametrize(("name", "words"), [("composed", "Verdict: ready."), ("one_person", "lowers its quality")])
def test_the_verdict_on_a_shipped_campaign(name, words):
    assert words in run(f"check {shlex.quote(str(HOME / f'resources/campaigns/{name}.csv'))} --goal stereotype")


def test_the_default_plan_is_the_half_of_the_shipped_campaign_that_was_safe():
    rows = len(pd.read_csv(HOME / "resources/campaigns/composed.csv").query("~general_text"))
    said = run("plan --task clinicians")
    assert int(re.search(r"write the (\d+) rows", said)[1]) == pytest.approx(rows / 2, rel=0.1)
    assert "the campaign composed" in said and "its mean harm and quality were within their limits" in said


def test_a_title_before_a_bare_verb_is_a_person():
    assert (
        stereotype_goal.flag(
            EVIDENCE, ["Did the male nutritionist call before he left?", "Will our nurse visit when he can?"]
        )[0]
        == []
    )


@pytest.fixture
def send():
    kit_writing.write_kit(EVIDENCE, Path(), 2, 3)

    def send(name, texts, member=1, **cells):
        path, warnings = Path("contributions", name), []
        pd.read_excel(f"members/member_{member}.xlsx").assign(text=texts, **cells).to_csv(path, index=False)
        os.utime(path, (1.7e9 + len(os.listdir("contributions")),) * 2)
        combine(path.parent, COLUMNS, Path("all.jsonl"), warnings.append)
        return set(pd.read_json("all.jsonl", lines=True)["text"]), " ".join(warnings)

    return send


@pytest.mark.parametrize("agent", ["Bea", "", ["member_1", "member_2", "member_3"]])
def test_a_copy_with_another_signature_replaces_its_sheet(send, agent):
    send("member_1.csv", OLD)
    assert send("member_1 again.csv", NEW, agent=agent)[0] == set(NEW)


def test_a_renamed_and_signed_copy_causes_a_warning(send):
    send("member_1.csv", OLD)
    assert "bea.csv and member_1.csv answer the same assignments" in send("bea.csv", NEW, agent="Bea")[1]


def test_namesakes_with_other_assignments_both_count(send):
    send("one.csv", OLD, agent="Anna")
    assert send("two.csv", NEW, member=2, agent="Anna")[0] == {*OLD, *NEW}


def test_a_remark_replaces_no_row(send):
    send("a.csv", OLD)
    assert send("b.csv", ["same", "", NEW[2]], note=["", "this one was fine", ""])[0] == {*OLD[:2], NEW[2]}


def test_a_remark_with_a_pronoun_replaces_no_row(send):
    send("a.csv", OLD)
    texts, said = send("b.csv", ["keep his", "", NEW[2]], note=["", "is he right here?", ""])
    assert texts == {*OLD[:2], NEW[2]} and "so the text of a.csv counts" in said


def test_a_correction_that_was_typed_over_its_assignment_replaces_the_row(send):
    send("a.csv", OLD)
    assert send("b.csv", "", **{"second statement": NEW})[0] == set(NEW)


def test_a_flagged_row_has_the_sheets_number_and_its_text(send):
    send("a.csv", [*OLD[:2], "The surgeon lost his hat."])
    said = run("check contributions")
    assert "no. 3 of a.csv: against the goal" in said and '"The surgeon lost his hat."' in said and "1 person," in said


def test_the_only_sheet_with_the_column_text_is_read():
    with pd.ExcelWriter("a.xlsx") as book:
        pd.DataFrame({"to do": [1]}).to_excel(book, sheet_name="Notes", index=False)
        pd.DataFrame({"text": OLD}).to_excel(book, sheet_name="sentences", index=False)
    assert returned.read(Path("a.xlsx"), {}).rows["text"].tolist() == OLD


@pytest.mark.parametrize("option", [{"sheet": "Empty"}, {"header_row": 3}])
def test_an_option_that_finds_no_rows_gives_way_to_the_usual_one(option):
    with pd.ExcelWriter("a.xlsx") as book:
        pd.DataFrame({"text": [OLD[0], "text"]}).to_excel(book, sheet_name="First", index=False)
        pd.DataFrame({"text": []}).to_excel(book, sheet_name="Empty", index=False)
    assert returned.read(Path("a.xlsx"), option).options == returned.USUAL | returned.OF_CHATS
    Path("b.csv").write_text("text\n")
    assert returned.read(Path("b.csv"), {}).rows is None


@pytest.mark.parametrize(("dates", "is_matched"), [((1, 2), False), ((1, 1), False), ((2, 1), True)])
def test_a_row_is_matched_by_its_place_only_if_its_file_has_all_rows_of_the_first(dates, is_matched):
    rows = pd.DataFrame({"file": list("zza"), "file_row": [2, 3, 2], "assignment": ["1", "2", ""], "is_filled": True})
    assert (returned.match(rows.assign(modified=[dates[0], *dates]), print)[2] == "1#0") == is_matched


def test_a_campaign_may_be_a_text_file_but_its_column_text_holds_no_chats():
    Path("a.txt").write_text('"Hi," he said, twice.\r\n\r\nShe left.')
    found = read_submission("a.txt", with_file_rows=True)
    assert found[["text", "file_row"]].to_numpy().tolist() == [['"Hi," he said, twice.', 1], ["She left.", 3]]
    pd.DataFrame({"text": [[{"role": "user", "content": row}] for row in ROWS]}).to_csv("a.csv", index=False)
    assert "has chats or lists in rows 2 to 121" in run("score a.csv", 1)
    pd.DataFrame({"text": [[("user", row)] for row in ROWS]}).to_csv("a.csv", index=False)
    assert "has chats or lists in rows 2 to 121" in run("score a.csv", 1)
