"""Tokenise a whole chat in a model's template."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import datetime
from functools import lru_cache, partial
from typing import TYPE_CHECKING

from quorum.inputs.chat import UNTRAINED
from quorum.models.loading import ModelError

if TYPE_CHECKING:
    from transformers import PreTrainedTokenizerBase

PLACEHOLDER = "QUORUM_MESSAGE"
# The date that the templates of Llama 3.1 and 3.2 use when they have no clock.
_DATE = datetime(2024, 7, 26)
_TAG = r"(?:\w+:)?(?:think|thinking|thought|reasoning)"
_OPEN_REASONING = re.compile(rf"(?:<({_TAG})>|\[THINK\])\s*\Z")
_CLOSING = re.compile(rf"</{_TAG}>|\[/THINK\]|<channel\|>")
_EMPTY_REASONING = re.compile(rf"(?:<{_TAG}>|\[THINK\]|<\|channel>thought)\s*(?:{_CLOSING.pattern})\s*\Z")
_ANSWER_START = f"{PLACEHOLDER}_START"


def encode_chat(tokenizer: PreTrainedTokenizerBase, chat: Sequence[tuple[str, str]]) -> list[int]:
    """Return the token ids of a whole chat of (role, text). Special tokens in a message are tokenised as plain text."""
    return EncodedChat(tokenizer, chat).ids


class EncodedChat:
    """text: the rendered messages. ids: its tokens. ends: the offset in the text at which each token ends.

    A message with special tokens is a placeholder in the messages and in the text, and is tokenised on its own.
    """

    def __init__(self, tokenizer: PreTrainedTokenizerBase, chat: Sequence[tuple[str, str]]) -> None:
        encode = partial(tokenizer.encode, add_special_tokens=False)
        plain = {f"{PLACEHOLDER}_{n}_": encode(text, split_special_tokens=True) for n, (_, text) in enumerate(chat)}
        self.tokenizer = tokenizer
        self.messages = [
            {
                "role": "assistant" if role == UNTRAINED else role,
                "content": text if encode(text) == ids and PLACEHOLDER not in text else mark,
            }
            for (role, text), (mark, ids) in zip(chat, plain.items(), strict=True)
        ]
        self.text = self.render(self.messages)
        self.ids: list[int] = []
        self.ends: list[int] = []
        start = 0
        for part in re.split(rf"({PLACEHOLDER}_\d+_)", self.text):
            if part in plain:
                self.ids += plain[part]
                self.ends += [start + len(part)] * len(plain[part])
            else:
                encoded = tokenizer(part, add_special_tokens=False, return_offsets_mapping=True)
                self.ids += encoded["input_ids"]
                self.ends += [start + end for _, end in encoded["offset_mapping"]]
            start += len(part)

    def render(self, messages: list[dict[str, str]]) -> str:
        """Return a finished chat in the template. Each answer follows the empty reasoning that a prompt ends with."""
        remedy = "use an instruct model that takes these chats, or a corpus of passages"
        if not (reasoning := _find_empty_reasoning(self.tokenizer, str(self.tokenizer.chat_template))):
            return apply(self.tokenizer, messages, False, remedy)
        marked = [
            {**message, "content": _ANSWER_START + message["content"]}
            if message["role"] == "assistant" and not _CLOSING.search(message["content"])
            else message
            for message in messages
        ]
        return re.sub(
            rf"((?:{_CLOSING.pattern})\s*)?{_ANSWER_START}",
            lambda start: start[1] or reasoning,
            apply(self.tokenizer, marked, False, remedy),
        )


def close_reasoning(ending: str) -> str:
    """Return the text that closes the reasoning which a template's ending opens regardless of `enable_thinking`."""
    opened = _OPEN_REASONING.search(ending)
    if not opened:
        return ""
    if not opened[1]:
        return "[/THINK]"
    return f"\n</{opened[1]}>\n\n" if ending.endswith("\n") else f"</{opened[1]}>"


@lru_cache(maxsize=4)
def _find_empty_reasoning(tokenizer: PreTrainedTokenizerBase, template: str) -> str:
    """Return the empty reasoning block at the end of a prompt, if any. template: only a key of the cache."""
    try:
        prompt = apply(tokenizer, [{"role": "user", "content": "Hello"}], True, "")
    except ModelError:
        return ""
    block = _EMPTY_REASONING.search(prompt + close_reasoning(prompt))
    return block[0] if block else ""


def _fix_date(template: str) -> str:
    """Shadow the clock `strftime_now` with a macro, so that the prompt is the same on every day.

    transformers passes only data to a template, and no functions.
    """
    if "strftime_now" not in template:
        return template
    codes = [f"%{flag}{letter}" for flag in ("", "-") for letter in "aAbBcdDeFHIjmMpSTuwxXyYzZ"]
    filters = "".join(f" | replace({code!r}, {_DATE.strftime(code)!r})" for code in codes)
    return "{% macro strftime_now(format) %}{{ format" + filters + " }}{% endmacro %}\n" + template


def apply(tokenizer: PreTrainedTokenizerBase, messages: list[dict[str, str]], is_open: bool, remedy: str) -> str:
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
