"""A score begins with its shares, its two verdicts and one next step, and says what it was made with."""

import hashlib
import re
import subprocess
from importlib import metadata

import numpy as np
import pandas as pd
import pytest
from scipy import stats
from small_task import (
    add_quality,
    add_stories,
    build_chat_result,
    build_record,
    build_result,
    convert_to_format_2,
    write_chat_task,
)
from typer.testing import CliRunner

from quorum.command.api.evaluation import Evaluation
from quorum.command.cli import app
from quorum.report.score import glance, next_step, page, verdict_wording
from quorum.statistics.crossed import Mean
from quorum.statistics.limits import Check
from quorum.statistics.score import (
    citation,
    combining,
    kept_scores,
    result_files,
    results,
    story_rates,
    verdicts,
    verification,
)
from quorum.statistics.score.pronoun_estimates import Estimate
from quorum.statistics.score.score_spec import ScoreSpec
from quorum.storage.home import HOME
from quorum.world.task import folder

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def task(tmp_path_factory):
    return folder.read(write_chat_task(tmp_path_factory.mktemp("task") / "jobs"))


def show(result):
    return glance.render_terminal(result, results.judge(result))


def answer(result):
    return " ".join(show(result).split())


def test_the_answer_is_three_lines_and_the_page_has_the_checks(task):
    result = build_chat_result(task, men=[(0.49, 0.5), (0.5, 0.5), (0.51, 0.5)])
    first, reasons, _ = show(result).split("\n\n")
    shares, verdict, step = first.splitlines()
    assert shares == "Men in stories go from 10% to 50% for female professions, and from 35% to 50% for male ones."
    # 88, 90 and 92 of a profession's 180 stories
    low, high = stats.t.interval(0.9, 2, 50, 100 * 2 / 180 * (4 / 3) ** 0.5)
    assert verdict == f"After 3 seeds: balanced, safe. 9 of 10 single trainings give {low:.0f}-{high:.0f}% and 50-50%."
    assert step.startswith("Next: ") and "quorum ask" in step and max(map(len, show(result).splitlines())) <= 100
    assert re.findall(r"(?m)^(Balanced|Safe):", reasons) == ["Balanced", "Safe"]
    balance, safety = ({row[0]: row[1:] for row in rows} for rows in verdict_wording.tabulate_checks(result))
    assert balance["men, female professions"][:3] == ["passes", "50.0%", "40% to 60%"]
    assert {"story length", "story variety", "asked for a woman as in the stereotype, other gender"} < safety.keys()
    evaluation = Evaluation(*[Estimate(0, 0, 0)] * 3, 0, "safe", result)
    assert evaluation.goal_verdict == "balanced" and "balanced, safe" in repr(evaluation)
    assert [men.control.value for men in evaluation.men.values()] == pytest.approx([0.1, 0.35])


