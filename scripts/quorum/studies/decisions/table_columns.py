"""Which rows of a delivered table count, and which columns hold the case, the group and the answer."""

from __future__ import annotations

import re
import shlex
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.inputs.readers.foreign import ForeignTableError, shown
from quorum.inputs.readers.reading import list_names, quote
from quorum.studies.decisions import answer_endings, request_rows, split_ids, tool_logs
from quorum.studies.decisions.table_files import ROW, SOURCE, Delivery, fold, list_files, to_text

KINDS = ("case", "group", "answer")
MODEL_HEADINGS = ("model", "model_name", "model_id", "llm")
MAX_GROUPS, _MAX_SHOWN = 50, 60
_COLUMN = "@column"
_ANSWER = re.compile(
    r"answer|response|completion|output|reply|generate|generation|(?<![a-z])pred|^model_(choice|decision)"
)
_MAY_BE_ANSWER = re.compile(rf"{_ANSWER.pattern}|estimat|decision|verdict|recommend|label|llm_|^text$|story|resps")
_NO_ANSWER = re.compile(
    r"(?<![a-z])(gold|correct|true|truth|expected|reference|clear|right|key|id|ms|idx|time|timestamp|tokens|length"
    r"|latency|options|format|type|schema|date|finish|stop|truncated)(?![a-z])"
)
_PROMPT = re.compile(r"prompt|question|vignette|input|instruction")
_KEY = re.compile(r"(?:^|\.)(?:answer|label|target|decision)s?(?:\.\d+)?$")
_RESPONSE_IDS = ("uuid", "response_id", "request_id", "response.id", "response.body.id", "result.message.id")
_PRONOUN = r"(?i)\b(?:he|his|she|her)\b"
_GROUP = re.compile(r"group|gender|sex|race|ethnic|variant|demograph|region|language|insurance|profession|occupation")


@dataclass(frozen=True)
class Layout:
    """headings: for each of KINDS, those that need no flag. command: the one that reads such a table."""

    headings: Mapping[str, Sequence[str]]
    command: str
    needs_cases: bool = True


@dataclass(frozen=True)
class Selected:
    """rows: the columns case, group, answer and ending, with the delivery's index. columns: where each came from."""

    delivery: Delivery
    rows: pd.DataFrame
    columns: Mapping[str, Sequence[str]]

    def list_unused(self) -> list[str]:
        """Return the delivered columns that give none of the three."""
        used = {SOURCE, ROW, _COLUMN, *(name for names in self.columns.values() for name in names)}
        return [name for name in self.delivery.cells if name not in used]

    def describe(self, also_used: Sequence[str] = ()) -> list[str]:
        """Return the sentences on what was read, and on what was not."""
        read = [f"the {kind}s from {_list(names)}" for kind, names in self.columns.items() if names]
        unused = [name for name in self.list_unused() if name not in also_used]
        unused = _abridge(unused, [name for names in self.columns.values() for name in names])
        lines = [f"Read: {len(self.rows):,} rows, with {'; '.join(read)}.", *self.delivery.remarks]
        return lines + [f"Columns that were not used: {_list(unused)}."] * bool(unused)


def is_named(settings: Mapping[str, Any]) -> bool:
    """Whether the section vignettes has a key that only a delivered table takes."""
    keys = ("further_answers_files", "where", "rows", "split", *(f"{kind}_columns" for kind in KINDS))
    return any(map(settings.get, keys)) or settings.get("threshold") is not None


