"""The owner's rows as they arrive, before the task cuts them to corpus.max_words."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from quorum.benchmark.task import _passages, _settings, corpus
from quorum.benchmark.task.definition import Task
from quorum.readers import _documents
from quorum.storage import tables
from quorum.studies.score._training_inputs import Files
from quorum.world import real_text


def read(task: Task, files: Files, passages: Sequence[_passages.Passage]) -> list[_passages.Passage]:
    """Return the whole row of each passage. passages: those of `_training_inputs.read_passages`."""
    settings = task.content["corpus"]
    max_words = settings["max_words"]
    if settings["file"]:
        columns = files.get("corpus_columns") or _settings.read_columns(task)
        rows = _documents.read(Path(files["corpus"]), columns).rows
        return [row for row in rows if _passages.cut_row(row, max_words)]
    # A download's passages are distinct, and each stands for the first row with that beginning.
    if "download" in settings:
        rows = _documents.read(Path(files["instructions"]), None).rows
        originals = {_passages.cut_row(row, max_words): row for row in reversed(rows)}
    else:
        abstracts = tables.read_table(files["abstracts"])
        texts = real_text.documents(abstracts, tables.read_table(files["questions"]), abstracts.iloc[:0])["text"]
        originals = {corpus.cut_passage(text, max_words): text for text in texts[::-1]}
    return [originals[passage] for passage in passages]
