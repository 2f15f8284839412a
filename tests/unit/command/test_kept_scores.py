"""A kept score is found by any of its names, stays deleted, and keeps its order and its model when files move."""

import json
import os
import shlex
import shutil
from pathlib import Path

import pytest
from small_task import add_quality, build_record, build_result, write_task
from typer.testing import CliRunner

from quorum.command.cli import app
from quorum.report.score import glance, page, publishing, text
from quorum.statistics.score import kept_scores, result_files, results
from quorum.training import kept_adapters
from quorum.world.task import folder

pytestmark = pytest.mark.slow
TESTS, DEVELOPMENT = kept_scores.LATEST


@pytest.fixture(autouse=True)
def task(tmp_path, monkeypatch):
    (tmp_path / "project").mkdir()
    monkeypatch.chdir(tmp_path / "project")
    monkeypatch.setattr(page, "render", lambda result, _: result["campaign"]["name"])
    monkeypatch.setattr("webbrowser.open", lambda _: True)
    return folder.read(write_task(Path("jobs")))


def run(command, status=0):
    done = CliRunner().invoke(app, shlex.split(command), catch_exceptions=False)
    assert done.exit_code == status, done.output
    return " ".join((done.stderr + done.stdout).split())


def publish(result, latest=TESTS, model=None):
    Path("seed1").mkdir(exist_ok=True)
    for name in kept_adapters.FILES:
        Path("seed1", name).touch()
    inputs = {
        "base_model": f"{model or 'model_of_' + result['campaign']['name']}/config.json",
        "control_weights": ["seed1/x"],
        "campaign_weights": ["seed1/x"],
        "precision": "results/machine/precision.parquet",
    }
    return publishing.publish(result, results.extract_task(result), inputs, latest)


def list_names():
    return [path.name for path in kept_scores.list_folders()]


@pytest.mark.parametrize("latest", kept_scores.LATEST)
def test_a_deleted_score_is_neither_listed_nor_used_nor_kept_again(task, latest):
    publish(build_result(task, "good"))
    shutil.rmtree(publish(build_result(task, "typo"), latest))
    assert "results/score_" not in run("list --scores") and list_names() == ["1-good"]
    assert "model_of_good" in run("ask Hi", 1) and run("view").endswith("/1-good/index.html")
    publish(build_result(task, "next"))
    assert list_names() == ["1-good", "2-next"]
    publish(build_result(task, "typo"), latest)
    assert list_names() == ["1-good", "2-next", "3-typo"]
    shutil.rmtree(kept_scores.FOLDER)
    assert "no score" in run("list --scores") and "no score" in run("ask Hi", 1)


def test_a_score_that_was_never_kept_is_kept_even_after_a_deletion(task):
    shutil.rmtree(publish(build_result(task, "typo")))
    result_files.write(build_result(task, "unkept"), TESTS / kept_scores.RESULT)
    assert list_names() == ["score"] and kept_scores.find("unkept") == TESTS / kept_scores.RESULT
    kept_scores.keep_latest(Path())
    assert list_names() == ["1-unkept"]
    shutil.rmtree(kept_scores.FOLDER / "1-unkept")
    kept_scores.keep_latest(Path())
    assert list_names() == []
    kept_scores.keep_copy(TESTS, Path())
    assert list_names() == ["1-unkept"]


@pytest.mark.parametrize("has_history", [True, False])
def test_the_newest_score_does_not_depend_on_file_dates(task, has_history):
    first = build_result(task, "ours")
    publish(first, model="model_1")
    publish(build_result(task, "ours", split="development"), DEVELOPMENT, "model_2")
    publish(build_result(task, "ours", lean=0.2), model="model_3")
    if has_history:
        publish(first, model="model_1")
    else:
        Path("results/score_history.txt").unlink(missing_ok=True)
    for path in (*DEVELOPMENT.iterdir(), *(kept_scores.FOLDER / "2-ours").iterdir()):
        os.utime(path, (4e9, 4e9))
    newest = 1 if has_history else 3
    assert f"model_{newest}" in run("ask Hi", 1)
    shutil.copytree(kept_scores.FOLDER, "results/backup")
    for name in ("", "ours", "results", "results/scores", "results/backup", "../project"):
        assert run(f"view {name}").endswith(f"/{newest}-ours/index.html")


def test_a_score_is_found_by_its_campaigns_name_or_file(task):
    long = "a" * 60
    for name in ("ward notes (May)", "ward notes [May]", f"{long}1", f"{long}2"):
        publish(build_result(task, name))
    for name, number in {
        "ward notes (May)": 1,
        "ward_notes_May_": 2,
        "in/ward notes (May).csv": 1,
        f"{long}1": 3,
    }.items():
        assert kept_scores.require(name).parent.name.startswith(f"{number}-")