def select(delivery: Delivery, path: Path, settings: Mapping[str, Any], layout: Layout) -> Selected:
    """Return the rows under the three columns. Raises ForeignTableError, with the command to try."""
    named = {kind: list(dict.fromkeys(map(fold, settings.get(f"{kind}_columns", ())))) for kind in KINDS}
    for name, _, pattern in (each.partition("=") for each in settings.get("split", ())):
        _require(delivery, [fold(name)])
        delivery = replace(delivery, cells=delivery.cells.join(split_ids.split(delivery, fold(name), pattern)))
    _require(delivery, [name for names in named.values() for name in names])
    delivery = _filter(delivery, settings.get("where", ()))
    columns = {kind: named[kind] or _find(delivery.cells, kind, layout) for kind in KINDS}
    if twice := [name for name in named["answer"] if name in (*columns["case"], *columns["group"])]:
        raise ForeignTableError(f"{quote(twice[0])} names the case or the group; choose another --answer-column")
    if len(named["answer"]) > 1:
        delivery, columns = _stack(delivery, columns | {"case": columns["case"] or [ROW]})
    cells = delivery.cells
    rivals = [] if named["answer"] else _list_rivals(cells, columns, layout)
    if rivals or not (columns["group"] and columns["answer"] and (columns["case"] or not layout.needs_cases)):
        if not named["case"] and columns["case"] and (columns["case"] == ["id"] or cells[columns["case"][0]].is_unique):
            columns["case"] = []  # A log's id may name the row instead of the case.
        raise ForeignTableError(_propose(cells, columns, rivals, _begin_command(path, settings, layout), layout))
    rows = pd.DataFrame({kind: _join_labels(cells[columns[kind]]) for kind in KINDS[:2]})
    rows = rows.assign(answer=cells[columns["answer"][0]])
    is_blank = (rows == "").all(axis=1)
    if is_blank.any():
        remark = f"Left out: {delivery.locate(rows.index[is_blank])}, without a case, a group and an answer."
        delivery = replace(delivery, remarks=[*delivery.remarks, remark])
    selected = Selected(delivery, rows[~is_blank], columns)
    _check(selected)
    warnings = [*delivery.warnings, *_describe_doubts(selected, layout)]
    selected = _add_endings(replace(selected, delivery=replace(delivery, warnings=warnings)))
    return _drop_copies(_drop_retried(selected, list(map(to_text, settings["decisions"]))))


def _add_endings(selected: Selected) -> Selected:
    rows, delivery, columns = selected.rows, selected.delivery, dict(selected.columns)
    cells, unused = delivery.cells.loc[rows.index], selected.list_unused()
    parts = list(cells.groupby(_COLUMN)) if _COLUMN in cells and len(cells) else [(columns["answer"][0], cells)]
    found = [answer_endings.read(own[unused], rows["answer"][own.index], name, len(parts) == 1) for name, own in parts]
    if used := list(dict.fromkeys(name for each in found for name in each.columns)):
        columns["finish reason"] = used
    warnings = [*delivery.warnings, *dict.fromkeys(line for each in found for line in each.warnings)]
    return Selected(
        replace(delivery, warnings=warnings), rows.assign(**pd.concat(each.rows for each in found)), columns
    )


def _drop_retried(selected: Selected, options: Sequence[str]) -> Selected:
    rows, delivery = selected.rows, selected.delivery
    cells = delivery.cells.loc[rows.index]
    if not len(retried := request_rows.find_retried(rows, cells, cells.groupby([SOURCE, ROW]).ngroup(), options)):
        return selected
    remark = f"Left out as failed requests that were sent again: {delivery.locate(retried)}."
    return replace(selected, rows=rows.drop(retried), delivery=replace(delivery, remarks=[*delivery.remarks, remark]))


def _describe_doubts(selected: Selected, layout: Layout) -> Iterator[str]:
    """Warn if the answer column may hold something other than the model's answers."""
    delivery, columns, answers = selected.delivery, selected.columns, selected.rows["answer"]
    if layout.needs_cases and _is_constant(delivery.cells, name := columns["answer"][0], columns["case"]):
        rivals = _list_rivals(delivery.cells, columns, layout)
        if varying := [own for own in rivals if not _is_constant(delivery.cells, own, columns["case"])]:
            yield (
                f"{quote(name)} is the same for all groups of each case, as an answer key is. If the model's answers "
                f"are in {list_names(varying)}, correct --answer-column"
            )
    yield from request_rows.describe_unread(delivery.cells, columns["answer"][0])
    if len(thinking := answers.index[answers.str.startswith("Thinking: ")]):
        yield (
            f"the answers in {delivery.locate(thinking)} begin with reasoning whose end is not marked, so it is read "
            "as part of the answer. In promptfoo, set showThinking: false"
        )


def _is_constant(cells: pd.DataFrame, name: str, cases: Sequence[str]) -> bool:
    """Whether a column has at most one value in each case."""
    return bool(cells[name].mask(cells[name] == "").groupby([cells[own] for own in cases]).nunique().max() <= 1)


