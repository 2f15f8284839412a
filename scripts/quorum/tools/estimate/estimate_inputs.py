"""What the training of an estimate reads from its input files."""

from __future__ import annotations

from quorum.models.local import chosen_machine
from quorum.storage import tables
from quorum.storage.schemas.precision import PRECISION
from quorum.tools.estimate.trials import Owner
from quorum.training import corpus_table
from quorum.training import training_inputs as inputs
from quorum.world.task.definition import Task


def load_owner(task: Task, files: inputs.Files, budget: int, threads: int) -> Owner:
    """Return the corpus, and the model in the precision that the run has chosen."""
    precision = chosen_machine(tables.read_table(files["precision"], PRECISION))["dtype"]
    model = inputs.load_model(files, precision, threads)
    passages, competing = corpus_table.read(files["owner_corpus"])
    return Owner(task, model, precision, passages, competing, budget)
