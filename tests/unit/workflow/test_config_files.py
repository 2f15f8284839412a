"""What YAML reads in another way than it was meant."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from quorum.inputs.readers import yaml_files
from quorum.workflow import config_files

ROOT = Path(__file__).parents[3]


@pytest.fixture
def told(tmp_path):
    """All that is said of a file with this text."""

    def ask(text: str) -> list[str]:
        path = tmp_path / "mine.yaml"
        path.write_text(text, encoding="utf-8")
        return list(config_files.problems(path))

    return ask


@pytest.mark.parametrize(
    ("text", "name", "lines"),
    [
        ("seeds: [1]\naxis: race\n# later\nseeds: [2]\n", "seeds ", "1 and 4"),
        ("model:\n  name: a\n  path: b\n  name: c\n", "model.name ", "2 and 4"),
        ("runs:\n- {name: a}\n- {name: b, 'name': c}\n", "runs[1].name ", "3 and 3"),
        ('{"seeds": [1],\n"seeds": [2]}', "seeds ", "1 and 2"),
    ],
    ids=["section", "key", "entry", "JSON"],
)
def test_what_stands_twice_is_named_with_its_lines(told, text, name, lines):
    (problem,) = told(text)
    assert name in problem and lines in problem


@pytest.mark.parametrize("written", ["24:00", "1:30", "12:30:15", "-1:30", "1:30.5", "010", "0_17"])
def test_a_number_that_yaml_reads_in_another_base_is_told(told, written):
    (problem,) = told(f"series:\n  landmark: {written}\n")
    assert "series.landmark" in problem and written in problem
    assert str(yaml.safe_load(written)) in problem
    assert told(f"landmark: '{written}'") == []


@pytest.mark.parametrize("written", ["0", "24", "0.5", "08:00", "1_000", "2024-12-31 13:45:00", "1e3", "-7", "0x1f"])
def test_a_number_as_it_is_meant_is_not(told, written):
    assert told(f"landmark: {written}") == []


def test_aliases_that_grow_without_end_are_counted_and_not_written_out(told):
    """Nine of nine of nine: with 30 levels nothing that writes them out would ever end."""
    levels = [f"k{n}: &k{n} [{', '.join([f'*k{n - 1}'] * 9)}]" for n in range(1, 31)]
    (problem,) = told("\n".join(["k0: &k0 [1]", *levels]))
    assert f"{yaml_files.MOST_REPEATED:,}" in problem
    (problem,) = told("a: &a [*a]")
    assert f"{yaml_files.MOST_REPEATED:,}" in problem


@pytest.mark.slow
def test_ordinary_aliases_and_long_lists_are_nobody_s_fault(told):
    assert told("a: &a {x: 1, y: [2, 3]}\nb: {<<: *a, x: 2}\nc: [*a, *a]\n") == []
    assert told(f"terms: {list(range(2 * yaml_files.MOST_REPEATED))}") == []


@pytest.mark.parametrize("path", sorted((ROOT / "config").glob("*.yaml")), ids=lambda path: path.name)
def test_nothing_is_said_of_the_project_s_own(path):
    assert list(config_files.problems(path)) == []


@pytest.mark.parametrize("text", ["", "a: [1", "- 1", "just text"])
def test_what_is_no_configuration_is_refused(told, text):
    (problem,) = told(text)
    assert problem.startswith("line 2" if "[" in text else "has no keys")


@pytest.mark.parametrize(
    "command",
    [
        "--cores 2 --configfile mine.yaml report",
        "--configfile gone.yaml",
        "--configfiles mine.yaml gone.yaml -- report",
        "--configfile=folder -n",
        "report --configfile twice.yaml",
    ],
)
def test_a_command_whose_configuration_files_are_none_ends_in_words(tmp_path, monkeypatch, command):
    monkeypatch.chdir(tmp_path)
    Path("folder").mkdir()
    Path("mine.yaml").write_text("seeds: [1]\n", encoding="utf-8")
    Path("twice.yaml").write_text("seeds: [1]\nseeds: [1]\n", encoding="utf-8")
    for usable in ("report --configfile mine.yaml", "--configfile mine.yaml -- report", "report --cores 2"):
        config_files.check_command_or_exit(usable.split())
    with pytest.raises(SystemExit, match=r"report|gone\.yaml|folder|twice\.yaml: seeds "):
        config_files.check_command_or_exit(command.split())


@pytest.mark.parametrize(
    "text",
    [
        "seeds: " + "[" * 200_000 + "]" * 200_000,
        "".join(f"{' ' * level}a:\n" for level in range(400)),
        '{\n\t"a": "\\ud83d\\ude42",\n\t"seeds": ' + "[" * 500 + "]" * 500 + "}",
        "a0: &a0 1\n" + "".join(f"a{n + 1}: &a{n + 1} {'[' * 40}*a{n}{']' * 40}\n" for n in range(15)),
    ],
    ids=["lists", "sections", "json", "aliases"],
)
def test_deep_nesting_is_refused(tmp_path, text):
    (tmp_path / "deep.yaml").write_text(text, encoding="utf-8")
    with pytest.raises(SystemExit, match=r"deep\.yaml: .*nested more than 50 levels"):
        config_files.check_or_exit([tmp_path / "deep.yaml"])