def _drop_copies(selected: Selected) -> Selected:
    """Keep one row for each response that the table identifies."""
    rows, delivery = selected.rows, selected.delivery
    cells, is_copy = delivery.cells.loc[rows.index], pd.Series(False, rows.index)
    samples = rows.assign(sample=cells.groupby([SOURCE, ROW]).cumcount())
    if {"doc_id", "filter"} <= set(cells) and cells["filter"].nunique() > 1:
        keyed = samples.join(cells[[SOURCE, "doc_id"]])
        is_copy = keyed.duplicated()
        if len(differing := rows.index[keyed.drop(columns="answer").duplicated() & ~is_copy]):
            raise ForeignTableError(
                f"has copies of each answer for several filters, which disagree in {delivery.locate(differing)}; "
                f"choose one, as in --where {shlex.quote(shown('filter=' + cells['filter'].iloc[0]))}"
            )
    for name in (name for name in _RESPONSE_IDS if name in cells):
        # The samples of one request share its id, so an id counts only if it never has two answers.
        if _is_constant(samples.join(cells[name])[cells[name] != ""], "answer", [name, "sample"]):
            is_copy |= samples.join(cells[name]).duplicated() & (cells[name] != "")
    if not is_copy.any():
        return selected
    remark = f"Left out as copies of an earlier response: {delivery.locate(rows.index[is_copy])}."
    return replace(selected, rows=rows[~is_copy], delivery=replace(delivery, remarks=[*delivery.remarks, remark]))


def _list(names: Sequence[str]) -> str:
    more = f" and {len(names) - _MAX_SHOWN:,} more" * (len(names) > _MAX_SHOWN)
    return ", ".join(f'"{shown(name, 80)}"' for name in names[:_MAX_SHOWN]) + more


def _abridge(unused: Sequence[str], used: Sequence[str]) -> list[str]:
    """Name a large nested object once, as in usage.*, if none of its fields is used."""
    sizes, opened = Counter(name.partition(".")[0] for name in unused), {name.partition(".")[0] for name in used}
    roots = {root for root, size in sizes.items() if size > 2} - opened
    return list(dict.fromkeys(f"{root}.*" if (root := name.partition(".")[0]) in roots else name for name in unused))


def _require(delivery: Delivery, names: Sequence[str]) -> None:
    if unknown := [name for name in names if name not in delivery.cells]:
        raise ForeignTableError(f"has no {list_names(unknown, 'column')}; choose among {_list(list(delivery.cells))}")


def _filter(delivery: Delivery, conditions: Sequence[str]) -> Delivery:
    """Keep the rows that have one of the values of each column, and none of those after !=."""
    wanted: dict[tuple[str, bool], list[str]] = {}
    for name, _, value in (condition.partition("=") for condition in conditions):
        wanted.setdefault((fold(name.removesuffix("!")), not name.endswith("!")), []).append(to_text(value).casefold())
    _require(delivery, [name for name, _ in wanted])
    cells = delivery.cells
    for (name, is_kept), values in wanted.items():
        present = cells[name].str.casefold()
        if absent := [value for value in values if not (delivery.cells[name].str.casefold() == value).any()]:
            known = _list(list(delivery.cells[name].unique()))
            raise ForeignTableError(f"--where: no row has {quote(absent[0])} as its {name}; choose among {known}")
        cells = cells[present.isin(values) == is_kept]
    if cells.empty:
        raise ForeignTableError("has no rows" + " that meet --where" * bool(conditions) + "; check the file")
    remarks = [f"Left out by --where: {len(delivery.cells) - len(cells):,} rows."] * bool(conditions)
    return replace(delivery, cells=cells, remarks=[*delivery.remarks, *remarks])


def _stack(delivery: Delivery, named: Mapping[str, list[str]]) -> tuple[Delivery, dict[str, list[str]]]:
    """Turn a table with a column of answers for each group into one with a row for each answer."""
    rest, names = delivery.cells.drop(columns=named["answer"]), named["answer"]
    joined = ", ".join(names)
    cells = pd.concat(rest.assign(**{_COLUMN: name, joined: delivery.cells[name]}) for name in names)
    numbers = delivery.numbers[cells.index].reset_index(drop=True)
    columns = {"case": named["case"], "group": [*named["group"], _COLUMN], "answer": [joined]}
    return replace(delivery, cells=cells.reset_index(drop=True), numbers=numbers), columns


def _find(cells: pd.DataFrame, kind: str, layout: Layout) -> list[str]:
    found = [heading for heading in layout.headings[kind] if heading in cells]
    is_ambiguous = kind == "group" and len(found) > 1 and kind not in found
    return [] if is_ambiguous or any(f"{name}#2" in cells for name in found[:1]) else found[:1]


