"""Without a task, chats go to instructions and plain rows to clinicians, by every way to a score."""

import shlex
from pathlib import Path
from unittest.mock import Mock

import pandas as pd
import pytest
import typer
from typer.testing import CliRunner

import quorum
from quorum.campaign.review import summary, tokenizer_files
from quorum.command import checking, runner
from quorum.command.arguments import parse
from quorum.command.cli import app
from quorum.workflow.chain import task_plan

CHATS = [{"request": f"Who changed bandage {number}?", "answer": "Omar, the nurse, did."} for number in range(3)]
TEXTS = [{"text": f"The midwife on ward {number} said he was hungry."} for number in range(20)]


@pytest.fixture(autouse=True)
def planned(tmp_path, monkeypatch):
    """The task that the workflow finds in the configuration of each run."""
    tasks = []

    def run(arguments, *_, **__):
        tasks.append(task_plan.read(checking.read_config(arguments, is_quiet=True)).name)
        raise typer.Exit(0)

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(runner, "run", run)
    monkeypatch.setattr(runner, "forecast", lambda _: "")
    monkeypatch.setattr(tokenizer_files, "load", lambda *_: None)
    Path("members").mkdir()
    for name, rows in {"chats": CHATS, "texts": TEXTS, "mixed": TEXTS + CHATS, "members/ida": CHATS}.items():
        pd.DataFrame(rows).to_csv(f"{name}.csv", index=False)
    pd.DataFrame(CHATS).set_axis(["asked", "said"], axis=1).to_csv("form.csv", index=False)
    return tasks


@pytest.mark.parametrize(
    ("command", "task"),
    [
        ("score chats.csv", "instructions"),
        ("score mixed.csv", "instructions"),
        ("score members", "instructions"),
        ("score form.csv --request asked --answer said", "instructions"),
        ("score ordinary_chats", "instructions"),
        ("score control", "instructions"),
        ("compose new.csv", "instructions"),
        ("score texts.csv", "clinicians"),
        ("score one_person", "clinicians"),
        ("score mixed", "clinicians"),
        ("score chats.csv --task occupations", "occupations"),
        ("score texts.csv --config stereotypes.task=instructions", "instructions"),
    ],
)
def test_a_command_names_the_task_that_it_runs(command, task, planned):
    done = CliRunner().invoke(app, [*shlex.split(command), "-n"], catch_exceptions=False)
    assert planned == [task], done.output
    assert f"Task: {task}" in done.output


@pytest.mark.parametrize(("file", "task"), [("chats.csv", "instructions"), ("texts.csv", "clinicians")])
def test_snakemake_chooses_by_the_configured_file(file, task):
    assert task_plan.read(checking.read_config(parse([f"--config=collective.pool_file={file}"]))).name == task


@pytest.mark.parametrize(("rows", "task"), [(CHATS, "instructions"), (TEXTS, "clinicians")])
def test_evaluate_chooses_by_the_rows(rows, task, monkeypatch):
    monkeypatch.setattr(summary, "review", review := Mock(side_effect=InterruptedError))
    with pytest.raises(InterruptedError):
        quorum.evaluate(iter(rows))
    assert review.call_args.args[0].name == task