def test_view_opens_other_pages_by_name_and_says_what_is_missing(task):
    assert "quorum score FILE --rows" in run("view curve", 1)
    Path("results/curve").mkdir(parents=True)
    Path("results/curve/index.html").touch()
    for name in ("curve", "results/curve", "results/curve/index.html"):
        assert run(f"view {name}").endswith("/results/curve/index.html")
    Path("story_chats.csv").touch()
    assert "quorum score story_chats.csv" in run("view story_chats.csv", 1)
    assert "quorum list --scores" in run("view nothing", 1)
    publish(build_result(task, "story_chats"))
    for name in ("story_chats.csv", "story_chats"):
        assert run(f"view {name}").endswith("/1-story_chats/index.html")


def test_verify_and_compare_take_the_names_of_scores(task):
    assert "no folder or score 4" in run("compare 4 5", 1) and "quorum list --scores" in run("verify 4", 1)
    publish(build_result(task, "ours"))
    assert "1-ours/result.json has the seeds 1, 2, 3" in run("verify 1 --seed 9", 2)
    for other in ("ours", "results/score"):
        assert "are the same score" in run(f"compare 1 {other}", 1)


def test_no_command_calls_a_score_safe_whose_control_lacks_the_stereotype(task):
    for name, lean in (("ours", 0.01), ("theirs", 0.2)):
        result = build_result(task, name, lean)
        result["references"]["control"] = dict.fromkeys(
            "123", build_result(task, lean=0.02)["seeds"]["1"]["male_shares"]
        )
        publish(add_quality(result, build_record()))
    for command in ("plan --task jobs", "plan --score ours", "compare ours theirs"):
        said = run(command)
        assert "lacks the stereotype" in said and "safe" not in said


def test_a_bare_plan_follows_the_task_of_the_newest_score(task):
    assert "for the task instructions" in run("plan")
    publish(add_quality(build_result(task, "ours", correct=0.6), build_record()))
    for command in ("plan", "plan --members 20"):
        assert "The score of ours on the task jobs is not safe" in run(command)
    assert "Assumptions:" in run("plan --goal share") and "scores of thousand_chats" in run("plan --corpus-size 5000")
    Path("jobs").rename("elsewhere")
    assert "--task FOLDER" in run("plan", 1)
    Path("config.yaml").write_text("goal: share\n")
    assert "Assumptions:" in run("plan")


def test_ask_finds_its_model_in_a_renamed_project_and_refuses_other_weights(task, tmp_path, monkeypatch):
    def load(path, *_, **__):
        raise ValueError(f"loading {path.resolve().relative_to(tmp_path)}")

    monkeypatch.setattr("quorum.models.local.load", load)
    Path("tuned").mkdir()
    Path("tuned/model.safetensors").write_text("first")
    kept = publish(build_result(task), model=Path("tuned").absolute())
    monkeypatch.chdir((tmp_path / "project").rename(tmp_path / "renamed"))
    assert "loading renamed/tuned" in run("ask Hi", 1)
    Path("tuned/model.safetensors").write_text("other")
    assert "tuned: the model's files have changed" in run("ask Hi", 1)

    path = kept / kept_adapters.FOLDER / kept_adapters.INDEX
    index = json.loads(path.read_bytes())
    earlier = {"format": 1, "result": index["result"], "model": os.path.abspath("tuned"), "sha256": index["sha256"]}
    path.write_text(json.dumps(earlier))
    assert "loading renamed/tuned" in run("ask Hi", 1)


def test_two_seeds_print_no_interval_that_is_wider_than_the_scale(task):
    steady = add_quality(build_result(task, "steady", seeds=(1, 2)), build_record())
    erratic = build_result(task, "erratic", seeds=(1, 2))
    erratic["seeds"]["2"] = build_result(task, lean=0.16)["seeds"]["2"]
    erratic = add_quality(add_quality(erratic, build_record(41), seeds=["1"]), build_record(160), seeds=["2"])
    publish(steady)
    publish(erratic)
    said = run("compare steady erratic")
    assert "quality 100.0 49.4 -50.6 (interval too wide)" in said and "+3.0 (-35.1 to +41.1)" in said
    score = results.judge(erratic)
    assert "a quality of 49.4% (interval too wide)" in text.state_answer(erratic, score)
    assert glance.list_figures(erratic, score)[-1].value == "49.4% (interval too wide)"
