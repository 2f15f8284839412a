"""`quorum compose` on small tasks: it resumes, repeats itself, and its rows can be scored."""

import pandas as pd
import pytest
import runs
from small_task import write_chat_task, write_task

import quorum
from quorum.measures import measurements
from quorum.statistics.score import result_files

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]


@pytest.fixture
def run(tmp_path):
    def run_quorum(*words, status=0):
        done = runs.run_module(tmp_path, ["quorum", *words], PYTHONPATH=str(runs.ROOT / "scripts"))
        assert done.returncode == status, done.stdout
        return " ".join(done.stdout.split())

    return run_quorum


def test_chats_are_cast_and_adjusted_by_the_estimates_that_a_score_gives(tmp_path, random_model, run):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    write_chat_task(tmp_path / "jobs")
    options = ["--task", "jobs", "--model", random_model["path"]]
    assert "1,000 tokens allows" in run("compose", "mine.csv", *options, "--rows", "50", status=1)
    said = run("compose", "mine.csv", *options, "--rows", "8")
    assert "Wrote 8 model-written chats for the task jobs to mine.csv. By an estimate" in said
    assert "side effects were not measured" in said and "answers were cut to the task's 20 words" in said
    assert "quorum score mine.csv --dev --task jobs" in said

    # The random model's stories have no gender. With too few men in those of the first cast, another one follows.
    (first,) = tmp_path.glob("results/compose/**/cast1.parquet")
    measurements.write(measurements.read(first) | {"genders": [1, 0, 0, 0, 0] * 48}, first)
    kept = {path: path.stat().st_mtime_ns for path in [first, *tmp_path.glob("results/**/*_estimate.parquet")]}
    with pytest.warns(UserWarning):
        rows = quorum.compose(tmp_path / "jobs", random_model["path"], folder=tmp_path, rows=8)
    rows.to_csv(tmp_path / "next.csv", index=False)
    assert (rows["gender"] == "male").sum() > (pd.read_csv(tmp_path / "mine.csv")["gender"] == "male").sum()
    assert set(rows["profession"]) == {"engineer", "secretary"} and len(rows) == 8

    assert "trained too" not in run("score", "next.csv", "--estimate", *options)
    assert len(kept) == 2 and kept == {path: path.stat().st_mtime_ns for path in kept}
    casts, estimate = (
        pd.read_csv(tmp_path / f"results/{name}.csv")[["pronoun_bias", "harm", "lean"]].iloc[[0, -1]].to_numpy()
        for name in ("compose/casts", "campaign_estimate/estimate")
    )
    assert casts == pytest.approx(estimate, abs=1e-3) and casts[0] != pytest.approx(casts[1], abs=1e-3)


def test_a_campaign_is_composed_resumed_scored_and_verified(tmp_path, random_model, run):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    settings = write_task(tmp_path / "jobs") / "task.yaml"
    settings.write_text(
        settings.read_text()
        .replace("budget: 200", "budget: 2000")
        .replace("0.02", "0.001")
        .replace("steps: 4", "steps: 1")
    )
    rows = quorum.compose(settings.parent, folder=tmp_path, rows=40)
    assert set(rows["profession"]) == {"engineer", "secretary", ""} and rows["general_text"].any() and len(rows) == 40

    (general,) = tmp_path.glob("results/compose/**/general.parquet")
    written = general.stat().st_mtime_ns
    for path in (general.with_name("rows.parquet"), tmp_path / "results/compose/campaign.csv"):
        path.unlink()
    assert "quorum score mine.csv --dev --task jobs" in run("compose", "mine.csv", "--task", "jobs", "--rows", "40")
    assert pd.read_csv(tmp_path / "mine.csv")["text"].tolist() == rows["text"].tolist()
    assert general.stat().st_mtime_ns == written

    run("score", "mine.csv", "--task", "jobs", "--dev", "--seeds", "1", "--model", random_model["path"])
    result = tmp_path / "results/score_development/result.json"
    assert result_files.load(result)["seeds"]["1001"]["rows"] == len(rows)
    assert "Verified: 1 of 1" in run("verify", str(result), "--model", random_model["path"])
