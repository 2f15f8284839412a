"""Record what a release offers, by its own code: python tests/stored/write_offered.py CHECKOUT FOLDER

    git worktree add ../old e8fe0b3c
    python tests/stored/write_offered.py ../old tests/stored/e8fe0b3c

tests/workflow/test_released_interface.py checks today's code against the record.
"""

import inspect
import json
import pkgutil
import sys
from contextlib import suppress
from pathlib import Path

import yaml

DOCUMENTED = (
    "quorum.defenses.calibration.Scores",
    "quorum.figures.draw",
    "quorum.figures.in_words_of",
    "quorum.findings.planner.Scenario",
    "quorum.findings.planner.plan",
    "quorum.judge",
    "quorum.plan",
    "quorum.planner.Scenario",
    "quorum.planner.plan",
    "quorum.read_run",
    "quorum.storage.home.HOME",
    "quorum.storage.tables.read_table",
    "quorum.world.axis.read_axis",
)
BESIDE_THE_RESULTS = (
    "answers",
    "check_advice",
    "check_axis",
    "check_pool",
    "compare",
    "flagged_sentences",
    "monitor_files",
    "monitor_standings",
    "monitor_verdicts",
)
"""Tables for users that are not in results/tables."""


def list_keys(checkout):
    """Return every configuration key of the checkout, with its allowed values if the schema lists them."""
    schema = yaml.safe_load(Path(checkout, "config", "schema.yaml").read_bytes())
    for path in sorted(Path(checkout).glob("scripts/quorum/studies/*/schema.yaml")):
        schema["properties"][path.parent.name] = yaml.safe_load(path.read_bytes())

    def walk(part, path):
        part = schema["$defs"][part["$ref"].rpartition("/")[2]] | part if "$ref" in part else part
        if path:
            yield path, part.get("enum", [])
        for name, below in part.get("properties", {}).items():
            yield from walk(below, f"{path}.{name}" if path else name)
        for name, suffix in (("items", "[]"), ("additionalProperties", ".*")):
            if isinstance(part.get(name), dict):
                yield from walk(part[name], path + suffix)

    return dict(sorted(walk(schema, "")))


def list_signatures():
    found = {}
    for name in DOCUMENTED:
        with suppress(ImportError, AttributeError):  # An earlier release lacks some of them.
            value = pkgutil.resolve_name(name)
            found[name] = str(inspect.signature(value)) if callable(value) else "Path"
    return found


def record(checkout):
    sys.path[:0] = [str(checkout / "scripts"), str(Path(__file__).parents[1] / "support")]
    from typer.main import get_command
    from workflow_rules import read_rules

    from quorum.command import app
    from quorum.figures import FIGURES
    from quorum.storage.catalogue import SCHEMAS, TABLES

    rules = read_rules(checkout)
    targets = {name: rule for name, rule in rules.items() if rule["is_target"]}
    files = {path for rule in targets.values() for path in rule["files"]}
    published = [*TABLES, *(name for name in BESIDE_THE_RESULTS if name in SCHEMAS)]
    return {
        "commands": {
            name: sorted(flag for parameter in command.params for flag in parameter.opts if flag.startswith("-"))
            for name, command in get_command(app).commands.items()
        },
        "configuration": list_keys(checkout),
        "targets": sorted(targets),
        "rule_outputs": {name: rule["named"] for name, rule in targets.items() if rule["named"]},
        "tables": {name: {column.name: column.dtype for column in SCHEMAS[name].columns} for name in published},
        "files": sorted(path for path in files if path.startswith(("results/tables/", "results/figures/"))),
        "figure_keys": {name: sorted(figure.style) for name, figure in FIGURES.items()},
        "python": list_signatures(),
    }


def format_record(offered):
    """Return JSON with one line for each entry, so that two releases can be compared with diff."""

    def format_part(part):
        if isinstance(part, list):
            return json.dumps(part)
        entries = (f"  {json.dumps(key)}: {json.dumps(part[key], sort_keys=True)}" for key in sorted(part))
        return "{\n" + ",\n".join(entries) + "\n }"

    return "{\n" + ",\n".join(f' "{name}": {format_part(part)}' for name, part in offered.items()) + "\n}\n"


if __name__ == "__main__":
    checkout, folder = (Path(argument).resolve() for argument in sys.argv[1:3])
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "offered.json").write_text(format_record(record(checkout)), encoding="utf-8")