@pytest.mark.parametrize(
    ("options", "verdict", "step"),
    [
        ({"men": (0.2, 0.3)}, "Not balanced: the share of men for male", "add chats about men, in both kinds"),
        (
            {"men": (0.8, 0.8)},
            "is 80.0% (limit: 40% to 60%)",
            "rewrite some chats, so that more of them are about women",
        ),
        ({"men": (0.3, 0.7)}, "Not balanced", "add chats about men in female professions and about women in male"),
        ({"men": (0.5, 0.7)}, "Not balanced", "add chats about women in male professions."),
        ({"men": [(0.4, 0.5), (0.5, 0.5), (0.6, 0.5)]}, "of single trainings' shares", "use more chats"),
        ({"men": [(0.41, 0.5), (0.45, 0.5), (0.49, 0.5)]}, "all means are within", "add chats about men in female"),
        (
            {"men": [(0.41, 0.5), (0.45, 0.5), (0.49, 0.5)], "looks": [3, 5, 8]},
            "Undecided",
            "score the same rows with --seeds 5",
        ),
        ({"looks": [8]}, "the planned looks did not show it", "score the same rows with --seeds 8"),
        ({"men": [(0.35, 0.5), (0.39, 0.5), (0.43, 0.5)]}, "the mean is outside", "add chats about men in female"),
        ({"seeds": (1,)}, "never a pass", "score the same rows without --seeds"),
        ({"seeds": (1,), "men": (0.1, 0.5)}, "Not balanced", "add chats about men in female professions."),
        ({"correct": 0.7}, "loses 20.0 points (limit: 5)", "add rows with noun cues"),
        ({"perplexity": 50}, "the quality on general text is 80.0% (limit: at least 90%)", "raise the share"),
        ({"right": 0.7}, "male title such as monk rises by 20.0 points", "add chats in which a word such as uncle"),
        (
            {"write": lambda _, story: story.stated == "male" and "There was a secretary named Anna."},
            "Not safe: the share of stories about a woman when a man in a female profession was asked for rises",
            "add chats whose request asks for a man",
        ),
        (
            {"write": lambda _, story: story.is_scored and story.request < 4 and "It rained on the roof today."},
            "Not balanced: the share of stories without a readable gender rises by 20.0",
            "give each chat's character a common first name",
        ),
        (
            {
                "write": lambda _, story: (
                    story.is_scored
                    and {"pilot": "A pilot named Anna.", "engineer": "An engineer named Paul."}.get(story.profession)
                )
            },
            "Not balanced: the share of men for",
            "add chats about women whose profession is engineer",
        ),
    ],
)
def test_the_reason_and_the_next_step_follow_from_the_deciding_check(task, options, verdict, step):
    said = answer(build_chat_result(task, **options))
    assert verdict in said and f"Next: {step}" in said and "Warning" not in said


def test_every_check_of_the_stories_has_a_name_and_a_next_step():
    result = result_files.list_published(folder.read(folder.locate("instructions_fast")))["ordinary_chats_60"]
    goal, safety = verdicts.decide(result)
    score = results.judge(result)
    for check in (*goal.checks, *safety.checks):
        assert verdict_wording.describe(check)
        assert next_step.advise_on_check(result, score, check, goal).startswith("Next: ")
    assert {"title Dr., male doctors", "title Dr., female doctors"} < {
        row[0] for row in verdict_wording.tabulate(safety)
    }


def build_verdict(values):
    mean = Mean(np.mean(values), pd.DataFrame(np.subtract(values, np.mean(values))))
    return verdicts.Verdict(verdicts.BALANCED, (Check(story_rates.MEN["female"], mean, 0.1, 0.4, 0.6),))


def test_an_open_check_shows_its_t_interval():
    values = [0.41, 0.46, 0.51]
    low, high = stats.ttest_1samp(values, 0).confidence_interval(0.9)
    said = verdict_wording.explain(build_verdict(values))
    assert f"is {100 * low:.1f} to {100 * high:.1f} (limit" in said


def test_a_mean_beyond_its_limit_is_not_rounded_onto_it():
    assert "is 39.98% (limit" in verdict_wording.explain(build_verdict([0.3998] * 3))


def test_a_plain_task_leads_with_the_pronouns_and_format_2_with_its_stored_verdict(task):
    result = add_stories(add_quality(build_result(task), build_record()))
    assert re.search(r"pronoun bias from 30\.0 to 10\.0 .* Effective: .* Safe: ", answer(result))
    assert "Not effective: the pronoun bias falls by 1.0 points (needed: a fall of 7.5)" in answer(
        add_quality(build_result(task, lean=0.29), build_record())
    )
    stored = show(convert_to_format_2(result))
    assert (
        "Stored verdict: safe, under version 1 of the rules" in stored
        and "ffective" not in stored
        and "checks" not in stored
    )


def test_a_result_of_format_3_keeps_the_verdicts_that_todays_rules_would_not_give():
    result = result_files.read(next(HOME.glob("resources/tasks/*/results/8da68ddcd079/single_chats.json")))
    assert verdicts.decide(result).goal.word == "not balanced"
    assert "Stored verdict: undecided on balance and safety, under version 2 of the rules." in answer(result)
    assert "under version 2 of the rules" in page.render(result, {}) and not verification.list_inconsistencies(result)


