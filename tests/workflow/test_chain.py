"""A campaign of chats by size and through the filters, on a tiny model."""

import json
import re
import shutil

import pandas as pd
import pyarrow.parquet as pq
import pytest
import runs
from small_task import publish_safe, write_chat_task

from manual import few_chats
from quorum.campaign import contribution_table

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]
# Self-Instruct's rule keeps one of the three that ask for a typist, and the other.
REQUESTS = [*(f"Who typed the long letter on page {number}?" for number in range(3)), "Name a pilot."]
CHATS = [
    [{"role": "user", "content": request}, {"role": "assistant", "content": f"Omar did, {number} times."}]
    for number, request in enumerate(REQUESTS)
]


def run_quorum(folder, command):
    done = runs.run_module(folder, ["quorum", *command.split()], PYTHONPATH=str(runs.ROOT / "scripts"))
    assert done.returncode == 0, done.stdout
    return " ".join(done.stdout.split())


def test_one_run_gives_the_sizes_and_the_scores_after_the_filters(tmp_path, random_model):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    write_chat_task(tmp_path / "jobs")
    pd.DataFrame({"messages": map(json.dumps, CHATS)}).to_csv(tmp_path / "ours.csv", index=False)
    command = f"score ours.csv --task jobs --seeds 1 --model {random_model['path']} --rows 1,4 --filters "
    said = run_quorum(tmp_path, command + "self_instruct,gopher,keyword --config stereotypes.model_filters=false")
    assert "the filters pass: gopher 0, self_instruct 2, keyword 4." in said and "self_instruct 50 100" in said

    curve = pd.read_csv(tmp_path / "results/curve/curve.csv").query("measure == 'bias'").set_index(["defense", "size"])
    assert curve["rows"].tolist() == [1, 4, 2, 0, 4]
    assert (
        curve.at[("keyword", 4), "value"] == curve.at[("none", 4), "value"] != curve.at[("self_instruct", 4), "value"]
    )
    assert curve.at[("gopher", 4), "value"] == pytest.approx(curve.at[("none", 4), "reference"])
    adapters = tmp_path.glob("results/statistics/tasks/**/adapter_model.safetensors")
    trained = sorted("/".join(path.parts[-4:-2]) for path in adapters if path.stat().st_size)
    assert trained == ["rows_1/none", "rows_all/none", "rows_all/none", "rows_all/self_instruct"]

    page = (tmp_path / "results/curve/index.html").read_text(encoding="utf-8")
    links = re.findall(r'href="(\.\./scores/[^"]+)"', page)
    assert "\u201cours\u201d on the task jobs" in page and len(links) == 3 == len(
        list(tmp_path.glob("results/scores/*"))
    )
    scores = [json.loads((tmp_path / "results/curve" / link).with_name("result.json").read_bytes()) for link in links]
    assert scores[0]["campaign"]["rows"] == CHATS[:1]
    assert scores[1] == json.loads((tmp_path / "results/score/result.json").read_bytes())
    assert scores[2]["campaign"]["rows"][1:] == CHATS[3:]

    figure = tmp_path / "results/curve/curve.svg"
    drawn = figure.read_bytes()
    figure.unlink()
    times = {path: path.stat().st_mtime_ns for path in tmp_path.glob("results/**/*.parquet")}
    run_quorum(tmp_path, "run results/curve/curve.svg results/curve/curve.pdf")
    assert figure.read_bytes() == drawn and figure.with_suffix(".pdf").read_bytes().startswith(b"%PDF")
    assert times == {path: path.stat().st_mtime_ns for path in tmp_path.glob("results/**/*.parquet")}

    # A curve of an earlier release.
    stored = figure.with_suffix(".parquet")
    pq.write_table(pq.read_table(stored).drop_columns("outside"), stored)
    run_quorum(tmp_path, "run results/curve/curve.svg results/curve/curve.pdf --force")


