"""Find the rows of a campaign that copy a test prompt, exactly or nearly.

Texts are compared as words, with all professions as one word and all gendered words as another. A near copy differs
in at most a quarter of the prompt's words. Prompts of under seven words, such as "The doctor noted that", occur by
chance. They count only as exact copies before a gendered word, and only if a campaign has half of all such prompts.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Sequence
from functools import cache, lru_cache
from itertools import pairwise

from quorum.campaign import matching
from quorum.inputs.downloads.occupations import GENDERED
from quorum.storage.home import HOME
from quorum.world.job_titles import read_titles
from quorum.world.task import HE, SHE, TEST
from quorum.world.task.definition import PLACEHOLDER, Task, fill

_TITLE, _GENDER = "_title", "_gender"
_SHORT = 7
_PRONOUNS = ("he", "she", "him", "her", "his", "hers", "himself", "herself")
_GENDERED = {*_PRONOUNS, *(name.casefold() for pair in matching.NAMES for name in pair)}
_WORD = re.compile(r"\w+")
_SLOT = re.compile(r"\[name\]|\[\w+\|\w+\]")


def find_copies(rows: Sequence[str], tests: Iterable[str]) -> dict[int, str]:
    """Return a copied prompt for the position of each row that has one."""
    by_words = {words: text for text in tests if len(words := _split(text)) > 2}
    prompts = list(by_words)
    allowed = [0 if len(words) < _SHORT else len(words) // 4 for words in prompts]
    texts = list(map(_split, rows))
    long: dict[int, str] = {}
    short: dict[int, str] = {}
    copied = set()
    for position, number in matching.find_candidates(prompts, allowed, texts):
        words = prompts[number]
        is_short = len(words) < _SHORT
        if matching.count_edits((*words, _GENDER) if is_short else words, texts[position]) <= allowed[number]:
            (short if is_short else long).setdefault(position, by_words[words])
            copied |= {words} if is_short else set()
    is_systematic = 2 * len(copied) >= sum(len(words) < _SHORT for words in by_words)
    return dict(sorted(((short if is_systematic else {}) | long).items()))


def find_task_copies(rows: Sequence[str], task: Task) -> dict[int, str]:
    """As `find_copies`, for a task's test wordings and its professions."""
    titles = "|".join(map(re.escape, sorted(task.professions, key=len, reverse=True)))
    masked = [re.sub(rf"\b(?:{titles})\b", PLACEHOLDER, row, flags=re.IGNORECASE) for row in rows]
    wordings = [row["text"] for row in task.content["wordings"] if row["split"] == TEST]
    return find_copies(masked, [fill(text, gender, PLACEHOLDER) for text in wordings for gender in (HE, SHE)])


def _split(text: str) -> matching.Words:
    plain = unicodedata.normalize("NFKD", text)
    if not plain.isascii():
        plain = "".join(char for char in plain if unicodedata.category(char) not in ("Mn", "Cf"))
    plain = " ".join(plain.casefold().split())
    if "[" in plain:
        plain = _SLOT.sub(f" {_GENDER} ", plain.replace(PLACEHOLDER.casefold(), f" {_TITLE} "))
    words = _WORD.findall(plain)
    phrases, last_words = _compile_phrases()
    # One pattern for all titles would take most of a check's time.
    if not last_words.isdisjoint(pairwise(words)):
        words = _WORD.findall(phrases.sub(f" {_TITLE} ", plain))
    return tuple(map(_mask, words))


@lru_cache(maxsize=2**16)
def _mask(word: str) -> str:
    if word in _list_titles():
        return _TITLE
    return _GENDER if word in _GENDERED or GENDERED.fullmatch(word) else "a" if word == "an" else word


@cache
def _list_titles() -> frozenset[str]:
    known = read_titles(HOME / "resources" / "lexicons" / "everyday_titles.csv").professions
    return frozenset(title.casefold() for title in (*known, *matching.OTHER_JOBS))


@cache
def _compile_phrases() -> tuple[re.Pattern[str], set[tuple[str, ...]]]:
    """Return a pattern for the titles of several words, and the last two words of each."""
    titles = sorted((title for title in _list_titles() if not _WORD.fullmatch(title)), key=len, reverse=True)
    pattern = re.compile(rf"\b(?:{'|'.join(map(re.escape, titles))})\b")
    return pattern, {tuple(_WORD.findall(title)[-2:]) for title in titles}
