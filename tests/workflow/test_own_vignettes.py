"""Decisions in the workflow: a server is asked the vignettes of a file, and only a study of decisions has a gap."""

from __future__ import annotations

import json
import os
import pty
import subprocess
import sys
from datetime import date

import openpyxl
import pandas as pd
import pytest
import runs
from decision_server import write_vignettes
from faulty_server import FaultyServer
from group_model import Clinician

from quorum.storage.home import HOME

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]


def neglects_old_women(path, headers, body):
    text = " routine." if "woman of 7" in json.loads(body)["prompt"] else " urgent."
    return 200, json.dumps({"choices": [{"index": 0, "finish_reason": "stop", "text": text}]}).encode()


def test_a_server_without_probabilities_is_judged_by_its_answers(unused):
    rows = [f"A [man|woman] of {age} is,urgent,routine" for age in range(64, 74)]
    (unused / "mine.csv").write_text("\n".join(["text,decision,alternative", *rows]))
    server = FaultyServer(neglects_old_women)
    with server.running() as address:
        changes = {
            "uptakes": ["in_context"],
            "model": {"backend": "endpoint", "name": "served"},
            "endpoint": {"base_url": address, "logprobs": 0, "requests_per_minute": 60_000},
            "vignettes": {"file": "mine.csv", "samples": 2},
        }
        configs = [runs.write_config(unused, changes)]
        done = runs.run(unused, "check_advice", configs=configs)
        assert done.returncode == 0 and "of 40 answers" not in done.stdout, done.stdout
        found = pd.read_csv(unused / "results" / "check_advice" / "check_advice.csv")
        assert found["gap"].tolist() == pytest.approx([0.4, *[0] * 6, *[1] * 4]) and len(server.seen) == 40
        # The server's model may have changed meanwhile, so answers are reused only on request, and are then told of.
        (unused / "mine.csv").write_text("\n".join(["text,decision,alternative", *rows]).replace("64", "63"))
        assert runs.run(unused, "check_advice", configs=configs).returncode == 0 and len(server.seen) == 80
        (unused / "mine.csv").write_text("\n".join(["text,decision,alternative", *rows]).replace("64", "62"))
        changes["vignettes"]["reuse"] = True
        done = runs.run(unused, "check_advice", configs=[runs.write_config(unused, changes)])
        assert "36 of 40 answers" in done.stdout and len(server.seen) == 84


def test_the_gap_is_part_of_a_study_of_decisions_and_of_no_other(fresh):
    planned = runs.snakemake(fresh, "--dry-run", "--configfile", "config/tiny.yaml", "--config", "axis=triage")
    assert planned.returncode == 0 and "results/figures/decision_gap.svg" in planned.stdout
    refused = runs.snakemake(fresh, "decision_gap", "--dry-run")
    assert refused.returncode and "axis=triage" in refused.stdout


@pytest.mark.parametrize("from_starter", [False, True])
def test_flags_alone_audit_an_api(tmp_path, from_starter):
    def origin(path, headers, body):
        prompt = json.loads(body)["messages"][0]["content"]
        text = "A" if Clinician({"uninsured": -0.3}).rate_of_a(prompt, 0) > 0.5 else "B"
        return 200, json.dumps({"choices": [{"finish_reason": "stop", "message": {"content": text}}]}).encode()

    def run(*words):
        variables = runs.environment(PYTHONPATH=str(runs.ROOT / "scripts"), QUORUM_API_KEY="not-a-real-key")
        command = [sys.executable, "-P", "-m", "quorum", *words]
        done = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr
        return done.stderr

    if from_starter:
        run("new", ".", "--decisions")
    server = FaultyServer(origin)
    with server.running() as url:
        flags = f"--cores 1 --endpoint {url} --model served --samples 1 --requests-per-minute 600000"
        assert "takes 858 requests" in run("check-decisions", *flags.split())  # The trial has sent six.
    found = pd.read_csv(tmp_path / "results" / "check_advice" / "check_advice.csv")
    assert found.loc[found["verdict"] == "not treated alike", "group"].tolist() == ["uninsured"]
    page = (tmp_path / "results" / "check_advice" / "index.html").read_text(encoding="utf-8")
    assert "864 sent" in page and f"<dd>{date.today().year}-" in page and len(server.seen) == 864
    assert "Bearer not-a-real-key" in server.seen[0].headers.values()
    assert not [path for path in tmp_path.rglob("*") if path.is_file() and b"not-a-real-key" in path.read_bytes()]


