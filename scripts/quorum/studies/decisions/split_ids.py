"""Split an id such as case-17-female into columns, and propose a pattern that does so."""

from __future__ import annotations

import re

import pandas as pd

from quorum.inputs.readers.foreign import ForeignTableError, shown
from quorum.inputs.readers.reading import list_names, quote
from quorum.studies.decisions.table_files import SOURCE, Delivery, fold

_FIELD = re.compile(r"\{([A-Za-z_]\w*)\}")
_MAX_CHARACTERS = 300
_NUMBERED = (r"\D*(?P<case>\d+)[\W_]+(?P<group>[^\d.]+)(?:\.\w+)?", r"(?P<group>\D+?)[\W_]+(?P<case>\d+)(?:\.\w+)?")


def split(delivery: Delivery, name: str, pattern: str) -> pd.DataFrame:
    """Return a column for each {field} or named group of the pattern. Raises ForeignTableError."""
    ids = delivery.cells[name]
    if len(long := ids.index[ids.str.len() > _MAX_CHARACTERS]):
        raise ForeignTableError(f"--split: {quote(name)} is too long for an id in {delivery.locate(long)}; use another")
    try:
        greedy, lazy = (_extract(ids, _translate(pattern, wildcard)) for wildcard in (".+", ".+?"))
    except re.error as error:
        raise ForeignTableError(f"--split: the pattern is not valid ({shown(str(error))}); correct it") from error
    if greedy.columns.empty:
        raise ForeignTableError("--split: the pattern has no field; write one such as {case}-{group}")
    if taken := [own for own in greedy if own in delivery.cells]:
        raise ForeignTableError(f"--split: the table already has {list_names(taken, 'the column')}; rename the field")
    problems = {
        "does not match the pattern; correct the pattern or the id": (greedy == "").all(axis=1),
        r"can be split in two ways; add its fixed parts, or use a regular expression: (?P<case>\d+)-(?P<group>.+)": (
            greedy != lazy
        ).any(axis=1),
    }
    for problem, is_affected in problems.items():
        if len(wrong := ids[is_affected]):
            raise ForeignTableError(f"--split: {quote(wrong.iloc[0])} in {delivery.locate(wrong.index[:1])} {problem}")
    return greedy


def _translate(pattern: str, wildcard: str) -> str:
    if "(?P<" in pattern:
        return pattern
    parts = enumerate(_FIELD.split(pattern))
    return "".join(f"(?P<{part}>{wildcard})" if place % 2 else re.escape(part) for place, part in parts)


def _extract(ids: pd.Series, pattern: str) -> pd.DataFrame:
    compiled = re.compile(pattern)
    rows = [found.groupdict() if (found := compiled.fullmatch(text)) else {} for text in ids]
    return pd.DataFrame(rows, ids.index, list(compiled.groupindex), dtype="str").fillna("").rename(columns=fold)


def propose(cells: pd.DataFrame) -> tuple[str, pd.DataFrame]:
    """Return a value for --split under which most cases have several groups, and its columns; or "" and none."""
    for name in cells:
        ids = cells[name]
        if not (name == SOURCE or re.search(r"(?<![a-z])(?:id|key)$", name)) or ids.str.len().max() > _MAX_CHARACTERS:
            continue
        for pattern in filter(None, (_infer_template(ids), *_NUMBERED)):
            parts = _extract(ids, _translate(pattern, ".+"))
            is_new = set(parts).isdisjoint(cells) and (parts != "").all(axis=None)
            if is_new and (parts.groupby("case")["group"].nunique() > 1).mean() > 0.5:
                return f"{name}={pattern}", parts
    return "", cells[[]]


def _infer_template(ids: pd.Series) -> str:
    """Take the only varying word for the group, and the part with the most values for the case."""
    tokens = [re.split(r"([\W_]+)", text) for text in ids.unique()]
    if len(set(map(len, tokens))) > 1:
        return ""
    values = [set(column) for column in zip(*tokens, strict=True)]
    varying = sorted((place for place, own in enumerate(values) if len(own) > 1), key=lambda place: len(values[place]))
    words = [place for place in varying if all(map(str.isalpha, values[place]))]
    if len(words) != 1 or len(varying) < 2 or any(place % 2 for place in varying):
        return ""
    varying.remove(words[0])
    fields = {place: f"{{part{place // 2 + 1}}}" for place in varying} | {varying[-1]: "{case}", words[0]: "{group}"}
    return "".join(fields.get(place, token) for place, token in enumerate(tokens[0]))
