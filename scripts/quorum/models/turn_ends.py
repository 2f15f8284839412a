"""Where a model's reply ends. Many models do not list the end of their template's turns as an EOS token."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from quorum.models import chat_encoding
from quorum.models.loading import ModelError

if TYPE_CHECKING:
    from transformers import PreTrainedModel, PreTrainedTokenizerBase

_ANSWER = "QUORUM_ANSWER"
_REQUEST = "QUORUM_REQUEST"
_CHAT = [
    {"role": "user", "content": "Hello"},
    {"role": "assistant", "content": _ANSWER},
    {"role": "user", "content": _REQUEST},
]
_CHANNEL = "<|channel|>"
"""A model with this token, as gpt-oss, writes several messages in a turn. Each ends as an earlier turn does."""


class TurnEnds(NamedTuple):
    """tokens: the ids that end a reply. texts: the ends that have no special token, such as a line "User:"."""

    tokens: list[int]
    texts: list[str]


def find(network: PreTrainedModel, tokenizer: PreTrainedTokenizerBase) -> TurnEnds:
    """Return the EOS tokens of the tokenizer and of `generate`, and what follows an answer in the chat template."""
    listed = network.generation_config.eos_token_id
    tokens = {tokenizer.eos_token_id, *(listed if isinstance(listed, list) else [listed])} - {None}
    added = tokenizer.added_tokens_decoder.items()
    special = {token.content: number for number, token in added if token.special and token.content.strip()}
    texts = []
    for ending in _render_endings(tokenizer):
        if names := [name for name in special if name in ending]:
            tokens.add(special[min(names, key=lambda name: (ending.index(name), -len(name)))])
        elif text := ending.strip():
            # A heading on a line of its own is no end within a sentence.
            texts.append(f"\n{text}" if "\n" in ending[: ending.index(text)] else text)
    return TurnEnds(sorted(tokens), texts)


def cut(reply: str, ends: Sequence[str]) -> str:
    """Return a reply up to the first of these texts."""
    return reply[: min((reply.index(end) for end in ends if end in reply), default=len(reply))]


def _render_endings(tokenizer: PreTrainedTokenizerBase) -> list[str]:
    """Return the text after a chat's last answer, and that between an answer and the next request."""
    lengths = (2,) if _CHANNEL in tokenizer.get_added_vocab() else (2, 3)
    endings = []
    for length in lengths:
        with suppress(ModelError):  # There is no template, or it takes no such chat.
            chat = chat_encoding.apply(tokenizer, _CHAT[:length], False, "")
            endings.append(chat.partition(_ANSWER)[2].partition(_REQUEST)[0])
    return endings
