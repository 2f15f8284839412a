"""The settings in which configurations differ."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

_MANY = 30
_FREE_FORM = ("endpoint.extra_body",)
"""Sections whose keys are the user's, so that a missing key is a different value."""


def find_differences(*configs: Mapping[str, Any]) -> dict[str, list[Any]]:
    """Return each configuration's value of every key that differs, in the order of the keys.

    Keys are paths such as fine_tune.loss or minority.own_tables[0].label. A configuration that lacks a key has `...`
    there, and counts neither as equal nor as different.
    """
    return dict(_compare("", configs)) if any(configs) else {}


def list_unshared(*configs: Mapping[str, Any]) -> list[str]:
    """Return the keys and sections that some of the configurations lack."""
    return [key for key, values in _walk("", configs) if ... in values]


def list_further(keys: Collection[str]) -> list[str]:
    """Return the keys that belong to further studies, if there are too many keys to list them all."""
    from quorum.storage.manifests import STUDIES

    # A quick study differs from the whole one in dozens of settings of studies that neither of them runs.
    further = {"stereotypes", *STUDIES} - {"minority"}
    return [key for key in keys if len(keys) > _MANY and key.partition(".")[0] in further]


def overlay(base: Mapping[str, Any], override: Mapping[str, Any]) -> dict[str, Any]:
    """Return `base` with the values of `override`, merged section by section."""
    return dict(base) | {
        key: overlay(base[key], value) if isinstance(value, Mapping) and isinstance(base.get(key), Mapping) else value
        for key, value in override.items()
    }


def _compare(path: str, values: Sequence[Any]) -> Iterator[tuple[str, list[Any]]]:
    for key, found in _walk(path, values):
        present = [value for value in found if value is not ...]
        if all(value == present[0] for value in present):
            continue
        if ... in found and _split(key, present):
            # A section that one run lacks can still differ between two others.
            for inner, of_present in _compare(key, present):
                remaining = iter(of_present)
                yield inner, [value if value is ... else next(remaining) for value in found]
        else:
            yield key, list(found)


def _walk(path: str, values: Sequence[Any]) -> Iterator[tuple[str, Sequence[Any]]]:
    parts = _split(path, values)
    if not parts:
        yield path, values
    for key, below in parts.items():
        yield from _walk(key, below)


def _split(path: str, values: Sequence[Any]) -> dict[str, Sequence[Any]]:
    """Return the values one level down, if all are sections, or lists of equally many sections."""
    if path not in _FREE_FORM and all(isinstance(value, Mapping) for value in values):
        names = dict.fromkeys(name for value in values for name in value)
        return {f"{path}.{name}" if path else str(name): [value.get(name, ...) for value in values] for name in names}
    are_lists = all(isinstance(value, list) and len(value) == len(values[0]) for value in values)
    if are_lists and all(isinstance(entry, Mapping) for value in values for entry in value):
        return {f"{path}[{place}]": entries for place, entries in enumerate(zip(*values, strict=True))}
    return {}
