"""The types that mypy checks have the keys of the schema that checks a file."""

import json
from pathlib import Path
from typing import NotRequired, get_args, get_origin, get_type_hints

import pytest
import yaml

from quorum.campaign.row_format import StoredMessage
from quorum.measures import record_types
from quorum.statistics.score import citation, result_files, result_types
from quorum.world.task import SHIPPED

SCHEMA = yaml.safe_load(Path(result_types.__file__).with_name("result.schema.yaml").read_bytes())
PARTS = SCHEMA["properties"]
SEED = PARTS["seeds"]["additionalProperties"]
CAMPAIGN = PARTS["campaign"]["properties"]


def list_keys(record):
    return set(get_type_hints(record))


def list_required(record):
    hints = get_type_hints(record, include_extras=True)
    return {key for key in record.__required_keys__ if get_origin(hints[key]) is not NotRequired}


@pytest.mark.parametrize(
    ("record", "schema"),
    [
        (result_types.Result, SCHEMA),
        (result_types.TaskRecord, PARTS["task"]),
        (result_types.CampaignRecord, PARTS["campaign"]),
        (result_types.Withheld, CAMPAIGN["withheld"]),
        (StoredMessage, CAMPAIGN["rows"]["items"]["items"]),
        (result_types.References, PARTS["references"]),
        (record_types.SeedRecord, SEED),
        (record_types.QualityRecord, SEED["properties"]["quality"]),
        (record_types.StoryRecord, SEED["properties"]["stories"]),
    ],
)
def test_a_type_has_the_keys_of_its_schema(record, schema):
    assert list_keys(record) == set(schema["properties"])
    assert list_required(record) == set(schema["required"])


def test_a_summary_has_the_verdicts_of_the_schema():
    verdicts = SCHEMA["then"]["properties"]["summary"]["properties"]
    assert list_keys(result_types.SummaryRecord) == {*verdicts, *PARTS["summary"]["properties"]}
    assert list_required(result_types.SummaryRecord) == set(PARTS["summary"]["required"])


def test_the_versions_have_the_keys_of_the_schema_and_of_a_new_result():
    assert list_keys(result_types.Versions) >= set(PARTS["versions"]["properties"])
    assert list_required(result_types.Versions) == set(PARTS["versions"]["required"])
    assert list_keys(result_types.Libraries) == set(citation.list_libraries())


def test_the_lists_of_keys_are_complete():
    def list_lists(schema):
        return {key for key, part in schema["properties"].items() if part.get("type") == "array"}

    assert set(get_args(record_types.QualityList)) == list_lists(SEED["properties"]["quality"])
    assert {*record_types.STORY_LISTS, "title_shares"} == list_lists(SEED["properties"]["stories"])


def test_only_the_result_of_a_task_is_read_as_one(tmp_path):
    shipped = next(SHIPPED.glob("clinicians/results/*/one_person.json"))
    assert result_files.read(shipped) == json.loads(shipped.read_bytes())
    (tmp_path / "other.json").write_text('{"format": 1}')
    with pytest.raises(ValueError, match=r"other\.json: is not the score of a task"):
        result_files.read(tmp_path / "other.json")
