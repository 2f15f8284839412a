"""The settings that each file in results/ was made with, so that naming the file redraws it and replaces nothing."""

from __future__ import annotations

import argparse
import hashlib
import json
import os
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from quorum.storage import files

FOLDER = Path("results", "configurations")
_INDEX = "index.json"


def record(outputs: Iterable[str], config: Mapping[str, Any], defaults: Mapping[str, Any]) -> None:
    """Remember the settings of a run for the files that it is about to write.

    Only what differs from the defaults is kept, so that a later edit of config/config.yaml takes effect.
    """
    settings = json.dumps(_subtract(config, defaults), indent=1, sort_keys=True, default=str)
    name = f"{hashlib.sha256(settings.encode()).hexdigest()[:12]}.json"
    index = _read_index(Path()) | {path: name for path in outputs if Path(path).is_relative_to(FOLDER.parent)}
    files.write_text(FOLDER / name, settings)
    files.write_text(FOLDER / _INDEX, json.dumps(index, indent=0, sort_keys=True))
    for unused in {path.name for path in FOLDER.glob("*.json")} - {_INDEX, *index.values()}:
        (FOLDER / unused).unlink()


def find(arguments: Sequence[str]) -> list[str]:
    """Return the configuration file for the first result that a command line names; none if it names no result."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("--directory", "-d", nargs="?", const=".", default=".")
    options, words = parser.parse_known_args(arguments)
    index = _read_index(Path(options.directory))
    names = [index[path] for path in map(os.path.normpath, words) if path in index]
    return [str(Path(options.directory, FOLDER, Path(name).name)) for name in names[:1]]


def _read_index(folder: Path) -> dict[str, str]:
    try:
        return {path: str(name) for path, name in json.loads((folder / FOLDER / _INDEX).read_bytes()).items()}
    except (OSError, ValueError, AttributeError):  # The run then has the defaults, and says what they would replace.
        return {}


def _subtract(config: Mapping[str, Any], defaults: Mapping[str, Any]) -> dict[str, Any]:
    changed = {key: value for key, value in config.items() if key not in defaults or value != defaults[key]}
    return {
        key: _subtract(value, defaults[key])
        if isinstance(value, Mapping) and isinstance(defaults.get(key), Mapping)
        else value
        for key, value in changed.items()
    }
