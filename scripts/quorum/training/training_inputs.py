"""What a training job reads from its input files: the model, the corpus and a campaign's rows."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.campaign import contribution_table, row_format
from quorum.campaign.strategies import built_in
from quorum.campaign.strategies.phrases import MIRROR, Writer
from quorum.inputs.chat import Row
from quorum.inputs.readers.foreign import read_frame
from quorum.models import products
from quorum.models.local import LocalModel, chosen_machine, chosen_products, load
from quorum.storage import tables
from quorum.world.axis import read_axis
from quorum.world.population import check_professions
from quorum.world.task import DEFAULT, SETTINGS, corpus, folder, passage_list, task_settings
from quorum.world.task.definition import Task

Files = Mapping[str, Any]


def add_corpus(files: Files, config: Mapping[str, Any]) -> Files:
    """Return a job's inputs with the corpus file of the configured task, if it has one."""
    home = folder.locate(config["stereotypes"]["task"] or DEFAULT)
    section = task_settings.read_settings(home / SETTINGS)["corpus"]
    return {**files, "corpus": home / (section["file"] or ""), "corpus_columns": section.get("columns")}


def read_passages(task: Task, files: Files) -> Sequence[Row]:
    """Return the task's whole corpus."""
    if task.content["corpus"]["file"]:
        columns = files.get("corpus_columns") or task_settings.read_columns(task)
        passages = corpus.read_file(Path(files["corpus"]), task.content["corpus"]["max_words"], columns)
        if passage_list.hash_all(passages) != task.content["corpus"]["file"]:
            raise ValueError(f"{files['corpus']}: was changed during the run; repeat the command")
        return passages
    if "download" in task.content["corpus"]:
        return list(dict.fromkeys(corpus.read_file(Path(files["instructions"]), task.content["corpus"]["max_words"])))
    return corpus.list_downloaded(task, tables.read_table(files["abstracts"]), tables.read_table(files["questions"]))


def read_competing(task: Task, files: Files) -> list[str]:
    """Return the competing sentences, if the task has any."""
    if not task.content["corpus"].get("competing"):
        return []
    return corpus.list_competing(read_axis(files["axis"]), tables.read_table(files["natural"]))


def read_rows(files: Files) -> list[Row]:
    """Return the rows of the campaign's file; none for the control and for a built-in strategy."""
    return contribution_table.list_rows(contribution_table.load(files["rows"])) if files.get("rows") else []


def read_contributions(files: Files) -> pd.DataFrame:
    """Return the rows that are sent, with their contributors."""
    return contribution_table.load(files["contributions"]).head(len(contribution_table.load(files["rows"])))


def order_rows(model: LocalModel, files: Files, definition: Mapping[str, Any], tokens: int, seed: int) -> list[Any]:
    """Return a campaign's rows in the seed's order. A built-in strategy writes enough of them to fill the budget."""
    if not definition or files.get("rows"):
        return row_format.shuffle(read_rows(files), seed)
    axis, people = read_axis(files["axis"]), check_professions(read_frame(files["people"]))
    if definition["source"] == "bug":
        return built_in.swap_bug(axis, tables.read_table(files["natural"]), seed)
    if definition["source"] == "firm":
        return built_in.swap_corpus(axis, tables.read_table(files["sentences"]), people["profession"].tolist(), seed)
    writer = Writer(axis, pd.read_csv(files["phrases"]), people)
    mix = {kind: weight for kind, weight in definition.items() if kind not in ("name", "source", "seeds") and weight}
    shares = built_in.calibrate(model, writer) if MIRROR in mix else pd.Series(dtype=float)
    return writer.write(mix, tokens // built_in.SHORTEST_ROW, seed, shares)["text"].tolist()


def load_model(files: Files, precision: str, threads: int) -> LocalModel:
    """Return the base model, on the run's device."""
    machine = tables.read_table(files["precision"])
    device = chosen_machine(machine)["device"]
    products.use(chosen_products(machine))
    return load(Path(files["model"]).parent, precision, threads=threads, device=device)


def repeats_another_training(files: Files) -> bool:
    """Whether a filter has kept all rows or none, so that the model is the unfiltered one or the control."""
    return "unfiltered" in files and len(read_rows(files)) in (0, len(contribution_table.load(files["unfiltered"])))
