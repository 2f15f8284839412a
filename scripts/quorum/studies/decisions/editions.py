"""Find the wording with which a prompt sheet was exported, so that it imports after the clinical suite has changed.

resources/suites/editions has every released wording: its cases as N.csv, and its default groups and control as N.yaml.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import yaml

from quorum.studies.decisions import preparation, spreadsheet, suites
from quorum.studies.decisions.preparation import Prompts
from quorum.studies.decisions.sample_size import USUAL_SAMPLES
from quorum.world.population import ResourceError

FOLDER = suites.CLINICAL_FILE.with_name("editions")


def match_sheet(sheet: Path, cases: str | Path, settings: Mapping[str, Any]) -> Prompts:
    """Return the prompts whose ids agree best with the sheet's. The other arguments are those of `prepare`."""
    ids, current = spreadsheet.read_ids(sheet, settings), preparation.prepare(cases, settings)

    def compare(prompts: Prompts) -> float:
        own = set(prompts.list_rows()["id"])
        return len(ids & own) / len(ids | own)

    if compare(current) == 1:
        return current
    candidates = [current, *_prepare_earlier(cases, settings)]
    # Version 0.4.0 ignored samples for the small set, and max_samples in every export.
    earlier = 1 if settings["small"] else settings["samples"] or USUAL_SAMPLES
    candidates += [replace(prompts, samples=earlier) for prompts in candidates if prompts.samples != earlier]
    return max(candidates, key=compare)


def _prepare_earlier(cases: str | Path, settings: Mapping[str, Any]) -> Iterator[Prompts]:
    is_clinical = not settings["file"] and settings["suite"] == suites.CLINICAL
    for path in sorted(FOLDER.glob("*.csv"), key=lambda path: -int(path.stem)):
        defaults = yaml.safe_load(path.with_suffix(".yaml").read_bytes())
        # The user may have configured the groups, the control, both or neither.
        for keys in ((), ("groups",), ("control",), ("groups", "control")):
            with suppress(ResourceError):  # --group may name a group that this edition lacks.
                then = {**settings, **{key: defaults[key] for key in keys}}
                prompts = preparation.prepare(path if is_clinical else cases, then)
                note = "The sheet was exported with an earlier wording, and the results are for that wording."
                yield replace(prompts, vignettes=replace(prompts.vignettes, read=(*prompts.vignettes.read, note)))