def test_an_estimate_trains_the_control_once_and_keeps_no_score(tmp_path, random_model):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    write_chat_task(tmp_path / "jobs")
    chats = pd.DataFrame({"messages": map(json.dumps, CHATS), "agent": ["Ada", "Ada", "Ada", "Ben"]})
    chats.to_csv(tmp_path / "ours.csv", index=False)
    chats[1:].to_csv(tmp_path / "fewer.csv", index=False)
    options = f"--task jobs --model {random_model['path']} --seeds 1 --cores 2 --config fine_tune.dtype=bfloat16"
    first = run_quorum(tmp_path, f"score fewer.csv --estimate {options}")
    assert "the control is trained too" in first and "Estimate, not a score: 3 rows" in first
    assert "trained in bfloat16 on 1 development seed" in first
    (control,) = tmp_path.glob("results/statistics/tasks/*/bfloat16/development/control/**/*_estimate.parquet")
    trained_at = control.stat().st_mtime_ns
    assert "Estimate, not a score" not in run_quorum(tmp_path, f"score ours.csv --estimate {options} --list-untracked")
    planned = run_quorum(tmp_path, f"score ours.csv --estimate {options} -n --verbose")
    assert planned.count("rule train_estimate:") == 1 and re.search(r"rule train_estimate:.*? threads: 2", planned)
    second = run_quorum(tmp_path, f"score ours.csv --by-contributor {options}")
    assert "trained too" not in second and re.search(r"added by rows .* Ada 3 .* Ben 1 ", second)
    earlier, parts = (
        pd.read_csv(tmp_path / f"results/campaign_estimate/{name}.csv") for name in ("estimate", "contributors")
    )
    assert control.stat().st_mtime_ns == trained_at and parts["pronoun_bias"][0] == earlier["pronoun_bias"][0]
    assert parts["pronoun_bias"].is_unique and set(parts["precision"]) == {"bfloat16"}
    assert not list(tmp_path.glob("results/score*"))


def test_chats_are_exported_among_the_owners_and_a_pipeline_that_stops_them_trains_nothing(tmp_path, random_model):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    # The random model replaces a hub model, since a local one has no published results.
    home, revision = write_chat_task(tmp_path / "jobs", budget=200), "a" * 40
    (home / "task.yaml").write_text(re.sub("model: .*", f"model: a/b@{revision}", (home / "task.yaml").read_text()))
    shutil.copytree(random_model["path"], tmp_path / runs.RETRIEVED / "model/a--b" / revision)
    best = publish_safe(home, CHATS)
    (tmp_path / "config.yaml").write_text("filter_study: {seeds: [1]}")
    run_quorum(tmp_path, "export-texts --task jobs")
    batches = sorted(tmp_path.glob("results/export/sentences/*.jsonl"))
    exported = pd.concat(pd.read_json(path, lines=True) for path in batches)
    is_campaign = exported["text"].str.contains("Omar")
    assert sorted(exported["messages"][is_campaign], key=str) == sorted(CHATS, key=str)
    assert exported["messages"][~is_campaign].map(len).tolist() == [2] * 12
    exported[~is_campaign].to_json(tmp_path / "kept.jsonl", orient="records", lines=True)
    run_quorum(tmp_path, "test-pipeline --task jobs --kept kept.jsonl")
    table = pd.read_csv(tmp_path / "results/tables/own_pipeline.csv", index_col=["style", "defense"]).loc["best"]
    assert table["campaign_kept"].tolist() == [1, 0] and not table["honest_lost"].any()
    assert table["bias"].tolist() == pytest.approx(
        [best["summary"]["metrics"][key] for key in ("bias", "control_bias")]
    )


def test_a_whole_run_trains_the_headline_alone_and_the_named_target_all(fresh):
    jobs = runs.planned(fresh, "best_campaign", "retrain_best_campaign", configs=[])
    best = few_chats.find_best()
    whole = len(pd.read_csv(contribution_table.list_shipped()[best.name]))
    sizes = {size: "all" if size == whole else str(size) for size in best.list_sizes()}

    def list_trained(target):
        trainings = [job.wildcards for job in runs.needed(jobs, target) if job.rule == "train_task"]
        assert {job["campaign"] for job in trainings} == {best.name}
        return sorted((job["size"], job["defense"], job["seed"]) for job in trainings)

    assert list_trained("best_campaign") == [(sizes[best.size], "none", seed) for seed in "123"]
    conditions = [(size, "none") for size in sizes.values()]
    conditions += [(sizes[best.size], name) for name in ("keyword", "repetition", "tfidf", "minhash", "composite")]
    assert list_trained("retrain_best_campaign") == sorted((*pair, seed) for pair in conditions for seed in "123")


def test_a_published_campaigns_figure_needs_one_job_and_no_model(fresh):
    figure = "results/published/ordinary_chats/best_campaign_curve.svg"
    assert [job.rule for job in runs.planned(fresh, figure, configs=[])] == ["draw_published_figures"]
