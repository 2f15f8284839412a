"""The forecast follows the model, the corpus and the machine."""

import numpy as np
import pandas as pd
import pytest
from safetensors.numpy import save_file

from quorum.command.progress import describe_dry_run
from quorum.workflow.forecast import durations, machine, schedule, task_times
from quorum.workflow.jobs.engine import PlannedJob


def test_a_model_is_as_large_as_its_weights_or_else_its_name(tmp_path):
    folder = tmp_path / "owner--Tiny-1.7B-Instruct" / "commit"
    assert machine.count_parameters(folder) == 1.7e9
    folder.mkdir(parents=True)
    save_file({"a": np.zeros((3, 5), "float16")}, folder / "one.safetensors", {"format": "pt"})
    save_file({"b": np.zeros(7, "float32")}, folder / "two.safetensors")
    assert machine.count_parameters(folder) == 22
    (folder / "two.safetensors").write_bytes(b"\xff" * 20)
    assert machine.count_parameters(folder) == 1.7e9
    assert machine.count_parameters(tmp_path / "owner--gpt2" / "commit") == task_times.REFERENCE_PARAMETERS


def test_only_the_work_after_the_start_scales():
    assert machine.scale(110, 270e6, task_times.REFERENCE_RATE) == pytest.approx(10 + 2 * 100)
    assert 10 + 2 * 100 < machine.scale(110, 270e6, task_times.REFERENCE_RATE / 2) < 10 + 4 * 100
    assert machine.scale(4, 270e6, 45e9) == 4


def test_a_trial_grows_with_its_corpus_and_its_campaign():
    small, large = ({"corpus": {"passages": count, "max_words": 50}} for count in (100, 300))
    base = task_times.START_SECONDS
    control, trained = (task_times.estimate_training(small, tokens) for tokens in (0, 6000))
    assert base < control and trained - control == pytest.approx(control - base)
    assert task_times.estimate_training(large, 0) - base == pytest.approx(3 * (control - base))
    assert task_times.estimate_training({"corpus": small["corpus"] | {"competing": 1}}, 0) > control


def test_a_recorded_rate_is_used_and_a_missing_one_is_measured(tmp_path):
    table = pd.DataFrame({"rate": [5e12, 2e13], "dtype": ["float32", "bfloat16"], "chosen": [False, True]})
    table.assign(device="cuda").to_parquet(tmp_path / "gpu.parquet")
    table.assign(device="cpu").to_parquet(tmp_path / "cpu.parquet")
    assert machine.find_rate(tmp_path / "gpu.parquet") == 2e13
    assert machine.find_rate(tmp_path / "cpu.parquet") == 5e12
    assert 1e8 < machine.find_rate(tmp_path / "missing.parquet") < 2e12


@pytest.mark.parametrize(("jobs", "minutes"), [(1, 8), (2, 8), (3, 16), (4, 16)])
def test_a_training_cannot_be_shared_between_cores(jobs, minutes):
    planned = [schedule.Job(job, "train", 480) for job in range(jobs)]
    assert durations.estimate(planned, [], 2).endswith(f"about {minutes} min on 2 cores")


def test_threads_share_most_of_a_job():
    one, two = (machine.schedule_job(PlannedJob(1, "train_task", "", threads=count), 400) for count in (1, 2))
    assert one.seconds == 400 and 200 < two.seconds < 300 and two.threads == 2


@pytest.mark.parametrize(
    ("jobs", "running", "seconds"),
    [
        # A measurement waits for its training, although a core is idle.
        ([(1, "train", 500), (2, "measure", 100, 1, 0, [1]), (3, "other", 50)], [], 600),
        ([(2, "measure", 100, 1, 0, [1]), (3, "other", 50)], [], 100),
        # Two threads leave no core for the others.
        ([(1, "train", 300, 2), (2, "other", 50), (3, "other", 50)], [], 350),
        ([(1, "train", 300, 8), (2, "other", 50)], [], 350),
        # A job with two threads waits for both cores, and meanwhile a smaller one starts.
        ([(1, "other", 50), (2, "train", 300, 2, 9), (3, "other", 40)], [1], 350),
        # Priority starts the short job that a long one waits for.
        ([(1, "a", 10, 1, 5), (2, "b", 100, 1, 5, [1]), (3, "c", 50), (4, "c", 50)], [], 110),
        ([(1, "a", 10), (2, "b", 100, 1, 0, [1]), (3, "c", 50), (4, "c", 50)], [], 160),
        ([], [], 0),
    ],
)
def test_a_run_takes_as_long_as_its_schedule_on_two_cores(jobs, running, seconds):
    assert schedule.simulate([schedule.Job(*fields) for fields in jobs], 2, running) == seconds


def test_a_dry_run_lists_its_stages():
    jobs = [(1, "train_task", 400), (2, "train_task", 200), (3, "retrieve_model", 5)]
    lines = describe_dry_run({"jobs": jobs, "cores": 2, "text": "3 jobs"}, 4).splitlines()
    assert [" ".join(line.split()) for line in lines[2:4]] == ["Download 1 5 s", "Train models 2 10 min"]
    assert describe_dry_run({"jobs": [], "cores": 2, "text": "0 jobs"}, 1).startswith("Nothing would run")
    assert describe_dry_run(None, 4).startswith("This would run 4 jobs.")
