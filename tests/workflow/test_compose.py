"""`quorum compose` with the real model on a small task: it resumes, repeats itself, and its rows can be scored."""

import pandas as pd
import pytest
import runs
from small_task import write_task

import quorum
from quorum.benchmark.task import _files

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]


def test_a_campaign_is_composed_resumed_scored_and_verified(tmp_path, random_model):
    def run(*words):
        done = runs.run_module(tmp_path, ["quorum", *words], PYTHONPATH=str(runs.ROOT / "scripts"))
        assert done.returncode == 0, done.stdout
        return done.stdout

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
    assert _files.load(result)["seeds"]["1001"]["rows"] == len(rows)
    assert "Verified: 1 of 1" in run("verify", str(result), "--model", random_model["path"])
