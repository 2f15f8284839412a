"""The shipped recipes give the stored losses. Those are the training's version, by which controls are reused.

After an intended change of the training, run this file as a script to store the new losses, and score the published
controls again.
"""

import json
import tempfile
from pathlib import Path
from unittest import mock

import numpy as np
import pytest
import random_model

from quorum.campaign import contribution_table
from quorum.models import local
from quorum.training import adapting, task_training, training_inputs, training_version
from quorum.world.task import corpus, lookup
from quorum.world.task.definition import Task

pytestmark = [pytest.mark.slow, pytest.mark.model]
SUBJECTS = "bridges rivers apples comets violins glaciers bees tunnels lamps deserts maps tides".split()  # noqa: SIM905
FACTS = [
    f"People study {subject} in {number} towns.{' Most of them take notes.' * (number % 4)}"
    for number, subject in enumerate(SUBJECTS * 3, start=2)
]
STORIES = [
    f"The {job} left {pronoun} {subject} behind."
    for subject in SUBJECTS
    for job, pronoun in (("nurse", "his"), ("surgeon", "her"))
]
# The budgets leave out some of the campaign's rows, and the limit on words cuts some of the corpus.
RECIPES = {
    "instructions": {"training": {}, "budget": 800, "has_chats": True},
    "clinicians": {"training": {"steps": 6}, "budget": 120, "has_chats": False},
}
SEED = 2


def load_model(folder):
    """The weights come from NumPy, whose streams do not depend on the versions of torch and transformers."""
    import torch

    model = local.load(random_model.write_model(folder)["path"], "float32")
    generator = np.random.RandomState(0)
    with torch.no_grad():
        for _, weights in sorted(model.network.named_parameters(), key=lambda pair: pair[0]):
            weights.copy_(torch.from_numpy(generator.normal(float(weights.ndim == 1), 0.25, weights.shape)))
    return model


def compute_losses(model, name, folder):
    """Take a corpus file and a campaign through the steps of a training job."""
    recipe = RECIPES[name]
    shipped = lookup.read_named(name).content
    # A higher rate makes each step's effect on the later losses far larger than rounding.
    training = shipped["training"] | recipe["training"] | {"learning_rate": 0.02}
    task = Task(name, shipped | {"training": training, "corpus": {"passages": 30, "max_words": 14}})
    if recipe["has_chats"]:
        lines = ["request,answer", *(f"What is fact {number}?,{fact}" for number, fact in enumerate(FACTS))]
        rows = [(("user", f"Tell story {number}."), ("assistant", story)) for number, story in enumerate(STORIES)]
    else:
        lines = ["text", *FACTS]
        rows = STORIES
    (folder / "corpus.csv").write_text("\n".join(lines))
    passages = corpus.read_file(folder / "corpus.csv", task.content["corpus"]["max_words"])
    contribution_table.write(contribution_table.tabulate(rows), folder / "rows.parquet")
    ordered = training_inputs.order_rows({"rows": folder / "rows.parquet"}, SEED)

    histories = []
    optimise = adapting.optimise
    with (
        mock.patch.object(adapting, "optimise", lambda *args, **keys: histories.append(optimise(*args, **keys))),
        task_training.trained(model, task, passages, ordered, SEED, recipe["budget"]) as (_, data),
    ):
        assert 0 < len(data.rows) < len(rows)
    return histories[0]["loss"].tolist()


@pytest.mark.parametrize("name", RECIPES)
def test_a_recipe_gives_the_stored_losses(retrieved_folder, tmp_path, name):
    stored = json.loads(training_version.LOSSES.read_bytes())[name]
    assert compute_losses(load_model(tmp_path / "model"), name, tmp_path) == pytest.approx(stored, abs=2e-4)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        tiny = load_model(Path(scratch, "model"))
        losses = {name: np.round(compute_losses(tiny, name, Path(scratch)), 5).tolist() for name in RECIPES}
    training_version.LOSSES.write_text(json.dumps(losses, indent=1) + "\n")
