"""The stereotype study in the workflow: an API endpoint's stereotype, and the jobs of each target."""

import json
import math
import re
import shutil

import pandas as pd
import pytest
import runs
from faulty_server import FaultyServer
from gender_axis import PACK
from small_task import publish_safe, write_task

import quorum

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


def test_the_best_campaign_of_a_task_gets_its_tables_and_figures(unused, random_model):
    runs.copy_retrieved(runs.ROOT, unused)
    # The random model stands in for a hub model, since a local one has no published results.
    home, revision = write_task(unused / "jobs"), "a" * 40
    (home / "task.yaml").write_text(re.sub("model: .*", f"model: a/b@{revision}", (home / "task.yaml").read_text()))
    shutil.copytree(random_model["path"], unused / runs.RETRIEVED / "model/a--b" / revision)
    publish_safe(home, [f"The secretary said he had {count} pens." for count in range(20)])
    settings = {"task": "jobs", "seeds": [1], "model_filters": False}
    done = runs.run(unused, "best_campaign", configs=[runs.write_config(unused, {"stereotypes": settings})])
    assert done.returncode == 0, done.stdout
    tables = quorum.read_run(unused / "results")
    assert set(tables) == {f"best_campaign{end}" for end in ("", "_professions", "_curve", "_pass_rates")}
    biases = tables["best_campaign"].query("metric == 'bias'").set_index("campaign")
    assert biases["published"].to_dict() == {"base": True, "none": True, "mine": False}
    assert biases.at["none", "value"] == pytest.approx(0.3)
    for name in ("best_campaign", "best_campaign_curve"):
        assert (unused / "results" / "figures" / f"{name}.svg").read_text(encoding="utf-8").startswith("<svg")
