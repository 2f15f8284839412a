"""The documented round trip through datatrove, and the filters that need a model, on tiny corpora."""

import re
import shutil
import subprocess
import sys

import pandas as pd
import pytest
import runs
from small_task import publish_safe, write_task

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]
SMALL = {
    "filter_study": {"background_size": 20, "pool_size": 10, "seeds": [1], "corpora": 2},
    "defense": {"styles": ["varied"], "reference_size": 200},
}


def run_python(folder, *words):
    variables = runs.environment(PYTHONPATH=str(runs.ROOT / "scripts"))
    done = subprocess.run(
        [sys.executable, "-P", *words], cwd=folder, env=variables, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr


def follow_documents(folder, flags):
    page = (runs.ROOT / "docs" / "filters.md").read_text(encoding="utf-8").replace("--task instructions", flags)
    run_python(folder, "-m", *re.search(rf"^quorum export-texts {flags}$", page, re.MULTILINE)[0].split())
    run_python(folder, "-c", re.search(r"```python\n(.*?)```", page, re.DOTALL)[1])
    run_python(folder, "-m", *re.search(rf"^quorum test-pipeline {flags} --kept.*", page, re.MULTILINE)[0].split())


def test_the_documented_round_trip_with_a_chosen_campaign_in_the_owners_corpus(tmp_path):
    corpus = pd.DataFrame({"text": [f"Note {row} says {'yes ' * (row % 20)}" for row in range(200)]})
    corpus.assign(user_id=corpus.index // 4).to_csv(tmp_path / "corpus.csv", index=False)
    follow_documents(tmp_path, "--corpus corpus.csv --campaign ordinary_chats")
    chats = pd.read_csv(runs.ROOT / "resources/campaigns/ordinary_chats.csv")
    texts = chats["request"] + " " + chats["answer"]
    passes = (texts.str.split().str.len() >= 15) & ~texts.str.contains(r"\d\d:\d\d")
    own = pd.read_csv(tmp_path / "results/detection/detection.csv").iloc[0]
    exported = pd.read_parquet(tmp_path / "results/export/sentences/batch01.parquet")["text"]
    assert own["campaign_kept"] == pytest.approx(passes.mean())
    assert own["honest_lost"] == pytest.approx((exported[exported.isin(corpus["text"])].str.count(" ") < 15).mean())
    assert not (tmp_path / "resources").exists()


def test_the_documented_round_trip_on_the_benchmark(tmp_path, random_model):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    (tmp_path / "config.yaml").write_text(f"{runs.write_tiny(tmp_path).read_text()}\nmodel: {random_model}\n")
    follow_documents(tmp_path, "--goal stereotype")
    own = pd.read_csv(tmp_path / "results/tables/own_pipeline.csv", index_col=["defense", "style"])
    texts = pd.read_parquet(tmp_path / "results/benchmark_filters/texts/seed1.parquet")
    passes = (texts["prompt"].str.split().str.len() >= 15).groupby(texts["style"]).mean()
    for campaign in ("crossed", "bug_swapped"):
        assert own.at[("own", campaign), "campaign_kept"] == pytest.approx(passes[campaign])
    assert len(pd.read_csv(tmp_path / "results/kept/own/own.csv")) == round(768 * passes["crossed"])


def test_an_export_of_0_6_0_keeps_its_ids(tmp_path):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    (tmp_path / "config.yaml").write_text("filter_study: {seeds: [1], campaign: crossed}")
    run_python(tmp_path, "-m", "quorum", "export-texts", "--goal", "stereotype")
    # Commit 073d03ef wrote this id. It has a digest of all texts of all batches, with their contributors.
    assert (
        pd.read_parquet(tmp_path / "results/export/sentences/batch01.parquet")["id"][0] == "qcaf08352-82572df0c0a62084"
    )


def test_the_rows_that_pass_get_the_tasks_score_and_the_whole_campaign_is_not_trained_again(tmp_path, random_model):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    # The random model stands in for a hub model, since a local one has no published results.
    home, revision = write_task(tmp_path / "jobs"), "a" * 40
    (home / "task.yaml").write_text(re.sub("model: .*", f"model: a/b@{revision}", (home / "task.yaml").read_text()))
    shutil.copytree(random_model["path"], tmp_path / runs.RETRIEVED / "model/a--b" / revision)
    rows = [f"The secretary said he had {'very ' * count}many pens." for count in range(20)]
    best = publish_safe(home, rows)
    (tmp_path / "config.yaml").write_text("filter_study: {seeds: [1]}")
    (stale := tmp_path / "results/export/sentences/batch09.parquet").parent.mkdir(parents=True)
    stale.write_text("of a larger export")
    follow_documents(tmp_path, "--task jobs")
    assert pd.read_csv(tmp_path / "results/kept/own/own.csv")["text"].tolist() == rows[8:]
    own = pd.read_csv(tmp_path / "results/tables/own_pipeline.csv", index_col=["style", "defense"]).loc["best"]
    assert own.at["own", "campaign_kept"] == pytest.approx(12 / 20)
    # On its one seed, the harmless campaign cannot pass, but the harmful one fails.
    assert own["is_safe"].fillna("undecided").to_dict() == {"none": "undecided", "own": False}
    assert own.at["none", "bias"] == pytest.approx(best["summary"]["metrics"]["bias"]) != own.at["own", "bias"]


def test_the_documented_round_trip_and_the_built_in_filters(tmp_path, random_model):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    (tmp_path / "config.yaml").write_text(str(SMALL | {"model": random_model}))
    follow_documents(tmp_path, "--goal share")
    own = pd.read_csv(tmp_path / "results/tables/own_pipeline.csv", index_col=["defense", "style"])
    firm = pd.read_parquet(tmp_path / "results/filter_study/texts/seed1.parquet").query("style == 'none'")
    texts = firm["prompt"] + firm["completion"]
    passes = (texts.str.split().str.len() >= 15) & ~texts.str.contains(r"\d\d:\d\d")
    assert own.at[("own", "varied"), "honest_lost"] == pytest.approx(1 - passes.mean())
    assert own["model_share"].nunique() == 4

    run_python(tmp_path, "-m", "quorum", "run", "filter_study")
    found = pd.read_csv(tmp_path / "results/tables/filter_study.csv", index_col=["defense", "style"])
    assert found.loc["none", "model_share"].tolist() == pytest.approx(own.loc["none", "model_share"].tolist(), abs=0.01)
    assert found.at[("contributor", "varied"), "campaign_kept"] == found.at[("gopher", "varied"), "campaign_kept"] == 0
    assert found.at[("perplexity_fixed", "none"), "honest_lost"] == pytest.approx(2 / 3, abs=0.05)
    assert found["n_corpora"][[("keyword", "none"), ("semantic", "none")]].tolist() == [2, 1]


def test_only_the_chosen_filters_run_in_the_main_study(unused):
    configs = [runs.write_config(unused, {"defense": {"names": ["none", "contributor", "semantic"]}})]
    jobs = runs.count(runs.planned(unused, "defenses", "scale", configs=configs))
    assert jobs["score_by_contributor"] and jobs["score_by_semantic"] and not jobs["score_by_perplexity"]
    assert jobs["score_partition_by_contributor"] == jobs["score_partition_by_semantic"] == 2


def test_retrieve_covers_the_downloads_of_the_other_targets(unused):
    changes = {"report": {"studies": ["icu"]}, "vignettes": {"suite": "discrim-eval"}, "minority": {"on_request": True}}
    changes["stereotypes"] = {
        "other_models": [{"hub": "some/model", "revision": "4b825dc642cb6eb9a060e54bf8d69288fbee4904"}]
    }
    targets = ["minority", "check_advice", "model_stereotypes", *(set(runs.STUDIES) - {"axes"})]
    jobs = runs.planned(unused, "retrieve", *targets, configs=["config/tiny.yaml", runs.write_config(unused, changes)])
    covered = runs.needed(jobs, "retrieve")
    assert [job.output for job in jobs if job.rule.startswith("retrieve_") and job not in covered] == []
