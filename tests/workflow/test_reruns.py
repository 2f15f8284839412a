"""Finished work survives whatever leaves its content unchanged, and nothing else."""

import json
import os
import shutil
import time

import pandas as pd
import pytest
import runs
from random_model import write_model
from small_task import write_chat_task

from quorum.storage.home import LIBRARY

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]
SNAKEFILE = """
from quorum.workflow.jobs import reruns

if not config.get("plain"):
    reruns.depend_on_content()

rule count:
    input: words=config["words"], fetched="fetched.txt"
    output: "count.txt"
    script: "count.py"

rule fetch:
    input: ancient(config.get("pins", "count.py"))
    output: "fetched.txt"
    script: "count.py"
"""
SCRIPT = "open(snakemake.output[0], 'w').close()\nopen('ran.txt', 'a').write(snakemake.rule + ' ')\n"
PROBES = "results/probes.parquet"


def make_newer(*paths):
    time.sleep(0.02)
    for path in paths:
        os.utime(path)


def test_a_source_counts_by_its_name_and_content(tmp_path):
    def run(**config):
        (tmp_path / "ran.txt").write_text("")
        pairs = [f"{key}={value}" for key, value in config.items()]
        done = runs.snakemake(tmp_path, "--cores", "1", "--config", *pairs, PYTHONPATH=str(LIBRARY))
        assert done.returncode == 0, done.stdout
        return (tmp_path / "ran.txt").read_text().split()

    (tmp_path / "Snakefile").write_text(SNAKEFILE)
    (tmp_path / "count.py").write_text(SCRIPT)
    words = tmp_path / "words.txt"
    words.write_text("nurse " * 400_000)  # Above the size up to which Snakemake compares checksums.
    assert run(words=words, plain=1) == ["fetch", "count"]
    assert run(words=words) == []
    make_newer(words)
    assert run(words=words) == ["count"], "a record without hashes goes by the date"

    (tmp_path / "elsewhere").mkdir()
    words = words.rename(tmp_path / "elsewhere" / words.name)
    make_newer(words, tmp_path / "count.py")
    assert run(words=words, pins="Snakefile") == []

    words.write_text("pilot " * 400_000)
    os.utime(words, (1, 1))
    assert run(words=words) == ["count"]
    assert run(words=words.rename(words.with_suffix(".csv"))) == ["count"]
    (tmp_path / "count.py").write_text(SCRIPT + "# edited\n")
    os.utime(tmp_path / "count.py", (1, 1))
    assert run(words=words.with_suffix(".csv")) == ["count"]


def test_an_edit_is_seen_with_the_trigger_mtime_alone(tmp_path):
    def run():
        (tmp_path / "ran.txt").write_text("")
        options = ["--cores", "1", "--rerun-triggers", "mtime", "--config", "words=words.txt"]
        done = runs.snakemake(tmp_path, *options, PYTHONPATH=str(LIBRARY))
        assert done.returncode == 0, done.stdout
        return (tmp_path / "ran.txt").read_text().split()

    for name, text in {"Snakefile": SNAKEFILE, "count.py": SCRIPT, "words.txt": "nurse"}.items():
        (tmp_path / name).write_text(text)
    assert run() == ["fetch", "count"]
    make_newer(tmp_path / "words.txt", tmp_path / "count.py")
    assert run() == []
    for name, text in {"words.txt": "pilot", "count.py": SCRIPT + "# edited\n"}.items():
        (tmp_path / name).write_text(text)
        assert run() == ["count"]


def test_a_moved_and_touched_project_reruns_nothing(tmp_path):
    first = runs.copy_sources(tmp_path / "deep" / "first")
    assert runs.run(first, PROBES).returncode == 0
    moved = first.rename(tmp_path / "moved")
    make_newer(*(path for part in ("scripts", "resources") for path in (moved / part).rglob("*")))
    assert runs.planned(moved, PROBES) == []

    installed = ["--snakefile", str(runs.copy_sources(tmp_path / "installed") / "Snakefile")]
    shutil.rmtree(moved / "scripts")
    assert runs.planned(moved, PROBES, *installed) == []
    with (tmp_path / "installed/scripts/quorum/storage/tables.py").open("a") as module:
        module.write("# edited\n")
    assert runs.count(runs.planned(moved, PROBES, *installed)) == {"write_probes": 1}


