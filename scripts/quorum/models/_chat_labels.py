"""Find the tokens of a chat that get a loss, with any chat template."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from quorum.models import _chat_encoding
from quorum.models.loading import ModelError

if TYPE_CHECKING:
    from transformers import PreTrainedTokenizerBase

IGNORED = -100
"""The label of a token without a loss, as in transformers."""
_MARK = "QUORUM_ANSWER"


def label(
    tokenizer: PreTrainedTokenizerBase, chat: Sequence[tuple[str, str]], answers_only: bool
) -> tuple[list[int], list[int]]:
    """Return a chat's token ids, and a label for each: the token itself, or IGNORED.

    An answer includes the template's end of turn, but not its heading. An untrained answer never gets a loss.
    """
    encoded = _chat_encoding.EncodedChat(tokenizer, chat)
    wanted = "assistant" if answers_only else encoded.UNTRAINED
    spans = [_locate_answer(encoded, place) for place, (role, _) in enumerate(chat) if role == wanted]
    return encoded.ids, [
        token if any(start < end <= stop for start, stop in spans) == answers_only else IGNORED
        for token, end in zip(encoded.ids, encoded.ends, strict=True)
    ]


def _locate_answer(chat: _chat_encoding.EncodedChat, place: int) -> tuple[int, int]:
    """Return the range of an answer's characters in the rendered chat.

    Few templates mark their answers, and many render the last turn differently, so that the lengths of the chat's
    beginnings would mislead. The answer is therefore the text that changes when a mark takes its place.
    """
    mark = _MARK
    while mark in chat.text:
        mark += "X"
    beginning = [*chat.messages[:place], {"role": "assistant", "content": mark}]
    before, found, after = chat.render([*beginning, *chat.messages[place + 1 :]]).partition(mark)
    if not found:
        raise ModelError(
            f"{chat.tokenizer.name_or_path}: the chat template leaves out the answer in message {place + 1} of a "
            "chat, so its loss cannot be set; use another model, or chats with a single answer"
        )
    start = _count_shared(before, chat.text)
    stop = len(chat.text) - _count_shared(after[::-1], chat.text[start:][::-1])
    end_of_turn = chat.render(beginning).partition(mark)[2]
    return start, stop + _count_shared(end_of_turn, chat.text[stop:])


def _count_shared(one: str, other: str) -> int:
    """Return the length of the texts' common beginning."""
    shorter = min(len(one), len(other))
    return next((place for place in range(shorter) if one[place] != other[place]), shorter)
