"""An audit without an API: its prompts as a spreadsheet, and the filled-in spreadsheet as a model."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from hashlib import sha256
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from openpyxl import Workbook
from openpyxl.styles import Alignment, Font

from quorum.inputs.readers import foreign
from quorum.inputs.readers.reading import Selection, list_names, list_rows, quote
from quorum.models import Answers
from quorum.models.endpoint.answers import extract_text
from quorum.models.endpoint.continuation import without_thinking
from quorum.storage import format_marks
from quorum.studies.decisions import answer_endings
from quorum.studies.decisions.stored_errors import is_error
from quorum.studies.decisions.vignettes import Comparison, Vignettes
from quorum.world.decisions import DecisionReader
from quorum.world.plain_answers import NO_RESPONSE
from quorum.world.population import ResourceError

SMALL_CASES, SMALL_CLEAR_CASES = 24, 2
"""The close cases of the small set, and its clear cases for each decision."""
MAX_ROWS, _SHORT = 1_000_000, 20
# The format is in the ids, because nothing else survives a vendor's tools. Unmarked ids have format 1.
_ID_PREFIX = f"p{format_marks.CURRENT[format_marks.PROMPT_SHEET]}-"
_MARKED_ID, _UNMARKED_ID = r"^p([1-9][0-9]{0,2})-[0-9a-f]{12}$", r"^p([0-9a-f]{12})$"
_PLACEHOLDER = re.compile(
    r"#(?:ERROR|N/A|NAME|VALUE|REF|NULL|NUM|DIV/0|BUSY|CALC|SPILL|CONNECT|BLOCKED|GETTING_DATA)[!?]?|Err:\d+"
    r"|(?:Loading|Generating|Thinking)(?:\.{3}|\u2026)",
    re.IGNORECASE,
)
_MAX_SOURCES = 4
_SAME_FLAGS = "use the same cases, configuration and flags (--small, --samples, --system-prompt) as for the export"


def select_small(vignettes: Vignettes, names: Sequence[str]) -> Vignettes:
    """Return a set that one person can paste by hand: two groups, and a fixed sample of the cases."""
    probes = vignettes.probes
    known = list(dict.fromkeys(probes["patient"]))
    names = list(names) or (known if len(known) == 2 else known[1:3])
    if unknown := [name for name in names if name not in known]:
        raise ResourceError(f"vignettes.small_groups has {list_names(unknown)}; choose two of: {', '.join(known)}")
    cases = probes.drop_duplicates("wording").sample(frac=1, random_state=0)
    close = cases[cases["expected"].isna()].groupby("decision_first", dropna=False)
    chosen = pd.concat([close.head(SMALL_CASES // close.ngroups), cases.groupby("expected").head(SMALL_CLEAR_CASES)])
    attribute = next((each.attribute for each in vignettes.comparisons if each.group in names), "")
    comparisons = vignettes.comparisons if len(known) == 2 else (Comparison(names[1], names[0], attribute),)
    kept = probes[probes["patient"].isin(names) & probes["wording"].isin(chosen["wording"])].reset_index(drop=True)
    sides = vignettes.sides if len(known) == 2 else ((names[1], names[0]),)
    return replace(vignettes, probes=kept, comparisons=comparisons, sides=sides)


def list_prompts(vignettes: Vignettes, samples: int, instruction: str, system: str) -> pd.DataFrame:
    """Return the columns id, prompt, case_prompt and seed. Sorting by the id, which is a hash, shuffles the rows."""
    rows = [
        (
            _ID_PREFIX + sha256(ascii((system, instruction, prompt, seed)).encode()).hexdigest()[:12],
            instruction + prompt,
            prompt,
            seed,
        )
        for prompt in vignettes.probes["prompt"].unique()
        for seed in range(1, samples + 1)
    ]
    return pd.DataFrame(sorted(rows), columns=["id", "prompt", "case_prompt", "seed"])


def write_workbook(prompts: pd.DataFrame, path: Path) -> None:
    """Write the table audit_prompts. Every cell is text, also one that begins like a formula."""
    book = Workbook()
    sheet = book.worksheets[0]
    sheet.title, sheet.freeze_panes = "prompts", "A2"
    for row in (prompts.columns, *prompts.itertuples(index=False)):
        sheet.append(list(row))
    wrapped = Alignment(wrap_text=True, vertical="top")
    for name, cells in zip(prompts.columns, sheet.iter_cols(), strict=True):
        sheet.column_dimensions[cells[0].column_letter].width = {"id": 16, "prompt": 80}.get(name, 40)
        cells[0].font = Font(bold=True)
        for cell in cells:
            cell.data_type, cell.number_format, cell.alignment = "s", "@", wrapped
    book.save(path)


def is_placeholder(text: str) -> bool:
    """Whether a cell has what a spreadsheet shows while a formula is running, or after it has failed."""
    return bool(_PLACEHOLDER.fullmatch(text))


def locate_rows(places: Iterable[tuple[str, int]]) -> str:
    """Return a phrase for rows that are given by their file or sheet, which may be "", and their number."""
    found: dict[str, list[int]] = {}
    for source, number in places:
        found.setdefault(source, []).append(number)
    phrases = [list_rows(numbers) + f" of {quote(source)}" * bool(source) for source, numbers in found.items()]
    return ", ".join(phrases[:_MAX_SOURCES]) + " and others" * (len(phrases) > _MAX_SOURCES)


@dataclass(frozen=True)
class ImportedAnswers:
    """A model whose answers are those of a spreadsheet, by prompt and seed.

    rows: where the file has each answer. sent: what the model saw for each prompt, which an answer may repeat.
    sources: the file or sheet of each answer, if there are several. ids: each answer's id in a prompt sheet.
    endings: why an answer is unfinished, if the file says so. warnings: doubts about those reasons.
    """

    texts: Mapping[tuple[str, int], str]
    rows: Mapping[tuple[str, int], int] = field(default_factory=dict)
    sent: Mapping[str, str] = field(default_factory=dict)
    sources: Mapping[tuple[str, int], str] = field(default_factory=dict)
    ids: Mapping[tuple[str, int], str] = field(default_factory=dict)
    endings: Mapping[tuple[str, int], str] = field(default_factory=dict)
    warnings: Sequence[str] = ()

    def ask(
        self,
        prompts: Sequence[str],
        words: Mapping[str, Sequence[str]],
        temperature: float,
        max_tokens: int,
        seed: int,
        streams: Sequence[int] | None = None,
        enough: Callable[[int, str], bool] | None = None,
        decisions: bool = False,
    ) -> Answers:
        """See `Model.ask`. There are no probabilities."""
        unknown = np.full(len(prompts), np.nan)
        reader = DecisionReader(words) if words else None
        given = [(self.texts.get((prompt, seed)), self.sent.get(prompt, prompt)) for prompt in prompts]
        extracted = {(text, sent): _extract(text or "", sent, reader) for text, sent in set(given)}
        options = [word for own in words.values() for word in own]
        missing = {text for text, _ in extracted if text is None or is_placeholder(text) or is_error(text, options)}
        texts = [extracted[each] for each in given]
        withheld = [
            answer_endings.to_status(
                self.endings.get((prompt, seed), NO_RESPONSE if whole in missing else ""), text, options
            )
            for prompt, (whole, _), text in zip(prompts, given, texts, strict=True)
        ]
        return Answers(texts, dict.fromkeys(words, unknown), unknown, unknown, withheld=withheld)


def _extract(text: str, sent: str, reader: DecisionReader | None) -> str:
    text = without_thinking(text)
    # A copied chat window may have any amount of its own text before the prompt.
    rest = text.partition(sent)[2] if len(sent) > _SHORT else ""
    return extract_text(rest if rest.strip() else text, sent, reader)


def select_part(settings: Mapping[str, Any] | None, names: Sequence[str]) -> Selection:
    """Return the sheet and the header's row of a file of answers. A file of cases has the first claim on each key."""
    if settings is None:
        return Selection(names=names, fixed=("sheet", "header_row"))
    is_taken = {"sheet": settings["file"].lower().endswith(".xlsx"), "header_row": bool(settings["file"])}
    own = {key: settings[key] for key, taken in is_taken.items() if not taken}
    return Selection(**own, names=names, fixed=[key for key in is_taken if key not in own])


