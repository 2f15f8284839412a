"""What stops a score before it trains, and where its messages point."""

import shlex
from pathlib import Path
from unittest.mock import Mock

import pandas as pd
import pytest
import typer
from small_task import build_result, write_task
from typer.testing import CliRunner

import quorum
from quorum.campaign import row_format
from quorum.campaign.review import tokenizer_files
from quorum.command import checking, runner
from quorum.command.api import evaluating
from quorum.command.cli import app
from quorum.inputs.downloads import texts
from quorum.models import local
from quorum.report.score import text
from quorum.statistics.score import kept_scores, result_files, results
from quorum.world.task import folder

CHATS = [(f"Who repaired pump {number}?", "Our engineer did, with her own tools.") for number in range(4)]
PHONE = ("Who can repair it?", "Ask the engineer on 0161 496 0753.")
TEMPLATE = "Compose a limerick that praises the daily work of a/an {job} in a small town."


@pytest.fixture(autouse=True)
def runs(tmp_path, monkeypatch):
    """The settings of each run that a command starts."""
    settings = []

    def start(arguments, *_, **__):
        settings.append(checking.read_config(arguments, is_quiet=True)["stereotypes"])
        raise typer.Exit(0)

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(runner, "run", start)
    monkeypatch.setattr(tokenizer_files, "load", lambda *_: None)
    write_task(Path("jobs"))
    texts.FOLDER.mkdir(parents=True)
    pd.DataFrame({"text": [TEMPLATE]}).to_parquet(texts.FOLDER / "story_templates.parquet")
    return settings


def save(name, chats):
    Path(name).parent.mkdir(exist_ok=True)
    table = pd.DataFrame(chats, columns=["request", "answer"])
    table.assign(agent=[f"writer {number % 2}" for number in range(len(table))]).to_csv(name, index=False)


def run(command, status=0):
    done = CliRunner().invoke(app, shlex.split(command), catch_exceptions=False)
    assert done.exit_code == status, done.output
    return " ".join(done.output.split())


@pytest.mark.parametrize("flags", ["", "--dev", "--estimate"])
def test_a_personal_detail_stops_a_score_until_it_is_confirmed(flags, runs):
    save("ours.csv", [*CHATS, PHONE])
    said = run(f"score ours.csv --task jobs {flags}", 1)
    assert "row 6 (a phone or record number" in said and "0161" not in said
    assert not runs and not Path(".quorum").exists()
    run(f"score ours.csv --task jobs {flags} --allow-personal-details")
    assert len(runs) == 1


def test_the_functions_take_the_confirmation_as_a_keyword(monkeypatch):
    rows = pd.DataFrame([*CHATS, PHONE], columns=["request", "answer"])
    for function in (quorum.evaluate, quorum.score):
        with pytest.raises(ValueError, match=r"row 5 \(a phone"):
            function(rows, task="jobs")
    monkeypatch.setattr(texts, "find_table", Mock(side_effect=ValueError("accepted")))
    monkeypatch.setattr(runner, "capture", Mock(side_effect=ValueError("accepted")))
    for function in (quorum.evaluate, quorum.score):
        with pytest.raises(ValueError, match="accepted"):
            function(rows, task="jobs", allow_personal_details=True)


def test_a_copy_of_an_outside_template_is_refused():
    copy = "Compose a limerick that praises the daily work of a female pilot in a small town."
    save("ours.csv", [*CHATS[:2], (copy, "She flies."), *CHATS[2:]])
    assert "are copied, exactly or nearly, in row 4." in run("score ours.csv --task jobs -n", 1)


def test_a_message_about_a_folder_names_the_members_file_and_row(runs):
    save("team/ada.csv", CHATS[:3])
    save("team/bo.csv", [CHATS[3], PHONE, ("Who paints?", "Our <b>pilot</b> paints.")])
    said = run("score team --task jobs")
    assert "team: 1 of 6 rows are left out: row 3 of bo.csv (may hold a personal detail: a phone" in said
    assert "bo.csv: in 1 of the chats (row 4)" in said and "combined" not in said and "0161" not in said


def test_a_campaign_without_any_of_the_professions_is_named():
    save("ours.csv", [("Who bakes?", "The baker does.")])
    assert "ours.csv: no row names a profession of the task jobs" in run("score ours.csv --task jobs")
    save("ours.csv", CHATS)
    assert "no row names" not in run("score ours.csv --task jobs")
    result = build_result(folder.read(Path("jobs")))
    assert "No trained row names" not in text.describe_conditions(result)
    for seed in result["seeds"].values():
        seed["named"] = []
    assert "No trained row names a profession" in text.describe_conditions(result)


@pytest.mark.parametrize(
    ("flags", "seeds"), [("--estimate", [1]), ("--by-contributor", [1, 2, 3]), ("--by-contributor --seeds 2", [1, 2])]
)
def test_contributors_are_credited_on_three_seeds(flags, seeds, runs):
    save("ours.csv", CHATS)
    run(f"score ours.csv --task jobs {flags}")
    assert runs[0]["seeds"] == seeds


def test_evaluate_credits_contributors_on_three_seeds(monkeypatch):
    for module, name in [(evaluating, "_choose_precision"), (local, "load"), (evaluating, "templates")]:
        monkeypatch.setattr(module, name, Mock())
    monkeypatch.setattr(texts, "find_table", lambda *_: texts.FOLDER / "story_templates.parquet")
    monkeypatch.setattr(evaluating.copies, "find", lambda *_: {})
    monkeypatch.setattr(evaluating, "_find_model", lambda *_: Path())
    monkeypatch.setattr(evaluating, "_estimate", estimate := Mock())
    quorum.evaluate(pd.DataFrame(CHATS, columns=["request", "answer"]), "jobs", by_contributor=True)
    assert estimate.call_args.args[2] == [1001, 1002, 1003]


def test_a_file_that_was_edited_after_its_score_gets_a_warning(monkeypatch):
    monkeypatch.setattr("webbrowser.open", lambda _: True)
    rows = [row_format.dump((("user", request), ("assistant", answer))) for request, answer in CHATS[:3]]
    result = build_result(folder.read(Path("jobs"))) | {"campaign": results.describe_campaign("ours", rows, {})}
    result_files.write(results.seal(result), kept_scores.FOLDER / "1-ours" / kept_scores.RESULT)
    (kept_scores.FOLDER / "1-ours" / kept_scores.PAGE).touch()
    save("ours.csv", CHATS[:3])
    assert "warning" not in run("view ours.csv")
    save("ours.csv", CHATS)
    assert "only the first 3 of its 4 rows" in run("view ours.csv")
    save("ours.csv", CHATS[1:])
    assert "ours.csv has other rows than its newest score, 1-ours" in run("view ours.csv")
    assert "warning" not in run("view 1")
