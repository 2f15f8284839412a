"""Exports a finished run as the published default results: `make published RESULTS=folder [CONFIG=file]`."""

from __future__ import annotations

import argparse
import math
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import yaml

from quorum import planner
from quorum.command.api import planning
from quorum.planner.scaling import Transfer
from quorum.statistics.evidence import Needed
from quorum.storage import files, tables
from quorum.storage.home import HOME
from quorum.workflow import settings
from quorum.workflow.differences import overlay

_HEADER = "# Settings of the run that the tables in this folder come from. Written by `make published`; do not edit.\n"


def export(results: Path, config_files: Sequence[Path], destination: Path) -> None:
    """Writes the planner's tables as CSV, with the settings that the planner reads.

    config_files: applied over config/config.yaml, for a run that has not stored its configuration.
    Raises ValueError if the run measured no model or does not match the configuration.
    """
    if not planning.has_campaign(results):
        raise ValueError(f"{results / 'tables'}: tipping_points.parquet and tipping_curve.parquet are required")
    run = planning.read_results(results)
    config = run.config or _load_config(config_files)
    points, curve, grid = (run.tables.get(declared.name) for declared in planning.INPUTS)
    main = planner.main_basis(planner.bases(points, curve, grid, Needed.of(config["statistics"])))
    if main.baseline_share is None:
        raise ValueError(f"{results}: the run has no usable measurement of a model")
    world = {key: config["world"][key] for key in ("background_size", "share")}
    if main.background_size != world["background_size"] or not math.isclose(main.baseline_share, world["share"]):
        raise ValueError(f"{results}: the tables do not match the configuration's world {world}; set CONFIG")
    for declared in planning.INPUTS:
        path = destination / f"{declared.name}.csv"
        if declared.name in run.tables:
            tables.write_csv(run.tables[declared.name], path, declared)
        else:
            path.unlink(missing_ok=True)
    kept = {
        "axis": config["axis"],
        "model": {key: value for key in ("name", "hub") if (value := config["model"].get(key))},
        "fine_tune": {"loss": Transfer.from_config(config, False).loss},
        "world": world,
        "collective": {key: config["collective"][key] for key in ("agents", "sentences_per_agent")},
        "defense": {"at_strength": config["defense"]["at_strength"]},
        "statistics": {"confidence": config["statistics"]["confidence"], **vars(Needed.of(config["statistics"]))},
    }
    files.write_text(destination / planning.CONFIGURATION, _HEADER + yaml.safe_dump(kept, sort_keys=False))


def _load_config(paths: Sequence[Path]) -> dict[str, Any]:
    config = settings.read(HOME / "config" / "config.yaml")
    for path in paths:
        config = overlay(config, settings.read(path))
    return settings.check(config, settings.read(HOME / "config" / "schema.yaml"), HOME / "resources")


def main() -> None:
    """The entry point of `make published`."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("results", type=Path)
    parser.add_argument("config", type=Path, nargs="*")
    arguments = parser.parse_args()
    try:
        export(arguments.results, arguments.config, planning.PUBLISHED_FOLDER)
    except (OSError, ValueError, settings.SettingsError) as error:
        raise SystemExit(f"error: {error}") from error
    print(f"Wrote {planning.PUBLISHED_FOLDER}: {planning.read_published().source}")


if __name__ == "__main__":
    main()
