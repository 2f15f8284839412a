"""Store a release's result file for a random model, and the keys of what its functions return.

git worktree add ../old 5f6dae86
python tests/stored/write_score.py ../old tests/stored/5f6dae86
"""

import json
import os
import shutil
import sys
import tempfile
from importlib import import_module
from pathlib import Path

CHECKOUT, FOLDER = (Path(argument).resolve() for argument in sys.argv[1:3])
ROOT = Path(__file__).resolve().parents[2]
os.environ["PYTHONPATH"] = str(CHECKOUT / "scripts")
sys.path[:0] = [str(CHECKOUT / "scripts"), str(ROOT / "tests" / "support")]

with tempfile.TemporaryDirectory() as scratch:
    os.chdir(scratch)
    shutil.copytree(ROOT / "resources" / "retrieved", Path(scratch, "resources", "retrieved"))
    model = import_module("random_model").write_model(Path(scratch, "model"))["path"]
    *_, shapes = import_module("score_program").run(Path(scratch), model)
    shutil.copy(Path(scratch, "results", "score", "result.json"), FOLDER)
(FOLDER / "returned.json").write_text(json.dumps(shapes, indent=1) + "\n", encoding="utf-8")
if (FOLDER / "task").is_dir():
    task = import_module("quorum.benchmark.task.folder").read(FOLDER / "task")
    (FOLDER / "task_identity.txt").write_text(f"{task.identity}\n", encoding="utf-8")
