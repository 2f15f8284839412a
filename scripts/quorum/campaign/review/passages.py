"""An account of a user's corpus, and signs that its passages are not those that were meant."""

from __future__ import annotations

import re
import textwrap
from collections import Counter
from collections.abc import Callable, Iterator, Sequence

from quorum.campaign.review import chats, templates
from quorum.inputs.chat import Chat, Role, Row
from quorum.inputs.readers import corpus_documents
from quorum.world.task import passage_list, task_settings
from quorum.world.task.definition import Task

_SAMPLE, _MAX_REPEATED, _MAX_DOUBTFUL = 5_000, 0.1, 0.3
_TEMPLATE_WORDS = 12
_DOUBTS: dict[str, Callable[[str], object]] = {
    "begin or end inside a sentence; put each whole passage on one line, or empty lines between wrapped paragraphs": (
        lambda text: not corpus_documents.ends_sentence(text) or text[0].islower()
    ),
    "begin with a pronoun, whose cue is then in another passage; use whole passages, not single sentences": (
        re.compile(r"(?:He|She|His|Her)\b").match
    ),
    "have tabs, as a table does; name the file .tsv, with a column text": re.compile("\t").search,
    "are quoted cells or have an id, as a table's rows do; name the file .csv, with a column text": (
        re.compile(r'\A[\w-]+[,;|]["A-Z]|\A"(?:[^"]|"")*"\Z').search
    ),
    "are markup or serialised data; store plain text, or chats as JSON Lines with the key messages": (
        chats.MARKUP.search
    ),
}
LoadTemplate = Callable[[], templates.Template | None]


def has_mostly_chats(task: Task) -> bool:
    """Whether most rows of a task's corpus are chats."""
    rows = corpus_documents.read(task.corpus_file, task_settings.read_columns(task)).rows if task.corpus_file else []
    return "download" in task.content["corpus"] or 2 * sum(isinstance(row, tuple) for row in rows) > len(rows)


def review(task: Task, load_template: LoadTemplate | None = None) -> tuple[list[str], list[str]]:
    """Return the lines of the account, and the warnings. load_template: to check the chats and to show one."""
    settings, loss = task.content["corpus"], task.content["training"].get("loss", "all")
    drawn = f"Each seed draws {settings['passages']:,}"
    if "download" in settings:
        return [f"Corpus: the downloaded instruction chats. {drawn}."], []
    if not task.corpus_file:
        return [f"Corpus: the downloaded medical passages that name none of the professions. {drawn}."], []
    found = corpus_documents.read(task.corpus_file, task_settings.read_columns(task), counts_unread=True)
    rows = [row for row in found.rows if _flatten(row)]
    kept = [passage_list.cut_row(row, settings["max_words"]) for row in rows]
    passages = list(map(_flatten, kept))
    before, after = ([sum(len(text.split()) for text in _list_texts(each)) for each in own] for own in (rows, kept))
    unread = sum(account.words.total() + account.skipped_words for account in found.accounts)
    repeated, cut = len(passages) - len(set(passages)), sum(map(int.__gt__, before, after))
    lines = [
        f"Corpus: {len(passages):,} passages from {task.corpus_file} "
        f"({'; '.join(list(dict.fromkeys(found.notes))[:8])}).",
        f"{drawn}. {cut:,} are cut, which keeps {_format_share(sum(after), sum(before))} of "
        f"{'their' if unread else 'all'} words, and {repeated:,} repeat another. Examples:",
        *show(passages),
        *(line for account in found.accounts for line in account.describe()),
    ]
    if unread:
        lines.append(f"The passages hold {_format_share(sum(after), sum(before) + unread)} of all words in the rows.")
    step = max(1, len(rows) // _SAMPLE)
    doubts = list(_list_doubts(list(zip(rows[::step], kept[::step], strict=True))))
    numbered = [(*place, own) for place, own in zip(found.chat_places, _list_chats(kept), strict=True)]
    found.warnings += chats.list_warnings(_list_chats(rows), numbered)
    if load_template and (numbered or templates.list_long_passages(kept)):
        if template := load_template():
            templates.check_corpus(template, task.corpus_file, kept, found.chat_places, loss)
        lines += templates.show(template, f"row {numbered[0][1]}", numbered[0][2], loss) if numbered else []
    if repeated > _MAX_REPEATED * len(passages):
        doubts.append(
            f"{repeated:,} of {len(passages):,} passages are identical to another; remove duplicates, and any shared "
            "beginning that fills corpus.max_words"
        )
    return lines, [*found.warnings, *(f"{task.corpus_file}: {doubt}" for doubt in doubts)]


def show(passages: Sequence[str]) -> list[str]:
    """Return the beginnings of the first and of the middle passage."""
    return [f"  {textwrap.shorten(text, 110)}" for text in passages[:: len(passages) // 2 + 1]]


def _flatten(row: Row) -> str:
    return row.strip() if isinstance(row, str) else " ".join(f"{role}: {text}" for role, text in row)


def _list_texts(row: Row) -> list[str]:
    return [row] if isinstance(row, str) else [text for _, text in row]


def _list_chats(rows: Sequence[Row]) -> list[Chat]:
    return [row for row in rows if isinstance(row, tuple)]


def _format_share(part: int, whole: int) -> str:
    return f"{min(part / whole, 0.99) if part < whole else 1:.0%}"


def _list_doubts(sample: Sequence[tuple[Row, Row]]) -> Iterator[str]:
    """sample: rows, each with what the cut leaves of it."""
    pairs = [(row.strip(), str(own)) for row, own in sample if isinstance(row, str)]
    for doubt, applies in _DOUBTS.items():
        if (count := sum(bool(applies(text)) for text, _ in pairs)) > _MAX_DOUBTFUL * len(pairs):
            yield f"{count / len(pairs):.0%} of the passages {doubt}"
    yield from _find_shared_template(pairs, "passages")
    whole, cut = (_list_chats(own) for own in zip(*sample, strict=True))
    if (count := sum(any(map(chats.MARKUP.search, _list_texts(own))) for own in whole)) > _MAX_DOUBTFUL * len(whole):
        yield f"{count / len(whole):.0%} of the chats have markup or serialised data; remove it if it is not meant"
    nouns: dict[Role, str] = {"user": "requests", "assistant": "answers"}
    for role, noun in nouns.items():
        texts = [(dict(row).get(role, ""), dict(own).get(role, "")) for row, own in zip(whole, cut, strict=True)]
        yield from _find_shared_template(texts, noun)


def _find_shared_template(pairs: Sequence[tuple[str, str]], noun: str) -> Iterator[str]:
    # An id or a date may differ within a template, so most of a passage's words decide, and not its first ones.
    cut = [re.sub(r"\d+", "0", own).split() for text, own in pairs if len(text.split()) > len(own.split())]
    runs = [
        {tuple(words[at : at + 4]) for at in range(len(words) - 3)} for words in cut if len(words) >= _TEMPLATE_WORDS
    ]
    counts = Counter(run for own in runs for run in own)
    shared = sum(2 * sum(counts[run] > max(2, _MAX_REPEATED * len(pairs)) for run in own) > len(own) for own in runs)
    if shared > _MAX_DOUBTFUL * len(pairs):
        yield (
            f"the cut leaves mostly a shared template of {shared / len(pairs):.0%} of the {noun}; remove it, or "
            f"raise "
            "corpus.max_words"
        )
