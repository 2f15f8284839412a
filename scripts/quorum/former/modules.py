"""Import paths of earlier releases whose modules have moved. modules.csv lists them."""

from __future__ import annotations

import csv
from collections.abc import Sequence
from functools import cache
from importlib import import_module
from importlib.machinery import ModuleSpec
from pathlib import Path
from types import ModuleType

from quorum.former import moved


@cache
def read_moves() -> dict[str, list[str]]:
    """Return, for each former module under quorum, the modules that have its contents now."""
    with Path(__file__).with_name("modules.csv").open(encoding="utf-8", newline="") as file:
        return {row["module"]: row["moved_to"].split() for row in csv.DictReader(file)}


class MovedModules:
    """An import finder and loader for the former paths. Python asks it only after it has found no file."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        package, _, module = name.partition(".")
        if package != "quorum" or module not in read_moves():
            return None
        is_package = any(other.startswith(f"{module}.") for other in read_moves())
        return ModuleSpec(name, self, is_package=is_package)  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        former = module.__name__.removeprefix("quorum.")
        current = [f"quorum.{name}" for name in read_moves()[former]]
        moved(former, ", ".join(current))
        for name in current:
            vars(module).update({key: value for key, value in vars(import_module(name)).items() if key[:2] != "__"})
