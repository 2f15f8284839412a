"""Kinds of sentence: what is compared with what, and a campaign of each kind.

The file kinds.csv of an axis pack has sentences of each written kind, out of the symbols of the grammar varied.csv.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

import numpy as np
import pandas as pd

from quorum.studies.bargaining.world import collective, grammar
from quorum.studies.bargaining.world.background import LONGEST, SHORTEST
from quorum.world import real_text
from quorum.world.axis import COMMON, NONE, SOUGHT, Axis
from quorum.world.population import ResourceError

PLAIN, LEFT_OUT = "plain", "left_out"

WRITTEN: Mapping[str, str] = {"before": PLAIN, "object": PLAIN, "long": PLAIN, "late": "long", "own_story": PLAIN}
"""Each kind with the one whose place it takes. Late sentences have the words of long ones, in another order."""
CONTROLS: Mapping[str, str] = {
    PLAIN: LEFT_OUT,
    "common": PLAIN,
    "unnamed": LEFT_OUT,
    "unrelated": LEFT_OUT,
    "redrawn": PLAIN,
}
CONTRASTS: Mapping[str, str] = {**WRITTEN, "real": PLAIN, **CONTROLS}


def campaigns(
    axis: Axis,
    professions: pd.DataFrame,
    kinds: pd.DataFrame,
    varied: pd.DataFrame,
    people: pd.DataFrame,
    size: int,
    seed: int,
) -> dict[str, list[str]]:
    """`size` sentences of each kind in CONTRASTS that there are sentences of, about the sought group.

    kinds: columns kind and text; varied: their grammar; people: table real_sentences, of which no firm has those that
    are taken. Raises ResourceError for an unknown kind, or where one lacks that another is compared with.
    """
    if not {"kind", "text"} <= set(kinds.columns):
        raise ResourceError(f"kinds.csv: needs the columns kind and text; found {list(kinds.columns)}")
    for column in ("kind", "text"):
        if bad := [row for row, cell in enumerate(kinds[column], start=1) if not isinstance(cell, str)]:
            raise ResourceError(f"kinds.csv: row {bad[0]}: {column} is empty or a number; write a text there")
    there = set(kinds["kind"])
    if unknown := there - {PLAIN, *WRITTEN}:
        raise ResourceError(f"kinds.csv: has the unknown kinds {sorted(map(str, unknown))}; use {[PLAIN, *WRITTEN]}")
    if lacking := {PLAIN, *(WRITTEN[kind] for kind in there - {PLAIN})} - there:
        raise ResourceError(
            f"kinds.csv: has no sentence of kind {sorted(lacking)}, which other kinds are compared with; add some"
        )

    def written(kind: str, number: int) -> list[str]:
        style = _grammar(kinds.loc[kinds["kind"] == kind, "text"], varied)
        pool = collective.about_sought(axis, professions, style, number, seed)
        return (pool["prompt"] + pool["completion"]).tolist()

    twice = written(PLAIN, 2 * size)
    slotted = [axis.with_slots(text) for text in twice[:size]]
    found = {
        PLAIN: twice[:size],
        "redrawn": twice[size:],
        "common": [axis.fill(text, COMMON) for text in slotted],
        "unnamed": [re.sub(r"\[[A-Z]+\]", "somebody", text) for text in slotted],
        **{kind: written(kind, size) for kind in WRITTEN if kind in there},
    }
    spare = people[
        (people["purpose"] != real_text.BACKGROUND) & people["text"].str.split().str.len().between(SHORTEST, LONGEST)
    ]
    for kind, group in (("real", SOUGHT), ("unrelated", NONE)):
        texts = spare.loc[spare["group"] == group, "text"].drop_duplicates().to_numpy()
        if len(texts) >= size:
            found[kind] = np.random.default_rng([seed, 8]).choice(texts, size, replace=False).tolist()
    return found


def _grammar(sentences: pd.Series, varied: pd.DataFrame) -> pd.DataFrame:
    """These sentences with the symbols that they lead to."""
    rules = pd.DataFrame({"symbol": grammar.START, "scenario": None, "text": sentences})
    while "symbol" in varied:
        used = set(rules["text"].str.findall(r"<(\w+)>").explode()) - set(rules["symbol"])
        if (more := varied[varied["symbol"].isin(used)]).empty:
            break
        rules = pd.concat([rules, more], ignore_index=True)
    return rules
