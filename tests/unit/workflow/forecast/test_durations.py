"""How long a run will take, against sums by hand."""

from __future__ import annotations

import pandas as pd
import pytest
from benchmark_files import benchmark

from quorum.workflow.forecast import durations, schedule


@pytest.fixture
def typical(tmp_path):
    path = tmp_path / "durations.csv"
    path.write_text(
        "rule,background_size,seconds\ntipping,1700,8\nfine_tune,1700,90\nfine_tune,100,10\n", encoding="utf-8"
    )
    return path


def jobs(folder, *names: str) -> list[str]:
    return [str(folder / "results" / "benchmarks" / name) for name in names]


def told(asked, typical, size: int, cores: int) -> str:
    seconds = durations.expected(asked, typical, size)
    planned = [schedule.Job(number, "", seconds.get(path, 0)) for number, path in enumerate(asked)]
    return durations.estimate(planned, [], cores)


@pytest.mark.parametrize(
    ("size", "time"), [(1700, "6 min"), (900, "3 min"), (100, "40 s"), (10, "40 s"), (5000, "6 min")]
)
def test_jobs_take_what_is_typical_of_their_rule_at_that_size(tmp_path, typical, size, time):
    """Eight trainings: 90 s each with 1,700 sentences, 10 s with 100, 50 s half way; nothing is known beyond them."""
    trained = jobs(tmp_path, *(f"fine_tune/last3_n{n}_seed1.tsv" for n in range(8)))
    assert f"9 jobs, about {time} on 2 cores" in told([*trained, None], typical, size, 2)


def test_a_training_takes_longer_the_more_layers_it_has(tmp_path, typical):
    """With 1,700 sentences 90 s for three layers, so 900 s for thirty and 30 s for one."""
    trained = jobs(tmp_path, *(f"fine_tune/last{layers}_n0_seed1.tsv" for layers in (3, 30, 1)), "tipping/last30.tsv")
    assert list(durations.expected(trained, typical, 1700).values()) == [90, 900, 30, 8]


def test_the_same_job_with_another_seed_tells_more_than_its_rule(tmp_path, typical):
    """A training took 20 s with seed 1 and 40 s with seed 3; its own file, of a run with other settings, counts not."""
    same = [f"fine_tune/last3_n250_seed{seed}.tsv" for seed in (1, 2, 3)]
    for path, seconds in zip(jobs(tmp_path, *same), (20.0, 500.0, 40.0), strict=True):
        benchmark(tmp_path / path, (seconds, "9.0"))
    benchmark(tmp_path / jobs(tmp_path, "fine_tune/last3_n0_seed1.tsv")[0], (700.0, "9.0"))
    asked = jobs(tmp_path, same[1], "tipping/defended.tsv")
    assert told(asked, typical, 1700, 1) == "2 jobs, about 38 s on 1 core"


def test_a_seed_that_had_two_threads_counts_with_its_cpu_time(tmp_path, typical):
    earlier, asked = jobs(tmp_path, "fine_tune/last3_seed1.tsv", "fine_tune/last3_seed2.tsv")
    (tmp_path / earlier).parent.mkdir(parents=True)
    (tmp_path / earlier).write_text("s\tmax_rss\tcpu_time\n30\t9\t55\n", encoding="utf-8")
    assert durations.expected([asked], typical, 1700) == {asked: 55}


def test_a_rule_that_nobody_measured_is_named(tmp_path, typical):
    asked = jobs(tmp_path, "ask_server/undefended_seed1.tsv", "tipping/defended.tsv")
    assert durations.expected(asked, typical, 1700) == {asked[1]: 8}
    line = durations.estimate([schedule.Job(1, "ask_server", 0), schedule.Job(2, "tipping", 8)], ["ask_server"], 1)
    assert "about 8 s" in line and "without ask_server" in line
    assert "without" not in told(asked[1:], typical, 1700, 1)


def test_a_finished_run_renews_the_table_at_its_size(tmp_path, typical):
    """Trainings of six layers took 30 and 50 s, so those of three take 20 s."""
    benchmark(tmp_path / "results" / "benchmarks" / "fine_tune" / "a_seed1.tsv", (30.0, "9.0"))
    benchmark(tmp_path / "results" / "benchmarks" / "fine_tune" / "b_seed1.tsv", (50.0, "9.0"))
    versions = tmp_path / "results" / "release" / "versions"
    versions.mkdir(parents=True)
    (versions / "configuration.yaml").write_text(
        "{world: {background_size: 1700}, fine_tune: {layers: 6}}", encoding="utf-8"
    )
    durations.renew(typical, tmp_path / "results")
    renewed = pd.read_csv(typical).set_index(["rule", "background_size"])["seconds"].to_dict()
    assert renewed == {("fine_tune", 100): 10, ("fine_tune", 1700): 20, ("tipping", 1700): 8}
