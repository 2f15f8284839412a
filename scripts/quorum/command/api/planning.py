"""What the planner takes from a finished run or from the published default results, for the CLI and the API alike."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

import pandas as pd
import yaml

from quorum import planner
from quorum.inputs.readers.foreign import read_frame
from quorum.inputs.readers.yaml_files import loader
from quorum.planner.scaling import Transfer
from quorum.statistics.crossed import CONFIDENCE
from quorum.statistics.evidence import Needed
from quorum.storage import tables
from quorum.storage.home import HOME
from quorum.storage.manifests import find_provided
from quorum.storage.schemas.defense_grid import DEFENSE_GRID
from quorum.storage.schemas.scaling import FIRM_SCALING
from quorum.storage.schemas.tipping import TIPPING_CURVE, TIPPING_POINTS
from quorum.workflow.replaced import finished

PUBLISHED = "published"
"""The name that selects the published default results in place of a results folder."""
PUBLISHED_FOLDER = HOME / "resources" / PUBLISHED
CONFIGURATION = "configuration.yaml"
SHIPPED_SCALING = HOME / "resources" / find_provided("scaling")
INPUTS = (TIPPING_POINTS, TIPPING_CURVE, DEFENSE_GRID)


@dataclass(frozen=True)
class Measurements:
    """The planner's inputs: their source in words, the tables by name, and the run's configuration (empty: unknown)."""

    source: str
    tables: Mapping[str, pd.DataFrame] = field(default_factory=dict)
    config: Mapping[str, Any] = field(default_factory=dict)
    is_published: bool = False

    @property
    def is_preview(self) -> bool:
        """Whether the campaign was measured with one seed, as in a preview or a quick run."""
        curve = self.tables.get(TIPPING_CURVE.name)
        return curve is not None and curve["n_seeds"].max() == 1

    def plan(self, scenario: planner.Scenario) -> pd.DataFrame:
        """Table plan for one scenario, with the settings that the run's own table and report use."""
        statistics = self.config.get("statistics", {})
        own_scaling = bool(self.config.get("planner", {}).get("own_scaling")) and FIRM_SCALING.name in self.tables
        table = planner.plan(
            [scenario],
            *(self.tables.get(declared.name) for declared in INPUTS),
            strength=self.config.get("defense", {}).get("at_strength", "moderate"),
            confidence=statistics.get("confidence", CONFIDENCE),
            needed=Needed.of(asdict(Needed()) | statistics),
            scaling=self.tables[FIRM_SCALING.name] if own_scaling else read_frame(SHIPPED_SCALING),
            transfer=Transfer.from_config(self.config, own_scaling),
        )
        table.attrs["source"] = self.source
        if self.is_preview:
            table.attrs["warning"] = (
                "these results are a one-seed preview, so the range omits the variation between training runs"
            )
        return table


def has_campaign(folder: str | Path) -> bool:
    """Whether the results folder holds the tables of a finished campaign sweep."""
    return all(_table_path(folder, declared).is_file() for declared in (TIPPING_POINTS, TIPPING_CURVE))


def read_results(folder: str | Path) -> Measurements:
    """The measurements in a results folder. Raises FileNotFoundError without tables, TableError for a damaged one."""
    if not any(Path(folder, "tables").glob("*.parquet")):
        raise FileNotFoundError(f"{Path(folder, 'tables')}: no result tables found; pass the results folder of a run")
    found = {
        declared.name: tables.read_table(path, declared, remedy="Copy the folder again, or repeat the run.")
        for declared in (*INPUTS, FIRM_SCALING)
        if (path := _table_path(folder, declared)).is_file()
    }
    config = finished(folder)
    return Measurements(f"the run in {folder} ({_describe(found, config)})", found, config)


def read_published() -> Measurements:
    """The published default results. Raises FileNotFoundError if this installation lacks them."""
    if not (PUBLISHED_FOLDER / CONFIGURATION).is_file():
        raise FileNotFoundError(f"{PUBLISHED_FOLDER}: the published results are missing; reinstall Quorum")
    config = yaml.load((PUBLISHED_FOLDER / CONFIGURATION).read_bytes(), Loader=loader())
    paths = {declared.name: PUBLISHED_FOLDER / f"{declared.name}.csv" for declared in INPUTS}
    found = {name: read_frame(path) for name, path in paths.items() if path.is_file()}
    return Measurements(f"the published default results ({_describe(found, config)})", found, config, is_published=True)


def _table_path(folder: str | Path, declared: tables.Table) -> Path:
    return Path(folder, "tables", f"{declared.name}.parquet")


def _describe(found: Mapping[str, pd.DataFrame], config: Mapping[str, Any]) -> str:
    facts = ["no stored configuration, so the default settings are assumed"]
    if config:
        model = config.get("model", {})
        name = model.get("path") or model.get("hub") or model.get("name", "unnamed model")
        facts = [name, f"{config['axis']} axis"]
    if (curve := found.get(TIPPING_CURVE.name)) is not None and len(curve):
        if config and (curve["uptake"] == "fine_tune").any():
            facts.append(f"fine_tune.loss {Transfer.from_config(config, False).loss}")
        seeds = curve["n_seeds"].max()
        facts.append("1 seed" if seeds == 1 else f"{seeds} seeds")
    return ", ".join(facts)
