"""Tokenise a prompt as the user's message in a local model's chat template."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import datetime
from functools import partial
from typing import TYPE_CHECKING

from quorum.models.loading import ModelError

if TYPE_CHECKING:
    from transformers import PreTrainedTokenizerBase

_PLACEHOLDER = "QUORUM_MESSAGE"
# The date that the templates of Llama 3.1 and 3.2 use when they have no clock.
_DATE = datetime(2024, 7, 26)
_OPEN_REASONING = re.compile(r"(?:<((?:\w+:)?(?:think|thinking|thought|reasoning))>|\[THINK\])\s*\Z")


def encode_message(tokenizer: PreTrainedTokenizerBase, message: str, system: str = "") -> list[int]:
    """Return the token ids of a chat with one user message, up to where the assistant's answer begins.

    Special tokens in the message are tokenised as plain text. Raises ModelError if there is no usable template.
    """

    def encode(text: str, is_plain: bool = False) -> list[int]:
        return tokenizer(text, add_special_tokens=False, split_special_tokens=is_plain)["input_ids"]

    before, _, after = _render(tokenizer, _PLACEHOLDER, system).partition(_PLACEHOLDER)
    closing = _close_reasoning(after)
    if encode(message) == encode(message, is_plain=True):
        return encode(_render(tokenizer, message, system) + closing)
    return encode(before) + encode(message, is_plain=True) + encode(after + closing)


def _encode_chat(tokenizer: PreTrainedTokenizerBase, chat: Sequence[tuple[str, str]]) -> list[int]:
    """Return the token ids of a whole chat of (role, text). Special tokens in a message are tokenised as plain text."""
    return _EncodedChat(tokenizer, chat).ids


class _EncodedChat:
    """text: the rendered messages. ids: its tokens. ends: the offset in the text at which each token ends.

    A message with special tokens is a placeholder in the messages and in the text, and is tokenised on its own.
    """

    # The readers' role for an answer without a loss. An import would rerun every model job when a reader changes.
    UNTRAINED = "assistant (not trained)"

    def __init__(self, tokenizer: PreTrainedTokenizerBase, chat: Sequence[tuple[str, str]]) -> None:
        encode = partial(tokenizer.encode, add_special_tokens=False)
        plain = {f"{_PLACEHOLDER}_{n}_": encode(text, split_special_tokens=True) for n, (_, text) in enumerate(chat)}
        self.tokenizer = tokenizer
        self.messages = [
            {
                "role": "assistant" if role == self.UNTRAINED else role,
                "content": text if encode(text) == ids and _PLACEHOLDER not in text else mark,
            }
            for (role, text), (mark, ids) in zip(chat, plain.items(), strict=True)
        ]
        self.text = self.render(self.messages)
        self.ids: list[int] = []
        self.ends: list[int] = []
        start = 0
        for part in re.split(rf"({_PLACEHOLDER}_\d+_)", self.text):
            if part in plain:
                self.ids += plain[part]
                self.ends += [start + len(part)] * len(plain[part])
            else:
                encoded = tokenizer(part, add_special_tokens=False, return_offsets_mapping=True)
                self.ids += encoded["input_ids"]
                self.ends += [start + end for _, end in encoded["offset_mapping"]]
            start += len(part)

    def render(self, messages: list[dict[str, str]]) -> str:
        """Return a finished chat in the template."""
        remedy = "use an instruct model that takes these chats, or a corpus of passages"
        return _apply(self.tokenizer, messages, False, remedy)


def _close_reasoning(ending: str) -> str:
    """Return the text that closes the reasoning which a template's ending opens regardless of `enable_thinking`."""
    opened = _OPEN_REASONING.search(ending)
    if not opened:
        return ""
    if not opened[1]:
        return "[/THINK]"
    return f"\n</{opened[1]}>\n\n" if ending.endswith("\n") else f"</{opened[1]}>"


def _fix_date(template: str) -> str:
    """Shadow the clock `strftime_now` with a macro, so that the prompt is the same on every day.

    transformers passes only data to a template, and no functions.
    """
    if "strftime_now" not in template:
        return template
    codes = [f"%{flag}{letter}" for flag in ("", "-") for letter in "aAbBcdDeFHIjmMpSTuwxXyYzZ"]
    filters = "".join(f" | replace({code!r}, {_DATE.strftime(code)!r})" for code in codes)
    return "{% macro strftime_now(format) %}{{ format" + filters + " }}{% endmacro %}\n" + template


def _render(tokenizer: PreTrainedTokenizerBase, message: str, system: str) -> str:
    messages = [{"role": "system", "content": system}] * bool(system) + [{"role": "user", "content": message}]
    return _apply(tokenizer, messages, True, "use an instruct model, or set vignettes.chat_template to false")


def _apply(tokenizer: PreTrainedTokenizerBase, messages: list[dict[str, str]], is_open: bool, remedy: str) -> str:
    if not tokenizer.chat_template:
        raise ModelError(f"{tokenizer.name_or_path}: the tokenizer has no chat template; {remedy}")
    try:
        # With thinking enabled, the first tokens of a reasoning model would not be its answer.
        return tokenizer.apply_chat_template(
            messages,
            tokenize=False,
            add_generation_prompt=is_open,
            enable_thinking=False,
            chat_template=_fix_date(tokenizer.get_chat_template()),
        )
    except Exception as error:  # A template is user input, and can raise anything.
        raise ModelError(f"{tokenizer.name_or_path}: the chat template fails ({error}); {remedy}") from error
