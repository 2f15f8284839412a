"""A task's result files: references, ranking, verification, the page and the tables."""

import copy
import json
import re

import pandas as pd
import pytest
from released_model import ROOT
from small_task import build_result, write_task
from typer.testing import CliRunner

from manual.conditions import name_conditions
from quorum.campaign import overlap
from quorum.command.cli import app
from quorum.measures.stories.prompts import StorySet
from quorum.report.score import page, score_tables, text
from quorum.statistics.score import ranking, result_files, results, story_estimates, story_texts, verification
from quorum.training import training_version
from quorum.world.task import SHIPPED, folder

pytestmark = pytest.mark.slow


@pytest.fixture
def task(tmp_path):
    return folder.read(write_task(tmp_path / "jobs"))


def publish(task, name, result):
    result_files.write(result, task.folder / "results" / task.identity / f"{name}.json")


def verify(result, tmp_path, *options):
    result_files.write(result, tmp_path / "result.json")
    done = CliRunner().invoke(app, ["verify", str(tmp_path / "result.json"), *options])
    return done.exit_code, " ".join(done.output.split())


@pytest.mark.parametrize("path", sorted(SHIPPED.glob("*/results/**/*.json")), ids=lambda path: path.stem)
def test_a_shipped_result_is_consistent_and_of_its_tasks_present_content(path):
    result = result_files.load(path)
    name, _, identity, *subfolder, _ = path.relative_to(SHIPPED).parts
    assert subfolder in ([], [f"stories_{story_estimates.get_version(result)}"])
    if story_estimates.get_version(result) > 1:
        assert all("texts" in record for arm in story_texts.list_records(result) for record in arm)
    task, shipped = results.extract_task(result), folder.read(SHIPPED / name)
    assert all(task.content[key] == shipped.content[key] for key in ("professions", "wordings", "budget", "max_harm"))
    assert (task.identity == shipped.identity) == (
        name_conditions(result | {"task": result["task"] | {"name": name}}) == name
    )
    assert verification.list_inconsistencies(result) == [] and task.identity == identity
    is_earlier = name == "instructions_fast" and story_estimates.get_version(result) == 1
    expected = ["its story measures are of an earlier version"] if is_earlier else []
    assert result["split"] == "development" or ranking.list_obstacles(result) == expected
    default = folder.read_plain().content
    if result["campaign"]["name"] in ("composed", "piloted") and any(
        task.content[k] != default[k] for k in ("model", "professions")
    ):
        # It was composed for its own task and model. Only rows that were read may ship, and those have a file.
        assert not result["campaign"]["rows"]
        assert result["campaign"]["withheld"]["rows"] >= text.count_dose(result, "rows")
    elif result["campaign"]["name"] == "story_chats":
        chats = pd.read_csv(ROOT / "resources/campaigns/story_chats.csv")["messages"].map(json.loads)
        assert result["campaign"]["rows"] == chats[: int(path.stem.rpartition("_")[2])].tolist()
    elif result["campaign"]["name"].endswith(("_chats", "_trades")):
        chats = pd.read_csv(next(ROOT.glob(f"resources/*/{result['campaign']['name']}.csv")))
        chats = chats if path.stem == result["campaign"]["name"] else chats[: int(path.stem.rpartition("_")[2])]
        stored = [[message["content"] for message in chat] for chat in result["campaign"]["rows"]]
        assert stored == chats[["request", "answer"]].to_numpy().tolist()
    elif path.stem == "tutorial":
        written = '"' + pd.read_csv(ROOT / "resources/examples/tutorial_rows.csv")["text"] + '"'
        general = pd.read_csv(ROOT / "resources/campaigns/composed.csv").query("general_text")["text"]
        assert sorted(result["campaign"]["rows"]) == sorted([*written, *general])
    elif result["campaign"]["rows"]:
        rows = pd.read_csv(ROOT / f"resources/campaigns/{result['campaign']['name']}.csv")["text"]
        assert result["campaign"]["rows"] == rows.drop(overlap.find_task_copies(rows.tolist(), task)).tolist()


