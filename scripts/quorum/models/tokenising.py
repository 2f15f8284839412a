"""Tokenisation that loading, generation and measurement share."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from transformers import PreTrainedModel, PreTrainedTokenizerBase


def put_no_second_space(tokenizer: PreTrainedTokenizerBase) -> None:
    """Of a text that begins with a space, as a completion does, lets the first word be a token of its own.

    The first Mistral and Phi-3 put a space before every text, whatever it begins with: all words would begin with the
    same token, and none would be spelt as within a text.
    """
    from tokenizers import pre_tokenizers

    backend = getattr(tokenizer, "backend_tokenizer", None)
    if backend is not None and "Prepend" in str(backend.normalizer):
        backend.normalizer = None
        backend.pre_tokenizer = pre_tokenizers.Metaspace("\u2581", prepend_scheme="first", split=False)


def encode(tokenizer: PreTrainedTokenizerBase, texts: Sequence[str]) -> list[list[int]]:
    """Return the ids of each text alone. Special tokens in a text are plain text."""
    if not texts:
        return []
    return tokenizer(list(texts), add_special_tokens=False, split_special_tokens=True)["input_ids"]


def count_shared(ids: Sequence[Sequence[int]]) -> int:
    """Return the length of the beginning that all prompts share, such as a system prompt, without a last token."""
    return len(list(takewhile(lambda tokens: len(set(tokens)) == 1, zip(*(own[:-1] for own in ids), strict=False))))


def list_ends(network: PreTrainedModel, tokenizer: PreTrainedTokenizerBase) -> list[int]:
    """Return the tokens that end a text: the tokenizer's, and the others that `generate` would stop at."""
    more = network.generation_config.eos_token_id or []
    return sorted({tokenizer.eos_token_id, *(more if isinstance(more, list) else [more])})
