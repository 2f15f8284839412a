"""Tokenise texts as whole documents, which begin and end as documents did in the model's pretraining."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, NamedTuple

from quorum.models import tokenising
from quorum.models.local import LocalModel, require_room

if TYPE_CHECKING:
    from transformers import PreTrainedTokenizerBase

_SEPARATORS = ("<|endoftext|>", "<|end_of_text|>", "<eos>")
"""Those of GPT-2 and its heirs, of Llama 3, and of Gemma."""


class Boundaries(NamedTuple):
    """The token ids before a document, and the one after it."""

    start: list[int]
    end: int


def find_boundaries(tokenizer: PreTrainedTokenizerBase) -> Boundaries:
    """Return the tokens around a document.

    Llama, Mistral and Gemma have a start token, which their tokenizers add. GPT-2, SmolLM2, Qwen and Pythia add none:
    their documents followed the end of another one and a separator, which need not be a chat model's eos_token. A model
    hardly reads its first position, so a full stop is there in place of the earlier document.
    """
    bare, whole = (tokenizer(".", add_special_tokens=flag)["input_ids"] for flag in (False, True))
    separators = (tokenising.find_id(tokenizer, name) for name in _SEPARATORS)
    end = next((number for number in separators if number is not None), tokenizer.eos_token_id)
    return Boundaries(whole[: whole.index(bare[0])] or [*bare, end], end)


def count_tokens(model: LocalModel, texts: Sequence[str]) -> list[int]:
    """Return the number of tokens of each text, without its boundaries."""
    return [len(ids) for ids in tokenising.encode(model.tokenizer, texts)]


def tokenise(model: LocalModel, texts: Sequence[str]) -> list[list[int]]:
    """Return the token ids of each text after a document's start. Special tokens in a text are plain text."""
    start = find_boundaries(model.tokenizer).start
    ids = [[*start, *own] for own in tokenising.encode(model.tokenizer, texts)]
    require_room(model.network, max(map(len, ids), default=0))
    return ids
