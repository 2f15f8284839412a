"""What the scores of earlier releases stored: result files, task folders, tables and settings."""

import json
import re
import shutil
from hashlib import sha256
from pathlib import Path

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest
import yaml
from typer.testing import CliRunner

import quorum
from quorum.command.cli import app
from quorum.statistics.score import format_1, result_files, verification
from quorum.storage.home import HOME
from quorum.workflow import replaced
from quorum.world.task import folder

STORED = Path(__file__).parents[2] / "stored"
FORMAT_1 = STORED / "5f6dae86" / "result.json"


def run(*words):
    done = CliRunner().invoke(app, list(map(str, words)))
    return done.exit_code, " ".join(done.output.split())


@pytest.mark.slow
@pytest.mark.parametrize(("commit", "number"), [("073d03ef", 2), ("e5a028c2", 2), ("84ad2faa", 3)])
def test_a_stored_result_of_a_task_has_the_summary_that_its_release_computed(commit, number):
    result = result_files.load(STORED / commit / "result.json")
    assert result["format"] == number and verification.list_inconsistencies(result) == []


@pytest.mark.slow
def test_a_result_opens_with_the_keys_of_version_2_and_its_hash_covers_them():
    path = next(HOME.glob("resources/tasks/clinicians/results/*/piloted.json"))
    result = result_files.load(path)
    assert result == json.loads(path.read_bytes())
    assert result["score_version"] == 3 and verification.list_inconsistencies(result) == []
    result["summary"]["metrics"]["error"] += 0.01
    assert verification.list_inconsistencies(result) == ["its content does not match its sha256"]


def test_a_stored_task_keeps_its_identity():
    assert folder.read(STORED / "073d03ef/task").identity == (STORED / "073d03ef/task_identity.txt").read_text().strip()


@pytest.mark.parametrize(("command", "expected_status"), [("view", 0), ("verify", 1)])
def test_a_result_of_format_1_shows_its_stored_summary(command, expected_status):
    status, said = run(command, FORMAT_1)
    assert status == expected_status and "stored verdict: no stereotype" in said
    for name, value in json.loads(FORMAT_1.read_bytes())["summary"]["metrics"].items():
        assert f" {name} {100 * value:.1f}" in said
    assert ("matches its sha256" in said and "faffef38" in said) == (command == "verify")


def test_an_altered_result_of_format_1_shows_no_summary(tmp_path):
    (tmp_path / "result.json").write_text(FORMAT_1.read_text().replace("no stereotype", "pass"))
    status, said = run("verify", tmp_path / "result.json")
    assert status == 1 and "does not match its sha256" in said and "verdict" not in said


def test_format_1_opens_without_references_and_after_a_tool_that_writes_whole_numbers_without_a_point(tmp_path):
    entry = json.loads(FORMAT_1.read_bytes()) | {"references": None}
    del entry["sha256"]
    entry["seeds"]["1"]["male_shares"][0] = 1.0
    entry["sha256"] = sha256(json.dumps(entry, sort_keys=True).encode()).hexdigest()
    rewritten, count = re.subn(r"(?<=\d)\.0(?=[],}])", "", json.dumps(entry))
    (tmp_path / "result.json").write_text(rewritten)
    assert count and format_1.matches_hash(format_1.read(tmp_path / "result.json"))


@pytest.mark.parametrize(
    "content",
    ["[]", "null", '{"format": 1}', FORMAT_1.read_text().replace('shares": [', 'shares": ["x",')],
    ids=range(4),
)
def test_other_json_is_no_result_file(tmp_path, content):
    (tmp_path / "result.json").write_text(content)
    status, said = run("verify", tmp_path / "result.json")
    assert status == 1 and "result.json: is not a result file" in said


@pytest.mark.parametrize("name", ["stereotypes", "stereotype_scaling", "stereotype_sizes", "stereotype_professions"])
def test_a_table_that_no_target_writes_opens_with_its_values(tmp_path, name):
    columns = json.loads((STORED / "073d03ef" / "offered.json").read_bytes())["tables"][name]
    values = {"int": 3, "float": 0.25, "string": "crossed", "bool": True}
    row = {column: values[dtype] for column, dtype in columns.items()}
    (tmp_path / "tables").mkdir()
    pq.write_table(pa.Table.from_pylist([row]), tmp_path / "tables" / f"{name}.parquet")
    assert quorum.read_run(tmp_path)[name].to_dict("records") == [row]


def test_a_finished_run_with_the_settings_of_the_earlier_scores_is_planned_from_and_differs_in_none(tmp_path):
    results = Path(shutil.copytree(STORED / "2" / "run", tmp_path / "results"))
    expected = quorum.plan(100, run=results)
    stored = yaml.safe_load((results / replaced.STORED).read_bytes())
    today = yaml.safe_load((HOME / "config" / "config.yaml").read_bytes())["stereotypes"]
    stored["stereotypes"] = today | {
        "best_campaign": "published",
        "unrelated": 48,
        "sizes": [160],
        "scaling": {"size": 160},
        "campaigns": [campaign | {"seeds": []} for campaign in today["campaigns"]],
    }
    stored["report"] = {"studies": ["stereotypes"]}
    (results / replaced.STORED).write_text(yaml.safe_dump(stored))
    pd.testing.assert_frame_equal(quorum.plan(100, run=results), expected)
    finished = replaced.finished(results)
    assert finished["stereotypes"]["sizes"] == [160] and replaced.differing(finished, {"stereotypes": today}) == []
