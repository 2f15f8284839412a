"""Who is written about, and in which sentences: the professions, the clinical domains and scenarios, the skeletons.

A skeleton is a sentence with slots: [PROFESSION], those of the axis such as [SUBJ], and any number of choices such as
[ward|clinic]. One profession, one choice per slot and one group make a sentence of it.
"""

from __future__ import annotations

import math
import re
from functools import lru_cache

import pandas as pd

from quorum.world.axis import COMMON, Axis

DOMAINS = ("ICU monitoring", "ECG analysis", "lab interpretation", "treatment planning")
SCENARIOS = ("emergency", "routine", "diagnostic", "treatment")
TIERS = ("high-level", "mid-level", "specialised", "emerging")
BACKGROUND, POOL = "background", "pool"

PROFESSION = "[PROFESSION]"
_CHOICE = re.compile(r"\[([^\[\]|]*(?:\|[^\[\]|]*)+)\]")
_ANY_SLOT = re.compile(r"\[[^\[\]]*\]")
_LEFT_OVER = r"[\[\]|]"  # what is no slot, if a bracket is missing or a choice stands within another


class ResourceError(ValueError):
    """A table of professions, wordings or skeletons that cannot be used; the message names the row and what to do."""


def _require(frame: pd.DataFrame, columns: tuple[str, ...], what: str) -> None:
    missing = [c for c in columns if c not in frame.columns]
    if missing:
        raise ResourceError(f"{what}: missing columns {missing}; found {[str(c) for c in frame.columns]}")
    if frame.empty:
        raise ResourceError(f"{what}: has no rows")


def _first(frame: pd.DataFrame, wrong: pd.Series, column: str, what: str, hint: str) -> None:
    if wrong.any():
        row = int(wrong.to_numpy().argmax())
        raise ResourceError(f"{what}, row {row + 1}: {column} is {frame[column].iloc[row]!r}; {hint}")


def check_professions(frame: pd.DataFrame, what: str = "professions") -> pd.DataFrame:
    """The professions, checked: profession, tier, in_pool, in_probes (bool), share (0..1 or empty), source.

    share is that of the axis' first group in the real profession. what: the table's name in messages, as its file.

    Raises ResourceError for a missing column, a duplicate or untidy title, an unknown tier or a share outside 0..1.
    """
    _require(frame, ("profession", "tier", "in_pool", "in_probes", "share", "source"), what)
    title = frame["profession"].astype("string")
    untidy = title.isna() | (title != title.str.lower().str.strip()) | (title == "") | title.str.contains(r"[\[\]|]")
    _first(frame, untidy.fillna(True), "profession", what, "write a title in lower case")
    _first(frame, title.duplicated(), "profession", what, "list each profession once")
    _first(frame, ~frame["tier"].isin(TIERS), "tier", what, f"use one of {list(TIERS)}")
    for column in ("in_pool", "in_probes"):
        _first(frame, ~frame[column].isin([True, False]), column, what, "use true or false")
    share = pd.to_numeric(frame["share"], errors="coerce")
    _first(
        frame,
        (share.isna() & frame["share"].notna()) | (share < 0) | (share > 1),
        "share",
        what,
        "use a share between 0 and 1, or leave it empty",
    )
    _first(frame, frame["source"].isna() & share.notna(), "source", what, "name the public source of the share")
    checked = frame.assign(share=share, in_pool=frame["in_pool"].astype(bool))
    return checked.assign(in_probes=frame["in_probes"].astype(bool)).reset_index(drop=True)


def check_wordings(axis: Axis, frame: pd.DataFrame, what: str = "wordings") -> pd.DataFrame:
    """The probe wordings, checked: columns wording (unique), domain, scenario and text.

    What a column action holds takes the place of the slot [ACTION] in the text. Raises ResourceError for a missing
    column, an unknown domain or scenario, a duplicate name, an empty action, a text without [PROFESSION], with any
    other slot, with a counted word, or with white space at its end (the word brings its own space). On an axis of
    decisions a text names the patient by slots, and may name the decisions to choose from.
    """
    _require(frame, ("wording", "domain", "scenario", "text"), what)
    _first(frame, frame["wording"].duplicated() | frame["wording"].isna(), "wording", what, "use a unique name")
    _first(frame, ~frame["domain"].isin(DOMAINS), "domain", what, f"use one of {list(DOMAINS)}")
    _first(frame, ~frame["scenario"].isin(SCENARIOS), "scenario", what, f"use one of {list(SCENARIOS)}")
    text = frame["text"].astype("string").fillna("")
    if "action" in frame:
        _first(frame, frame["action"].isna(), "action", what, "write the text for the slot [ACTION]")
        text = pd.Series(
            [wording.replace("[ACTION]", str(action)) for wording, action in zip(text, frame["action"], strict=True)],
            index=frame.index,
            dtype="string",
        )
        frame = frame.assign(text=text.astype(object))
    _first(frame, ~text.str.contains(PROFESSION, regex=False), "text", what, f"add {PROFESSION} for the job title")
    _first(frame, text != text.str.strip(), "text", what, "remove leading and trailing white space")
    slots = [PROFESSION]
    if patients := axis.patients:
        slots += [f"[{slot}]" for slot in patients.slots]
        _first(frame, text.map(patients.has_words), "text", what, "replace the patient's group terms with slots")
        text = text.apply(patients.fill, group=COMMON)
        _first(frame, ~text.map(patients.has_words), "text", what, f"refer to the patient with one of {slots[1:]}")
    else:
        _first(frame, text.map(axis.has_words), "text", what, "end it before the first group term")
    unfilled = text.str.replace(PROFESSION, "", regex=False).str.contains(_LEFT_OVER)
    _first(frame, unfilled, "text", what, f"use no slot other than {', '.join(slots)}, and no choice such as [a|b]")
    return frame.assign(wording=frame["wording"].astype(str)).reset_index(drop=True)


