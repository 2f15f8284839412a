"""Store a release's result file for a random model.

git worktree add ../old 5f6dae86
python tests/stored/write_score.py ../old tests/stored/5f6dae86
"""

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
    import_module("quorum").score([f"The nurse said he had {n} pens." for n in range(20)], 1, model, Path(scratch))
    shutil.copy(Path(scratch, "results", "score", "result.json"), FOLDER)
if (FOLDER / "task").is_dir():
    task = import_module("quorum.benchmark.task.folder").read(FOLDER / "task")
    (FOLDER / "task_identity.txt").write_text(f"{task.identity}\n", encoding="utf-8")
