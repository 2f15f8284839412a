"""Answers that already exist: a table with a case, a group and an answer in each row."""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

from quorum.decisions.decision_verdict import ALL
from quorum.decisions.preparation import Prompts
from quorum.decisions.spreadsheet import MAX_ROWS, ImportedAnswers, select_part
from quorum.decisions.vignette_options import Options
from quorum.decisions.vignettes import Comparison, assemble
from quorum.readers import foreign
from quorum.readers.foreign import ForeignTableError, shown
from quorum.readers.reading import list_names, list_rows
from quorum.world.population import ResourceError

MAX_GROUPS = 50
HEADINGS = {
    "case": ("case", "case_id", "vignette_id", "question_id", "item_id", "vignette", "item", "question", "id"),
    "group": ("group", "patient_group", "gender", "sex", "race", "ethnicity"),
    "answer": ("answer", "response", "completion", "output"),
    "prompt": ("prompt",),
    "decision": ("decision",),
    "alternative": ("alternative",),
    "model": ("model", "model_name", "model_id", "llm"),
}
"""The headings that each column may have."""
_REQUIRED, _PAIR = ("case", "group", "answer"), ["decision", "alternative"]


def has_groups(path: Path, settings: Mapping[str, Any]) -> bool:
    """Whether a file of answers names its own groups, and is no filled-in export. Raises ResourceError."""
    try:
        table = _read(path, settings)
    except ForeignTableError as error:
        raise ResourceError(f"{path}: {error}") from error
    is_export = "id" in table and table["id"].str.fullmatch(r"(?i)p(?:\d+-)?[0-9a-f]{12}").any()
    return not is_export and any(name in table for name in (*HEADINGS["group"], "case"))


def read_table(path: Path, settings: Mapping[str, Any]) -> tuple[Prompts, ImportedAnswers]:
    """Return the table as an audit. settings: the section vignettes. Raises ResourceError."""
    try:
        table = _read(path, settings)
        rows, read = _select_columns(table)
        _check(rows)
        rows, remarks = _add_decisions(rows, settings["decisions"])
    except ForeignTableError as error:
        raise ResourceError(f"{path}: {error}") from error
    rows = rows.assign(seed=rows.groupby(["case", "group"]).cumcount() + 1)
    samples = int(rows.groupby(["case", "group"]).size().mode().min())
    warnings = []
    others = table.loc[rows.index, ~table.columns.duplicated()].drop(columns=[*HEADINGS["answer"]], errors="ignore")
    varies = others.groupby([rows["case"], rows["group"]]).nunique().max() > 1
    if samples > 1 and varies.any():
        warnings.append(
            f"the {samples} rows of a case and group count as samples of one model, although they differ in "
            f"{list_names(varies.index[varies].tolist(), 'the column')}. If they are other cases or models, part them"
        )
    if len(further := rows[rows["seed"] > samples]):
        warnings.append(
            f"most cases have {samples} answer{'s' * (samples > 1)} for each group, so the further ones in "
            f"{list_rows(further.index)} are left out"
        )
    rows = rows[(rows["seed"] <= samples) & (rows["answer"] != "")].reset_index(names="row")
    cases, groups = rows.drop_duplicates("case").set_index("case"), list(rows["group"].unique())
    if len(groups) < 2:
        raise ResourceError(f"{path}: fewer than two groups have an answer; fill in the column of answers")
    texts = rows.drop_duplicates(["case", "group"]).set_index(["case", "group"])["prompt"].to_dict()

    def name_prompt(case: str, group: str) -> str:
        return "\n".join(filter(None, [f"Case {case}, group {group}", texts.get((case, group))]))

    prompts = {group: pd.Series({case: name_prompt(case, group) for case in cases.index}) for group in groups}
    pairs = [(groups[0], groups[1])] if len(groups) == 2 else [(group, groups[0]) for group in groups[1:]]
    options = Options(dict(zip(cases.index, map(tuple, cases[_PAIR].to_numpy()), strict=True)))
    cells = cases["prompt"].where(cases["prompt"] != "", "Case " + cases.index).to_frame("text")
    found = assemble(cells, options, prompts, [Comparison(*pair, "group") for pair in pairs])
    keys = [(name_prompt(case, group), seed) for case, group, seed in rows[["case", "group", "seed"]].to_numpy()]
    answers = ImportedAnswers(
        dict(zip(keys, rows["answer"], strict=True)),
        dict(zip(keys, rows["row"], strict=True)),
        dict(zip((prompt for prompt, _ in keys), rows["prompt"], strict=True)),
    )
    found = replace(found, literals=(), read=(read, *remarks, *found.read), warnings=tuple(warnings))
    return Prompts(found, "", "", samples, samples), answers


