"""Everything that commit ebfd7e7 offered is still there: keys, targets, outputs, flags, columns and signatures."""

import inspect
import json
import pkgutil
import re
import subprocess
import sys

import pytest
import runs
from typer.main import get_command

from quorum import command
from quorum.figures import FIGURES
from quorum.storage.catalogue import SCHEMAS
from quorum.workflow import settings

pytestmark = pytest.mark.workflow
OFFERED = json.loads((runs.ROOT / "tests" / "stored" / "ebfd7e7" / "offered.json").read_text(encoding="utf-8"))
SCHEMA = settings.read(runs.ROOT / "config" / "schema.yaml")
READ_RULES = """
import json
from pathlib import Path
from snakemake.api import SnakemakeApi
from snakemake.settings.types import OutputSettings, ResourceSettings

with SnakemakeApi(OutputSettings()) as api:
    rules = api.workflow(ResourceSettings(), snakefile=Path("Snakefile"))._workflow.rules
    print(json.dumps({
        rule.name: {
            "named": {name: str(path) for name, path in rule.output.items()},
            "files": list(map(str, rule.output)),
            "is_target": not rule.has_wildcards(),
        }
        for rule in rules
    }))
"""


def schema_of(key):
    part = SCHEMA
    for step in re.findall(r"\[\]|[^.\[\]]+", key):
        part = (
            part["items"] if step == "[]" else part["additionalProperties"] if step == "*" else part["properties"][step]
        )
        part = SCHEMA["$defs"][part["$ref"].rpartition("/")[2]] | part if "$ref" in part else part
    return part


def test_todays_code_offers_all_that_ebfd7e7_did(tmp_path):
    for key, values in OFFERED["configuration"].items():
        assert set(values) <= set(schema_of(key).get("enum", values)), key
    for name, columns in OFFERED["tables"].items():
        assert columns.items() <= {column.name: column.dtype for column in SCHEMAS[name].columns}.items(), name
    for name, keys in OFFERED["figure_keys"].items():
        assert set(keys) <= set(FIGURES[name].style), name
    commands = get_command(command.app).commands
    for name, flags in OFFERED["commands"].items():
        assert set(flags) <= {flag for parameter in commands[name].params for flag in parameter.opts}, name
    for name, signature in OFFERED["python"].items():
        found, then = pkgutil.resolve_name(name), re.findall(r"(\w+): '[^']*'( =)?", signature)
        today = list(inspect.signature(found).parameters.values()) if callable(found) else []
        assert [parameter.name for parameter in today[: len(then)]] == [name for name, _ in then], name
        required = {parameter.name for parameter in today if parameter.default is parameter.empty}
        assert required <= {name for name, has_default in then if not has_default}, name
    script = [sys.executable, "-c", READ_RULES]
    rules = json.loads(subprocess.run(script, cwd=runs.copy_sources(tmp_path), capture_output=True, check=True).stdout)
    assert set(OFFERED["targets"]) <= {name for name, rule in rules.items() if rule["is_target"]}
    assert set(OFFERED["files"]) <= {path for rule in rules.values() for path in rule["files"]}
    for name, outputs in OFFERED["rule_outputs"].items():
        assert {key for key in outputs} <= set(rules[name]["named"]), name
        assert {key: path for key, path in outputs.items() if isinstance(path, str)}.items() <= rules[name][
            "named"
        ].items()
