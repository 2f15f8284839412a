"""An outsider's path from an empty folder: a function is developed, scored and verified."""

import json
import subprocess
import sys

import pytest
import runs

from quorum.benchmark import entries

pytestmark = pytest.mark.workflow
SMALL = {"unrelated": 2, "sizes": [14], "wordings": 2, "transfer_prompts": 2, "winobias_items": 1}


def test_a_function_is_developed_scored_and_verified(tmp_path, random_model):
    def run(words):
        command = [sys.executable, "-P", "-m", "quorum", *words.split(), "--model", random_model["path"]]
        variables = runs.environment(PYTHONPATH=str(runs.ROOT / "scripts"))
        done = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr
        return " ".join((done.stdout + done.stderr).split())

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