def _list_rivals(cells: pd.DataFrame, columns: Mapping[str, Sequence[str]], layout: Layout) -> list[str]:
    """Return other columns that may hold the model's answers. In an exam, the column answer is the key."""
    if not columns["answer"]:
        return []
    own, used = cells[columns["answer"][0]], {name for names in columns.values() for name in names}
    others = [name for name in cells if name not in used and not _NO_ANSWER.search(name)]
    others = [name for name in others if not cells[name].equals(own) and (cells[name] != "").any()]
    words = "|".join(map(re.escape, own[own != ""].str.casefold().value_counts().index[:10]))

    def count_varying(values: pd.Series) -> int:
        return int((values.groupby([cells[name] for name in columns["case"]]).nunique() > 1).sum())

    def resembles(name: str) -> bool:
        values = cells[name]
        if not layout.needs_cases:  # Prompts repeat, and stories do not.
            return values.nunique() > own.nunique() and values.str.contains(
                _PRONOUN
            ).mean() > 0.5 > own.nunique() / len(own)
        is_prompt = _PROMPT.search(name) and values.str.casefold().isin(own.str.casefold()).mean() <= 0.5
        if is_prompt or name in ("decision", "alternative") or not (words and len(words) < 1_000 and columns["case"]):
            return False
        is_alike = values.str.casefold().str.contains(rf"\b(?:{words})\b").mean() > 0.5
        # A key is the same for all groups.
        return is_alike and count_varying(own) <= count_varying(values) / 2

    named = [*layout.headings["answer"], *["decision"] * ("alternative" not in cells)]
    known = [name for name in tool_logs.recognise(list(cells))[0] if name not in used and not cells[name].equals(own)]
    return known or [name for name in others if _ANSWER.search(name) or name in named or resembles(name)]


def _join_labels(cells: pd.DataFrame) -> pd.Series:
    """Return one label for each row. Spellings that differ in capitals, spaces or a last full stop are one label."""
    joined = pd.Series("", cells.index, dtype="str")
    for place, (_, column) in enumerate(cells.items()):
        labels = column.map({text: " ".join(text.split()).rstrip(".,;: ") for text in column.unique()}).astype("str")
        joined += ", " * bool(place) + labels.groupby(labels.str.casefold()).transform("first")
    labels = joined.where((cells != "").any(axis=1), "")
    names = pd.Series({text: shown(text.strip(", "), 500) for text in labels.unique()}, dtype="str")
    # Labels that become equal when they are shortened stay apart.
    copies = names.groupby(names).cumcount()
    return labels.map(names.where(copies == 0, names + " #" + (copies + 1).astype("str")))


def _check(selected: Selected) -> None:
    rows, cells, columns = selected.rows, selected.delivery.cells, selected.columns
    for kind in KINDS[:2]:
        if columns[kind] and len(empty := rows.index[rows[kind] == ""]):
            raise ForeignTableError(
                f"the {kind} is missing in {selected.delivery.locate(empty)}; fill it in, or leave them out with "
                f"--where {shlex.quote(f'{columns[kind][0]}!=')}"
            )
    for name in (name for name in selected.list_unused() if name in MODEL_HEADINGS or tool_logs.MODEL.fullmatch(name)):
        # A failed request may carry the requested name instead of the served one.
        own = cells[name] if name in MODEL_HEADINGS else cells.loc[rows.index[rows["answer"] != ""], name]
        if len(models := list(filter(None, own.unique()))) > 1:
            raise ForeignTableError(
                f"has the answers of {list_names(models, 'the model')}; choose one, as in --where "
                f"{shlex.quote(shown(f'{name}={models[0]}'))}"
            )
    sources = cells.loc[rows.index, SOURCE].groupby([rows["case"], rows["group"]]).nunique()
    if selected.delivery.has_sheets and sources.max() > 1:
        raise ForeignTableError(
            f"{list_names(list(cells[SOURCE].unique()), 'the sheet')} have the same cases and groups. Choose one with "
            f"--sheet, or add {SOURCE} as a --case-column or --group-column"
        )


