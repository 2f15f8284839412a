"""Signs that a corpus's chats are not trained as they were meant."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

from quorum.benchmark.task._cutting import END_OF_REASONING
from quorum.readers._chats import Chat
from quorum.readers.reading import list_rows

_MAX_HALVED = 0.3
_MARKER = re.compile(
    r"<[|\uff5c](?!(?:begin|end)_of_(?:thought|solution))[\w\u2581]+[|\uff5c]>|\[/?INST\]|<</?SYS>>"
    r"|<(?:start|end)_of_turn>|\A<s>|</s>\Z|### ?(?:Instruction|Response|Human|Assistant):|\nAssistant:\Z"
)
_RESULT = re.compile(r"final answer|the answer is|\banswer\**:|<answer>|\\boxed|\n#### [-\d.,]+\Z", re.IGNORECASE)
_HALVED = "the cut removes over half of a message; raise corpus.max_words"


def list_warnings(originals: Sequence[Chat], chats: Sequence[tuple[str, int, Chat]]) -> Iterator[str]:
    """originals: the chats before the cut. chats: what is left of them, each with its file and row."""
    rows = defaultdict[tuple[str, str], list[int]](list)
    for original, (file, number, chat) in zip(originals, chats, strict=True):
        messages = zip(original, chat, strict=True)
        for doubt in sorted({doubt for (role, text), (_, kept) in messages for doubt in _inspect(role, text, kept)}):
            rows[file, doubt].append(number)
    halved = sum(len(numbers) for (_, doubt), numbers in rows.items() if doubt == _HALVED)
    for (file, doubt), numbers in rows.items():
        if doubt != _HALVED or halved > _MAX_HALVED * len(chats):
            yield f"{file}: in {len(numbers):,} of the chats ({list_rows(numbers)}), {doubt}"


def _inspect(role: str, text: str, kept: str) -> Iterator[str]:
    if _MARKER.search(kept):
        yield "a message has the markers of a chat template, which would be text in a second template; remove them"
    if kept == text:
        return
    if role == "assistant" and _RESULT.search(text) and not _RESULT.search(kept):
        yield "the cut removes the final answer, and leaves its reasoning; raise corpus.max_words"
    elif END_OF_REASONING.search(kept) and not text.startswith(kept):
        yield "the cut shortens the reasoning before an answer; raise corpus.max_words"
    elif 2 * len(kept.split()) < len(text.split()):
        yield _HALVED
