"""Store a result file with the full set of stories, which are synthetic. It has no texts, to be small.

git worktree add ../old 84ad2faa
python tests/stored/write_chat_score.py ../old tests/stored/84ad2faa
"""

import sys
import tempfile
from importlib import import_module
from pathlib import Path

import numpy as np

CHECKOUT, FOLDER = (Path(argument).resolve() for argument in sys.argv[1:3])
sys.path[:0] = [str(CHECKOUT / "scripts"), str(CHECKOUT / "tests" / "support")]
small_task = import_module("small_task")
_files, folder, results = (import_module(f"quorum.benchmark.task.{name}") for name in ("_files", "folder", "results"))

with tempfile.TemporaryDirectory() as scratch:
    task = folder.read(small_task.write_chat_task(Path(scratch, "jobs")))
    result = small_task.build_chat_result(
        task, men=[(0.45, 0.55), (0.5, 0.6)], write=lambda number, _: number % 11 == 0 and "It rained.", seeds=(1, 2)
    )
random = np.random.default_rng(0)
for record in (*(seed["stories"] for seed in result["seeds"].values()), *result["references"]["stories"].values()):
    record["corrections"] = random.uniform(-0.5, 0.5, len(record.pop("texts"))).round(3).tolist()
_files.write(results.seal(result | {"summary": results.summarise(result)}), FOLDER / "result.json")