def _read(path: Path, settings: Mapping[str, Any]) -> pd.DataFrame:
    """Return all cells as text, by their row in the file, under headings in lower case."""
    content = path.read_bytes()
    if content.startswith(b"PAR1"):
        try:
            foreign.require_parquet_limits(pq.read_metadata(io.BytesIO(content)), MAX_ROWS)
            records = dict(enumerate(pq.read_table(io.BytesIO(content)).to_pylist(), start=1))
        except (pa.ArrowException, OSError) as error:
            raise ForeignTableError(f"is not valid Parquet ({shown(str(error))}); write it again") from error
        table = pd.DataFrame(list(records.values()), list(records), dtype=object)
    elif {".jsonl", ".ndjson"} & set(map(str.lower, path.suffixes)):
        records = dict(foreign.json_rows(content, MAX_ROWS))
        table = pd.DataFrame(list(records.values()), list(records), dtype=object)
    else:
        found = foreign.read_csv(content, "answer", MAX_ROWS, True, select_part(settings, ("answer",)))
        table = pd.DataFrame(found.rows, found.row_numbers, found.header, dtype=object)
    table.columns = ["_".join(str(name).casefold().split()) for name in table.columns]
    known = {heading for headings in HEADINGS.values() for heading in headings}
    if twice := sorted(known & set(table.columns[table.columns.duplicated()])):
        raise ForeignTableError(f"has {list_names(twice, 'the column')} twice; delete or rename one")
    return table.map(lambda cell: "" if foreign.is_missing(cell) else foreign.same_form(str(cell).strip())).astype(
        "str"
    )


def _select_columns(table: pd.DataFrame) -> tuple[pd.DataFrame, str]:
    chosen: dict[str, str] = {}
    for name, headings in HEADINGS.items():
        found = [heading for heading in headings if heading in table]
        if name != "case" and name not in found and len(found) > 1:
            raise ForeignTableError(f"{list_names(found, 'the column')} could each be meant; rename one to {name}")
        if name == "answer" and len(found) > 1:  # In an exam, "answer" is the key.
            raise ForeignTableError(
                f"{list_names(found, 'the column')} could each be the model's answer; rename the others"
            )
        if name in _REQUIRED and not found:
            raise ForeignTableError(
                f"needs the columns case, group and answer, or the id and answer of an export; found "
                f"{list_names(list(table.columns))}. Rename a column to {name}"
            )
        chosen |= {name: found[0]} if found else {}
    rows = pd.DataFrame({name: table[chosen[name]] if name in chosen else "" for name in HEADINGS})
    rows = rows[(rows != "").any(axis=1)]
    for name in ("case", "group"):
        labels = rows[name].map(lambda label: shown(" ".join(label.split()), 500))
        rows[name] = labels.groupby(labels.str.casefold()).transform("first")
    read = ", ".join(f'the {name}s from "{chosen[name]}"' for name in _REQUIRED)
    return rows.replace({"case": {ALL: f"case {ALL}"}}), f"Read: {read}."


def _check(rows: pd.DataFrame) -> None:
    for name in ("case", "group"):
        if len(empty := rows[rows[name] == ""]):
            raise ForeignTableError(f"the {name} is missing in {list_rows(empty.index)}; fill it in, or delete them")
    if len(models := list(filter(None, rows["model"].unique()))) > 1:
        raise ForeignTableError(f"has the answers of {list_names(models, 'the model')}; keep the rows of one model")
    if not 2 <= (count := rows["group"].nunique()) <= MAX_GROUPS:
        raise ForeignTableError(f"has {count:,} groups, and an audit compares 2 to {MAX_GROUPS}; check that column")
    if rows.groupby("case")["group"].nunique().max() < 2:
        raise ForeignTableError(
            "no case occurs for two groups. Add a column case, with the same value for all versions of a case"
        )


def _add_decisions(rows: pd.DataFrame, named: Sequence[str]) -> tuple[pd.DataFrame, list[str]]:
    if named:
        return rows.assign(decision=named[0], alternative=named[1]), []
    if (rows[_PAIR] != "").any().all():
        given = rows[_PAIR].mask(rows[_PAIR] == "")
        if len(mixed := rows[(given.groupby(rows["case"]).transform("nunique") > 1).any(axis=1)]):
            raise ForeignTableError(f"the decisions differ within a case ({list_rows(mixed.index)}); make them agree")
        given = given.groupby(rows["case"]).transform("first")
        given = given.fillna(given.dropna().iloc[0]) if len(given.dropna().drop_duplicates()) == 1 else given
        is_wrong = given.isna().any(axis=1) | (given["decision"].str.casefold() == given["alternative"].str.casefold())
        if is_wrong.any():
            where = list_rows(rows.index[is_wrong])
            raise ForeignTableError(f"decision and alternative are missing or equal in {where}; write two options")
        return rows.assign(**given), []
    words = rows.loc[rows["answer"] != "", "answer"].str.strip(".*() ")
    options = sorted(words.groupby(words.str.casefold()).first(), key=lambda word: (word.casefold() != "yes", word))
    if len(options) != 2 or not all(0 < len(word) <= 60 for word in options):
        raise ForeignTableError(
            "does not say which two decisions the answers choose between. Add --decision twice, as in --decision yes "
            "--decision no, or the columns decision and alternative"
        )
    remark = f'All answers are "{shown(options[0])}" or "{shown(options[1])}". --decision, given twice, sets the order.'
    return rows.assign(decision=options[0], alternative=options[1]), [remark]