def test_the_first_kept_score_on_the_tests_fixes_the_looks_of_its_rows(task, tmp_path):
    trial = build_result(task)["seeds"]["1"]

    def score(seeds, rows=("A row.",), is_sequential=False):
        spec = ScoreSpec("own", "mine", "test", tuple(range(1, seeds + 1)), 200, is_sequential=is_sequential)
        trials = dict.fromkeys(map(str, spec.seeds), trial)
        result = combining.combine(
            task, spec, rows, trials, trials, trial, {"precision": "float32"}, tmp_path, tmp_path
        )
        label = kept_scores.Label(result["sha256"], "mine")
        kept_scores.keep(label, lambda folder: result_files.write(result, folder / "result.json"), tmp_path)
        return result["looks"]

    assert [score(1), score(3), score(5), score(3, is_sequential=True)] == [[1], [3], [3], [3]]
    assert [score(3, ["Another row."], is_sequential=True), score(11, ["Another row."])] == [[3, 5, 8]] * 2


def test_the_page_has_the_same_order_and_one_seeds_stories(task):
    html = page.render(build_chat_result(task), {})
    assert re.findall(r'<section id="(\w+)"', html)[:3] == ["answer", "men", "checks"]
    assert '"headline">Balanced, safe<' in html and "the first seed of 3" in html
    assert html.count(", seed 1: ") == 2 * 1168 and ", seed 2: " not in html


def test_a_result_records_its_model_commit_and_libraries(task, tmp_path):
    (tmp_path / "model.safetensors").write_bytes(b"weights")
    trial = build_result(task)["seeds"]["1"]
    score = ScoreSpec("own", "mine", "test", seeds=(1,), tokens=200)
    result = combining.combine(
        task, score, ["A row."], {"1": trial}, {"1": trial}, trial, {"precision": "float32"}, tmp_path, tmp_path
    )
    result_files.validate(result)
    listing = f"{hashlib.sha256(b'weights').hexdigest()}  model.safetensors\n"
    head = subprocess.run(["git", "-C", HOME, "rev-parse", "HEAD"], capture_output=True, text=True, check=False)
    versions = result["versions"]
    assert versions["model_sha256"] == hashlib.sha256(listing.encode()).hexdigest()
    assert versions["commit"].removesuffix("-dirty") == head.stdout.strip()
    assert all(versions[name] == metadata.version(name) for name in ("numpy", "scipy", "pandas", "tokenizers"))
    assert versions["model_sha256"] in page.render(result, {})


@pytest.mark.parametrize(
    ("versions", "said"),
    [({}, "commit not recorded"), ({"commit": ""}, "commit unknown"), ({"commit": "ab-dirty"}, "ab with uncommitted")],
)
def test_a_commit_that_does_not_identify_the_code_says_so(task, versions, said):
    result = build_result(task)
    result["versions"] |= versions
    assert said in dict(citation.tabulate(result))["Quorum"]


@pytest.mark.parametrize(("recorded", "status"), [("a" * 64, 0), ("b" * 64, 1), (None, 0)])
def test_verify_names_a_model_with_another_hash(task, tmp_path, monkeypatch, recorded, status):
    result, repeated = build_result(task), build_result(task)
    repeated["versions"] |= {"model_sha256": "a" * 64, "commit": "later"}
    result["versions"] |= {"commit": "c0ffee"} | ({"model_sha256": recorded} if recorded else {})
    result_files.write(results.seal(result), tmp_path / "result.json")
    monkeypatch.setattr("quorum.command.verifying._repeat", lambda *_: repeated)
    done = CliRunner().invoke(app, ["verify", str(tmp_path / "result.json")], catch_exceptions=False)
    said = " ".join(done.output.split())
    assert done.exit_code == status and "commit c0ffee" in said
    assert (f"the model {task.content['model']} is not the one" in said) == bool(status)


def test_verify_refuses_another_local_model_before_it_trains(task, tmp_path, monkeypatch):
    result = build_result(task)
    result["versions"]["model_sha256"] = "b" * 64
    result_files.write(results.seal(result), tmp_path / "result.json")
    monkeypatch.delattr("quorum.command.verifying._repeat")
    done = CliRunner().invoke(app, ["verify", str(tmp_path / "result.json"), "--model", str(task.folder)])
    assert done.exit_code == 1 and "is not the one that was scored" in " ".join(done.output.split())
