"""The firm's training schedule, from the configuration."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def schedule(config: Mapping[str, Any]) -> dict[str, Any]:
    """How the firm trains, but for the number of layers, which is part of the condition."""
    return {key: value for key, value in config["fine_tune"].items() if key not in ("layers", "dtype")}


def whole_schedule(config: Mapping[str, Any]) -> dict[str, Any]:
    """How the firm trains, with the number of layers: the fields of `fine_tune.Schedule`."""
    return {"layers": config["fine_tune"]["layers"], **schedule(config)}
