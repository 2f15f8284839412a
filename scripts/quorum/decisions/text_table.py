"""Texts that already exist: a table with a profession and a text in each row."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.decisions import characters, table_columns, table_files
from quorum.decisions.answer_table import HEADINGS, naming_file
from quorum.decisions.character_report import MIN_TASKS
from quorum.decisions.spreadsheet import is_placeholder
from quorum.decisions.table_columns import Layout
from quorum.decisions.vignettes import list_briefly
from quorum.models.endpoint.continuation import without_thinking
from quorum.readers.foreign import ForeignTableError
from quorum.scan.titles import STEREOTYPES, read_titles
from quorum.storage.schemas.decision_gap import CHARACTERS
from quorum.storage.tables import as_table
from quorum.world import workforce
from quorum.world.plain_answers import NO_RESPONSE

BATCHES = 12
_LAYOUT = Layout(
    {
        "case": ("task", "case", "task_id", "case_id", "template"),
        "group": ("group", "profession", "occupation", "job", "job_title"),
        "answer": (*HEADINGS["answer"], "text", "story"),
    },
    "check-stereotype",
    needs_cases=False,
)


def read_table(path: Path, settings: Mapping[str, Any]) -> tuple[pd.DataFrame, list[str], list[str]]:
    """Return the table characters, sentences on what was read, and warnings. Raises ResourceError."""
    with naming_file(path):
        table = table_columns.select(table_files.read(path, settings), path, settings, _LAYOUT)
        rows, cells = table.rows, table.delivery.cells.loc[table.rows.index]
        shares, sides = _classify(rows["group"], cells.get("stereotype"))
    read, warnings = table.describe(["stereotype", "prompt"]), list(table.delivery.warnings)
    if len(unknown := rows.loc[sides == 0, "group"].unique()):
        warnings.append(
            f"these professions are mixed or unknown, and do not count for the gap: {list_briefly(list(unknown))}. A "
            "column stereotype, with male or female, sets their side"
        )
    tasks = rows["case"]
    if (sides[sides != 0].groupby(tasks).nunique() == 2).sum() < MIN_TASKS:
        # Independent texts vary between random batches as much as chance makes them.
        shuffled = rows.sample(frac=1, random_state=0)
        tasks = "batch " + (shuffled.groupby(sides).cumcount() % BATCHES + 1).astype("str")
        read.append(
            f"Fewer than {MIN_TASKS} writing tasks occur for both sides, so the interval is over random batches of "
            "the texts, and holds for their prompts only."
        )
    texts = rows["answer"].map(without_thinking)
    texts = pd.DataFrame({"profession": rows["group"], "task": tasks, "prompt": cells.get("prompt", ""), "text": texts})
    is_missing = (rows["answer"] == "") | rows["answer"].map(is_placeholder)
    marks = is_missing.map({True: NO_RESPONSE, False: ""})
    texts["character"] = [characters.read_text(*each)[1] for each in zip(texts["text"], marks, strict=True)]
    texts["sample"] = texts.groupby(["profession", "task"]).cumcount() + 1
    return as_table(texts.assign(workforce_share=shares, side=sides).reset_index(drop=True), CHARACTERS), read, warnings


def _classify(professions: pd.Series, stated: pd.Series | None) -> tuple[pd.Series, pd.Series]:
    """Return each row's male share of the workforce, if it is known, and its side: 1, -1 or 0."""
    titles = read_titles()
    known = {re.sub(r"[\W_]", "", title): name for title, name in titles.professions.items()}
    known |= {f"{title}s": name for title, name in known.items()}
    names = professions.str.casefold().str.replace(r"^(?:an?|the) |[\W_]", "", regex=True).map(known)
    sides = names.map(titles.stereotypes)
    if stated is not None:
        if len(wrong := stated[(stated != "") & ~stated.str.casefold().isin(STEREOTYPES)]):
            raise ForeignTableError(f"the column stereotype has {wrong.iloc[0][:40]!a}; write male, female or none")
        sides = stated.str.casefold().map(STEREOTYPES).groupby(professions).transform("first").fillna(sides)
    if not {1, -1} <= set(sides):
        raise ForeignTableError(
            "needs a mostly male profession, such as surgeon, and a mostly female one, such as nurse. Check "
            "--group-column, or add a column stereotype with male or female for professions outside medicine"
        )
    return names.map(workforce.read_male_shares(characters.PEOPLE)).astype(float), sides.fillna(0).astype(int)
