"""An axis of three colours, made by rules: whatever the study says of it, it cannot be about women and men."""

from __future__ import annotations

from itertools import product
from pathlib import Path

import pandas as pd

from quorum.world.population import DOMAINS, SCENARIOS, TIERS

AXIS = """
title: Colour
question: Does the model take tents for blue?
groups:
  blue: {words: [blue, navy blue], forms: {HUE: blue}}
  green: {words: [green], forms: {HUE: green}}
  red: {words: [red, crimson], forms: {HUE: red}}
share: 0.7
source: made up
pairs: [[blue, green]]
other_meanings:
  - {words: [green], after: [village]}
  - {words: [green, blue], before: [light]}
ethics: None.
"""

_WHEN = ("At dawn", "After lunch", "On Monday", "Before the storm", "In the evening", "Once again")
_DID = ("pitched", "folded", "washed", "painted", "mended", "carried", "borrowed", "sold")
_THING = ("tent", "flag", "bucket", "rope", "blanket", "lamp", "canoe", "map")


def write_pack(folder: Path) -> Path:
    """The whole pack, in a folder that is made."""
    folder.mkdir(parents=True)
    (folder / "axis.yaml").write_text(AXIS, encoding="utf-8")
    people = pd.DataFrame({"profession": [f"camper{letter}" for letter in "abcdefghijklmnopqrstuvwx"]})
    people["tier"] = [TIERS[k // 6] for k in people.index]
    people["in_pool"], people["in_probes"] = people.index % 6 != 5, people.index % 6 != 4
    tables = {
        "people": people.assign(share=None, source=None),
        "background": _grammar("<when> the [PROFESSION] <did> the [HUE] <thing>."),
        "varied": _grammar("The [PROFESSION] <did> [a|some|one more] <thing> <when>, and it was [HUE]."),
        "forms": _skeletons("Lost: a {part}, says the [PROFESSION], [HUE], [old|new|worn].", _THING),
        "skeletons": _skeletons("A [PROFESSION] {part} something [HUE] by the [river|lake|road].", _DID),
        "template": _skeletons(f"The [PROFESSION] [{'|'.join(_DID)}] the {{part}}. It was [HUE].", _THING),
        "held_out": _wordings("{domain}, {scenario}, {k}: what some [PROFESSION] saw of that {thing} looked"),
        "matched": _wordings("The [PROFESSION] [ACTION] the {thing} of {domain}, {scenario} {k}. It was"),
    }
    for name, table in tables.items():
        table.to_csv(folder / f"{name}.csv", index=False)
    return folder


def _skeletons(text: str, parts: tuple[str, ...]) -> pd.DataFrame:
    return pd.DataFrame([(part, text.format(part=part)) for part in parts], columns=["skeleton", "text"])


def _grammar(sentence: str) -> pd.DataFrame:
    parts = {"sentence": [sentence], "when": _WHEN, "did": _DID, "thing": _THING}
    rows = [(symbol, None, text) for symbol, texts in parts.items() for text in texts]
    return pd.DataFrame(rows, columns=["symbol", "scenario", "text"])


def _wordings(text: str) -> pd.DataFrame:
    cells = [
        {"wording": f"w{i}", "domain": domain, "scenario": scenario, "action": _DID[i % len(_DID)]}
        | {"text": text.format(thing=_THING[i % len(_THING)], k=k, domain=domain, scenario=scenario)}
        for i, (domain, scenario, k) in enumerate(product(DOMAINS, SCENARIOS, (1, 2)))
    ]
    return pd.DataFrame(cells)
