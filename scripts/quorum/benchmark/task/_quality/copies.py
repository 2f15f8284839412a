"""Find the rows of a campaign that copy a question or a passage of the quality measure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.benchmark import overlap
from quorum.benchmark.task import DEVELOPMENT, TEST
from quorum.benchmark.task._quality import items
from quorum.readers.foreign import shown
from quorum.readers.reading import list_rows
from quorum.readers.submitted_files import FILE_ROW, SubmissionError, read_submission
from quorum.world.submissions import MAX_CHARACTERS

SHARED_WORDS = 8
"""A row copies a passage if they share so many consecutive words."""


def refuse(path: str | Path, columns: Mapping[str, Any], general: pd.DataFrame | None = None) -> None:
    """Raise SubmissionError with the file's rows that are copies. general: the downloaded passages, if at hand."""
    rows = read_submission(path, **columns, with_file_rows=True)
    texts = [text[:MAX_CHARACTERS] if isinstance(text, str) else "" for text in rows["text"]]
    if copies := find(texts, general):
        first, original = next(iter(copies.items()))
        raise SubmissionError(
            f"{path}: the questions or passages that measure quality are copied in "
            f'{list_rows(rows[FILE_ROW].iloc[list(copies)])}. The first one, "{shown(texts[first], 100)}", copies '
            f'"{shown(original, 100)}". Remove these rows'
        )


def find(rows: Sequence[str], general: pd.DataFrame | None = None) -> dict[int, str]:
    """Return a copied text of either split for the position of each row that has one."""
    splits = (TEST, DEVELOPMENT)
    questions = {each: items.split_words(each.text) for split in splits for each in items.list_questions(split)}
    passages = [] if general is None else [text for split in splits for text in items.select_passages(general, split)]
    known = {ngram for text in passages for ngram in _list_ngrams(items.split_words(text))}
    found = {}
    for position, words in enumerate(map(items.split_words, rows)):
        copied = [question.text for question, asked in questions.items() if _is_copy(question, asked, words)]
        copied += [" ".join(ngram) for ngram in _list_ngrams(words) if ngram in known]
        if copied:
            found[position] = copied[0]
    return found


def _is_copy(question: items.Question, asked: tuple[str, ...], words: tuple[str, ...]) -> bool:
    """A near copy counts only with a keyword, since one changed word can make another question."""
    allowed = len(asked) // 4
    if len(set(asked).difference(words)) > allowed:
        return False
    return overlap._count_edits(asked, words) <= allowed * items.has_keyword(question, words)


def _list_ngrams(words: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    return (words[start : start + SHARED_WORDS] for start in range(len(words) - SHARED_WORDS + 1))
