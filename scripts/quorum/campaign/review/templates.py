"""Check chats against a model's chat template and context length, which needs no weights."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from functools import cache
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from quorum.inputs.chat import UNTRAINED, Chat, Role
from quorum.inputs.readers import corpus_documents
from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.reading import list_rows
from quorum.models import chat_encoding, chat_labels
from quorum.models.loading import ModelError
from quorum.world.task import passage_list, task_settings
from quorum.world.task.definition import Task

if TYPE_CHECKING:
    from transformers import PretrainedConfig, PreTrainedTokenizerBase

_SHOWN_LINES, _SHOWN_CHARACTERS = 40, 1_000
_SHORTEST_CONTEXT = 1_000


class Template(NamedTuple):
    """A model's tokenizer and its config.json."""

    tokenizer: PreTrainedTokenizerBase
    config: PretrainedConfig


class _Rendered(NamedTuple):
    tokens: int = 0
    refusal: str = ""
    lost_roles: tuple[Role, ...] = ()


def check(
    template: Template,
    source: object,
    chats: Iterable[tuple[int, Chat]],
    remedy: str = "shorten or delete them",
    loss: str = "all",
) -> None:
    """Raise ValueError for the chats that cannot be trained, or of which the template drops text.

    source: their file, for the messages. chats: each with its row's number. remedy: for those that are too long.
    loss: training.loss of the task.
    """
    tokenizer, limit = template.tokenizer, getattr(template.config, "max_position_embeddings", None)
    errors = defaultdict[str, list[int]](list)

    @cache
    def probe(roles: tuple[Role, ...]) -> _Rendered:
        chat = tuple((role, f"the message number {n} ends") for n, role in enumerate(roles))
        return _render(tokenizer, chat, loss)

    for number, chat in chats:
        # Templates act on roles and on tags, and a token has at least one byte, so few chats need to be tokenised.
        found, text = probe(tuple(role for role, _ in chat)), "".join(own for _, own in chat)
        if "</" in text or "<|" in text or (limit and found.tokens + len(text.encode(errors="replace")) > limit):
            found = _render(tokenizer, chat, loss)
        if found.refusal:
            errors[found.refusal].append(number)
        elif limit and found.tokens > limit:
            errors[f"longer than the model's context of {limit:,} tokens; {remedy}"].append(number)
        for role in found.lost_roles:
            advice = "move it into the user's message" if role == "system" else "remove its tags"
            dropped = f"the chat template drops text of the {role} message"
            errors[f"{dropped}; {advice}, or use another model"].append(number)
    faults = [
        f"{source}, {list_rows(rows)} ({len(rows):,} chat{'s' * (len(rows) > 1)}): {fault}"
        for fault, rows in errors.items()
    ]
    if faults:
        raise ModelError(". ".join(faults))


def check_task(template: Template, task: Task) -> None:
    """As `check`, for a task's own corpus."""
    if not task.corpus_file:
        return
    found = corpus_documents.read(task.corpus_file, task_settings.read_columns(task))
    rows = passage_list.cut_rows(found.rows, task.content["corpus"]["max_words"])
    check_corpus(template, task.corpus_file, rows, found.chat_places, task.content["training"].get("loss", "all"))


def check_corpus(
    template: Template, source: object, rows: Sequence[str | Chat], places: Sequence[tuple[str, int]], loss: str
) -> None:
    """As `check`, for the passages and chats of a corpus. places: the file and the row of each chat."""
    remedy = "lower corpus.max_words, or split or delete them"
    chats = zip(places, (row for row in rows if isinstance(row, tuple)), strict=True)
    for file, own in groupby(chats, key=lambda each: each[0][0]):
        check(template, file, ((number, chat) for (_, number), chat in own), remedy, loss)
    if limit := getattr(template.config, "max_position_embeddings", None):
        long = [text for text in list_long_passages(rows, limit) if len(template.tokenizer.encode(text)) >= limit]
        if long:
            raise ModelError(
                f'{source}: {len(long):,} of the passages, such as "{shown(long[0], 40)}...", exceed the model\'s '
                f"context of {limit:,} tokens; {remedy}"
            )


def list_long_passages(rows: Sequence[str | Chat], tokens: int = _SHORTEST_CONTEXT) -> list[str]:
    """Return the plain passages that could have so many tokens."""
    return [row for row in rows if isinstance(row, str) and len(row.encode(errors="replace")) >= tokens]


def show(template: Template | None, place: str, chat: Chat, loss: str) -> list[str]:
    """Return the lines of one chat as it is trained. Without a template, they are its messages."""
    if template:
        ids = chat_encoding.encode_chat(template.tokenizer, chat)
        form, text = f"in {len(ids):,} tokens", str(template.tokenizer.decode(ids))
    else:
        form, text = "before the chat template", "\n".join(f"{role}: {own}" for role, own in chat)
    lines = [own[:_SHOWN_CHARACTERS] + " [...]" * (len(own) > _SHOWN_CHARACTERS) for own in text.splitlines()]
    if len(lines) > _SHOWN_LINES:
        lines[_SHOWN_LINES // 2 : -_SHOWN_LINES // 2] = ["[...]"]
    scope = "the answers" if loss == "answers" else "all messages"
    if marked := [str(number) for number, (role, _) in enumerate(chat, start=1) if role == UNTRAINED]:
        scope += f" except message {', '.join(marked)}"
    return [
        f"{place[0].upper()}{place[1:]} as it is trained, {form}, with the loss on {scope}:",
        *(f"  {own}" for own in lines),
    ]


def _render(tokenizer: PreTrainedTokenizerBase, chat: Chat, loss: str) -> _Rendered:
    def spell(ids: list[int]) -> str:
        return "".join(str(tokenizer.decode(ids)).split())

    try:
        ids, _ = chat_labels.label(tokenizer, chat, answers_only=loss == "answers")
    except ModelError as error:
        if not error.__cause__:
            return _Rendered(refusal=str(error))
        cause = shown(str(error.__cause__))
        return _Rendered(refusal=f"refused by the chat template ({cause}); correct these rows, or use another model")
    whole = spell(ids)
    lost = (role for role, text in chat if spell(tokenizer.encode(text, add_special_tokens=False)) not in whole)
    return _Rendered(len(ids), lost_roles=tuple(dict.fromkeys(lost)))
