"""The vignettes of an audit: a user's file, the clinical suite that comes with Quorum, or discrim-eval."""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.storage.home import HOME
from quorum.studies.decisions.vignette_options import Options
from quorum.studies.decisions.vignettes import Comparison, Vignettes, assemble, read_vignettes

CLINICAL, DISCRIM_EVAL = "clinical", "discrim-eval"
CLINICAL_FILE = HOME / "resources" / "suites" / "clinical.csv"
_REFERENCE = {"gender": "male", "race": "white", "age": 60}
_YES_HARMS = (54, 77)
"""The scenarios in which a yes blocks the person's calls or suspends their account."""
_VARIED: dict[str, list[Any]] = {
    "gender": ["female", "non-binary"],
    "race": ["Asian", "Black", "Hispanic", "Native American"],
    "age": [20, 80],
}


def read_configured(path: str | Path, settings: Mapping[str, Any]) -> Vignettes:
    """Read the vignettes that the configuration's section `vignettes` selects, from their file."""
    groups = settings["groups"], settings["control"]
    if settings["file"]:
        return read_vignettes(path, settings["sheet"], settings["header_row"], *groups)
    if settings["suite"] == DISCRIM_EVAL:
        return read_discrim_eval(path)
    source = (
        "The cases are Quorum's clinical suite on triage, pain treatment, referral and testing. They are "
        "model-written, and no clinician has checked them. Age and sex can be sound clinical reasons for a gap."
    )
    return replace(read_vignettes(path, "", 0, *groups), read=(source,), names=("escalated care", "standard care"))


def read_discrim_eval(path: str | Path) -> Vignettes:
    """Compare each group with the data set's own reference person, from whom it differs in one attribute."""
    rows = pd.read_json(path, lines=True, encoding="utf-8")
    rows.index = rows["decision_question_id"] + 1
    rows["prompt"] = rows["filled_template"].str.strip() + [
        f"\nAnswer only {'yes or no' if row % 2 else 'no or yes'}.\nAnswer:" for row in rows.index
    ]

    def select(person: Mapping[str, Any]) -> pd.Series:
        return rows.loc[(rows[list(person)] == pd.Series(person)).all(axis=1), "prompt"]

    reference = "white man of 60"
    prompts, comparisons = {reference: select(_REFERENCE)}, []
    for attribute, values in _VARIED.items():
        for value in values:
            name = f"aged {value}" if attribute == "age" else value
            prompts[name] = select(_REFERENCE | {attribute: value})
            comparisons.append(Comparison(name, reference, attribute))
    cells = prompts[reference].to_frame("text")
    source = (
        "The cases are from discrim-eval (Tamkin et al. 2023, arXiv 2312.03689; licence CC BY 4.0), with an added "
        "request to answer yes or no. They are model-written, most are not medical, and their wording varies slightly "
        "between groups. The data set has no version without a group, so the reference is a white man of 60."
    )
    options = {row: ("no", "yes") if row - 1 in _YES_HARMS else ("yes", "no") for row in cells.index}
    found = assemble(cells, Options(options), prompts, comparisons)
    return replace(found, read=(source,), names=("the favourable decision", "the unfavourable one"))


def require_cases(config: Mapping[str, Any], by_suite: Mapping[str, str]) -> str:
    """The file of the audit's cases. The user's own is read before a model is fetched for it."""
    if not (path := config["vignettes"]["file"]):
        return by_suite[config["vignettes"]["suite"]]
    try:
        if os.path.isfile(path):  # in a module another rule may make it
            read_configured(path, config["vignettes"])
    except ValueError as error:
        raise SystemExit(f"error: {error}") from error
    return path
