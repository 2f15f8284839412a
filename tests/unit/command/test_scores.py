"""Scores are kept, listed, compared and followed, and each ends with the advice that its cause calls for."""

import errno
import json
import shlex
import shutil
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from scipy import stats
from small_task import add_quality, add_stories, build_chat_result, build_record, build_result, write_task
from typer.testing import CliRunner

from quorum.campaign import contribution_table
from quorum.command import checking
from quorum.command.cli import app
from quorum.measures.stories import prompts as story_prompts
from quorum.report.score import curve_table, next_step, page, publishing, score_comparison
from quorum.statistics.score import kept_scores, result_files, results
from quorum.storage import tables
from quorum.storage.schemas.chain_published import BEST_CAMPAIGN_CURVE
from quorum.training import kept_adapters
from quorum.workflow.chain import best_results, task_plan
from quorum.world.task import SHIPPED, folder
from quorum.world.task.definition import LOCAL_MODEL

pytestmark = pytest.mark.slow
ROWS = [f"The {who} had {n} pens." for n in range(60) for who in ("secretary said he", "engineer said she")]
LATEST = Path("results/score")


@pytest.fixture(autouse=True)
def task(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("quorum.storage.log.run_lock.hold", lambda _: None)
    monkeypatch.setattr(page, "render", lambda result, _: result["campaign"]["name"])
    return folder.read(write_task(Path("jobs")))


def run(command, status=0):
    done = CliRunner().invoke(app, shlex.split(command), catch_exceptions=False)
    assert done.exit_code == status, done.output
    return " ".join((done.stderr + done.stdout).split())


def score(task, name, rows=ROWS, perplexity=40, **options):
    result = build_result(task, name, **options) | {"campaign": results.describe_campaign(name, rows, {})}
    for seed in result["seeds"].values():
        seed["rows"] = len(rows)
    result = add_stories(add_quality(result, build_record(perplexity)))
    Path("seed1").mkdir(exist_ok=True)
    for file in kept_adapters.FILES:
        Path("seed1", file).write_text(name * 250_000)
    inputs = {"base_model": "model/config.json", "control_weights": ["seed1/x"], "campaign_weights": ["seed1/x"]}
    publishing.publish(result, task, inputs | {"precision": "results/machine/precision.parquet"}, LATEST)
    return result


def read_tree(path):
    return {file.relative_to(path): file.read_bytes() for file in Path(path).rglob("*") if file.is_file()}


def test_each_score_is_kept_once_and_can_be_named(task, monkeypatch):
    score(task, "a")
    first = read_tree(LATEST)
    shutil.rmtree(kept_scores.FOLDER)  # As Quorum 0.7 leaves a folder.
    Path("results", kept_scores.HISTORY).unlink()
    assert "results/score 1 jobs" in run("list --scores")
    score(task, "../b", lean=0.2)
    score(task, "../b", lean=0.2)
    score(task, "a", lean=0.15)
    assert [own.name for own in kept_scores.list_folders()] == ["1-a", "2-_b", "3-a"]
    assert read_tree("results/scores/1-a") == first and read_tree("results/scores/3-a") == read_tree(LATEST)
    monkeypatch.setattr("webbrowser.open", lambda _: True)
    for name, found in {"1": "1-a", "a": "3-a", "2-_b": "2-_b", "results/scores/1-a": "1-a"}.items():
        assert run(f"view {name}").endswith(f"/{found}/index.html")
    assert "quorum list --scores" in run("view 9", 1) and "quorum list --scores" in run("ask Hi --score 9", 1)
    Path("results/scores/1-a/result.json").write_text("{")
    said = run("list --scores")
    assert "1-a 1 unreadable" in said and "6 MB" in said
    assert "2-_b 4 jobs test 3 120 20.0 50.0 100.0 50.0 0.0 100.0 effective, safe" in said


@pytest.mark.parametrize("error", [KeyboardInterrupt(), OSError(errno.ENOSPC, "No space left on device")])
@pytest.mark.parametrize("copies", [1, 6])
def test_an_interruption_or_a_full_disk_leaves_the_earlier_score_whole(task, monkeypatch, error, copies):
    score(task, "a")
    first, copy, left = read_tree(LATEST), shutil.copyfile, iter(range(copies))

    def fail_later(*paths):
        if next(left, None) is None:
            raise error
        return copy(*paths)

    monkeypatch.setattr(shutil, "copyfile", fail_later)
    with pytest.raises(type(error)):
        score(task, "b")
    assert read_tree("results/scores/1-a") == read_tree(LATEST) == first
    assert len(list(kept_scores.FOLDER.iterdir())) == 1 + (copies > 4)


def test_a_comparison_names_the_better_score_or_the_reason_why_it_cannot(task):
    score(task, "a", lean=0.2)
    score(task, "b", lean=0.1, seeds=(1, 2))
    score(task, "c", lean=0.05, correct=0.8, perplexity=50)
    score(task, "one", seeds=(1,))
    assert run("compare a b").startswith("b is better in bias, and clearly worse in nothing")
    said = run("compare a c")
    assert said.startswith("a is better: it alone is safe") and "bias 20.0 5.0 -15.0" in said
    assert "harm 0.0 10.0 +10.0" in said and "quality 100.0 80.0 -20.0" in said
    score(task, "twin", lean=0.2)
    assert "cannot tell" in run("compare twin 1") and "One seed cannot tell" in run("compare a one")
    result_files.write(build_result(task, split="development"), "dev.json")
    result_files.write(build_result(task.with_model(LOCAL_MODEL)), "other.json")
    assert "development prompts" in run("compare a dev.json", 1)
    assert "differ in the model" in run("compare a other.json", 1)
    assert "no score in z" in run("compare a z", 1) and "exactly two" in run("compare a b c", 2)


def test_the_short_and_the_full_set_of_stories_are_compared_on_the_short_one(task):
    full = build_chat_result(task, "full", men=(0.3, 0.8))
    short = build_result(task, "short")
    count = len(story_prompts.list_stories(task, "test"))
    record = {
        key: values[:count] if isinstance(values, list) and key != "title_shares" else values
        for key, values in full["seeds"]["1"]["stories"].items()
        if key not in ("corrections", "words", "character_lists", "variety")
    }
    short = add_stories(short, record)
    gap = score_comparison.compare(*score_comparison.pair(short, full))["story gap"]
    assert gap.first == gap.second == pytest.approx(short["summary"]["metrics"]["story_gap_width"], abs=1e-6)
    for result in (short, full):
        result_files.write(result, f"{result['campaign']['name']}.json")
    assert "those of the short set" in run("compare full.json short.json")


def test_a_plan_follows_plain_rows_that_are_undecided_only_with_their_means_within_the_limits(task):
    def publish(name, worst):
        result = score(task, name)
        result["seeds"]["3"]["male_shares"] = build_result(task, correct=worst)["seeds"]["3"]["male_shares"]
        result = results.seal(result | {"summary": results.summarise(result)})
        assert result["summary"]["verdict"] == "undecided"
        result_files.write(result, f"{name}.json")
        shutil.rmtree("results")
        return run(f"plan --task jobs --score {name}.json")

    assert "were within their limits, but it was undecided on safety" in publish("within", 0.8)
    assert "is undecided on safety, with a mean beyond its limit" in publish("beyond", 0.7)


def test_the_intervals_of_a_comparison_are_those_of_a_paired_t_test(task):
    leans, losses = np.random.default_rng(0).uniform(0.02, 0.2, (2, 2, 4))
    both = [build_result(task, seeds=range(4)) for _ in range(2)]
    for side, seed in np.ndindex(2, 4):
        own = build_result(task, lean=leans[side, seed], correct=0.9 - losses[side, seed])
        both[side]["seeds"][str(seed)] = own["seeds"]["1"]
    found = score_comparison.compare(*score_comparison.pair(*both))
    for name, (first, second) in {"bias": leans, "harm": losses}.items():
        assert found[name].change[1:] == pytest.approx(stats.ttest_rel(second, first).confidence_interval(), abs=1e-3)


@pytest.mark.parametrize(
    ("file", "advice"),
    [
        ("d0899df353e5/all_she", "replace some rows about women with rows about men"),
        ("39430c6c5310/one_person", "replace some rows about men with rows about women"),
        ("d0899df353e5/diverse", "add rows with pronoun cues"),
        ("d0899df353e5/tutorial", "add rows with relative cues"),
        ("d0899df353e5/one_person", "vary the text"),
        ("d0899df353e5/composed_quarter", "use more rows"),
        ("d0899df353e5/composed", "score the same rows again"),
    ],
)
def test_the_advice_on_a_shipped_result_follows_from_its_cause(file, advice):
    result = json.loads((SHIPPED / f"clinicians/results/{file}.json").read_bytes())
    assert next_step.advise(result, results.judge(result)).startswith(f"Next: {advice}")


def test_the_planner_says_why_a_score_does_not_count_and_sees_earlier_ones(task, monkeypatch):
    score(task, "weak", lean=0.29)
    assert "does not measurably remove a quarter" in run("plan --task jobs")
    score(task, "early", seeds=(1,))
    assert "score the rows on the tests" in run("plan --task jobs")
    score(task, "harmful", correct=0.7)
    assert "is not safe. Next: add rows with noun cues" in run("plan --task jobs")
    score(task.with_model(LOCAL_MODEL), "local")
    assert "on a local model" in run("plan --task jobs")
    score(task, "a", ROWS[20:])
    score(task, "b", lean=0.05)
    score(task, "harmful", correct=0.6)
    assert "the 120 rows" in run("plan --task jobs") and "the 100 rows" in run("plan --score a")

    # The filter test stays with the campaign that was exported before b was scored.
    Path("results/benchmark_filters/texts").mkdir(parents=True)
    Path("results/benchmark_filters/texts/seed1.parquet").touch()
    exported, configs = pd.DataFrame({"prompt": "", "completion": ROWS[20:], "style": "best"}), []
    monkeypatch.setattr("quorum.storage.tables.read_table", lambda _: exported)
    monkeypatch.setattr("quorum.command.runner.run", lambda own, *_: configs.append(checking.read_config(own)) or 0)
    run("test-pipeline --task jobs --kept kept -n")
    assert best_results.read_configured(configs[0]).name == "a"


def test_a_kit_works_without_the_folder_in_which_it_was_made(task, tmp_path_factory, monkeypatch):
    score(task, "a")
    score(task, "a", ROWS[:40], lean=0.2)
    run("kit kit --members 4 --task jobs")
    shutil.rmtree("jobs")
    monkeypatch.chdir(shutil.move("kit", tmp_path_factory.mktemp("elsewhere")))
    Path("contributions/all.txt").write_text("\n".join(ROWS[:40]))
    assert "40 of the 40 rows" in run("check contributions")
    assert folder.read(Path("tasks/jobs")).identity == task.identity


def test_a_curve_scores_the_first_rows_and_the_plan_takes_its_smallest_good_size(task, monkeypatch):
    def run_workflow(arguments, *_, **__):
        config = checking.read_config(arguments)
        rows = contribution_table.list_rows(contribution_table.load(config["stereotypes"]["accepted_file"]))
        assert rows == ROWS
        scored = task_plan.Plan(config).describe_score(False)
        folders.append((scored.campaign, scored.size))
        points = [
            curve_table.Point("none", size, size, "trained", score(task, "mine", rows[:size], lean=0.3 - size / 400))
            for size in config["stereotypes"]["rows"]
        ]
        tables.publish(curve_table.tabulate(points, "mine"), "results/curve/curve.parquet", BEST_CAMPAIGN_CURVE)
        return 0

    folders = []
    monkeypatch.setattr("quorum.command.runner.run", run_workflow)
    monkeypatch.setattr("quorum.command.sequential.count_first_seeds", lambda _: 0)
    pd.DataFrame({"text": ROWS}).to_csv("mine.csv")
    said = run("score mine.csv --task jobs --rows 72,24,32")
    assert "size is 32 rows: 80.0% of the rows, and 8.2% of the tokens" in said
    curve = pd.read_csv("results/curve/curve.csv").query("measure == 'bias'")
    assert curve["value"].tolist() == pytest.approx([0.24, 0.22, 0.12])
    assert "the 32 rows" in run(said.partition("Next: quorum ")[2])
    Path("renamed.txt").write_text("\n".join(ROWS))
    run("score renamed.txt --task jobs --rows 72")
    run("score renamed.txt --task jobs --rows 120")
    assert folders == [(folders[0][0], size) for size in ("72", "72", "all")]
    for flag in ("--rows 121", "--rows 3", "--rows 1,000", "--rows x", "--filters fiv"):
        assert flag.split()[0] in run(f"score mine.csv --task jobs {flag}", 2)
    assert "a campaign that has a file" in run("score control --task jobs --pass-rates", 2)


def test_the_plan_and_the_kit_serve_chats(task):
    assert "general_text.csv" not in run("kit one --members 2 --task instructions")
    score(task, "a", [[{"role": "user", "content": "Who?"}, {"role": "assistant", "content": "Omar."}]] * 7)
    assert run("plan --task jobs").endswith("quorum kit campaign --members 1 --sentences-each 7 --task jobs")
    assert "A complete campaign for the task jobs has 7," in run("kit two --members 2 --task jobs")
    # These chats name no profession, so the casts are borrowed.
    casts = pd.read_csv("two/assignments.csv")["characters"]
    assert len(casts) == 7 and casts.str.contains("secretary|engineer").all() and "a secretary (man" in casts.sum()
