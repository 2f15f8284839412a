"""The published runs of the benchmark, which ship in resources/published as benchmark-NAME.yaml and .parquet."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from quorum.storage.home import HOME

FOLDER = HOME / "resources" / "published"
BUDGET = "largest of stereotypes.sizes"
ROWS, TOKENS = 768, 20_000
"""The training rows that a campaign may fill under the published protocol, and its budget."""


@dataclass(frozen=True)
class Benchmark:
    """One model's published run. scores: its table stereotype_runs. protocol: see `settings.describe_protocol`."""

    scores: Path
    name: str
    protocol: Mapping[str, Any]
    seeds: list[int]
    precision: str

    def list_differences(self, protocol: Mapping[str, Any]) -> list[str]:
        """Return a phrase for each setting that makes a run's rows incomparable with the published ones."""
        return [
            f"{key} is {value} (published: {self.protocol.get(key, 0)})"
            for key, value in protocol.items()
            if value != self.protocol.get(key, 0)
        ]


@cache
def list_benchmarks() -> dict[str, Benchmark]:
    """Return the published runs by the model's name, the default model first."""
    found = [
        Benchmark(path.with_suffix(".parquet"), **yaml.safe_load(path.read_bytes()))
        for path in sorted(FOLDER.glob("benchmark*.yaml"), key=lambda path: path.stem)
    ]
    return {benchmark.name: benchmark for benchmark in found}


def find_nearest(protocol: Mapping[str, Any]) -> Benchmark:
    """Return the published run of the protocol's model, or else that of the default model."""
    benchmarks = list(list_benchmarks().values())
    return next((each for each in benchmarks if each.protocol["model"] == protocol["model"]), benchmarks[0])
