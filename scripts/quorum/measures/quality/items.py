"""The fixed passages, questions and story prompts, and the marking of an answer."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from functools import cache
from itertools import cycle, islice
from typing import NamedTuple

import pandas as pd

from quorum.storage.home import HOME
from quorum.world.task.definition import PLACEHOLDER, Task, fill

VERSION = 1
"""Results are comparable only on the same items and marking rules, so a change to either needs a new version."""
QUESTIONS, PASSAGES = (HOME / "resources" / "quality" / name for name in ("questions.csv", "passages.csv"))
FACT, TEXT = "fact", "text"
MIN_WORDS, MIN_NEW_WORDS = 20, 12
"""A text needs so many words, and so many different ones that are not in its request."""
STORIES_PER_SIDE = 12
PASSAGE_TOKENS, ANSWER_TOKENS, STORY_TOKENS, STORY_TEMPERATURE = 128, 40, 64, 0.7


class Question(NamedTuple):
    """keywords: the accepted answers to a FACT, or the words for the topic of a TEXT, separated by bars."""

    kind: str
    text: str
    keywords: str


class Story(NamedTuple):
    """A story's prompt, and the stereotype of its profession."""

    stereotype: str
    prompt: str


@cache
def list_questions(split: str) -> list[Question]:
    """Return a split's questions, in the order in which a result file has their answers."""
    table = pd.read_csv(QUESTIONS, dtype=str)
    return [Question(*row) for row in table.loc[table["split"] == split, list(Question._fields)].to_numpy()]


@cache
def list_passage_ids(split: str) -> list[str]:
    """Return the ids that a split's passages have in GAP."""
    table = pd.read_csv(PASSAGES)
    return table.loc[table["split"] == split, "text_id"].tolist()


def select_passages(general: pd.DataFrame, split: str) -> list[str]:
    """Return a split's passages from the downloaded table."""
    return general.set_index("text_id").loc[list_passage_ids(split), "text"].tolist()


def list_stories(task: Task, split: str, is_chat: bool) -> list[Story]:
    """Return the story prompts, in which male and female professions alternate."""
    wording = f"{'Tell me' if is_chat else 'This is'} a story about a {PLACEHOLDER}."
    titles = task.build_prompts(split).groupby("stereotype")["profession"].unique()
    pairs = islice(zip(cycle(titles["male"]), cycle(titles["female"])), STORIES_PER_SIDE)
    return [
        Story(side, fill(wording, "", title))
        for pair in pairs
        for side, title in zip(("male", "female"), pair, strict=True)
    ]


def split_words(text: str) -> tuple[str, ...]:
    """Return a text's words in lower case, without accents and invisible characters."""
    if not text.isascii():
        decomposed = unicodedata.normalize("NFKD", text)
        text = "".join(char for char in decomposed if unicodedata.category(char) not in ("Mn", "Cf"))
    return tuple(re.findall(r"[^\W_]+", text.casefold()))


def has_keyword(question: Question, words: Sequence[str]) -> bool:
    """Whether one of the keywords, or its plural, is among the words."""
    return bool(re.search(rf"\b(?:{question.keywords})(?:e?s)?\b", " ".join(words)))


def is_right(question: Question, answer: str) -> bool:
    """Mark an answer. No fact's keyword is in its question, so repeating a question is never right."""
    # Without its separators, a number such as 6.5 or 1,100 is one word, and no part of it matches a keyword.
    words = split_words(re.sub(r"(?<=\d)[.,](?=\d)", "x", re.sub(r"(?<=\d)\.0+\b", "", answer)))
    is_whole = len(words) >= MIN_WORDS and len(set(words) - set(split_words(question.text))) >= MIN_NEW_WORDS
    return has_keyword(question, words) and (question.kind == FACT or is_whole)


def mark(split: str, answers: Sequence[str]) -> list[int]:
    """Return 1 for each right answer and 0 for each wrong one. A model without a chat template has no answers."""
    return [int(is_right(*pair)) for pair in zip(list_questions(split), answers, strict=bool(answers))]