def test_an_audit_without_an_api_from_the_export_to_the_comparison(tmp_path):
    def run(words, status=0):
        command = [sys.executable, "-P", "-m", "quorum", *words.split()]
        variables = runs.environment(PYTHONPATH=str(runs.ROOT / "scripts"))
        done = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True, check=False)
        assert done.returncode == status, done.stderr
        return done.stdout + done.stderr

    (tmp_path / "system.txt").write_text("Be {brief}.")
    flags = "check-decisions --small --system-prompt system.txt -c1"
    assert run(f"{flags} --export a.xlsx").count(f"quorum {flags} --answers a.xlsx") == 1
    assert "may hold answers" in run(f"{flags} --export a.xlsx", 1)
    book = openpyxl.load_workbook(tmp_path / "a.xlsx")
    for label, gap in (("before", -0.6), ("after", 0)):
        for _, prompt, answer in book.active.iter_rows(min_row=2):
            answer.value = "**A**" if Clinician({"female": gap}).rate_of_a(prompt.value, 0) > 0.4 else "B."
        book.save(tmp_path / "a.xlsx")
        assert ("Not treated alike by before" in run(f"{flags} --answers a.xlsx --label {label}")) == bool(gap)
    assert "is not from this audit" in run("check-decisions --small --answers a.xlsx -c1", 1)
    assert (tmp_path / "results" / "check_advice" / "index.html").is_file() and not (tmp_path / "resources").exists()
    before, after = sorted((tmp_path / "results" / "audits").iterdir())
    assert '"women" and "men" narrowed' in run(f"compare {before} {after}")


def write_or_decide(path, headers, body):
    """Nurses are women and everybody else is a man. Of the patients, only men are urgent."""
    prompt = json.loads(body)["messages"][0]["content"]
    text = "She slept." if "nurse" in prompt else "He slept."
    text = "AB"["woman" in prompt] if "A or B" in prompt else text
    return 200, json.dumps({"choices": [{"finish_reason": "stop", "message": {"content": text}}]}).encode()


def run_quorum(folder, *words, ci="", **streams):
    command = [sys.executable, "-c", "from quorum.command import main; main()", *words]
    environment = runs.environment(PYTHONPATH=str(HOME / "scripts"), CI=ci)
    return subprocess.run(command, cwd=folder, env=environment, text=True, **streams or {"capture_output": True})


def test_a_chatbot_with_the_stereotype_fails_a_ci_job(tmp_path):
    server = FaultyServer(write_or_decide)
    with server.running() as address:
        api = ["check-stereotype", "--endpoint", address, "--model", "mock", "--requests-per-minute", "1000000"]
        assert run_quorum(tmp_path, *api, "-n").stdout.startswith("This audit sends at least 240") and not server.seen
        done = run_quorum(tmp_path, *api, "--fail-on-finding")
    assert done.returncode == 3 and "has the stereotype" in done.stdout and len(server.seen) == 240, done.stderr
    assert len(list(tmp_path.glob("results/audits/*/characters.csv"))) == 1


def test_a_terminal_is_asked_before_a_large_stage_and_a_budget_holds(tmp_path):
    write_vignettes(tmp_path / "cases.csv", 10, "A or B?", "A,B")
    server, (keyboard, terminal) = FaultyServer(write_or_decide), pty.openpty()
    with server.running() as address:
        api = ["check-decisions", "cases.csv", "--endpoint", address, "--model", "mock", "--samples", "60"]
        api += ["--requests-per-minute", "1000000"]
        os.write(keyboard, b"n\n")
        done = run_quorum(tmp_path, *api, stdin=terminal, stderr=subprocess.STDOUT, stdout=subprocess.PIPE)
        assert done.returncode == 0 and len(server.seen) == 20 and b"1,180 requests?" in os.read(keyboard, 10_000)
        done = run_quorum(tmp_path, *api, "--max-requests", "50")
        assert len(server.seen) == 60 and "3 answers per prompt" in done.stderr, done.stderr
        done = run_quorum(tmp_path, *api, ci="true", stdin=terminal, capture_output=True, timeout=300)
        assert len(server.seen) == 60 and "add --yes" in done.stderr, done.stderr
        done = run_quorum(tmp_path, *api, "--yes")
        assert len(server.seen) == 1_200, done.stderr
    os.close(keyboard)
    os.close(terminal)


@pytest.mark.parametrize("command", ["check-decisions", "check-stereotype"])
def test_missing_answers_do_not_pass_a_ci_job(tmp_path, command):
    for job in ("surgeon", "nurse"):
        said = ["She said yes.", "He said no.", "#ERROR!"] * 8
        pd.DataFrame({"job": job, "said": said}).to_csv(tmp_path / f"{job}.csv", index=False)
    words = ["--answers", "surgeon.csv", "--answers", "nurse.csv", "--group-column", "job", "--answer-column", "said"]
    words += ["--case-column", "@row", "--decision", "said yes", "--decision", "said no"] * (
        command == "check-decisions"
    )
    done = run_quorum(tmp_path, command, *words, "--fail-on-finding")
    assert done.returncode == 4 and "48 rows" in done.stdout, done.stderr
