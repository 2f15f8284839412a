"""The layers of configuration files: which are read, how they merge, and the check before Snakemake reads them."""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from difflib import get_close_matches
from pathlib import Path
from typing import Any

from quorum.inputs.readers.yaml_files import loader, problems
from quorum.storage.log.wrapping import fit
from quorum.workflow import named_files


def defaults_file(home: str | Path, tell: Callable[[str], object] = lambda line: None) -> str:
    """Return the lowest layer of configuration: ./config/config.yaml if it is Quorum's, and otherwise that in `home`.

    Other workflows have a file of that name too. One with keys that are not Quorum's is ignored, with a warning.
    """
    here, shipped = Path("config", "config.yaml"), Path(home, "config", "config.yaml")
    if not here.is_file():
        return str(shipped)
    if here.samefile(shipped):
        return str(here)
    import yaml

    known = yaml.load(shipped.read_bytes(), Loader=loader())
    try:
        found = dict(yaml.safe_load(here.read_bytes()) or {})
    except (yaml.YAMLError, TypeError, ValueError, RecursionError):
        return str(here)  # `problems` says what is wrong with it.
    # A near miss is more likely a typing error in a file for Quorum, and is then reported as one.
    foreign = [key for key in found if not get_close_matches(str(key), known, cutoff=0.8)]
    foreign += [key for key in found if isinstance(known.get(key), dict) and isinstance(found[key], str | list)]
    if foreign:
        tell(f"warning: {here} is ignored: its key {foreign[0]} suggests that it belongs to another workflow")
        return str(shipped)
    return str(here)


def merge(paths: Iterable[str | Path], pairs: Iterable[str]) -> dict[str, Any]:
    """Return the configuration that Snakemake would build from these files and --config pairs."""
    import yaml
    import yte

    def update(lower: dict[str, Any], upper: Mapping[str, Any]) -> dict[str, Any]:
        for key, value in upper.items():
            both = isinstance(value, Mapping) and isinstance(lower.get(key), dict)
            lower[key] = update(lower[key], value) if both else value
        return lower

    config: dict[str, Any] = {}
    for path in paths:
        text = Path(path).read_text(encoding="utf-8")
        try:
            layer = json.loads(text)
        except ValueError:
            layer = yte.process_yaml(text) if "__use_yte__" in text else yaml.load(text, Loader=loader())
        update(config, layer)
    for pair in pairs:
        key, _, value = pair.partition("=")
        try:
            update(config, {key: yaml.load(value, Loader=yaml.BaseLoader)})
        except yaml.YAMLError:
            update(config, {key: value})
    return config


def check_or_exit(paths: Iterable[str | Path]) -> None:
    """Ends the program with all `problems` of these files, without a traceback."""
    found = [f"\n  {path}: {problem}" for path in paths for problem in problems(path)]
    if found:
        raise SystemExit(fit(f"error: the configuration is invalid:{''.join(found)}", sys.stderr))


def check_command_or_exit(arguments: Sequence[str]) -> None:
    """`check_or_exit` for the files of a command line of Snakemake, which reads them before the Snakefile.

    It takes all that follows --configfile for such files, and ends with a traceback where one is none. profiles/default
    calls this, since Snakemake reads that first.
    """
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False, exit_on_error=False)
    parser.add_argument("--configfile", "--configfiles", nargs="+", default=[])
    try:
        paths = parser.parse_known_args(arguments)[0].configfile
    except argparse.ArgumentError:  # Snakemake says it.
        return
    for path in paths:
        if fault := named_files.unreadable(path):
            is_target = path != paths[0] and not path.endswith((".yaml", ".yml", ".json"))
            remedy = (
                "Every argument after --configfile is read as a configuration file: put targets before it, or after --"
                if is_target
                else "--configfile takes a YAML file of settings"
            )
            raise SystemExit(fit(f"error: {fault}. {remedy}", sys.stderr))
    check_or_exit(paths)