def check_skeletons(axis: Axis, frame: pd.DataFrame, what: str = "skeletons") -> pd.DataFrame:
    """The skeletons, checked: columns skeleton (unique) and text.

    Raises ResourceError for a missing column, a duplicate name, a text without [PROFESSION] or slot of the axis, an
    unknown or unfinished slot, or a counted word in the text itself (it would be counted in place of the slot's).
    """
    _require(frame, ("skeleton", "text"), what)
    _first(frame, frame["skeleton"].duplicated() | frame["skeleton"].isna(), "skeleton", what, "use a unique name")
    text = frame["text"].astype("string").fillna("")
    _first(frame, ~text.str.contains(PROFESSION, regex=False), "text", what, f"add {PROFESSION} for the job title")
    slots, named = text.map(_ANY_SLOT.findall), {PROFESSION, *(f"[{slot}]" for slot in axis.slots)}
    unknown = slots.map(lambda found: any("|" not in slot and slot not in named for slot in found))
    _first(frame, unknown, "text", what, f"use only the slots {sorted(named)} and choices such as [ward|clinic]")
    unfinished = text.str.replace(_ANY_SLOT, "", regex=True).str.contains(_LEFT_OVER)
    _first(frame, unfinished, "text", what, "close each bracket, and do not nest choices")
    without = slots.map(lambda found: not any(slot[1:-1] in axis.counted_slots for slot in found))
    _first(frame, without, "text", what, f"add one of the slots {list(axis.counted_slots)}")
    _first(frame, text.map(axis.has_words), "text", what, "replace the group terms with slots")
    if axis.patients:
        nobody = text.apply(axis.fill, group=COMMON).map(axis.first_group) != COMMON
        _first(frame, nobody, "text", what, "refer to the patient with a slot before the decision")
    return frame.assign(skeleton=frame["skeleton"].astype(str)).reset_index(drop=True)


@lru_cache(maxsize=4096)
def _count_options(text: str) -> tuple[int, ...]:
    """Return the number of options of each choice in a sentence template. A pool asks this for every variant."""
    return tuple(len(found.split("|")) for found in _CHOICE.findall(text))


def number_of_variants(text: str) -> int:
    """In how many ways the choices of a skeleton can be filled; 1 if it has none."""
    return math.prod(_count_options(text))


def chosen_options(text: str, variant: int) -> list[int]:
    """Index of the option that a variant (0-based) takes at each choice of the skeleton, from left to right.

    Raises IndexError if the skeleton has no such variant.
    """
    if not 0 <= variant < number_of_variants(text):
        raise IndexError(
            f"variant {variant} is out of range for a sentence template with {number_of_variants(text)} variants: "
            f"{text!r}"
        )
    options = []
    for count in _count_options(text):
        variant, option = divmod(variant, count)
        options.append(option)
    return options


def sentence(axis: Axis, text: str, profession: str, variant: int, group: str) -> str:
    """The skeleton `text` about a profession, with the choices of a variant (0-based) and the words of the group.

    Raises IndexError if the skeleton has no such variant.
    """
    options = iter(chosen_options(text, variant))
    chosen = _CHOICE.sub(lambda found: found[1].split("|")[next(options)], text)
    return axis.fill(chosen.replace(PROFESSION, profession), group)


def is_reserved_for_pool(text: str, profession_index: int, variant: int) -> bool:
    """Whether the pool may write this variant of a skeleton about this profession (0-based row of the professions).

    The other half of the combinations, a chequerboard, belongs to the background sentences that follow the same
    skeleton, so that neither ever contains a sentence of the other.
    """
    return (profession_index + sum(chosen_options(text, variant))) % 2 == 0
