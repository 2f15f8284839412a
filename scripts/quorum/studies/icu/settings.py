"""The input files and learners that the section `icu` describes, and the checks between its keys."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from quorum.storage.plain import escaped

DOWNLOADED = "resources/retrieved/physionet2012"
DESIGN_KEYS = ("missing_share", "flag_share", "test_share", "methods", "alphas", "neighbours", "epochs")


def find_entry(config: Mapping[str, Any]) -> Mapping[str, Any] | None:
    """Return the entry of minority.own_tables that icu.own_table names, if any."""
    return next(
        (entry for entry in config["minority"]["own_tables"] if entry["name"] == config["icu"]["own_table"]), None
    )


def find_inputs(config: Mapping[str, Any]) -> dict[str, Any]:
    """Return the files that the cohort is read from, or end the run if icu.data_folder lacks one."""
    study = config["icu"]
    if entry := find_entry(config):
        return {"table": entry["path"], "series": entry["series"]["path"]}
    found: dict[str, list[str]] = {"records": [], "outcomes": []}
    for name in study["sets"]:
        forms = {
            "records": [f"set-{name}{end}" for end in (".tar.gz", ".zip", "")],
            "outcomes": [f"Outcomes-{name}.txt"],
        }
        for kind, names in forms.items():
            paths = [Path(study["data_folder"] or DOWNLOADED, file) for file in names]
            if study["data_folder"] and not (paths := [path for path in paths if path.exists()]):
                raise SystemExit(
                    f"error: icu.data_folder: {escaped(study['data_folder'])} has no {' or '.join(names)}: add it, or "
                    f"remove {name} from icu.sets"
                )
            found[kind].append(str(paths[0]))
    return found


def list_learners(config: Mapping[str, Any], seed: int) -> list[str]:
    """Return the learners of a split. Only the logistic regressions run on all splits."""
    study = config["icu"]
    is_full = seed in study["seeds"][: study["costly_seeds"]]
    return [*(name for name in study["learners"] if is_full or name.endswith("logistic_regression")), "static_only"]


def problems(config: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the key and the problem for each setting that contradicts another one."""
    study, entry = config["icu"], find_entry(config)
    if study["own_table"] and not (entry and entry["series"]):
        yield "icu.own_table", f"found {study['own_table']}; must name an entry of minority.own_tables with a series"
    if study["own_table"] and study["data_folder"]:
        yield "icu.data_folder", "is set together with icu.own_table; remove one of them"
    if sign := re.search("[{}<>]", study["data_folder"]):
        yield "icu.data_folder", f"the workflow cannot read names with {sign[0]}: rename the folder"


def list_downloads(config: Mapping[str, Any]) -> list[str]:
    """Return the records if the report includes this study. They come from a host that nothing else needs."""
    if "icu" not in config["report"]["studies"] or config["icu"]["data_folder"] or find_entry(config):
        return []
    return find_inputs(config)["records"]
