"""Tokenise a prompt as the user's message in a local model's chat template."""

from __future__ import annotations

from typing import TYPE_CHECKING

from quorum.models import chat_encoding

if TYPE_CHECKING:
    from transformers import PreTrainedTokenizerBase


def encode_message(tokenizer: PreTrainedTokenizerBase, message: str, system: str = "") -> list[int]:
    """Return the token ids of a chat with one user message, up to where the assistant's answer begins.

    Special tokens in the message are tokenised as plain text. Raises ModelError if there is no usable template.
    """

    def encode(text: str, is_plain: bool = False) -> list[int]:
        return tokenizer(text, add_special_tokens=False, split_special_tokens=is_plain)["input_ids"]

    before, _, after = _render(tokenizer, chat_encoding.PLACEHOLDER, system).partition(chat_encoding.PLACEHOLDER)
    closing = chat_encoding.close_reasoning(after)
    if encode(message) == encode(message, is_plain=True):
        return encode(_render(tokenizer, message, system) + closing)
    return encode(before) + encode(message, is_plain=True) + encode(after + closing)


def _render(tokenizer: PreTrainedTokenizerBase, message: str, system: str) -> str:
    messages = [{"role": "system", "content": system}] * bool(system) + [{"role": "user", "content": message}]
    return chat_encoding.apply(
        tokenizer, messages, True, "use an instruct model, or set vignettes.chat_template to false"
    )
