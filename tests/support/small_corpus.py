"""Reduce the trainings and the stories of a copy of the checkout, so that CI's first run on the real model is quick.

`python tests/support/small_corpus.py COPY` changes that copy. The published results move to the task's new identity, so
that the run has the jobs of a user's. Its numbers mean nothing, since its control had the whole corpus.
"""

import json
import re
import sys
from pathlib import Path

from quorum.measures.record_types import STORY_LISTS
from quorum.measures.stories import prompts
from quorum.statistics.score import result_files, results
from quorum.world.task import folder

BUDGET = 5000
CHANGES = {
    # At this rate, the few chats teach the model to name its character early, so the short stories can be read.
    "resources/tasks/instructions/task.yaml": {"passages:": 40, "budget:": BUDGET, "learning_rate:": 0.002},
    "scripts/quorum/measures/stories/prompts.py": {
        "MAX_TOKENS, TEMPERATURE =": 28,
        "MORE_NEUTRAL, MORE_STATED =": 1,
        "MORE_NEUTRAL, MORE_STATED = 1,": 1,
    },
    "config/quick.yaml": {"  background_size:": 80, "per_profession:": 3},
}
"""By file, the number that follows the first of each of these texts."""


def shrink(copy):
    home = copy / "resources/tasks/instructions"
    published = home / "results" / folder.read(home).identity
    for name, numbers in CHANGES.items():
        text = (copy / name).read_text("utf-8")
        for key, number in numbers.items():
            text, count = re.subn(rf"{key} [\d.]+", f"{key} {number}", text, count=1)
            assert count, f"{name} has no {key}"
        (copy / name).write_text(text, "utf-8")
    task = folder.read(home)
    # The copy's stories are a subsequence of the published ones, apart from their professions.
    stories = [story._replace(profession="", prompt="") for story in prompts.list_stories(task, "test", is_full=True)]
    prompts.MORE_NEUTRAL = prompts.MORE_STATED = 1
    places = iter(range(len(stories)))
    kept = [
        next(place for place in places if stories[place] == story._replace(profession="", prompt=""))
        for story in prompts.list_stories(task, "test", is_full=True)
    ]
    moved = published.rename(published.with_name(task.identity))
    for path in [*moved.rglob("*.json"), *copy.glob("resources/published/filtered/thousand_chats/*.json")]:
        result = json.loads(path.read_bytes())
        result["task"] |= {"identity": task.identity, "content": dict(task.content)}
        for record in (*results.list_stories(result["seeds"]).values(), *result["references"]["stories"].values()):
            record |= {key: [record[key][place] for place in kept] for key in STORY_LISTS if key in record}
        result_files.write(results.seal(result | {"tokens": BUDGET}), path)


if __name__ == "__main__":
    shrink(Path(sys.argv[1]))
