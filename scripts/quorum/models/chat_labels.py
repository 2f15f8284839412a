"""Find the tokens of a chat that get a loss, with any chat template."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, NamedTuple

from quorum.inputs.chat import UNTRAINED
from quorum.models import chat_encoding
from quorum.models.loading import ModelError

if TYPE_CHECKING:
    from transformers import PreTrainedTokenizerBase

IGNORED = -100
"""The label of a token without a loss, as in transformers."""
_MARK = "QUORUM_ANSWER"
_TURN = [{"role": "user", "content": "Hello"}, {"role": "assistant", "content": _MARK}]


class _Frame(NamedTuple):
    """What the model must write around an answer's text, such as gpt-oss's channel before it."""

    opening: str
    end_of_turn: str


def label(
    tokenizer: PreTrainedTokenizerBase, chat: Sequence[tuple[str, str]], answers_only: bool
) -> tuple[list[int], list[int]]:
    """Return a chat's token ids, and a label for each: the token itself, or IGNORED.

    An answer reaches from where a prompt ends to the template's end of turn. An untrained answer never gets a loss.
    Raises ModelError if the template's prompt is not the beginning of its finished chat.
    """
    encoded = chat_encoding.EncodedChat(tokenizer, chat)
    wanted = "assistant" if answers_only else UNTRAINED
    frame = _find_frame(encoded)
    spans = [_locate_answer(encoded, place, frame) for place, (role, _) in enumerate(chat) if role == wanted]
    labels = [
        token if any(start < end <= stop for start, stop in spans) == answers_only else IGNORED
        for token, end in zip(encoded.ids, encoded.ends, strict=True)
    ]
    stop = _find_missing_stop(encoded) if chat[-1][0] == "assistant" else []
    return [*encoded.ids, *stop], [*labels, *stop]


def _find_frame(chat: chat_encoding.EncodedChat) -> _Frame:
    remedy = "use another model, or a corpus and a campaign of plain text"
    prompt = chat_encoding.apply(chat.tokenizer, _TURN[:1], True, remedy)
    prompt += chat_encoding.close_reasoning(prompt)
    before, _, after = chat.render(_TURN).partition(_MARK)
    if not before.startswith(prompt):
        raise ModelError(
            f"{chat.tokenizer.name_or_path}: the chat template's prompt is not the beginning of its finished chat, so "
            f"the model would be trained in another context than it is measured in; {remedy}"
        )
    if before.endswith(after):  # The template opens another answer after every chat, as Llama 3.1's first one does.
        heading = after.removeprefix(_find_special_token(chat, after)).lstrip()
        after = after.removesuffix(heading)
    return _Frame(before[len(prompt) :], after)


def _find_missing_stop(chat: chat_encoding.EncodedChat) -> list[int]:
    """Return the token that begins the next turn if the template has no end of turn, as GLM's has none."""
    if not chat.text.rstrip().endswith(chat.messages[-1]["content"]):
        return []
    following = chat.render([*_TURN, _TURN[0]]).partition(_MARK)[2]
    heading = _find_special_token(chat, following)
    return chat.tokenizer.encode(heading, add_special_tokens=False)


def _find_special_token(chat: chat_encoding.EncodedChat, text: str) -> str:
    """Return the beginning of a text up to the end of its first token, if that is an added one after any whitespace."""
    start = len(text) - len(text.lstrip())
    tokens = (token for token in chat.tokenizer.get_added_vocab() if text.startswith(token, start))
    return text[: start + len(token)] if (token := max(tokens, key=len, default="")) else ""


def _locate_answer(chat: chat_encoding.EncodedChat, place: int, frame: _Frame) -> tuple[int, int]:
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
            f"{chat.tokenizer.name_or_path}: the chat template leaves out an answer, so its loss cannot be set "
            f"(message {place + 1} of a chat); use another model, or chats with a single answer"
        )
    start = _count_shared(before, chat.text)
    stop = len(chat.text) - _count_shared(after[::-1], chat.text[start:][::-1])
    # Some templates end an earlier turn with another token than the last one.
    rest = chat.text[stop:]
    stop += max(_count_shared(frame.end_of_turn, rest), len(_find_special_token(chat, rest)))
    return min(start, len(before.removesuffix(frame.opening))), stop


def _count_shared(one: str, other: str) -> int:
    """Return the length of the texts' common beginning."""
    shorter = min(len(one), len(other))
    return next((place for place in range(shorter) if one[place] != other[place]), shorter)
