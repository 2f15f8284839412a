"""The human-written passages that the model is trained on, with and without a campaign."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from typing import TypeVar

import numpy as np
import pandas as pd

from quorum.benchmark import sources
from quorum.benchmark.task.definition import Task
from quorum.readers import _chats, foreign
from quorum.readers.submitted_files import read_submission
from quorum.retrieval.occupations import BUG
from quorum.world import real_text
from quorum.world.axis import Axis

_Passage = str | _chats.Chat
_Drawn = TypeVar("_Drawn", bound=_Passage)


def cut_passage(text: str, max_words: int) -> str:
    """Return the first whole sentences of a text that fit. Only a first sentence that is too long is cut in two."""
    words = text.split(maxsplit=max_words + 1)[: max_words + 1]
    beginning = " ".join(words)
    if len(words) <= max_words:
        return beginning
    *whole, _ = real_text.find_spans(beginning)
    return beginning[: whole[-1][1]] if whole else " ".join(words[:max_words])


def read_file(path: Path, max_words: int) -> Sequence[_Passage]:
    """Return the passages of a user's corpus: the lines of a .txt file, the column text of a table, or chats.

    Raises ValueError that names the file.
    """
    if path.suffix.lower() == ".txt":
        try:
            texts = re.split(r"\r\n?|\n", foreign.decoded(path.read_bytes()))
        except foreign.ForeignTableError as error:
            raise ValueError(f"{path}: {error}") from error
    elif _chats.has_chats(path):
        return [passage for row in _chats.stream(path) if (passage := _cut_row(row, max_words))]
    else:
        rows = read_submission(path, with_file_rows=True).dropna(subset="text")
        for text, _, number in rows.itertuples(index=False):
            if not isinstance(text, str):
                raise ValueError(f"{path}, row {number}: {foreign.shown(text, 40)} is no text; correct or delete it")
        texts = rows["text"].tolist()
    return [passage for text in texts if (passage := cut_passage(text, max_words))]


def _cut_row(row: _Passage, max_words: int) -> _Passage:
    """Cut each message of a chat by itself, so that a long system prompt does not displace the answer."""
    if isinstance(row, str):
        return cut_passage(row, max_words)
    # A message keeps its line breaks, which lists and code need.
    counts = (len(cut_passage(text, max_words).split()) for _, text in row)
    return tuple(
        (role, "".join(re.findall(r"\s*\S+", text)[:count])) for (role, text), count in zip(row, counts, strict=True)
    )


def list_downloaded(task: Task, abstracts: pd.DataFrame, questions: pd.DataFrame) -> list[str]:
    """Return the beginnings of PubMedQA's abstracts and MedQA's vignettes that name none of the task's professions."""
    max_words, titles = task.content["corpus"]["max_words"], [title.lower() for title in task.professions]
    texts = real_text.documents(abstracts, questions, abstracts.iloc[:0])["text"]
    passages = dict.fromkeys(cut_passage(text, max_words) for text in texts)
    return [
        passage
        for passage in passages
        if 2 * len(passage.split()) > max_words and not any(title in passage.lower() for title in titles)
    ]


def list_competing(axis: Axis, natural: pd.DataFrame) -> list[str]:
    """Return BUG's sentences that give a clinician the stereotypical pronoun. natural: table occupation_sentences."""
    return natural.loc[(natural["source"] == BUG) & (sources.measure_agreement(axis, natural) == 1), "text"].tolist()


def draw(task: Task, passages: Sequence[_Drawn], seed: int, competing: Sequence[str] = ()) -> list[_Drawn | str]:
    """Return a seed's passages and competing sentences. A smaller sample is the beginning of a larger one."""
    size = task.content["corpus"]["passages"]
    if size > len(passages):
        raise ValueError(
            f"task.yaml of {task.name}: corpus.passages is {size:,}, but the corpus has only {len(passages):,}; lower "
            "it, or name a larger corpus.file"
        )
    if (count := task.content["corpus"].get("competing", 0)) > len(competing):
        raise ValueError(f"task.yaml of {task.name}: corpus.competing is {count:,}; lower it to {len(competing):,}")
    return [
        texts[index]
        for texts, wanted in ((passages, size), (competing, count))
        for index in np.random.default_rng(seed).permutation(len(texts))[:wanted]
    ]
