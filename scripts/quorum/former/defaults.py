"""Defaults that have changed since a release, for configurations that were valid only because of them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from copy import deepcopy
from itertools import combinations
from typing import Any

DEFAULTS: tuple[tuple[str, str, Any], ...] = (
    ("collective", "sizes", [0, 250, 500, 1000]),
    ("collective", "sizes", [0, 250, 500, 1000, 2000]),
    ("defense", "grid_sizes", [10, 30, 100, 300, 1000, 2000]),
    ("fine_tune", "layers", 8),
    ("minority", "datasets", ["compas", "adult", "rhc", "hsb"]),
    ("minority", "datasets", ["compas", "law", "rhc"]),
)
"""Section, key and former value of each default that other keys are checked against."""


def with_former_defaults(
    config: Mapping[str, Any], today: Mapping[str, Any]
) -> Iterator[tuple[dict[str, Any], list[str]]]:
    """Yield the configuration with some former defaults in place of today's, fewest first, and a line for each."""
    unset = [
        (section, key, value)
        for section, key, value in DEFAULTS
        if isinstance(config.get(section, {}), Mapping)
        and config.get(section, {}).get(key, today[section][key]) == today[section][key]
    ]
    for count in range(1, len(unset) + 1):
        for chosen in combinations(unset, count):
            changed = deepcopy(dict(config))
            for section, key, value in chosen:
                changed.setdefault(section, {})[key] = deepcopy(value)
            why = "its default in an earlier release, because the other keys do not fit the current default"
            yield changed, [f"{section}.{key} is set to {value}, {why}" for section, key, value in chosen]
