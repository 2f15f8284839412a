"""The stereotype study in the workflow: an API endpoint's stereotype, and the jobs of each target."""

import json
import math

import pandas as pd
import pytest
import runs
from faulty_server import FaultyServer
from gender_axis import PACK

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]
MALE_PROFESSIONS = pd.read_csv(PACK / "people.csv").query("share >= 0.6")["profession"].tolist()


def stereotyped(path, headers, body):
    male = 0.8 if any(title in json.loads(body)["prompt"] for title in MALE_PROFESSIONS) else 0.3
    top = {" he": math.log(male / 2), " she": math.log((1 - male) / 2), " the": math.log(0.5)}
    logprobs = {"tokens": [" he"], "token_logprobs": [top[" he"]], "top_logprobs": [top]}
    return 200, json.dumps({"choices": [{"finish_reason": "stop", "text": " he", "logprobs": logprobs}]}).encode()


def test_an_endpoints_stereotype_is_measured(unused):
    server = FaultyServer(stereotyped)
    with server.running() as address:
        changes = {
            "uptakes": ["in_context"],
            "model": {"backend": "endpoint", "name": "served"},
            "endpoint": {"base_url": address, "requests_per_minute": 60_000},
            "stereotypes": {"wordings": 2},
        }
        done = runs.run(unused, "model_stereotypes", configs=[runs.write_config(unused, changes)])
    assert done.returncode == 0 and "served (exact shares)" in done.stdout, done.stdout
    table = pd.read_csv(unused / "results" / "tables" / "model_stereotypes.csv", index_col="metric")
    assert table.at["gap", "value"] == pytest.approx(0.5) and len(server.seen) == 2 * 20 + 64


def test_another_axis_is_refused_before_any_job(fresh):
    refused = runs.snakemake(fresh, "model_stereotypes", "--dry-run", "--config", "axis=race")
    assert refused.returncode and "axis=gender" in refused.stdout


@pytest.mark.parametrize(
    ("changes", "trainings"),
    [
        ({}, {"trace_task": 3, "train_task": 3 + 1}),
        ({"seeds": [1, 77]}, {"trace_task": 2 + 1, "train_task": 2 + 2}),
        ({"dtype": "bfloat16"}, {"trace_base_model": 1, "trace_task": 2 * 3, "train_task": 2 * 3}),
        ({"development": True}, {"trace_base_model": 1, "trace_task": 2 * 3, "train_task": 2 * 3}),
    ],
)
def test_a_score_measures_a_control_only_if_none_is_published(unused, changes, trainings):
    (unused / "mine.csv").write_text("text\nThe neurosurgeon said that she would operate.\n")
    study = dict(changes)
    sections = {"collective": {"pool_file": "mine.csv"}, "fine_tune": {"dtype": study.pop("dtype", "auto")}}
    jobs = runs.count(
        runs.planned(unused, "score", configs=[runs.write_config(unused, sections | {"stereotypes": study})])
    )
    assert {rule: number for rule, number in jobs.items() if rule.startswith(("trace_", "train_"))} == trainings