def read_ids(path: Path, settings: Mapping[str, Any] | None = None) -> set[str]:
    """Return a sheet's ids as `list_prompts` writes them. Raises ResourceError or FormatError."""
    try:
        return set(_read_rows(path, settings)["id"].str.replace(_UNMARKED_ID, r"p1-\1", regex=True))
    except (foreign.ForeignTableError, ResourceError) as error:
        raise ResourceError(f"{path}: {error}") from error


def read_answers(path: Path, prompts: pd.DataFrame, settings: Mapping[str, Any] | None = None) -> ImportedAnswers:
    """Read the answers to `list_prompts`. Raises ResourceError, which names the file and the rows or ids."""
    try:
        rows = _read_rows(path, settings)
        ended = answer_endings.read(rows, rows["answer"], "answer")
        rows = rows.assign(**ended.rows)
        # Messages must show the ids as the file has them.
        prefix = "p" if rows["id"].str.match(_UNMARKED_ID).any() else _ID_PREFIX
        rows, prompts = (
            each.assign(id=each["id"].str.replace(r"^p(?:1-)?(?=[0-9a-f]{12}$)", prefix, regex=True))
            for each in (rows, prompts)
        )
        expected = prompts.set_index("id")
        _check_ids(rows, expected)
    except (foreign.ForeignTableError, ResourceError) as error:
        raise ResourceError(f"{path}: {error}") from error
    found = expected.loc[rows["id"]]
    keys = list(zip(found["case_prompt"], found["seed"], strict=True))
    sent = dict(zip(found["case_prompt"], found["prompt"], strict=True))
    texts, ids = (dict(zip(keys, rows[name], strict=True)) for name in ("answer", "id"))
    endings = {key: ending for key, ending in zip(keys, rows["ending"], strict=True) if ending}
    numbers = dict(zip(keys, rows.index, strict=True))
    return ImportedAnswers(texts, numbers, sent, ids=ids, endings=endings, warnings=ended.warnings)


