"""Decisions in the workflow: a server is asked the vignettes of a file, and only a study of decisions has a gap."""

from __future__ import annotations

import json

import pandas as pd
import pytest
import runs
from faulty_server import FaultyServer

pytestmark = pytest.mark.workflow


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
        # The server's model may have changed meanwhile, so answers that were kept are told of.
        (unused / "mine.csv").write_text("\n".join(["text,decision,alternative", *rows]).replace("64", "63"))
        assert "36 of 40 answers" in runs.run(unused, "check_advice", configs=configs).stdout


def test_the_gap_is_part_of_a_study_of_decisions_and_of_no_other(fresh):
    planned = runs.snakemake(fresh, "--dry-run", "--configfile", "config/tiny.yaml", "--config", "axis=triage")
    assert planned.returncode == 0 and "draw_decision_gap" in planned.stdout
    refused = runs.snakemake(fresh, "decision_gap", "--dry-run")
    assert refused.returncode and "axis=triage" in refused.stdout
