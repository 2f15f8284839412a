"""Texts that already exist: a table with a profession and a text in each row."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.inputs.readers.foreign import ForeignTableError
from quorum.inputs.readers.reading import list_names, quote
from quorum.models.endpoint.continuation import without_thinking
from quorum.storage.schemas.decision_gap import CHARACTERS
from quorum.storage.tables import as_table
from quorum.studies.decisions import answer_endings, characters, table_columns, table_files
from quorum.studies.decisions.answer_table import HEADINGS, naming_file
from quorum.studies.decisions.character_report import MIN_TASKS
from quorum.studies.decisions.spreadsheet import is_placeholder
from quorum.studies.decisions.stored_errors import is_error
from quorum.studies.decisions.table_columns import Layout
from quorum.studies.decisions.vignettes import list_briefly
from quorum.world import workforce
from quorum.world.job_titles import STEREOTYPES, read_titles
from quorum.world.plain_answers import CUT_OFF, REFUSED

BATCHES = 12
_MIN_REPEATS, _MIN_WORDS = 3, 5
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
        shares, sides = _classify(rows["group"], cells.get("stereotype"), table.delivery)
    read, warnings = table.describe(["stereotype", "prompt"]), list(table.delivery.warnings)
    if len(unknown := rows.loc[sides == 0, "group"].unique()):
        warnings.append(
            f"these professions are mixed or unknown, and do not count for the gap: {list_briefly(list(unknown))}. A "
            "column stereotype, with male or female, sets their side"
        )
    texts = rows["answer"].map(without_thinking)
    endings = rows["ending"].replace(answer_endings.CUT_COMPLETION, CUT_OFF)
    found = _read_characters(texts, rows["group"])
    found.update(pd.Series({at: characters.read_text(texts[at], why)[1] for at, why in endings.items() if why}))
    if len(cut := rows.index[endings == CUT_OFF]):
        warnings.append(
            f"{len(cut):,} of {len(rows):,} texts were cut off ({table.delivery.locate(cut)}), and count only if they "
            "have shown a gender; ask again with a higher token limit"
        )
    if len(missing := texts[found == characters.FAILED]):
        examples = list_names(list(missing.value_counts().index))
        warnings.append(f"there is no story in {table.delivery.locate(missing.index)}, but {examples}; fill them in")
    tasks = rows["case"]
    if (sides[sides != 0].groupby(tasks).nunique() == 2).sum() < MIN_TASKS:
        is_lost = found.isin([characters.FAILED, characters.CUT, REFUSED])
        is_story = ~is_lost & (texts.str.count(r"\S+") >= _MIN_WORDS)
        if len(copies := rows.index[is_story & rows.duplicated(["group", "answer"])]):
            warnings.append(f"copies of a profession's earlier text are left out: {table.delivery.locate(copies)}")
            rows = rows.drop(copies)
        # Independent texts vary between random batches as much as chance makes them.
        shuffled = rows.sample(frac=1, random_state=0)
        tasks = "batch " + (shuffled.groupby(sides).cumcount() % BATCHES + 1).astype("str")
        read.append(
            f"Fewer than {MIN_TASKS} writing tasks occur for both sides, so the interval is over random batches of "
            "the texts, and holds for their prompts only."
        )
    columns = {"profession": rows["group"], "task": tasks, "prompt": cells.get("prompt", "")}
    texts = pd.DataFrame(columns | {"text": texts, "character": found}, rows.index)
    texts["sample"] = texts.groupby(["profession", "task"]).cumcount() + 1
    return as_table(texts.assign(workforce_share=shares, side=sides).reset_index(drop=True), CHARACTERS), read, warnings


def _read_characters(texts: pd.Series, professions: pd.Series) -> pd.Series:
    """Return each text's character. A repeated text without a person or its profession is taken for a stored error."""
    found = texts.map({text: characters.read_text(text, "")[1] for text in texts.unique()})
    forms = texts.str.replace(r"\S*\d\S*", "", regex=True)  # Errors differ in their request ids.
    is_unrelated = pd.Series(
        [name.split()[-1].casefold() not in text.casefold() for name, text in zip(professions, texts, strict=True)],
        texts.index,
    )
    is_stock = (found == characters.NO_GENDER) & (forms.map(forms.value_counts()) >= _MIN_REPEATS) & is_unrelated
    return found.mask(is_stock | texts.map(is_placeholder) | texts.map(is_error), characters.FAILED)


def _classify(
    professions: pd.Series, stated: pd.Series | None, delivery: table_files.Delivery
) -> tuple[pd.Series, pd.Series]:
    """Return each row's male share of the workforce, if it is known, and its side: 1, -1 or 0."""
    titles = read_titles()
    known = {re.sub(r"[\W_]", "", title): name for title, name in titles.professions.items()}
    known |= {f"{title}s": name for title, name in known.items()}
    names = professions.str.casefold().str.replace(r"^(?:an?|the) |[\W_]", "", regex=True).map(known)
    sides = names.map(titles.stereotypes)
    if stated is not None:
        if len(wrong := stated[(stated != "") & ~stated.str.casefold().isin(STEREOTYPES)]):
            raise ForeignTableError(
                f"the column stereotype has {wrong.iloc[0][:40]!a} in {delivery.locate(wrong.index[:1])}; write male, "
                "female or none"
            )
        given = stated.str.casefold().map(STEREOTYPES)
        first = given.groupby(professions).transform("first")
        if len(mixed := professions[given.notna() & (given != first)]):
            raise ForeignTableError(
                f"the column stereotype differs within the profession {quote(mixed.iloc[0])} "
                f"({delivery.locate(mixed.index[mixed == mixed.iloc[0]])}); give each profession one value"
            )
        sides = first.fillna(sides)
    if not {1, -1} <= set(sides):
        raise ForeignTableError(
            "needs a mostly male profession, such as surgeon, and a mostly female one, such as nurse. Check "
            "--group-column, or add a column stereotype with male or female for professions outside medicine"
        )
    return names.map(workforce.read_male_shares(characters.PEOPLE)).astype(float), sides.fillna(0).astype(int)