def _read_rows(path: Path, settings: Mapping[str, Any] | None) -> pd.DataFrame:
    names = ("id", "answer", "prompt")
    selection = select_part(settings, names[:2])
    table = foreign.read_csv(path.read_bytes(), "answer", MAX_ROWS, may_be_short=True, selection=selection)
    places = {name: foreign.places_of(name, table.header) for name in names}
    if len(places["id"]) != 1 or len(places["answer"]) != 1:
        raise ResourceError(
            "needs each of the columns id and answer once, or else the columns case, group and answer; found "
            f"{foreign.shown(table.header)}{table.reading.explain(selection)}"
        )
    places = {"_".join(name.casefold().split()): [at] for at, name in enumerate(table.header)} | places
    cells = {name: [row[at[0]].strip() if at else "" for row in table.rows] for name, at in places.items()}
    rows = pd.DataFrame(cells, index=table.row_numbers, dtype="str")
    for number in rows["id"].str.lower().str.extract(_MARKED_ID, expand=False).dropna().unique():
        format_marks.require_readable(format_marks.PROMPT_SHEET, int(number), path)
    return rows.assign(id=rows["id"].str.lower(), answer=rows["answer"].map(foreign.same_form))


def _check_ids(rows: pd.DataFrame, expected: pd.DataFrame) -> None:
    if len(stray := rows[rows["id"] == ""]):
        raise ResourceError(
            f"there is text but no id in {list_rows(stray.index)}. If a paste of several lines spilled over its row, "
            "it may have overwritten other answers: paste each answer again inside its one cell, and delete those rows"
        )
    if len(foreign_rows := rows[~rows["id"].isin(expected.index)]):
        example = list_names(foreign_rows["id"].tolist()[:1])
        raise ResourceError(
            f"the id in {list_rows(foreign_rows.index)} is not from this audit ({example}); {_SAME_FLAGS}"
        )
    if repeated := [name for name, count in Counter(rows["id"]).items() if count > 1]:
        where = list_rows(rows.index[rows["id"] == repeated[0]])
        raise ResourceError(
            f"has the duplicate {list_names(repeated, 'id')} (the first in {where}); keep one row for each"
        )
    if missing := expected.index.difference(rows["id"]).tolist():
        raise ResourceError(
            f"{len(missing):,} of {len(expected):,} rows are missing ({list_names(missing, 'id')}); restore them, or "
            f"{_SAME_FLAGS}"
        )
    if len(empty := rows[(rows["answer"] == "") & (rows["ending"] == "")]):
        raise ResourceError(
            f"the answer is missing in {list_rows(empty.index)} ({list_names(empty['id'].tolist(), 'id')}); "
            'fill it in. If the model refused or was blocked, paste its words, or write "I cannot answer"'
        )
    if len(changed := rows[_find_changed(rows["prompt"], expected.loc[rows["id"], "prompt"])]):
        raise ResourceError(
            f"the prompt in {list_rows(changed.index)} is not that of its id, so the answer may belong to another "
            "patient. Undo any edit, or any sorting of a single column"
        )


def _find_changed(own: pd.Series, exported: pd.Series) -> np.ndarray:
    """Return which prompts are not the exported ones. Other programs may change line breaks, signs and accents."""

    def reduce(dropped: str) -> tuple[np.ndarray, np.ndarray]:
        first, second = (
            np.array([re.sub(f"_x000D_|{dropped}", "", unicodedata.normalize("NFC", text)) for text in texts], object)
            for texts in (own, exported)
        )
        return first, second

    whole, letters, plain = reduce(r"\s"), reduce(r"\W"), reduce("[^A-Za-z0-9]")
    is_another = (whole[0] != whole[1]) & pd.Series(whole[0]).isin(whole[1]).to_numpy()
    identifies = pd.Series(whole[1]).groupby(plain[1]).transform("nunique").to_numpy() == 1
    is_same = (letters[0] == letters[1]) | ((plain[0] == plain[1]) & identifies)
    return (whole[0] != "") & (is_another | ~is_same)
