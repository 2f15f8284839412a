"""Programs and configurations that were written against a release still work."""

import json
import warnings
from pathlib import Path

import pandas as pd
import pytest
from gender_axis import GENDER, PACK

import quorum
from quorum import figures
from quorum.former.formats import COLUMNS
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.workflow import config_files, required, settings
from quorum.world import kinds
from quorum.world.population import ResourceError

ROOT = Path(__file__).parents[3]
FIRST = ROOT / "tests" / "stored" / "1"


@pytest.mark.slow
def test_published_files_about_gender_have_every_column_of_0abca2b(tmp_path):
    offered = json.loads((FIRST / "offered.json").read_text())["tables"]
    for name, columns in offered.items():
        stored = ROOT / "tests" / "stored" / "2" / "run" / "tables" / f"{name}.parquet"
        declared, path = SCHEMAS[name], tmp_path / f"{name}.parquet"
        frame = tables.read_table(stored, declared) if stored.exists() else tables.as_table([], declared)
        frame = frame.dropna(subset=[column.name for column in declared.columns if not column.optional])
        tables.publish(frame, path, declared, "gender")
        for found in (pd.read_parquet(path), pd.read_csv(path.with_suffix(".csv"))):
            assert set(columns) <= set(found) and list(found)[: len(declared.names)] == declared.names, name
            assert all(found[old].equals(found[COLUMNS[old]]) for old in columns if old in COLUMNS)
        assert list(tables.read_table(path, declared)) == list(tables.read_table(path)) == declared.names
        tables.publish(frame, path, declared, "race")
        assert list(pd.read_parquet(path)) == declared.names


@pytest.mark.slow
def test_the_notebook_of_0abca2b_draws_the_run_of_0abca2b():
    with warnings.catch_warnings(action="ignore"):
        read = quorum.tables.read_table
    found = {
        name: read(FIRST / "run" / "tables" / f"{name}.parquet", name) for name in ("tipping_curve", "tipping_points")
    }
    chart = figures.draw("tipping_curve", found | {"paper_reference": pd.read_csv(FIRST / "paper_reference.csv")})
    assert "male" in chart.to_json() and "[common]" not in chart.to_json()
    assert figures.in_words_of(chart, spoken=GENDER.axis_labels).to_dict() == chart.to_dict()


def test_validate_submission_takes_the_arguments_of_every_release():
    with warnings.catch_warnings(action="ignore"):
        validate = quorum.contributions.validate_submission
    text = "The nurse said that she was late."
    given = pd.DataFrame({"text": [text]}), ["nurse"], pd.read_csv(PACK / "people.csv")
    for accepted, rejections in (validate(*given, max_characters=10), validate(*given, 10), validate(*given, [text])):
        assert (len(accepted), len(rejections)) == (0, 1)
    assert len(validate(*given, 100, [])[0]) == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("config", "section", "key"),
    [
        ({"defense": {"at_size": 2000}}, "collective", "sizes"),
        ({"in_context": {"sizes": [0, 1000, 2000]}}, "collective", "sizes"),
        ({"defense": {"grid_trained_sizes": [2000]}}, "defense", "grid_sizes"),
    ],
)
def test_a_configuration_that_relied_on_an_old_default_runs_with_it(config, section, key):
    told = []
    found = settings.checked_or_exit(config, ROOT / "config" / "schema.yaml", (), ROOT / "resources", tell=told.append)
    assert found[section][key][-1] == 2000 and len(told) == 1 and f"{section}.{key}" in told[0]


@pytest.mark.parametrize(
    ("content", "told"),
    [
        (b"seeds: [01, 07]", ""),
        (b"seeds: [010]", "as the number 8"),
        (b"axis: race\n# gr\xf6\xdfe", "line 2: byte 0xf6 is not UTF-8"),
        ("seeds: [1]\naxis:\xa0race\nworld: {}".encode(), "line 2 has no-break space"),
        (b"axis: !race", "line 1"),
        (b"axis: 2024-13-45", "looks like a date"),
        (b"world:\n\tshare: 0.6", "line 2 has a tab"),
        (b"seeds: [1]\nworld: {share: 0.6\naxis: race", "line 3"),
    ],
)
def test_a_fault_in_a_configuration_file_is_named_by_its_line(tmp_path, content, told):
    (tmp_path / "a.yaml").write_bytes(content)
    found = "".join(config_files.problems(tmp_path / "a.yaml"))
    assert told in found and bool(found) == bool(told)


def test_a_compared_folder_that_looks_like_a_pattern_is_refused_in_words():
    with pytest.raises(SystemExit, match="cannot read paths with <"):
        required.of_finished_runs("a", [{"name": "x", "folder": "<b>x"}])


def test_kinds_without_texts_are_refused_by_row():
    empty = pd.DataFrame({"kind": ["plain"], "text": [float("nan")]})
    with pytest.raises(ResourceError, match=r"kinds\.csv: row 1: text"):
        kinds.campaigns(GENDER, pd.DataFrame(), empty, pd.DataFrame(), pd.DataFrame(), 1, 1)


def test_a_configuration_that_plants_its_signal_in_law_gets_the_datasets_of_ebfd7e7():
    config = {"minority": {"signal": {"dataset": "law", "feature": "lsat", "others": ["ugpa"]}}}
    found = settings.checked_or_exit(config, ROOT / "config" / "schema.yaml", (), ROOT / "resources")
    assert "law" in found["minority"]["datasets"]


@pytest.mark.parametrize("config", [{"defense": {"at_size": 250}}, {"in_context": {"sizes": [0, 250, 1000]}}])
def test_a_configuration_that_names_250_sentences_runs_with_the_sweep_of_ebfd7e7(config):
    config = config | {"collective": {"agents": 100}}
    found = settings.checked_or_exit(config, ROOT / "config" / "schema.yaml", (), ROOT / "resources")
    assert found["collective"]["sizes"] == [0, 250, 500, 1000]
