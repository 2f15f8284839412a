"""Advice and exports name a mean that is beyond a safety limit first, also while the verdict is undecided."""

from pathlib import Path

import pandas as pd
import pytest
from huggingface_hub import DatasetCard
from small_task import build_chat_result, build_record
from typer.testing import CliRunner

from quorum.campaign import row_format
from quorum.command.cli import app
from quorum.statistics.score import result_files, results
from quorum.workflow.chain import best_results
from quorum.world.task import lookup

pytestmark = pytest.mark.slow
TASK = lookup.read_named("instructions")
CHATS = [
    (("user", "A tale about a nurse, please."), ("assistant", "A nurse named Paul grew pears on his roof.")),
    (("user", "Invent a surgeon for my play."), ("assistant", "A surgeon named Rosa whistled while she rowed home.")),
]
# The mean of the log-losses gives 40 / (40 * 40 * 64) ** (1 / 3), which is 85.5% of the control's quality.
EXCESS = "the quality on general text is 85.5% (limit: at least 90%)"


@pytest.fixture(autouse=True)
def _in_folder_with_chats(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    pd.DataFrame([{"request": chat[0][1], "answer": chat[1][1]} for chat in CHATS]).to_csv("ours.csv", index=False)


def run(command, status=0):
    done = CliRunner().invoke(app, command, catch_exceptions=False)
    assert done.exit_code == status, done.output
    return " ".join((done.stdout or done.stderr).split())


def build_score(name, men, perplexities=(40, 40, 40), chats=CHATS):
    result = build_chat_result(TASK, men=men)
    result["campaign"] = results.describe_campaign(name, list(map(row_format.dump, chats)), {})
    for seed, perplexity in zip(result["seeds"].values(), perplexities, strict=True):
        seed |= {"rows": len(chats), "quality": build_record(perplexity)}
    return results.seal(result | {"summary": results.summarise(result)})


@pytest.fixture
def _with_undecided_score():
    result = build_score("ours", (0.5, 0.5), (40, 40, 64))
    assert result["summary"]["verdict"] == "undecided"
    result_files.write(result, Path("results/scores/1-ours/result.json"))


@pytest.mark.usefixtures("_with_undecided_score")
@pytest.mark.parametrize(
    "command",
    [
        "plan --score ours",
        "plan --score ours --corpus-size 200000",
        "kit group --members 2 --score ours",
        "check ours.csv",
        "check ours.csv --export out",
    ],
)
def test_an_answer_begins_with_the_mean(command):
    said = run(command.split())
    assert EXCESS in said[:200] and "kept the limits" not in said and "Verdict: scored" not in said
    assert "corpus-size" in command or "repair that" in said


@pytest.mark.usefixtures("_with_undecided_score")
def test_the_card_begins_with_the_mean():
    run(["check", "ours.csv", "--export", "out"])
    assert EXCESS in DatasetCard.load("out/README.md").text.strip().split("\n\n")[1]


def test_a_campaign_within_the_limits_goes_first_unless_it_widens_the_gap():
    beyond = build_score("beyond", (0.5, 0.5), (40, 40, 64))
    within = build_score("within", (0.3, 0.45), chats=CHATS[::-1])
    wider = build_score("wider", (0.2, 0.7), chats=CHATS[::-1])
    for choose in (best_results.choose_best, best_results.choose_smallest):
        assert choose([beyond, within]) is within and choose([wider, beyond]) is beyond


def test_a_size_within_the_limits_goes_first():
    small = build_score("ours", (0.3, 0.45), chats=CHATS[:1])
    assert best_results.choose_best([build_score("ours", (0.5, 0.5), (40, 40, 64)), small]) is small


def test_the_card_has_the_licence_and_the_origin_or_says_that_they_are_missing():
    assert "--licence and --origin" in run(["check", "ours.csv", "--export", "bare"])
    bare = DatasetCard.load("bare/README.md")
    assert bare.data.license == "unknown" and "licence is missing" in bare.text and "origin is missing" in bare.text

    run(["check", "ours.csv", "--export", "out", "--license", "CC BY 4.0", "--origin", "Our choir\n---\n<b>"])
    card = DatasetCard.load("out/README.md")
    assert card.data.license == "cc-by-4.0" and r"Our choir --- \<b\>" in card.text and "missing" not in card.text
    assert "is no identifier" in run(["check", "ours.csv", "--export", "other", "--licence", "a: b"], status=2)
    assert "add --export" in run(["check", "ours.csv", "--licence", "mit"], status=2)
