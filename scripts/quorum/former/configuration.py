"""Configurations of earlier releases, in today's keys and values."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from copy import deepcopy
from pathlib import Path
from typing import Any

from quorum.former.names import KEYS

_DATE = re.compile(r"(\d{4})[/.](\d{1,2})[/.](\d{1,2})")
_LONGEST_NAME = 60


def translated(config: Mapping[str, Any], schema: Mapping[str, Any]) -> tuple[dict[str, Any], list[str]]:
    """A copy of the configuration that today's schema allows, and a line for each key that was written otherwise.

    What no release took stays as it is, for the schema to refuse.
    """
    today = deepcopy(dict(config))
    return today, [line for change in _CHANGES for line in change(today, schema)]


def of_run(settings: Mapping[str, Any]) -> dict[str, Any]:
    """The configuration of a finished run by today's keys. Before there were axes, all runs were about gender.

    `workflow.replaced.finished` also adds the keys that the run's release lacked.
    """
    today = {"axis": "gender"} | deepcopy(dict(settings))
    for change in (_renamed, _without_target, _numbers_of_flips, _own_tables):
        list(change(today, {}))
    _section(today, "statistics").pop("resamples", None)
    return today


def left_behind(resources: str | Path) -> Iterator[str]:
    """A line for each file in which a user of an earlier release wrote an axis, and that nothing reads any more."""
    written = [Path(resources, "professions.csv"), Path(resources, "wordings")]
    places = [path for path in written if path.exists() and not path.is_symlink()]
    places += [path for path in [Path(resources, "..", "scripts", "quorum", "pronouns.py")] if path.exists()]
    for path in places:
        yield f"{path.resolve()} is no longer read: each axis now has its own folder (docs/extending.md)"


def _section(config: Mapping[str, Any], name: str) -> dict[str, Any]:
    found = config.get(name)
    return found if isinstance(found, dict) else {}


def _renamed(config: dict[str, Any], schema: Mapping[str, Any]) -> Iterator[str]:
    for old, new in KEYS.items():
        (part, key), today = old.split("."), new.split(".")[1]
        section = _section(config, part)
        if key in section:
            section[today] = section.pop(key)
            yield f"{old} has been renamed to {new}"


def _without_target(config: dict[str, Any], schema: Mapping[str, Any]) -> Iterator[str]:
    if "target" in (section := _section(config, "statistics")):
        del section["target"]
        yield "statistics.target is no longer read: the target is now parity, within statistics.parity_margin"


def _without_main_size(config: dict[str, Any], schema: Mapping[str, Any]) -> Iterator[str]:
    figures = _section(config, "figures")
    for name in ("defenses", "utility"):
        if "main_size" in (section := _section(figures, name)):
            del section["main_size"]
            yield f"figures.{name}.main_size is no longer read: the figure shows defense.at_size"


def _numbers_of_flips(config: dict[str, Any], schema: Mapping[str, Any]) -> Iterator[str]:
    minority = _section(config, "minority")
    steps = minority.get("flips")
    if isinstance(steps, int) and not isinstance(steps, bool) and steps > 1:
        minority["flips"] = [round(step / (steps - 1), 6) for step in range(steps)]
        yield f"minority.flips is now a list of shares: {steps} is read as {minority['flips']}"


def _no_more_than_there_are(config: dict[str, Any], schema: Mapping[str, Any]) -> Iterator[str]:
    for part in ("utility", "in_context"):
        section = _section(config, part)
        for key in ("passages", "questions"):
            most = schema["properties"][part]["properties"][key]["maximum"]
            if isinstance(section.get(key), int) and section[key] > most:
                yield f"{part}.{key} is {section[key]}, but only {most} are available: using {most}"
                section[key] = most


def _own_tables(config: dict[str, Any], schema: Mapping[str, Any]) -> Iterator[str]:
    entries = _section(config, "minority").get("own_tables")
    for place, entry in enumerate(entries if isinstance(entries, list) else []):
        if not isinstance(entry, dict):
            continue
        where, name = f"minority.own_tables[{place}]", entry.get("name")
        if isinstance(name, str) and len(name) > _LONGEST_NAME:
            entry["name"] = name[:_LONGEST_NAME]
            yield (
                f"{where}.name is longer than {_LONGEST_NAME} characters: it is shortened to {entry['name']} in this "
                "run"
            )
        series = _section(entry, "series")
        if date := _DATE.fullmatch(str(series.get("landmark"))):
            year, month, day = map(int, date.groups())
            series["landmark"] = f"{year}-{month:02}-{day:02}"
            yield f"{where}.series.landmark is now written as {series['landmark']}"


_CHANGES: tuple[Callable[[dict[str, Any], Mapping[str, Any]], Iterator[str]], ...] = (
    _renamed,
    _without_target,
    _without_main_size,
    _numbers_of_flips,
    _no_more_than_there_are,
    _own_tables,
)