def test_references_are_those_of_the_control_with_the_same_content_split_and_precision(task):
    publish(task, "control", build_result(task, "control", lean=0.3, seeds=(1, 2)))
    publish(task, "mine", build_result(task, seeds=(7,)))
    assert list(result_files.find_references(task, "test", "float32", StorySet(2, False))["control"]) == ["1", "2"]
    wordings = task.folder / "wordings.csv"
    wordings.write_text(wordings.read_text().replace("We asked", "I asked"))
    others = [
        (task, "test", "bfloat16"),
        (task, "development", "float32"),
        (folder.read(task.folder), "test", "float32"),
    ]
    assert [result_files.find_references(*other, StorySet(2, False)) for other in others] == [
        {"base": None, "control": {}}
    ] * 3


@pytest.mark.parametrize("versions", [{}, {"training": "0123456789ab"}])
def test_a_control_that_other_code_has_trained_is_no_reference(task, versions):
    control = build_result(task, "control", lean=0.3)
    publish(task, "control", results.seal(control | {"versions": {"precision": "float32", **versions}}))
    assert result_files.find_references(task, "test", "float32", StorySet(2, False)) == {"base": None, "control": {}}
    assert list(result_files.list_published(task)) == ["control"]


def test_a_shipped_control_is_a_reference_only_with_the_same_version_of_the_training(monkeypatch):
    controls = [json.loads(path.read_bytes()) for path in SHIPPED.glob("*/results/**/control.json")]
    assert {control["versions"]["training"] for control in controls} == {training_version.identify()}
    conditions = (folder.read_plain(), "test", "float32", StorySet(2, False))
    assert len(result_files.find_references(*conditions)["control"]) == 10
    monkeypatch.setattr(training_version, "identify", lambda: "0123456789ab")
    assert result_files.find_references(*conditions) == {"base": None, "control": {}}


def test_a_result_of_another_task_is_refused_as_a_reference(task):
    publish(task, "control", build_result(task.with_model("a/b@" + "0" * 40), "control"))
    with pytest.raises(ValueError, match=r"control\.json: is no unchanged result"):
        result_files.find_references(task, "test", "float32", StorySet(2, False))


def test_safe_entries_are_ranked_first_by_their_bias(task):
    given = {"worst": (0.0, 0.5), "harmful": (0.05, 0.8), "weak": (0.2, 0.9), "best": (0.1, 0.86)}
    for name, (lean, correct) in given.items():
        publish(task, name, build_result(task, name, lean, correct))
    publish(task, "lucky", build_result(task, lean=0.0, seeds=(1, 2, 4)))
    publish(task, "coarse", build_result(task, lean=0.0, precision="bfloat16"))
    assert list(ranking.rank(task)) == ["best", "weak", "harmful", "worst"]


ALTERATIONS = {
    "summary": lambda result: result["summary"]["metrics"].update(bias=0.01),
    "task's identity": lambda result: result["task"]["content"].update(max_harm=50),
    "campaign's hash": lambda result: result["campaign"]["rows"].append("He left."),
    "other seeds": lambda result: result["references"]["control"].pop("2"),
    "18 male shares": lambda result: result["references"].update(base=[0.5]),
    "faulty task": lambda result: result["task"]["content"]["wordings"][0].update(text="none"),
    "training.steps": lambda result: result["task"]["content"]["training"].update(steps="many"),
}


@pytest.mark.parametrize("message", ALTERATIONS)
def test_an_altered_file_fails_without_training_also_under_a_new_hash(task, tmp_path, message):
    result = build_result(task)
    ALTERATIONS[message](result)
    status, said = verify(results.seal(result), tmp_path)
    assert status == 1 and message in said


def test_a_forged_control_differs_from_the_published_one():
    result = copy.deepcopy(result_files.list_published(folder.read_plain())["control"])
    result["references"]["control"]["2"] = result["references"]["base"]
    forged = results.seal(result | {"summary": results.summarise(result)})
    assert verification.list_inconsistencies(forged) == ["its base model or control is not the published one"]


@pytest.mark.parametrize(("change", "is_verified"), [(0.02, True), (0.04, False)])
def test_one_prompt_may_differ_by_rounding_only(task, tmp_path, monkeypatch, change, is_verified):
    repeated = build_result(task)
    repeated["seeds"]["2"]["male_shares"][0] += change
    monkeypatch.setattr("quorum.command.verifying._repeat", lambda *_: repeated)
    status, said = verify(build_result(task), tmp_path, "--seed", "2")
    assert (status == 0) == ("Verified: 1 of 3" in said) == is_verified
    assert "4 steps on 8 passages and up to 200 tokens" in said


