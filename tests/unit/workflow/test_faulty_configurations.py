"""A fault in a configuration is named, with its place or its remedy."""

import pytest

from quorum.storage.home import HOME
from quorum.workflow import config_files, required, settings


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


def check(config):
    return settings.checked_or_exit(config, HOME / "config" / "schema.yaml", (), HOME / "resources", False)


def test_a_key_of_an_early_release_is_refused_with_todays():
    with pytest.raises(SystemExit, match=r"(?s)world\.male_share.*share\?"):
        check({"world": {"male_share": 0.7}})


def test_a_custom_table_cannot_pass_for_a_built_in_dataset():
    table = {"name": "law", "path": "a.csv", "label": "y", "positive": 1, "group": "sex", "minority": "f"}
    with pytest.raises(SystemExit, match="the name law is already in use"):
        check({"minority": {"datasets": ["compas"], "own_tables": [table]}})
