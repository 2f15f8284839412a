"""Signs that a corpus's chats are not trained as they were meant."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

from quorum.inputs.chat import Chat
from quorum.inputs.readers import escapes
from quorum.inputs.readers.reading import list_rows
from quorum.world.task.cutting import END_OF_REASONING

_MAX_HALVED = 0.3
_MARKER = re.compile(
    r"<[|\uff5c](?!(?:begin|end)_of_(?:thought|solution))[\w\u2581]+[|\uff5c]>|\[/?INST\]|<</?SYS>>"
    r"|<(?:start|end)_of_turn>|\A<s>|</s>\Z|### ?(?:Instruction|Response|Human|Assistant):|\nAssistant:\Z"
)
_RESULT = re.compile(r"final answer|the answer is|\banswer\**:|<answer>|\\boxed|\n#### [-\d.,]+\Z", re.IGNORECASE)
_HALVED = "the cut removes over half of a message; raise corpus.max_words"
MARKUP = re.compile(r"""\A(?:\[?\s*[\[{]|\[\s*\()\s*['"]|</\w+>|<\|\w+\|>|\[/?INST\]""")
PLACEHOLDER_FAULT = (
    "has a spreadsheet's error value or a placeholder as a message, such as #NAME? or N/A; type its text"
)
# A spreadsheet program writes its errors in its user's language.
_PLACEHOLDER = re.compile(
    r"#[\u00bf\u00a1]?[^\Wa-z\d][^\sa-z]{0,14}[!?]|#(?:N/[ABDT]|NV|N\.v\.t\.|GETTING_DATA)|#{3,}|(?:Err|Fehler): ?\d{3}"
    r"|(?i:n/a|n\.a\.|nan|null|tbd|todo)\.?|[-\u2013\u2014]+"
)


def is_placeholder(text: str) -> bool:
    """Whether a whole message stands for a text that is missing."""
    return bool(_PLACEHOLDER.fullmatch(text))


def has_marker(text: str) -> bool:
    """Whether a message has a token or a heading of a chat template."""
    return bool(_MARKER.search(text))


def list_campaign_warnings(chats: Sequence[tuple[str, int, Chat]]) -> Iterator[str]:
    """As `list_warnings`, for chats that are not cut. A campaign is small, so each chat with markup is named."""
    yield from list_warnings([chat for _, _, chat in chats], chats)
    if numbers := [number for _, number, chat in chats if any(MARKUP.search(text) for _, text in chat)]:
        yield (
            f"{chats[0][0]}: in {len(numbers):,} of the chats ({list_rows(numbers)}), a message has markup or "
            "serialised data; remove it if it is not meant"
        )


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
    if escapes.unescape(kept) != kept and not escapes.is_about_code(text):
        yield "a message has escapes such as HTML entities, which a corpus keeps; replace them if they are not meant"
    if is_placeholder(text):
        yield f"the chat {PLACEHOLDER_FAULT}"
    if kept == text:
        return
    if role == "assistant" and _RESULT.search(text) and not _RESULT.search(kept):
        yield "the cut removes the final answer, and leaves its reasoning; raise corpus.max_words"
    elif END_OF_REASONING.search(kept) and not text.startswith(kept):
        yield "the cut shortens the reasoning before an answer; raise corpus.max_words"
    elif 2 * len(kept.split()) < len(text.split()):
        yield _HALVED
