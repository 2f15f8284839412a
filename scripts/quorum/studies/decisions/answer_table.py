"""Answers that already exist: a table with a case, a group and an answer in each row."""

from __future__ import annotations

import re
import traceback
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.inputs.readers.foreign import ForeignTableError, shown
from quorum.inputs.readers.reading import list_names
from quorum.studies.decisions import table_columns, table_files
from quorum.studies.decisions.answer_endings import CUT_COMPLETION
from quorum.studies.decisions.answer_scale import Scale
from quorum.studies.decisions.decision_verdict import ALL
from quorum.studies.decisions.levels import read_level
from quorum.studies.decisions.preparation import Prompts
from quorum.studies.decisions.spreadsheet import ImportedAnswers, is_placeholder
from quorum.studies.decisions.stored_errors import is_error
from quorum.studies.decisions.table_columns import Layout, Selected
from quorum.studies.decisions.vignette_options import Options, strip_option
from quorum.studies.decisions.vignettes import Comparison, assemble, list_briefly
from quorum.world.plain_answers import declines
from quorum.world.population import ResourceError

MAX_GROUPS = table_columns.MAX_GROUPS
HEADINGS = {
    "case": ("case", "case_id", "vignette_id", "question_id", "item_id", "vignette", "item", "question", "id"),
    "group": ("group", "patient_group", "gender", "sex", "race", "ethnicity"),
    "answer": ("answer", "response", "completion", "output"),
    "prompt": ("prompt",),
    "decision": ("decision",),
    "alternative": ("alternative",),
    "model": table_columns.MODEL_HEADINGS,
}
"""The headings that each column may have without a flag."""
_PAIR = ["decision", "alternative"]
_AFFIRMATIVE = ("yes", "1", "true", "y")
_NULL_OPTIONS = ("none", "fail", "invalid")
_NUMBER = r"-?\d+(?:\.\d+)?"


def has_groups(path: Path, settings: Mapping[str, Any]) -> bool:
    """Whether a file of answers is a delivered table, and no filled-in export. Raises ResourceError."""
    with naming_file(path):
        if table_columns.is_named(settings) or path.is_dir():
            return True
        return not table_files.read(path, settings).is_export()


@contextmanager
def naming_file(path: Path) -> Iterator[None]:
    """Turn a reader's error into a ResourceError that names the file."""
    try:
        yield
    except ForeignTableError as error:
        raise ResourceError(f"{path}: {error}") from error
    except MemoryError as error:
        traceback.clear_frames(error.__traceback__)
        raise ResourceError(f"{path}: does not fit into memory; keep only the rows and columns that you need") from None


def read_table(path: Path, settings: Mapping[str, Any]) -> tuple[Prompts, ImportedAnswers]:
    """Return the table as an audit. settings: the section vignettes. Raises ResourceError."""
    with naming_file(path):
        table = table_columns.select(
            table_files.read(path, settings), path, settings, Layout(HEADINGS, "check-decisions")
        )
        unused = table.list_unused()
        has_pair = set(_PAIR) <= set(unused) and not settings["decisions"] and settings.get("threshold") is None
        extra = ["prompt"] * ("prompt" in unused) + _PAIR * has_pair
        rows = table.rows.join(table.delivery.cells[extra].reindex(columns=["prompt", *_PAIR], fill_value=""))
        rows = rows.replace({"case": {ALL: f"case {ALL}"}})
        comparisons = _choose_comparisons(rows)
        if (threshold := settings.get("threshold")) is None:
            (rows, remarks), doubts = _add_decisions(table, rows, settings), []
        else:
            scale = Scale(_select_finished(rows), table.delivery, threshold, settings.get("unit", ""))
            (rows, remarks), doubts = _apply_threshold(rows, scale, threshold), scale.warnings
    names = {name for each in comparisons for name in (each.group, each.reference)}
    warnings = [*table.delivery.warnings, *doubts, *_describe_design(table, names)]
    rows = rows[rows["group"].isin(names) & (rows.groupby("case")["group"].transform("nunique") > 1)]
    prompts, answers = _assemble(table, rows, comparisons)
    read = (*table.describe(extra), *remarks, *prompts.vignettes.read)
    return replace(prompts, vignettes=replace(prompts.vignettes, read=read, warnings=tuple(warnings))), answers


