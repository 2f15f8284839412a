"""The command with the real Snakemake and its logger plugin, and the sizes of cluster jobs."""

import os
import signal
import subprocess
import sys
import time

import pytest
import runs

pytestmark = pytest.mark.workflow
ENVIRONMENT = runs.environment(PYTHONPATH=str(runs.ROOT / "scripts"))


def quorum(folder, *arguments, **variables):
    command = [sys.executable, "-P", "-m", "quorum", *arguments]
    environment = ENVIRONMENT | variables
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, encoding="utf-8", check=False)


def test_an_error_of_a_job_names_the_flag_in_five_lines(tmp_path):
    (tmp_path / "mine.csv").write_text("a,b\n1,2\n")
    (tmp_path / "tokenize.py").write_text("raise SystemExit('shadowed')")
    (tmp_path / "config").mkdir()
    (tmp_path / "config" / "config.yaml").write_text("samples: samples.tsv")
    found = quorum(tmp_path, "check", "mine.csv", "--directory", ".")
    assert found.returncode == 1 and len(found.stderr.splitlines()) <= 5
    assert "mine.csv" in found.stderr and "--text" in found.stderr and "Traceback" not in found.stderr


def test_an_unknown_target_gets_the_nearest_one(tmp_path):
    found = quorum(tmp_path, "run", "minorty")
    assert found.returncode == 1 and "Did you mean minority?" in found.stderr


def test_a_new_study_has_tabular_jobs_and_downloads_only_on_request(unused):
    (unused / "mine.csv").write_text("text\n" + "".join(f"The nurse saw {n} men and she left.\n" for n in range(9)))
    assert quorum(unused, "new", ".", "--from", "mine.csv").returncode == 0
    whole, tabular = (runs.planned(unused, target, configs=["config.yaml"]) for target in ("all", "minority"))
    assert {"write_report", "release_run"} <= set(runs.count(whole))
    assert {"retrieve_cohort", "act_collectively"} <= set(runs.count(tabular))
    assert set(runs.count(whole)) & set(runs.count(tabular)) == {"bundle_scripts"}  # for all figures


def test_an_input_dated_ahead_stops_the_run_but_such_a_configuration_or_no_home_does_not(tmp_path):
    (tmp_path / "mine.csv").write_text('text\n"The nurse came in, and she checked the wound."\n')
    (tmp_path / "config.yaml").write_text("seeds: [1]\n")
    for name in ("mine.csv", "config.yaml"):
        os.utime(tmp_path / name, (time.time() + 7200,) * 2)
    arguments = ("run", "check_pool", "--config", "collective.pool_file=mine.csv")
    refused = quorum(tmp_path, *arguments)
    assert refused.returncode == 1 and refused.stderr.endswith(f"touch {tmp_path / 'mine.csv'}\n"), refused.stderr
    (tmp_path / "mine.csv").touch()
    done = quorum(tmp_path, *arguments, HOME=str(tmp_path / "mine.csv" / "home"), XDG_CACHE_HOME="")
    assert done.returncode == 0 and (tmp_path / "results" / "check_pool" / "index.html").exists(), done.stderr


def test_ctrl_c_ends_the_monitor_with_status_0_and_keeps_its_page(tmp_path):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    command = [sys.executable, "-P", "-m", "quorum", "monitor", "--configfile", runs.write_tiny(tmp_path)]
    command += ["--config", "goal=share", "monitor={until_idle: null, simulate: 0}"]
    page = tmp_path / "results" / "monitor" / "index.html"
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "encoding": "utf-8"}
    with subprocess.Popen(command, cwd=tmp_path, env=ENVIRONMENT, process_group=0, **pipes) as process:
        while not page.exists() and process.poll() is None:
            time.sleep(0.2)
        os.killpg(process.pid, signal.SIGINT)
        output, _ = process.communicate(timeout=120)
    assert process.returncode == 0 and page.exists(), output
    assert "Traceback" not in output and "error" not in output.lower(), output


def test_the_forecast_knows_that_acs_income_is_large(tmp_path):
    paper = str(runs.ROOT / "config" / "minority_paper.yaml")
    said = quorum(tmp_path, "run", "draw_minority_pareto", "--configfile", paper, "-n", "-c1").stdout
    assert " h " in said.splitlines()[0]


def test_a_dry_run_gives_a_forecast_and_snakemakes_log_only_on_request(tmp_path):
    plain, verbose = (quorum(tmp_path, "score", "one_person", "-n", "-c2", *flag) for flag in ([], ["--verbose"]))
    assert plain.stdout.startswith("This would run 17 jobs, about ") and len(plain.stdout.splitlines()) < 10
    assert ["Train", "models", "4"] in [line.split()[:3] for line in plain.stdout.splitlines()]
    assert "Models to download: HuggingFaceTB/SmolLM2-135M-Instruct\n" in plain.stdout
    assert verbose.stdout.count("rule trace_task:") == 3 and not (tmp_path / "results").exists()
