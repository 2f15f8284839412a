"""Find ids that may be codes for "no id". Rows that share such a code would be merged into one person."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable

import pandas as pd

_CODE = re.compile(r"[!-/:-@\[-`{-~\u2013\u2014\u2026\u2022 ]+|\\N")
_SUSPECT = re.compile(
    r"[\W_0]+|-\d+|9{3,}|x{2,}|#[\w/]+[!?]?|[<(\[]\D+[>)\]]|n[/.]?a\.?|nan|null|none|nil|missing|unknown|anon(ymous)?"
    r"|redacted|undefined|withheld|refused|declined|deleted|removed|hidden|not \D+",
    re.IGNORECASE,
)
MIN_REPEATS, MIN_FACTOR = 5, 5
"""An id is unusually frequent with so many rows, and so many times the rows of nine in ten other ids."""


def is_code(text: str) -> bool:
    """Whether the text cannot be an id: punctuation alone, as in ########, or a database's \\N."""
    return bool(_CODE.fullmatch(text))


def fold_name(name: str) -> str:
    """Return a contributor's name without what differs between keyboards: case, width, spacing and punctuation."""
    folded = unicodedata.normalize("NFKC", name).casefold().replace("\u2019", "'")
    visible = "".join(letter for letter in folded if unicodedata.category(letter) != "Cf" and letter != "\ufffc")
    return re.sub(r"(?<=\w)[\s_-]+", " ", visible.strip()).rstrip(".,;: ") or name


def unify_names(names: Iterable[str]) -> dict[str, str]:
    """Return for each name the first spelling of the same contributor."""
    first: dict[str, str] = {}
    return {name: first.setdefault(fold_name(name), name) for name in dict.fromkeys(names)}


def find_alike(names: Iterable[str]) -> tuple[str, ...]:
    """Return the first two of these distinct names that differ only in case, width, spacing or final punctuation."""
    seen: dict[str, str] = {}
    for name in names:
        key = " ".join(unicodedata.normalize("NFKC", name[:100]).casefold().split()).rstrip(".,;:")
        if key and (first := seen.setdefault(key, name)) != name:
            return first, name
    return ()


def find_suspects(ids: pd.Series) -> dict[str, int]:
    """Return the repeated ids that look like placeholders or are unusually frequent, with their numbers of rows."""
    counts = ids.value_counts()
    repeated = counts[counts > 1]
    if repeated.empty:
        return {}
    has_digit = counts.index.astype("str").str.contains(r"\d")
    # Among ids with digits, one without any is a word such as "withheld".
    odd = set(counts.index[~has_digit]) if has_digit.sum() >= 3 * (~has_digit).sum() else set()
    odd = {name for name in odd if not str(name).istitle()}  # A first name is no code.
    if len(counts) >= 5 and counts.iloc[0] >= max(MIN_REPEATS, MIN_FACTOR * counts.iloc[1:].quantile(0.9)):
        odd.add(counts.index[0])
    return {str(name): int(count) for name, count in repeated.items() if name in odd or _SUSPECT.fullmatch(str(name))}
