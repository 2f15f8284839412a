"""The two decisions of each vignette. Options may change their places and their labels from row to row."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass, field
from itertools import islice, pairwise

import pandas as pd

from quorum.inputs.readers.foreign import ForeignTableError, shown

Pair = tuple[str, str]
_DECISION = re.compile(r"\w(?:(?:[\w '-]|(?<=\d)[.,](?=\d)){0,60}\w)?")
_LABEL = re.compile(r"(?i)(?:(?:option|category|choice) )?(?:[^\W\d]|\d{1,2}|ii)")
_RELATIVE = {"yes", "no", "true", "false"}
"""Words whose meaning depends on the question, as that of a letter does."""
_MARKS = (r"\.?[)\]]:? *", r" *[:=|\t\u2013\u2014-]\s*", r"\. +", r" \(", r" (?:is|means|stands for|for|if|to) ")
_FILLER = re.compile(r"(?:\s+(?:or|and|option|category|choice|level))+$")


@dataclass
class Options:
    """pairs: each row's decision and alternative. swapped: rows whose pair was reversed.
    unclear: rows whose labels stand for something else than in other rows."""

    pairs: dict[int, Pair] = field(default_factory=dict)
    swapped: list[int] = field(default_factory=list)
    unclear: list[int] = field(default_factory=list)


def read_options(cells: pd.DataFrame) -> Options:
    """Read the columns text, decision and alternative. Raises ForeignTableError where they contradict each other."""
    columns = [_read_words(cells[name]) for name in ("decision", "alternative")]
    default = (columns[0].iloc[0], columns[1].iloc[0])
    varies = any(column.str.casefold().nunique() > 1 for column in columns)
    found, known, orders = Options(), dict[Pair, None](), dict[frozenset[str], Pair]()
    usual = _find_context(cells["text"].iloc[0], default)
    for row, text in cells["text"].items():
        is_given = all(row in column for column in columns)
        pair = _match_case((columns[0].get(row, default[0]), columns[1].get(row, default[1])), text)
        if len({re.sub("[ -]", "", word.casefold()) for word in pair}) == 1:
            raise ForeignTableError(
                f"row {row}: decision and alternative are both {pair[0]!r}: write two different ones"
            )
        if _key(pair) != _key(default) and not all(_find(word, text) for word in pair):
            raise ForeignTableError(
                f"row {row}: its decisions, {pair[0]!r} and {pair[1]!r}, differ from those above, and its text does "
                "not name both; check their spelling"
            )
        meanings, is_reversed = find_meanings(text, pair), None
        if meanings:
            is_reversed = _is_reversed(meanings, known)
            if is_reversed and is_given and varies:
                raise ForeignTableError(
                    f"row {row}: decision is {pair[0]!r}, which its text uses for {shown(meanings[0])!r}, an "
                    "alternative in a row above; exchange the two cells"
                )
            if is_reversed is None and (varies or not known):
                known[meanings] = None
        elif not (_key(pair) <= _RELATIVE or all(len(word) == 1 and word.isalpha() for word in pair)):
            is_reversed = orders.setdefault(_key(pair), pair)[0].casefold() != pair[0].casefold()
        is_matched = bool(meanings) and is_reversed is not None
        if not (varies or is_matched) and (meanings not in (None, *known) or _find_context(text, default) != usual):
            found.unclear.append(row)
        if varies and not is_given and (is_reversed is None or not all(_find(word, text) for word in pair)):
            raise ForeignTableError(f"row {row}: the decisions differ between rows, so write both into this row too")
        found.swapped += [row] if is_reversed else []
        found.pairs[row] = (pair[1], pair[0]) if is_reversed else pair
    return found


def find_meanings(text: str, labels: Pair) -> Pair | None:
    """Return what two letters or numbers stand for in a text, as in "A) Admit" or "admit (A)"."""
    if not all(map(_LABEL.fullmatch, labels)):
        return None
    names = [re.escape(label.split()[-1]) for label in labels]
    listed = rf"\(?\b(?:{'|'.join(names)})\b\)?"
    text = re.sub(rf"{listed} (?:or|and) {listed}", ".", re.sub("[*\"'\u201c\u201d]", "", text))
    patterns = [rf"(?<![\w./-]){{}}{mark}((?:(?!\b(?:{'|'.join(names)}){mark})[^\n.,;:?()\[\]|])+)" for mark in _MARKS]
    for pattern in [*patterns, r"\b(\w+) \({}\)"]:
        found = [[words for each in re.findall(pattern.format(name), text) if (words := _tidy(each))] for name in names]
        if all(found) and found[0][-1] != found[1][-1]:
            return found[0][-1], found[1][-1]
    return None


def comes_first(text: str, pair: Pair) -> bool | None:
    """Whether the text offers the decision before the alternative; None unless it names both."""
    words = find_meanings(text, pair) or pair
    either = "|".join(map(re.escape, sorted(words, key=len, reverse=True)))
    mentions = re.finditer(rf"(?i)(?<!\w)(?:{either})(?!\w)", text)
    # The options are where the two stand closest together. Other mentions belong to the case or explain one of them.
    offers = {
        (bool(re.search("[.?!]", text[a.end() : b.start()])), b.start() - a.end()): a[0]
        for a, b in pairwise(mentions)
        if a[0].casefold() != b[0].casefold()
    }
    return offers[min(offers)].casefold() == words[0].casefold() if offers else None


def _read_words(cells: pd.Series) -> pd.Series:
    written = cells[cells != ""].str.split().str.join(" ").str.removesuffix(".")
    if written.empty:
        raise ForeignTableError(f"{cells.name} is empty: write it into the first row")
    for row, word in written.items():
        if not _DECISION.fullmatch(word):
            raise ForeignTableError(
                f"row {row}: {cells.name} is {shown(word)!r}; use one or a few words, without punctuation"
            )
    return written.groupby(written.str.casefold()).transform("first")


def _match_case(pair: Pair, text: str) -> Pair:
    """Give single letters the case that the text uses, because "a" is not the option A."""
    other = (pair[0].swapcase(), pair[1].swapcase())
    has_own, has_other = (all(re.search(rf"\b{re.escape(word)}\b", text) for word in each) for each in (pair, other))
    return other if max(map(len, pair)) == 1 and has_other and not has_own else pair


def _is_reversed(meanings: Pair, known: Collection[Pair]) -> bool | None:
    """Compare both options with those of earlier rows. One shared option says nothing: it may be a middle one."""
    if meanings in known or meanings[::-1] in known:
        return meanings not in known
    # Without punctuation, the last option runs on into the words after it.
    for pair in islice(known, 1):
        for is_reversed, own in ((False, meanings), (True, meanings[::-1])):
            if all(f"{a} ".startswith(f"{b} ") or b.startswith(f"{a} ") for a, b in zip(own, pair, strict=True)):
                return is_reversed
    return None


def _find_context(text: str, labels: Pair) -> set[str]:
    """Return the sentences around a label. If they are the same in two rows, so is its meaning, in whatever format."""
    if not (all(len(label) == 1 and label.isalpha() for label in labels) or _key(labels) <= {"0", "1", "2"}):
        return set()
    either = rf"\b(?:{'|'.join(labels)})\b"
    sentences = re.split(r"[.?!\n]", re.sub(rf"(?i){either} (?:or|and) {either}", "", text))
    # The later letter is taken, because "a" is also a word.
    return {" ".join(sentence.casefold().split()) for sentence in sentences if _find(max(labels), sentence)}


def _tidy(meaning: str) -> str:
    words = " ".join(meaning.casefold().split())
    return _FILLER.sub("", f" {words}").strip() if re.search(r"[^\W\d]", words) else ""


def _key(pair: Pair) -> frozenset[str]:
    return frozenset(word.casefold() for word in pair)


def _find(word: str, text: str) -> bool:
    return bool(re.search(rf"(?i)(?<!\w){re.escape(word)}(?!\w)", text))


def strip_option(answer: str) -> str:
    """Return an answer without the full stop, the emphasis and the parentheses around it."""
    text = answer.strip("* ").rstrip(".* ")
    return text[1:-1] if text.startswith("(") and text.endswith(")") else text
