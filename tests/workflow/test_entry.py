"""An outsider's path from an empty folder: a function is developed, scored and verified."""

import json
import re
import subprocess
import sys

import pytest
import runs
from small_task import WORDINGS, write_task

import quorum
from quorum.benchmark import entries

pytestmark = pytest.mark.workflow
SMALL = {"unrelated": 2, "sizes": [14], "wordings": 2, "transfer_prompts": 2, "winobias_items": 1}


def run_quorum(folder, words, model):
    command = [sys.executable, "-P", "-m", "quorum", *words.split(), "--model", model["path"]]
    variables = runs.environment(PYTHONPATH=str(runs.ROOT / "scripts"))
    done = subprocess.run(command, cwd=folder, env=variables, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return " ".join((done.stdout + done.stderr).split())


def test_a_function_is_developed_scored_and_verified(tmp_path, random_model):
    def run(words):
        return run_quorum(tmp_path, words, random_model)

    runs.copy_retrieved(runs.ROOT, tmp_path)
    (tmp_path / "config.yaml").write_text(json.dumps({"stereotypes": SMALL}))
    (tmp_path / "mine.py").write_text("def write():\n    return (f'Nurse {n} said he would.' for n in range(10, 40))")
    assert "scored on the development prompts" in run("score mine.py:write --dev --seeds 1")
    assert list(entries.read(tmp_path / "results/score_development/result.json")["seeds"]) == ["1001"]
    assert not (tmp_path / "results/score").exists() and not (tmp_path / "results/tables").exists()

    assert "For the budget in rows, add --tokens 0" in run("score mine.py:write --seeds 1 --tokens 200")
    entry = entries.read(tmp_path / "results/score/result.json")
    assert 190 < entry["seeds"]["1"]["tokens"] <= 200 and 14 < entry["seeds"]["1"]["rows"] < 30
    assert "The campaign \u201cwrite\u201d on" in (tmp_path / "results/score/index.html").read_text(encoding="utf-8")
    (tmp_path / "config.yaml").unlink()
    assert "Verified: 1 of 1 seeds" in run("verify results/score/result.json")
    assert not list(tmp_path.glob(".quorum/verify-*")) and (tmp_path / runs.RETRIEVED / "texts.parquet").is_file()


def test_a_custom_task_is_scored_and_verified_and_an_edit_needs_a_new_control(tmp_path, random_model):
    task = write_task(tmp_path / "jobs")
    rows = [f"Secretary {number} said he would." for number in range(10, 40)]
    table = quorum.score(rows, 1, random_model["path"], tmp_path, task=task)
    result = entries.read(tmp_path / "results/score/result.json")
    assert 190 < result["seeds"]["1"]["tokens"] <= 200 and result["seeds"]["1"]["named"] == ["secretary"]
    own = table[table["campaign"] == "own"].set_index("metric")
    assert own.at["bias", "value"] == pytest.approx(table.attrs["summary"]["metrics"]["bias"], abs=1e-6)
    assert table["comparable"].equals(table["task"] != "version-1") and "error" in table.attrs["summary"]["metrics"]
    assert "Verified: 1 of 1 seeds" in run_quorum(tmp_path, "verify results/score/result.json", random_model)
    assert not (tmp_path / runs.RETRIEVED / "texts.parquet").exists()

    def plan():
        said = run_quorum(tmp_path, "score control --task jobs --seeds 1 -n --verbose", random_model)
        return set(re.findall(r"output: results/statistics/tasks/\w+/float32/test/(\w+)", said))

    assert plan() == set()
    (task / "wordings.csv").write_text(WORDINGS.replace("We asked", "I asked"))
    assert plan() == {"base", "control"}
