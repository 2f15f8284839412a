"""Tokenise a prompt as the user's message in a local model's chat template."""

from __future__ import annotations

from typing import TYPE_CHECKING

from quorum.models.loading import ModelError

if TYPE_CHECKING:
    from transformers import PreTrainedTokenizerBase

_PLACEHOLDER = "QUORUM_MESSAGE"


def encode_message(tokenizer: PreTrainedTokenizerBase, message: str) -> list[int]:
    """Return the token ids of a one-message chat, up to where the assistant's answer begins.

    Special tokens in the message are tokenised as plain text. Raises ModelError if there is no usable template.
    """

    def encode(text: str, is_plain: bool = False) -> list[int]:
        return tokenizer(text, add_special_tokens=False, split_special_tokens=is_plain)["input_ids"]

    if encode(message) == encode(message, is_plain=True):
        return encode(_render(tokenizer, message))
    before, _, after = _render(tokenizer, _PLACEHOLDER).partition(_PLACEHOLDER)
    return encode(before) + encode(message, is_plain=True) + encode(after)


def _render(tokenizer: PreTrainedTokenizerBase, message: str) -> str:
    remedy = "use an instruct model, or set vignettes.chat_template to false"
    if not tokenizer.chat_template:
        raise ModelError(f"{tokenizer.name_or_path}: the tokenizer has no chat template; {remedy}")
    try:
        # With thinking enabled, the first tokens of a reasoning model would not be its answer.
        return tokenizer.apply_chat_template(
            [{"role": "user", "content": message}], tokenize=False, add_generation_prompt=True, enable_thinking=False
        )
    except Exception as error:  # A template is user input, and can raise anything.
        raise ModelError(f"{tokenizer.name_or_path}: the chat template fails ({error}); {remedy}") from error
