"""Record a release's configuration keys and table columns, by its own code: what its finished runs have stored.

git worktree add ../old e8fe0b3c
python tests/stored/write_offered.py ../old tests/stored/e8fe0b3c
"""

import json
import sys
from pathlib import Path

import yaml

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


def record(checkout):
    sys.path.insert(0, str(checkout / "scripts"))
    from quorum.storage.catalogue import SCHEMAS, TABLES

    published = [*TABLES, *(name for name in BESIDE_THE_RESULTS if name in SCHEMAS)]
    return {
        "configuration": list_keys(checkout),
        "tables": {name: {column.name: column.dtype for column in SCHEMAS[name].columns} for name in published},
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
