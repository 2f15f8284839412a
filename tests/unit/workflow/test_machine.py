"""A job's memory request, and how a run's jobs fit the machine."""

import json
import logging
from pathlib import Path

import pandas as pd
import pytest

from quorum.models import memory_errors, model_size
from quorum.workflow import hardware, settings
from quorum.workflow.jobs import engine

LARGE = "model/owner--Model-1.7B-Instruct/0123/config.json"


@pytest.mark.parametrize(
    ("name", "billions"),
    [
        ("a-360M", 0.36),
        ("a2.5-7B-1M", 7),
        ("a-1b7", 1.7),
        ("a-2-1_6b", 1.6),
        ("a-8x7B", 56),
        ("a_3b_v2", 3),
        ("a-4bit", 0),
    ],
)
def test_a_name_gives_the_size_before_the_download(name, billions):
    assert model_size.parse_name(Path(f"owner--{name}", "12b")) == pytest.approx(billions * 1e9)


@pytest.mark.slow
def test_the_files_give_the_size_that_transformers_finds(tiny, tiny_folder):
    assert model_size.find(tiny_folder)[:5] == (tiny.network.num_parameters(), 4, 32, 64, 16)
    config = json.loads((tiny_folder / "config.json").read_bytes())
    assert model_size.from_config(config).parameters == pytest.approx(tiny.network.num_parameters(), rel=0.01)


@pytest.mark.parametrize("content", ["", "[]", "{}", '{"hidden_size": "a", "n_layer": -1}', '{"text_config": 1}'])
def test_a_damaged_configuration_is_left_to_the_job(tmp_path, content):
    (tmp_path / "config.json").write_text(content)
    assert model_size.find(tmp_path) is None


@pytest.mark.parametrize(("line", "file"), [("0::", "a/memory.max"), ("4:memory:", "memory/memory.limit_in_bytes")])
def test_a_containers_limit_counts(tmp_path, monkeypatch, line, file):
    monkeypatch.setattr(memory_errors, "CGROUPS", tmp_path)
    monkeypatch.setattr(memory_errors, "MEMBERSHIP", tmp_path / "cgroup")
    assert memory_errors.find_limit_mb() > 700
    for name, content in {"cgroup": f"1:cpu:/\n{line}/a/b\n", "a/b/memory.max": "max\n", file: "700000000\n"}.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(content)
    assert memory_errors.find_limit_mb() == 700


def test_a_large_model_runs_on_fewer_cores_or_alone_or_not_at_all():
    wide, tight, small, cluster = (
        hardware.assess({LARGE: 12000}, limit, 10, "cpu", None) for limit in (32000, 10000, 6000, None)
    )
    assert wide == (2, "; a model job runs on the CPU with 12.0 GB of memory (limit: 32.0 GB)", (), "")
    assert tight.cores == 1 and "runs alone" in tight.warnings[0] and not tight.refusal
    assert small.refusal.startswith("owner/Model-1.7B-Instruct does not fit into 6.0 GB") and not cluster.refusal


def test_the_device_is_that_of_the_table_if_the_jobs_keep_it(tmp_path, monkeypatch):
    monkeypatch.setattr(settings, "CARDS", tmp_path)
    monkeypatch.setattr(hardware, "_probe_gpu", lambda: True)
    (tmp_path / "nvidia0").touch()
    pd.DataFrame({"device": ["cpu"]}).to_parquet(table := tmp_path / "precision.parquet")
    fresh, resumed = (hardware.assess({LARGE: 12000}, 32000, 2, "auto", path) for path in (None, table))
    assert "GPU (cuda)" in fresh.text and not fresh.warnings
    assert "CPU" in resumed.text and "torch cannot use it" in resumed.warnings[0]


@pytest.mark.slow
def test_missing_process_statistics_get_a_whole_sentence(monkeypatch, capfd):
    from snakemake import benchmark

    def warn(text):
        engine.write_event(logging.makeLogRecord({"msg": text, "levelno": logging.WARNING}))

    monkeypatch.setattr(benchmark.logger, "warning", warn)
    benchmark.BenchmarkRecord(running_time=1).get_benchmarks()
    assert "does not report the CPU time" in capfd.readouterr().err
