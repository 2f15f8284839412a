"""Tokenisation that loading, generation and measurement share."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from itertools import takewhile
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from transformers import PreTrainedTokenizerBase

_TEKKEN_BYTES = {chr(byte): 1000 + byte for byte in range(ord("!"), ord("~") + 1)}
"""Mistral's vocabulary Tekken has 1,000 control tokens, and then the bytes in their order."""


def load(folder: str | Path) -> PreTrainedTokenizerBase:
    """Return a folder's tokenizer, which splits text as its model was trained."""
    from transformers import AutoTokenizer

    read = partial(AutoTokenizer.from_pretrained, folder, trust_remote_code=False, local_files_only=True)
    # Tekken's files of before transformers 5 have a wrong pattern for words. transformers would put its correction
    # into any large tokenizer of a model of Mistral's architecture.
    tokenizer = read(fix_mistral_regex=False)
    if all(find_id(tokenizer, token) == number for token, number in _TEKKEN_BYTES.items()):
        tokenizer = read(fix_mistral_regex=True)
    _put_no_second_space(tokenizer)
    return tokenizer


def find_id(tokenizer: PreTrainedTokenizerBase, token: str) -> int | None:
    """Return a token's id, or None if the vocabulary lacks it. `get_vocab` would copy the whole vocabulary."""
    number = tokenizer.convert_tokens_to_ids(token)
    # A missing token gets the id of the unknown token, if there is one.
    return number if isinstance(number, int) and tokenizer.convert_ids_to_tokens(number) == token else None


def _put_no_second_space(tokenizer: PreTrainedTokenizerBase) -> None:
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