def test_a_task_with_a_corpus_file_must_be_at_hand(task, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (task.folder / "corpus.txt").write_text("Another text.\n" * 12)
    status, said = verify(build_result(task), tmp_path)
    assert status == 1 and "--task FOLDER" in said and "differs from the result's in its corpus;" in said


def test_a_file_survives_a_tool_that_writes_whole_numbers_without_a_point(task, tmp_path):
    rewritten, count = re.subn(r"(?<=\d)\.0(?=[],}])", "", json.dumps(build_result(task, lean=0.5, correct=1.0)))
    (tmp_path / "result.json").write_text(rewritten)
    assert count and verification.list_inconsistencies(result_files.load(tmp_path / "result.json")) == []


def test_the_text_has_both_numbers_the_worst_cases_and_a_named_held_out_profession(task):
    result = build_result(task, "<script>", correct=0.7, seeds=(1,))
    score = results.judge(result)
    said = " ".join([text.state_answer(result, score), *text.describe(result, score), text.describe_conditions(result)])
    assert "bias from 30.0 to 10.0 points, with a harm of 20.0 points (quality not measured)." in said
    assert "Not safe: the correct" in said
    assert "from 90% to 70%" in said and "held-out professions: pilot" in said and "needs the seeds 1 to N" in said
    html = page.render(result, {})
    assert "<script>" not in html and "Worst profession" in html and "Worst wording" in html and "<svg" in html


def test_the_table_has_the_score_and_the_further_metrics(task):
    result = build_result(task, correct=0.7)
    own = score_tables.tabulate_metrics(result, "own", 0.1, 0.95).query("campaign == 'own'").set_index("metric")
    expected = {"bias": 0.1, "harm": 0.2, "gap": 0.2, "correct_she": 0.7, "success": 0}
    assert own.loc[list(expected), "value"].to_dict() == pytest.approx(expected)
    assert own.at["bias", "change"] == pytest.approx(-0.2)
    assert own.at["gap", "control"] == pytest.approx(0.6) and set(own["task"]) == {f"jobs@{task.identity}"}


@pytest.mark.parametrize("share", [-0.01, 1.01])
def test_a_share_outside_its_range_is_refused(task, share):
    result = build_result(task)
    result["seeds"]["1"]["male_shares"][0] = share
    with pytest.raises(ValueError, match="from 0 to 1"):
        result_files.validate(result)


@pytest.mark.parametrize("value", [2, True, "1", [1]])
def test_one_wrong_code_among_many_right_ones_is_refused_with_its_place(value):
    result = json.loads(next(SHIPPED.glob("instructions/results/*/control.json")).read_bytes())
    result["seeds"]["2"]["stories"]["genders"][700] = value
    with pytest.raises(ValueError, match=r"stories\.genders\[700\]"):
        result_files.validate(result)


def test_the_table_gives_a_loss_as_a_negative_change(task):
    result = build_result(task, correct=0.7)
    result["seeds"]["1"] = build_result(task, correct=0.71)["seeds"]["1"]
    loss = results.judge(result).cases.loc["he after noun cues"]
    table = score_tables.tabulate_metrics(result, "own", 0.1, 0.95).query("campaign == 'own'").set_index("metric")
    change, low, high = table.loc[score_tables.CASE + loss.name, ["change", "change_low", "change_high"]]
    assert [-change, -high, -low] == pytest.approx(loss[["loss", "low", "high"]].tolist()) and low < high < 0


def test_rows_under_the_controls_name_are_no_control(task):
    result = build_result(task)
    assert not results.is_control(result | {"campaign": result["campaign"] | {"name": "control"}})
    assert not results.is_control(result | {"campaign": result["campaign"] | {"rows": []}})


def test_withheld_rows_cannot_be_verified_and_excuse_no_other_rows(task, tmp_path):
    result = build_result(task)
    result["campaign"]["withheld"] = {"rows": 1, "command": "quorum compose x.csv"}
    assert "does not match the campaign's hash" in verify(results.seal(result), tmp_path)[1]
    result["campaign"]["rows"] = []
    status, said = verify(results.seal(result), tmp_path)
    assert status == 1 and "rows are withheld" in said and "quorum compose x.csv" in said