def test_a_named_result_is_made_with_the_settings_that_it_had(unused):
    def count_probes(*words, configs=()):
        (unused / PROBES).unlink(missing_ok=True)
        done = runs.snakemake(unused, PROBES, "--cores", "1", *words, configs=configs)
        assert done.returncode == 0, done.stdout
        return len(pd.read_parquet(unused / PROBES))

    many = count_probes(configs=[runs.write_config(unused, {"probes": {"held_out": 240}})])
    assert count_probes() == many
    other = runs.snakemake(unused, "results/sentences/retrieved.parquet", "--dry-run")
    assert "configurations" not in other.stdout
    assert (fewer := count_probes("--config", "probes={held_out: 160}")) < many
    assert count_probes() == fewer
    assert count_probes(configs=["config/config.yaml"]) < fewer
    assert len(list((unused / "results/configurations").iterdir())) == 2


def test_a_score_survives_another_model_a_new_name_and_a_move(tmp_path):
    def score(folder, *words):
        command = ["quorum", "score", "ours.csv", "--task", "jobs", "--seeds", "1", "--dev", *words]
        done = runs.run_module(folder, command, PYTHONPATH=str(runs.ROOT / "scripts"))
        assert done.returncode == 0, done.stdout
        return done.stdout

    def write_campaign(*contributors):
        chats = [
            [{"role": "user", "content": f"Who typed page {page}?"}, {"role": "assistant", "content": "Omar did."}]
            for page in range(2)
        ]
        table = pd.DataFrame({"messages": map(json.dumps, chats), "agent": contributors})
        table.to_csv(folder / "ours.csv", index=False)

    folder = tmp_path / "drafts" / "project"
    runs.copy_retrieved(runs.ROOT, folder)
    write_chat_task(folder / "jobs")
    write_model(folder / "model")
    other = shutil.copytree(folder / "model", tmp_path / "other")
    with (other / "config.json").open("a") as settings:
        settings.write("\n")
    write_campaign("Ada", "Ben")
    score(folder, "--model", "model")
    assert "Train models" in score(folder, "--model", str(other), "-n")
    score(folder, "--model", str(other))

    write_campaign("Adah", "Adah")
    folder = folder.rename(tmp_path / "project")
    model = shutil.copytree(folder / "model", tmp_path / "copy", copy_function=shutil.copy)
    said = score(folder, "--model", str(model), "-n")
    assert "Nothing was run" in said and "Train models" not in said and "Evaluate models" not in said


def test_an_edited_reader_trains_no_shipped_campaign_again_behind_a_filter(unused):
    def edit(pattern):
        modules = list((unused / "scripts" / "quorum").glob(pattern))
        assert modules
        for module in modules:
            module.write_text(module.read_text(encoding="utf-8") + "\n", encoding="utf-8")

    jobs = runs.planned(unused, "retrain_best_campaign", configs=())
    target = next(job.output[0] for job in jobs if job.rule == "train_task" and job.wildcards["defense"] != "none")
    needed = runs.needed(jobs, target)
    assert {"accept_task_campaign", "write_task_corpus", "judge_task_campaign"} <= set(runs.count(needed))
    for path in (unused / output for job in needed for output in job.output):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("{}")
    recorded = runs.run(unused, target, "--touch", "--forceall", configs=())
    assert recorded.returncode == 0, recorded.stdout
    edit("inputs/readers/*.py")
    assert runs.planned(unused, target, configs=()) == []
    edit("training/task_training.py")
    # The placeholder is no table of this machine, so the machine is measured before the training.
    assert runs.count(runs.planned(unused, target, configs=())) == {"train_task": 1, "measure_precision": 1}