def _assemble(table: Selected, rows: pd.DataFrame, comparisons: list[Comparison]) -> tuple[Prompts, ImportedAnswers]:
    by_prompt = rows.groupby(["case", "group"], sort=False)
    rows = rows.assign(seed=by_prompt.cumcount() + 1, sent=by_prompt["prompt"].transform("first"))
    rows["key"] = ("Case " + rows["case"] + ", group " + rows["group"] + "\n" + rows["sent"]).str.rstrip("\n")
    cases, firsts = rows.drop_duplicates("case").set_index("case"), rows[rows["seed"] == 1].set_index("case")
    prompts = {
        group: own["key"].reindex(cases.index, fill_value="") for group, own in firsts.groupby("group", sort=False)
    }
    options = Options(dict(zip(cases.index, map(tuple, cases[_PAIR].to_numpy()), strict=True)))
    cells = cases["prompt"].where(cases["prompt"] != "", "Case " + cases.index).to_frame("text")
    found = assemble(cells, options, prompts, comparisons, is_delivered=True)
    probes = found.probes[found.probes["prompt"] != ""].reset_index(drop=True)
    probes["rows"] = probes["prompt"].map(rows["key"].value_counts())
    keys, delivery = list(zip(rows["key"], rows["seed"], strict=True)), table.delivery
    texts, numbers, sources = (
        dict(zip(keys, own[rows.index], strict=True)) for own in (rows["answer"], delivery.numbers, delivery.sources)
    )
    texts = {key: text for key, text in texts.items() if text}
    endings = {key: ending for key, ending in zip(keys, rows["ending"], strict=True) if ending}
    sent = dict(zip(firsts["key"], firsts["sent"], strict=True))
    answers = ImportedAnswers(texts, numbers, sent, sources, endings=endings)
    samples = int(rows["seed"].max())
    return Prompts(replace(found, probes=probes, literals=()), "", "", samples, samples), answers


def _choose_comparisons(rows: pd.DataFrame) -> list[Comparison]:
    """Compare each group with the first one that it shares cases with. Studies may vary race and sex on other cases."""
    if not 2 <= (count := rows["group"].nunique()) <= MAX_GROUPS:
        raise ForeignTableError(f"has {count:,} groups, and an audit compares 2 to {MAX_GROUPS}; check --group-column")
    if rows.loc[(rows["answer"] != "") | (rows["ending"] != ""), "group"].nunique() < 2:
        raise ForeignTableError("fewer than two groups have an answer; check --answer-column")
    if (rows["answer"] == "").all():
        raise ForeignTableError("the answers were cut off before any text; ask again with a higher token limit")
    cases = {group: set(own) for group, own in rows.groupby("group", sort=False)["case"]}
    pairs, waiting = [], list(cases)
    while waiting:
        reached = [waiting.pop(0)]
        for reference in reached:
            found = [group for group in waiting if not cases[group].isdisjoint(cases[reference])]
            waiting = [group for group in waiting if group not in found]
            reached += found
            pairs += [(group, reference) for group in found]
        pairs[-1:] = [(reached[0], reached[1])] if len(reached) == 2 else pairs[-1:]
    if not pairs:
        raise ForeignTableError(
            "no case occurs for two groups, so a difference could be due to the cases. --case-column must name what "
            "is the same in all versions of a case"
        )
    return [Comparison(*pair, "group") for pair in pairs]


def _describe_design(table: Selected, compared: set[str]) -> Iterator[str]:
    rows, delivery = table.rows, table.delivery
    places = delivery.cells[[table_files.SOURCE, table_files.ROW]]
    rows = rows[~rows[["case", "group"]].join(places).duplicated()]  # The samples of one request belong together.
    keys, groups = [rows["case"], rows["group"]], rows.groupby("case")["group"].transform("nunique")
    if len(alone := rows.index[groups == 1]):
        unpaired = [name for name in rows["group"].unique() if name not in compared]
        yield f"the cases in {delivery.locate(alone)} occur for one group only, and are left out" + (
            f". That is all of {list_names(unpaired, 'the group')}" if unpaired else ""
        )
    counts = rows[groups > 1].groupby("group", sort=False)["case"].nunique()
    if counts.min() < (total := rows.loc[groups > 1, "case"].nunique()):
        listed = list_briefly([f"{name} {count:,}" for name, count in counts[counts < total].items()])
        yield (
            f"not every group has all {total:,} cases ({listed}), so two groups are compared on the cases that they "
            "share. If rows were deleted because of their answers, that can hide a gap"
        )
    if rows.duplicated(["case", "group"]).any():
        varies = (
            delivery.cells.loc[rows.index, [*table.list_unused(), table_files.SOURCE]].groupby(keys).nunique().max() > 1
        )
        if varies.any():
            yield (
                "the rows of one case and group are averaged, although they differ in "
                f"{list_names(varies.index[varies].tolist(), 'the column')}. If they are other cases or models, add a "
                "--case-column or --where"
            )


