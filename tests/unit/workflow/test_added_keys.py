"""A stored run has its release's behaviour for every key that the release lacked."""

import json
from copy import deepcopy
from pathlib import Path

import pytest

from quorum.workflow import added_keys, replaced, settings

ROOT = Path(__file__).parents[3]
STORED = ROOT / "tests" / "stored"
SCHEMA = settings.read(ROOT / "config" / "schema.yaml")
RECORDS = {path.parent.name: json.loads(path.read_bytes()) for path in sorted(STORED.glob("*/offered.json"))}
KEYS = {"world.male_share": "world.share"}
NOT_STORED = ("figures", "monitor")


def walk(part, path=""):
    """Yield the key, the key of its section and the schema of every setting."""
    for name, below in part.get("properties", {}).items():
        below = SCHEMA["$defs"][below["$ref"].rpartition("/")[2]] | below if "$ref" in below else below
        key = f"{path}.{name}" if path else name
        yield key, path.removesuffix("[]"), below
        yield from walk(below, key)
        yield from walk(below.get("items", {}), f"{key}[]")


def list_undeclared(schema, release):
    had = {"", *(KEYS.get(key, key) for key in RECORDS[release]["configuration"])}
    declared = {*added_keys.EARLIER_VALUES, *added_keys.WITHOUT_EQUIVALENT}
    return [
        key
        for key, section, _ in walk(schema)
        if section in had and key not in had | declared and not added_keys.is_empty_by_default(key)
        if not key.startswith(NOT_STORED)
    ]


def read_stored(release):
    return settings.read(STORED / release / "run" / replaced.STORED)


@pytest.mark.parametrize("release", RECORDS)
def test_every_key_that_a_release_lacked_is_declared(release):
    assert list_undeclared(SCHEMA, release) == [], "say in workflow/added_keys.py what earlier releases did"


def test_a_new_key_is_noticed_even_in_a_section_that_only_the_last_release_had():
    schema = deepcopy(SCHEMA)
    schema["properties"]["ratings"]["properties"]["noise"] = {"default": 0.1}
    assert list_undeclared(schema, "e8fe0b3c") == ["ratings.noise"]


def test_the_declarations_fit_the_schema():
    keys = {key: part for key, _, part in walk(SCHEMA)}
    assert {*added_keys.EARLIER_VALUES, *added_keys.WITHOUT_EQUIVALENT} <= set(keys)
    for key, part in keys.items():
        if added_keys.is_empty_by_default(key) and key not in added_keys.EARLIER_VALUES:
            assert not part["default"], f"{key} has a default now: give its earlier value in EARLIER_VALUES"


def test_a_run_of_the_first_release_has_the_recipe_of_its_code():
    run = replaced.finished(STORED / "1" / "run")
    recipe = {"method": "lora", "loss": "completion", "matrices": "queries_values", "layers": 2}
    assert recipe.items() <= run["fine_tune"].items()
    assert run["world"]["background"]["skeletons"] == 1 and run["collective"]["require_health"] == "reject"
    assert run["depth_study"]["learning_rates"] == [0.001] and run["minority"]["costly_seeds"] == 2
    assert run["minority"]["flips"] == [0, 0.5, 1] and run["planner"]["scenarios"][0]["training"] == "equal_epochs"
    assert "icu" not in run and "vignettes" not in run


@pytest.mark.parametrize("release", ["1", "2"])
def test_a_completed_run_is_a_valid_configuration_and_keeps_what_it_stored(release):
    stored = read_stored(release)
    run = replaced.finished(STORED / release / "run")
    checked = settings.check(run, SCHEMA, ROOT / "resources", for_run=False)
    assert checked["comparison_seeds"] is None and checked["collective"]["sweep"] == "all"
    assert stored["fine_tune"].items() <= run["fine_tune"].items()


def test_an_optional_key_of_a_list_entry_needs_only_its_name():
    schema = deepcopy(SCHEMA)
    schema["properties"]["minority"]["properties"]["own_tables"]["items"]["properties"]["sheet"] = {"default": ""}
    run = {"minority": {"own_tables": [{"name": "a"}, {"name": "b", "sheet": "Data"}]}}
    added_keys.complete(run, schema)
    assert [entry["sheet"] for entry in run["minority"]["own_tables"]] == ["", "Data"]
