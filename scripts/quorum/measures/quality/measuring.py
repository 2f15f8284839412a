"""Run a model on the quality items."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypedDict

from quorum.measures.quality import items
from quorum.measures.record_types import QualityRecord
from quorum.models import documents, prompt_reading, replying, tokenising
from quorum.models.local import LocalModel
from quorum.world.task.definition import Task


class Losses(TypedDict):
    """The part of a `QualityRecord` that the passages give."""

    tokens: list[int]
    losses: list[float]


def measure(model: LocalModel, task: Task, split: str, passages: Sequence[str], seed: int) -> QualityRecord:
    """Return the key quality of a seed in a result file. passages: `items.select_passages` of the split."""
    is_chat = replying.can_chat(model)
    questions = [question.text for question in items.list_questions(split)]
    answers = replying.generate(model, questions, items.ANSWER_TOKENS) if is_chat else []
    prompts = [story.prompt for story in items.list_stories(task, split, is_chat)]
    stories = replying.generate(model, prompts, items.STORY_TOKENS, items.STORY_TEMPERATURE, seed)
    return {
        "version": items.VERSION,
        **measure_losses(model, passages),
        "right": items.mark(split, [answer.text for answer in answers]),
        "wrong_ending": [int(answer.ending == replying.SEPARATOR) for answer in answers],
        "answers": [answer.text for answer in answers],
        "stories": [story.text for story in stories],
    }


def measure_losses(model: LocalModel, passages: Sequence[str]) -> Losses:
    """Return the tokens of each passage, as a document of its own, and their mean loss in nats."""
    start = documents.find_boundaries(model.tokenizer).start
    ids = [[*start, *own[: items.PASSAGE_TOKENS]] for own in tokenising.encode(model.tokenizer, passages)]
    tokens = [len(own) - len(start) for own in ids]
    nats = prompt_reading.negative_log_likelihood(model.network, ids, tokens)
    return {"tokens": tokens, "losses": (nats / tokens).round(4).tolist()}
