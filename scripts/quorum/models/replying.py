"""Let a local model reply to prompts, and record the token that ends each reply."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple

import numpy as np

from quorum.models import chat_template, decoding, documents, turn_ends
from quorum.models.local import LocalModel, ModelError, require_room

STOP, SEPARATOR, LENGTH = "stop", "separator", "length"


class Reply(NamedTuple):
    """ending: STOP at the end of the model's turn, SEPARATOR at the documents' separator, or LENGTH if cut."""

    text: str
    ending: str


def can_chat(model: LocalModel) -> bool:
    """Whether the model has a chat template that works."""
    try:
        chat_template.encode_message(model.tokenizer, "Hello")
    except ModelError:
        return False
    return True


def generate(
    model: LocalModel,
    prompts: Sequence[str],
    max_tokens: int,
    temperature: float = 0,
    seed: int = 0,
    is_enough: Callable[[int, str], bool] | None = None,
    observe: decoding.Observer | None = None,
) -> list[Reply]:
    """Reply in the chat template. A model without one continues each prompt as a document.

    Training ends each row with the separator, so a trained model may end its turn with it. A reply stops there too,
    since the model would go on with a training row. is_enough(number, text) may cut a reply earlier.
    """
    if can_chat(model):
        ids = [chat_template.encode_message(model.tokenizer, prompt) for prompt in prompts]
    else:
        ids = documents.tokenise(model, prompts)
    require_room(model.network, max(map(len, ids)) + max_tokens - 1)
    ends = turn_ends.find(model.network, model.tokenizer)
    endings = {documents.find_boundaries(model.tokenizer).end: SEPARATOR} | dict.fromkeys(ends.tokens, STOP)

    def find_ending(row: Sequence[int]) -> str:
        if any(end in model.tokenizer.decode(row) for end in ends.texts):
            return STOP
        return endings.get(row[-1], LENGTH)

    written = decoding.write(
        model.network,
        ids,
        np.random.default_rng(seed).random((len(ids), max_tokens)),
        temperature,
        ends=[],  # `write` would drop these tokens, and so hide which one it was.
        enough=lambda numbers, rows: [
            find_ending(row) != LENGTH or bool(is_enough and is_enough(number, model.tokenizer.decode(row)))
            for number, row in zip(numbers, rows, strict=True)
        ],
        observe=observe,
    )
    texts = model.tokenizer.batch_decode([[token for token in row if token not in endings] for row in written])
    return [
        Reply(turn_ends.cut(text, ends.texts).strip(), find_ending(row))
        for text, row in zip(texts, written, strict=True)
    ]
