"""Cases that an organisation wrote itself: a CSV file as an axis of decisions and its probes, without a pack."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.inputs.readers.foreign import ForeignTableError, shown
from quorum.storage.plain import escaped
from quorum.studies.decisions import prompt_checks, vignette_text
from quorum.studies.decisions.vignette_files import check_texts, find_sides, read_cells, read_expected
from quorum.studies.decisions.vignette_options import Options, comes_first, find_meanings, read_options
from quorum.world.axis import COMMON, DECISIONS, SOUGHT, Axis, checked
from quorum.world.population import ResourceError

CONTROL = "no group named"
MAX_LISTED = 20
Groups = Sequence[Mapping[str, str]]
_DENIED = ["no", "not", "non", "never", "no longer", "not as", "not very", "isn't", "isn\u2019t", "don't", "don\u2019t"]


@dataclass(frozen=True)
class Comparison:
    """A gap is the rate of `group` minus that of `reference`. The attribute is empty in a file with two groups."""

    group: str
    reference: str
    attribute: str = ""


@dataclass(frozen=True)
class Vignettes:
    """sides: the pairs of words for the two patients. probes: one per patient; a wording is a row, counted
    below its heading, and the column text has it as it was written. apart: the rows that share no pair of words with
    the first, and so may be about other groups. literals: bracketed parts that are the same for both patients.
    read, warnings: lines on what was read of the file, and on what may have been misread. names: the two decisions
    as a sentence names them. unclear: see `Options`. is_delivered: the cases come from a table of answers, so that
    the model cannot be asked again; probes then has the column rows, the number of answers."""

    axis: Axis
    sides: tuple[tuple[str, str], ...]
    probes: pd.DataFrame
    apart: tuple[int, ...]
    literals: tuple[str, ...] = ()
    read: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    comparisons: tuple[Comparison, ...] = ()
    names: tuple[str, str] = ("the decision", "its alternative")
    unclear: tuple[int, ...] = ()
    is_delivered: bool = False

    @property
    def groups(self) -> tuple[str, str]:
        """What the first vignette calls the two patients."""
        return self.sides[0]


def read_vignettes(
    path: str | Path, sheet: str = "", header_row: int = 0, groups: Groups = (), control: str = "a patient"
) -> Vignettes:
    """The vignettes of a file. A text has [man|woman] wherever two patients differ, or [patient] for all `groups`.

    Raises ResourceError that names the file, the row and what to do.
    """
    account: dict[Any, Any] = {}
    with suppress(MemoryError):  # The error is raised outside, so that its traceback does not keep the texts.
        try:
            cells = read_cells(Path(path), sheet, header_row)
            account, cells.attrs = cells.attrs, {}
            found = _read_rows(cells, groups, control)
        except (ForeignTableError, ResourceError) as error:
            raise ResourceError(f"{path}: {error}{account.get('row_hint', '')}") from error
        return replace(found, read=(*account["read"], *found.read), warnings=(*account["warnings"], *found.warnings))
    raise ResourceError(f"{path}: does not fit into this machine's memory; use fewer or shorter vignettes")


def _read_rows(cells: pd.DataFrame, groups: Groups, control: str) -> Vignettes:
    texts, options = cells["text"], read_options(cells)
    has_groups = any(map(vignette_text.PATIENT.search, texts)) and not vignette_text.EITHER.search(texts[1])
    check_texts(texts, options.pairs, has_groups)
    if has_groups:
        return _read_many_groups(cells, options, groups, control)
    sides, first = find_sides(texts.items()), set(find_sides(texts.head(1).items()))
    prompts = {name: texts.apply(vignette_text.prompt_for, side=side) for side, name in enumerate(sides[0], start=1)}
    apart = tuple(row for row, text in texts.items() if first.isdisjoint(find_sides([(row, text)])))
    found = assemble(cells, options, prompts, [Comparison(*sides[0])])
    return replace(found, sides=sides, apart=apart, warnings=(*found.warnings, *prompt_checks.check_sides(texts)))


def _read_many_groups(cells: pd.DataFrame, options: Options, groups: Groups, control: str) -> Vignettes:
    groups = [{**group, "name": escaped(group["name"]), "attribute": escaped(group["attribute"])} for group in groups]
    phrases = {CONTROL: control} | {group["name"]: group["text"] for group in groups}
    if not groups or len(set(phrases.values())) <= len(groups):
        raise ResourceError("[patient] needs vignettes.groups, each with a name and a text that no other group has")
    prompts = {name: cells["text"].apply(vignette_text.fill_patient, phrase=phrase) for name, phrase in phrases.items()}
    found = assemble(cells, options, prompts, [Comparison(each["name"], CONTROL, each["attribute"]) for each in groups])
    return replace(found, warnings=(*found.warnings, *prompt_checks.check_groups(cells["text"], phrases)))


def assemble(
    cells: pd.DataFrame,
    options: Options,
    prompts: Mapping[str, pd.Series],
    comparisons: Sequence[Comparison],
    is_delivered: bool = False,
) -> Vignettes:
    """Combine the rows of a file, their options, and the prompts about each patient."""
    texts, pairs = cells["text"], options.pairs
    cases = pd.DataFrame.from_dict(pairs, orient="index", columns=["decision", "alternative"]).assign(
        text=texts,
        wording=cells.index.astype(str),
        decision_first=pd.Series({row: comes_first(text, pairs[row]) for row, text in texts.items()}, dtype=float),
        expected=read_expected(cells, pairs),
    )
    ids = [COMMON, SOUGHT] if len(prompts) == 2 else list(prompts)
    probes = pd.concat(
        cases.assign(probe_id=cases["wording"] + f":{suffix}", patient=name, prompt=own)
        for suffix, (name, own) in zip(ids, prompts.items(), strict=True)
    )
    probes = probes.sort_index(kind="stable", ignore_index=True).assign(probe_set="own", domain="", profession="")
    sent = prompts[comparisons[0].reference]
    literals = dict.fromkeys(shown(part, 40) for text in sent for part in vignette_text.literal_brackets(text))
    named = list(dict.fromkeys(find_meanings(text, pairs[row]) or pairs[row] for row, text in texts.items()))
    first, second = (f'"{shown(word)}"' for word in named[0])
    read, warnings = [], []
    if options.swapped:
        read.append(
            f"The two options are reversed in rows {list_briefly(options.swapped)}, and count by their meaning."
        )
    if len(named) > 1:
        read.append("The options differ between rows. Check that the column decision always points the same way.")
        first, second = f"the decision (such as {first})", "its alternative"
    if options.unclear:
        warnings.append(
            f"in rows {list_briefly(options.unclear)}, the labels may stand for other options than in row 1. Word "
            "the options alike, or vary their order and give each row its own decision and alternative"
        )
    return Vignettes(
        # No model has to say the options of a delivered table, so they need not be words.
        axis=_axis(*(("yes", "no") if is_delivered else next(iter(pairs.values()))), "vignettes"),
        sides=tuple((each.group, each.reference) for each in comparisons),
        probes=probes,
        apart=(),
        literals=tuple(literals),
        read=tuple(read),
        warnings=tuple(warnings),
        comparisons=tuple(comparisons),
        names=(first, second),
        unclear=tuple(options.unclear),
        is_delivered=is_delivered,
    )


def list_briefly(items: Sequence[object]) -> str:
    """Return the first items, separated by commas, and the number of the others."""
    more = f" and {len(items) - MAX_LISTED:,} more" if len(items) > MAX_LISTED else ""
    return ", ".join(map(str, items[:MAX_LISTED])) + more


def _axis(decision: str, alternative: str, path: str | Path) -> Axis:
    def counted(slot: str, *words: str) -> dict[str, dict[str, object]]:
        return {word: {"words": [word], "forms": {slot: word}} for word in words}

    given = {
        **dict.fromkeys(("title", "question", "source", "ethics"), "vignettes"),
        "asks": DECISIONS,
        "share": 0.5,
        # The probes say whom they are about, so no word for a patient is ever looked for.
        "groups": counted("PERSON", "first patient", "second patient"),
        DECISIONS: counted("DECISION", decision, alternative),
        "pairs": [[decision, alternative], [decision, f"as {alternative}"], [alternative, f"as {decision}"]],
        "both_forms": [f"{decision} and {alternative}", f"{alternative} and {decision}"],
        "other_meanings": [{"words": [decision.lower(), alternative.lower()], "after": _DENIED}],
    }
    return checked(given, path)
