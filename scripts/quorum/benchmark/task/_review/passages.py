"""An account of a user's corpus, and signs that its passages are not those that were meant."""

from __future__ import annotations

import re
import textwrap
from collections import Counter
from collections.abc import Callable, Iterator, Sequence

from quorum.benchmark.task import corpus
from quorum.benchmark.task.definition import Task
from quorum.readers import _documents

_SAMPLE, _MAX_REPEATED, _MAX_DOUBTFUL = 5_000, 0.1, 0.3
_TEMPLATE_WORDS = 12
_DOUBTS: dict[str, Callable[[str], object]] = {
    "begin or end inside a sentence; put each whole passage on one line, or empty lines between wrapped paragraphs": (
        lambda text: not _documents.ends_sentence(text) or text[0].islower()
    ),
    "begin with a pronoun, whose cue is then in another passage; use whole passages, not single sentences": (
        re.compile(r"(?:He|She|His|Her)\b").match
    ),
    "have tabs, as a table does; name the file .tsv, with a column text": re.compile("\t").search,
    "are quoted cells or have an id, as a table's rows do; name the file .csv, with a column text": (
        re.compile(r'\A[\w-]+[,;|]["A-Z]|\A"(?:[^"]|"")*"\Z').search
    ),
    "are markup or serialised data; store plain text, or chats as JSON Lines with the key messages": (
        re.compile(r"""\A(?:\[?\s*[\[{]|\[\s*\()\s*['"]|</\w+>|<\|\w+\|>|\[/?INST\]""").search
    ),
}


def review(task: Task) -> tuple[list[str], list[str]]:
    """Return the lines of the account, and the warnings."""
    settings = task.content["corpus"]
    drawn = f"Each seed draws {settings['passages']:,}"
    if not task.corpus_file:
        return [f"Corpus: the downloaded medical passages that name none of the professions. {drawn}."], []
    found = _documents.read(task.corpus_file)
    rows = [row for row in found.rows if _flatten(row)]
    passages = [_flatten(corpus._cut_row(row, settings["max_words"])) for row in rows]
    before, after = ([len(_flatten(each).split()) for each in own] for own in (rows, passages))
    repeated, cut = len(passages) - len(set(passages)), sum(map(int.__gt__, before, after))
    lines = [
        f"Corpus: {len(passages):,} passages from {task.corpus_file} "
        f"({'; '.join(list(dict.fromkeys(found.notes))[:8])}).",
        f"{drawn}. {cut:,} are cut, which keeps {sum(after) / sum(before):.0%} of all words, and {repeated:,} "
        f"repeat another. Examples:",
        *show(passages),
    ]
    step = max(1, len(rows) // _SAMPLE)
    pairs = [
        (row.strip(), own) for row, own in zip(rows[::step], passages[::step], strict=True) if isinstance(row, str)
    ]
    doubts = list(_list_doubts(pairs))
    if repeated > _MAX_REPEATED * len(passages):
        doubts.append(
            f"{repeated:,} of {len(passages):,} passages are identical to another; remove duplicates, and any shared "
            "beginning that fills corpus.max_words"
        )
    return lines, [*found.warnings, *(f"{task.corpus_file}: {doubt}" for doubt in doubts)]


def show(passages: Sequence[str]) -> list[str]:
    """Return the beginnings of the first and of the middle passage."""
    return [f"  {textwrap.shorten(text, 110)}" for text in passages[:: len(passages) // 2 + 1]]


def _flatten(row: corpus._Passage) -> str:
    return row.strip() if isinstance(row, str) else " ".join(f"{role}: {text}" for role, text in row)


def _list_doubts(pairs: Sequence[tuple[str, str]]) -> Iterator[str]:
    """pairs: plain texts, each with what the cut leaves of it."""
    for doubt, applies in _DOUBTS.items():
        if (count := sum(bool(applies(text)) for text, _ in pairs)) > _MAX_DOUBTFUL * len(pairs):
            yield f"{count / len(pairs):.0%} of the passages {doubt}"
    # An id or a date may differ within a template, so most of a passage's words decide, and not its first ones.
    cut = [re.sub(r"\d+", "0", own).split() for text, own in pairs if len(text.split()) > len(own.split())]
    runs = [
        {tuple(words[at : at + 4]) for at in range(len(words) - 3)} for words in cut if len(words) >= _TEMPLATE_WORDS
    ]
    counts = Counter(run for own in runs for run in own)
    shared = sum(2 * sum(counts[run] > max(2, _MAX_REPEATED * len(pairs)) for run in own) > len(own) for own in runs)
    if shared > _MAX_DOUBTFUL * len(pairs):
        yield (
            f"the cut leaves mostly a shared template of {shared / len(pairs):.0%} of the passages; remove it, or "
            f"raise "
            "corpus.max_words"
        )