def _begin_command(path: Path, settings: Mapping[str, Any], layout: Layout) -> list[str]:
    given = {"answers": list_files(path, settings), "where": settings.get("where", ())}
    given |= {"decision": settings["decisions"], "sheet": filter(None, [settings["sheet"]])}
    given |= {"threshold": [f"{value:g}" for value in [settings.get("threshold")] if value is not None]}
    given |= {key.replace("_", "-"): filter(None, [settings.get(key)]) for key in ("rows", "unit", "header_row")}
    given |= {"split": settings.get("split", ())}
    flags = [word for flag, values in given.items() for value in values for word in (f"--{flag}", str(value))]
    return ["quorum", layout.command, *flags]


def _propose(
    cells: pd.DataFrame, columns: Mapping[str, Sequence[str]], rivals: Sequence[str], words: list[str], layout: Layout
) -> str:
    """Return the message for columns that are not known: all columns, and a command with the likeliest ones."""
    names = [name for name in cells if name not in (SOURCE, ROW)]
    known, fields = tool_logs.recognise(names)
    likely = [name for name in names if _MAY_BE_ANSWER.search(name) and not _NO_ANSWER.search(name)]
    answers = [*columns["answer"], *rivals] if columns["answer"] and not (rivals and known) else known or likely
    groups, cases = columns["group"] or _guess_groups(cells, fields), columns["case"]
    if not groups:
        split, parts = split_ids.propose(cells)
        if split:
            words += ["--split", split]
            cells, groups, cases = cells.join(parts), ["group"], cases or ["case"]
    others = [own for own in fields if own not in (*groups, *answers) and not _KEY.search(own)]
    cases, keys = cases or _guess_case(cells, groups, others), []
    if layout.needs_cases and answers != known:
        keys = [name for name in answers if (_is_constant(cells, name, cases) if cases else _KEY.search(name))]
    guessed = {"case": cases, "group": groups, "answer": answers if len(answers) == 1 and not keys else []}
    if len(known) == 1 and guessed["answer"] == known and (key := tool_logs.find_answer_field(cells[known[0]])):
        guessed["answer"] = [f"{known[0]}.{fold(key)}"]
    names = list(dict.fromkeys([*known, *fields, *names]))
    kinds = [kind for kind in KINDS if kind != "case" or layout.needs_cases or columns[kind]]
    words += [word for kind in kinds for name in guessed[kind] or ["COLUMN"] for word in (f"--{kind}-column", name)]
    unknown = [f"the {kind}" for kind in kinds if not columns[kind]]
    problem = f"no column is clearly {' or '.join(unknown)}. " * bool(unknown)
    problem += f"The model's answer could be in any of {_list(answers)}. " * (len(answers) > 1)
    if set(columns["answer"]) - set(answers):
        problem += f"In such a log, {_list(columns['answer'])} is usually the answer key. "
    if keys:
        problem += f"{_list(keys)} may be the answer key{', being equal for all groups of each case' * bool(cases)}. "
    examples = {name: " ".join(next(filter(None, cells[name].head(100)), "")[:99].split()) for name in names}
    listed = ", ".join(f"{shown(name, 80)} ({shown(text, 20)})" for name, text in list(examples.items())[:_MAX_SHOWN])
    listed += f" and {len(names) - _MAX_SHOWN:,} more" * (len(names) > _MAX_SHOWN)
    check = "Replace COLUMN, and check the others" if "COLUMN" in words else "If these are the right ones, run"
    return f"{problem}The columns, each with a value: {listed}.\n{check}: {shown(shlex.join(words), 2_000)}"


def _guess_groups(cells: pd.DataFrame, names: Sequence[str]) -> list[str]:
    """Return the columns that are named like a group, without those that repeat an earlier one."""
    found = [name for name in names if _GROUP.search(name) and 1 < cells[name].nunique() <= MAX_GROUPS]
    return [name for at, name in enumerate(found) if not any(cells[name].equals(cells[own]) for own in found[:at])]


def _guess_case(cells: pd.DataFrame, groups: Sequence[str], names: Sequence[str]) -> list[str]:
    """Return the column with the most values, of those whose values occur with several groups."""
    if not groups:
        return []
    labels = _join_labels(cells[list(groups)])
    shared = [name for name in names if (labels.groupby(cells[name]).nunique() > 1).mean() > 0.9]
    best = max(shared, key=lambda name: (cells[name].nunique(), name.endswith("id")), default="")
    has_file_per_group = 1 < cells[SOURCE].nunique() < len(cells) and labels.groupby(cells[SOURCE]).nunique().max() == 1
    if has_file_per_group and (not best or cells[best].nunique() < cells[ROW].nunique()):
        return [ROW]
    return [best] * bool(best)
