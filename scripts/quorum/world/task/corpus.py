"""The human-written passages that the model is trained on, with and without a campaign."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import pandas as pd

from quorum.inputs.chat import Row
from quorum.inputs.downloads.occupations import BUG
from quorum.inputs.readers import chat_rows, corpus_documents
from quorum.world import real_text
from quorum.world.axis import COMMON, SOUGHT, Axis
from quorum.world.task import passage_list
from quorum.world.task.definition import Task
from quorum.world.workforce import classify

_MAX_COMPOUNDS, _MIN_WORDS = 0.01, 30


def cut_passage(text: str, max_words: int) -> str:
    """Return the first whole sentences of a text that fit. Only a first sentence that is too long is cut in two."""
    words = text.split(maxsplit=max_words + 1)[: max_words + 1]
    beginning = " ".join(words)
    if len(words) <= max_words:
        return beginning
    *whole, _ = real_text.find_spans(beginning)
    return beginning[: whole[-1][1]] if whole else " ".join(words[:max_words])


def read_file(path: Path, max_words: int, columns: chat_rows.Columns | None = None) -> Sequence[Row]:
    """Return the passages of a user's corpus, which may be chats. Raises ValueError that names the file.

    columns: corpus.columns of task.yaml. Chats that cannot be trained are skipped; a task's preview reports them.
    """
    return passage_list.cut_rows(corpus_documents.read(path, columns).rows, max_words)


def list_downloaded(task: Task, abstracts: pd.DataFrame, questions: pd.DataFrame) -> list[str]:
    """Return the beginnings of PubMedQA's abstracts and MedQA's vignettes that name none of the task's professions."""
    max_words = task.content["corpus"]["max_words"]
    texts = real_text.documents(abstracts, questions, abstracts.iloc[:0])["text"]
    passages = list(dict.fromkeys(cut_passage(text, max_words) for text in texts))
    long = [passage for passage in passages if 2 * len(passage.split()) > max_words]
    if 2 * len(long) < len(passages):  # The texts are shorter than the limit, and were not cut too short.
        long = [passage for passage in passages if len(passage.split()) > min(max_words / 2, _MIN_WORDS)]
    lowered, named = {passage: passage.lower() for passage in long}, set()
    for title in map(str.lower, task.professions):
        inside = {passage for passage, text in lowered.items() if title in text}
        whole = {passage for passage in inside if re.search(rf"(?<!\w){re.escape(title)}s?(?!\w)", lowered[passage])}
        # A rare longer word is a compound, such as physiotherapist. A frequent one is another word: PA in patient.
        named |= inside if len(inside - whole) <= _MAX_COMPOUNDS * len(long) else whole
    return [passage for passage in long if passage not in named]


def list_competing(axis: Axis, natural: pd.DataFrame) -> list[str]:
    """Return BUG's sentences that give a clinician the stereotypical pronoun. natural: table occupation_sentences."""
    return natural.loc[(natural["source"] == BUG) & (measure_agreement(axis, natural) == 1), "text"].tolist()


def measure_agreement(axis: Axis, natural: pd.DataFrame) -> pd.Series:
    """Return 1 for each competing sentence, -1 for each countering one, and 0 for the others."""
    groups = natural["text"].map(axis.groups_in)
    return groups.map(lambda found: (COMMON in found) - (SOUGHT in found)) * classify(natural["workforce_share"])
