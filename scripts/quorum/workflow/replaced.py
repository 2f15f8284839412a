"""Whether a run would replace the finished results of another configuration."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import yaml

ASKS = "QUORUM_ASKS"
"""The environment of a run that is to ask before it replaces results."""
_FEW = 6
_AT_NO_COST = ("planner", "first_look")


def finished(results: str | Path) -> Mapping[str, Any]:
    """The configuration of the finished run in the folder; empty if there is none."""
    from quorum.former.configuration import of_run

    made_with = Path(results, "release", "versions", "configuration.yaml")
    return of_run(yaml.safe_load(made_with.read_text(encoding="utf-8"))) if made_with.is_file() else {}


def _print_error(line: str) -> None:
    print(line, file=sys.stderr)


def ask_or_exit(config: Mapping[str, Any], results: str | Path, say: Callable[[str], object] = _print_error) -> None:
    """Says by which keys this configuration differs from that of the finished run in the folder, if it does. On a
    terminal it asks whether to go on, and ends the program where the answer is no."""
    from quorum.release import versions

    if ASKS not in os.environ:
        return
    before = {key: value for key, value in finished(results).items() if key not in _AT_NO_COST}
    now = yaml.safe_load(versions.configuration(config))
    if not (others := differing(before, now)):
        return
    told = ", ".join(others[:_FEW]) + (f" and {len(others) - _FEW} more" if len(others) > _FEW else "")
    say(f"{results} has a finished run with a different {told}: its files will be replaced.")
    say("To keep them, run this study in a new folder: quorum new FOLDER")
    if sys.stdin.isatty():
        say("Replace them? [y/N]")
        if sys.stdin.readline().strip().lower() not in ("y", "yes"):
            raise SystemExit("error: nothing was replaced")


def differing(before: Mapping[str, Any], now: Mapping[str, Any]) -> list[str]:
    """Keys that both have with other values, as section.key."""
    found = []
    for key in before.keys() & now.keys():
        if isinstance(before[key], Mapping) and isinstance(now[key], Mapping):
            found += [f"{key}.{inner}" for inner in differing(before[key], now[key])]
        elif before[key] != now[key]:
            found.append(key)
    return sorted(found)
