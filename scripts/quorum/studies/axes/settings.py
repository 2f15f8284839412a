"""The axes that are compared, and their files."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from quorum.storage.home import HOME
from quorum.workflow.consistency import Problem


def of_each_axis(path: str, axes: Sequence[str]) -> list[str]:
    """That file of every axis that is set side by side."""
    if not axes:
        raise SystemExit("error: the key axes lists no axes to compare: add --configfile config/axes.yaml")
    return [f"results/axes/{name}/{path}" for name in axes]


def problems(config: Mapping[str, Any]) -> Iterator[Problem]:
    """Yield the key and the problem for each setting that cannot be run."""
    shipped = sorted(path.parent.name for path in (HOME / "resources" / "axes").glob("*/axis.yaml"))
    if unknown := set(config["axes"]) - set(shipped):
        yield "axes", f"found {', '.join(sorted(unknown))}; each must be one of {', '.join(shipped)}"
