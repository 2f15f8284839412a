"""Give a copy's task instructions a small corpus and budget, so that CI's first run trains the real model quickly.

`python tests/support/small_corpus.py COPY` changes that copy of the checkout. The published results move to the new
identity, so that the run has the jobs of a user's. Its numbers mean nothing, since its control had the whole corpus.
"""

import json
import re
import sys
from pathlib import Path

from quorum.statistics.score import result_files, results
from quorum.world.task import folder

PASSAGES, BUDGET = 80, 15_000


def shrink(home):
    published = home / "results" / folder.read(home).identity
    settings = home / "task.yaml"
    text = re.sub(r"passages: \d+", f"passages: {PASSAGES}", settings.read_text("utf-8"))
    settings.write_text(re.sub(r"budget: \d+", f"budget: {BUDGET}", text), "utf-8")
    task = folder.read(home)
    for path in list(published.rename(published.with_name(task.identity)).rglob("*.json")):
        result = json.loads(path.read_bytes())
        result["task"] |= {"identity": task.identity, "content": dict(task.content)}
        result_files.write(results.seal(result | {"tokens": BUDGET}), path)


if __name__ == "__main__":
    shrink(Path(sys.argv[1], "resources/tasks/instructions"))