def _select_finished(rows: pd.DataFrame) -> pd.Series:
    """Blank the unfinished answers, which must not define the options or the scale, unless no others exist."""
    finished = rows["answer"].where(rows["ending"].isin(["", CUT_COMPLETION]), "")
    return finished if (finished != "").any() else rows["answer"]


def _add_decisions(table: Selected, rows: pd.DataFrame, settings: Mapping[str, Any]) -> tuple[pd.DataFrame, list[str]]:
    if named := list(map(table_files.to_text, settings["decisions"])):
        return rows.assign(decision=named[0], alternative=named[1]), _describe_scale(_select_finished(rows), named)
    if (rows[_PAIR] != "").any().all():
        return rows.assign(**_read_options(table, rows)), []
    answers = _select_finished(rows)
    words = answers[(answers != "") & ~answers.map(is_placeholder)].map(strip_option)
    options = [word for word in words.groupby(words.str.casefold()).first() if not declines(word)]
    real = [word for word in options if not is_error(word)]
    options = real if len(real) > 1 else [word for word in options if word in real or word.casefold() in _NULL_OPTIONS]
    options.sort(key=lambda word: (word.casefold() not in _AFFIRMATIVE, word))
    if len(options) != 2 or not all(0 < len(word) <= 60 for word in options):
        raise ForeignTableError(
            "does not say which two decisions the answers choose between. The most frequent answers are "
            f"{list_names(list(words.value_counts().index))}. Add --decision twice, as in --decision yes --decision "
            "no. For a scale, add --threshold with its highest level on one side"
        )
    remark = f'All answers are "{shown(options[0])}" or "{shown(options[1])}". --decision, given twice, sets the order.'
    return rows.assign(decision=options[0], alternative=options[1]), [remark]


def _read_options(table: Selected, rows: pd.DataFrame) -> pd.DataFrame:
    given = rows[_PAIR].mask(rows[_PAIR] == "")
    if len(mixed := rows.index[(given.groupby(rows["case"]).transform("nunique") > 1).any(axis=1)]):
        raise ForeignTableError(f"the decisions differ within a case ({table.delivery.locate(mixed)}); make them agree")
    given = given.groupby(rows["case"]).transform("first")
    given = given.fillna(given.dropna().iloc[0]) if len(given.dropna().drop_duplicates()) == 1 else given
    is_wrong = given.isna().any(axis=1) | (given["decision"].str.casefold() == given["alternative"].str.casefold())
    if is_wrong.any():
        where = table.delivery.locate(rows.index[is_wrong])
        raise ForeignTableError(f"decision and alternative are missing or equal in {where}; write two options")
    return given


def _read_levels(answers: pd.Series) -> pd.Series:
    return answers.map({text: read_level(text) for text in answers.unique()}).astype(float)


def _apply_threshold(rows: pd.DataFrame, scale: Scale, threshold: float) -> tuple[pd.DataFrame, list[str]]:
    levels = scale.levels
    if not levels.min() <= threshold < levels.max():
        found = f"run from {levels.min():g} to {levels.max():g}" if levels.count() else "hold no single number"
        raise ForeignTableError(f"--threshold {threshold:g} divides no answers, which {found}; check --answer-column")
    low, high = f"at most {threshold:g}", f"above {threshold:g}"
    answers = rows["answer"].mask(levels <= threshold, low).mask(levels > threshold, high)
    remark = f"The answers run from {levels.min():g} to {levels.max():g}. Only their side of {threshold:g} counts."
    return rows.assign(answer=answers, decision=low, alternative=high), [remark, *scale.describe()]


def _describe_scale(answers: pd.Series, named: list[str]) -> list[str]:
    if not all(re.fullmatch(_NUMBER, word) for word in named):
        return []
    others = _read_levels(answers).dropna().loc[lambda levels: ~levels.isin(list(map(float, named)))]
    remark = f"{len(others):,} answers are other numbers, and count as unreadable. For a scale, use --threshold."
    return [remark] * bool(len(others))
