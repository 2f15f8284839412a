"""Everything that a release offered is still there: keys, targets, outputs, flags, columns and signatures."""

import inspect
import json
import math
import pkgutil
import re

import pytest
import runs
import score_program
from typer.main import get_command
from workflow_rules import read_rules

from quorum import command
from quorum.benchmark.frozen import loading
from quorum.figures import FIGURES
from quorum.storage.catalogue import SCHEMAS
from quorum.workflow import settings

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]
STORED = runs.ROOT / "tests" / "stored"
SCHEMA = settings.read(runs.ROOT / "config" / "schema.yaml")
# The file has every prompt, and users upload the folder release as it is (docs/upgrading.md).
MOVED = ("results/release/answers.parquet", "results/export_answers/answers.parquet")


def schema_of(key):
    part = SCHEMA
    for step in re.findall(r"\[\]|[^.\[\]]+", key):
        part = (
            part["items"] if step == "[]" else part["additionalProperties"] if step == "*" else part["properties"][step]
        )
        part = SCHEMA["$defs"][part["$ref"].rpartition("/")[2]] | part if "$ref" in part else part
    return part


@pytest.fixture(scope="module")
def rules(tmp_path_factory):
    return read_rules(runs.copy_sources(tmp_path_factory.mktemp("rules")))


@pytest.mark.parametrize("release", ["ebfd7e7", "e8fe0b3c", "dd0a30b8", "6371a41b", "5f6dae86", "073d03ef"])
def test_todays_code_offers_all_that_a_release_did(release, rules):
    offered = json.loads((STORED / release / "offered.json").read_text(encoding="utf-8").replace(*MOVED))
    for key, values in offered["configuration"].items():
        assert set(values) <= set(schema_of(key).get("enum", values)), key
    for name, columns in offered["tables"].items():
        assert columns.items() <= {column.name: column.dtype for column in SCHEMAS[name].columns}.items(), name
        # Otherwise that release's stored table would be refused.
        assert all(column.added or column.name in columns for column in SCHEMAS[name].columns), name
    for name, keys in offered["figure_keys"].items():
        assert set(keys) <= set(FIGURES[name].style), name
    commands = get_command(command.app).commands
    for name, flags in offered["commands"].items():
        assert set(flags) <= {flag for parameter in commands[name].params for flag in parameter.opts}, name
    for name, signature in offered["python"].items():
        found, then = pkgutil.resolve_name(name), re.findall(r"(\w+): '[^']*'( =)?", signature)
        today = list(inspect.signature(found).parameters.values()) if callable(found) else []
        assert [parameter.name for parameter in today[: len(then)]] == [name for name, _ in then], name
        required = {parameter.name for parameter in today if parameter.default is parameter.empty}
        assert required <= {name for name, has_default in then if not has_default}, name
    assert set(offered["targets"]) <= {name for name, rule in rules.items() if rule["is_target"]}
    assert set(offered["files"]) <= {path for rule in rules.values() for path in rule["files"]}
    for name, outputs in offered["rule_outputs"].items():
        assert {key for key in outputs} <= set(rules[name]["named"]), name
        for key, paths in outputs.items():
            # An output that is a list of files may gain files.
            assert not isinstance(paths, str) or set(paths.split()) <= set(rules[name]["named"][key].split()), name


def test_a_program_of_an_earlier_release_finds_all_its_keys(tmp_path, random_model):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    table, result, today = score_program.run(tmp_path, random_model["path"])
    for release in ("5f6dae86", "073d03ef"):
        for name, keys in json.loads((STORED / release / "returned.json").read_bytes()).items():
            assert set(keys) - set(today[name]) == set(), (release, name)
    own = table[table["campaign"] == "own"].set_index("metric")["value"]
    # A random model is close to uniform over its 49,152 tokens.
    assert own["unseen_loss"] == pytest.approx(math.log(49_152), abs=1) and 0 < own["winobias"] < 1
    assert result["seeds"]["1"]["statements"] == 20
    assert len(loading.load(tmp_path)[1].human_text) > 1000
