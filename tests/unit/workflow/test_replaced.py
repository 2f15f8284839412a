"""The notice before finished results are replaced."""

import io
import shlex
import shutil
import sys
from pathlib import Path

import pytest

from quorum.storage import versions
from quorum.storage.earlier_configurations import of_run
from quorum.workflow import config_files, replaced, settings
from quorum.workflow.differences import find_differences, list_unshared, overlay

ROOT = Path(__file__).parents[3]


def store(release, folder):
    """Put the configuration of a release's run into the folder, and return its path."""
    (folder / replaced.STORED).parent.mkdir(parents=True)
    shutil.copy(ROOT / "tests" / "stored" / release / "run" / replaced.STORED, folder / replaced.STORED)
    return folder / replaced.STORED


def load(path, *pairs):
    merged = config_files.merge([path], pairs)
    return settings.checked_or_exit(
        of_run(merged), ROOT / "config" / "schema.yaml", (), ROOT / "resources", for_run=False
    )


def announce(config, folder, targets=()):
    lines = []
    replaced.ask_or_exit(config, folder, lines.append, targets)
    return "\n".join(lines)


class Terminal(io.StringIO):
    def isatty(self):
        return True


@pytest.fixture(autouse=True)
def without_the_question(monkeypatch):
    """As under plain Snakemake or with --replace. Asking would end the run, since the terminal says no."""
    monkeypatch.delenv(replaced.ASKS, raising=False)
    monkeypatch.setattr(sys, "stdin", Terminal("n\n"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "change"),
    [("1", "fine_tune.matrices: was queries_values, now all"), ("2", "in_context.filtered: was true, now false")],
)
def test_an_unchanged_old_configuration_is_announced_and_the_advice_restores_it(tmp_path, release, change):
    path = store(release, tmp_path)
    notice = announce(load(path), tmp_path)
    assert change in notice and "fine_tune.loss: was completion, now all" in notice
    assert "minority.flips" not in notice and "statistics" not in notice
    pairs = shlex.split(notice.partition("--config ")[2].splitlines()[0])
    assert announce(load(path, *pairs), tmp_path) == ""


@pytest.mark.slow
def test_among_many_changes_only_those_of_further_studies_are_summarised(tmp_path):
    store("2", tmp_path)
    notice = announce(load(ROOT / "config" / "config.yaml"), tmp_path)
    assert "seeds: was [1], now [1, 2, 3, 4, 5]" in notice and "fine_tune.loss: was completion" in notice
    assert "of the settings of further studies" in notice and "depth_study.size" not in notice


@pytest.mark.slow
def test_targets_that_replace_nothing_of_the_study_are_not_announced(tmp_path):
    config = load(store("2", tmp_path))
    assert announce(config, tmp_path, ["compare"]) == ""
    assert "fine_tune.loss" in announce(config, tmp_path, ["compare", "report"])
    assert announce(config, tmp_path, ["icu"]) == ""
    (tmp_path / "tables").mkdir()
    (tmp_path / "tables" / "icu.csv").touch()
    assert "will be replaced" in announce(config, tmp_path, ["icu"])


@pytest.mark.slow
def test_the_target_minority_announces_only_changes_to_finished_tabular_results(tmp_path):
    path, default = store("2", tmp_path), load(ROOT / "config" / "config.yaml")
    notice = announce(default, tmp_path, ["minority"])
    assert "minority.seeds: was" in notice and "its study minority" in notice and "fine_tune" not in notice
    path.write_text(versions.configuration(load(ROOT / "config" / "quick.yaml", "minority={on_request: true}")))
    assert announce(default, tmp_path, ["minority"]) == ""
    assert "world.background_size: was 200" in announce(default, tmp_path, ["minority", "report"])


@pytest.mark.slow
def test_a_quick_run_asks_only_after_another_configuration_and_only_in_a_terminal(tmp_path, monkeypatch):
    monkeypatch.setenv(replaced.ASKS, "1")
    quick, default = (load(ROOT / "config" / name) for name in ("quick.yaml", "config.yaml"))
    assert announce(quick, tmp_path) == ""
    path = store("2", tmp_path)
    path.write_text(versions.configuration(quick))
    assert announce(quick, tmp_path) == ""
    path.write_text(versions.configuration(default))
    with pytest.raises(SystemExit, match="nothing was replaced"):
        announce(quick, tmp_path)
    monkeypatch.setattr(sys, "stdin", io.StringIO())
    assert "Replace them?" not in announce(quick, tmp_path)


@pytest.mark.parametrize("content", [b"", b"seeds: [1", b"\xff\xfe\x00", b"- 1"])
def test_a_damaged_stored_configuration_is_named(tmp_path, content):
    store("2", tmp_path).write_bytes(content)
    assert "configuration.yaml is damaged" in announce({"axis": "gender"}, tmp_path)


def test_differences_reach_into_lists_and_past_a_run_that_lacks_the_section():
    old = {"tables": [{"label": "a", "drop": []}], "endpoint": {"extra_body": {}}}
    new = overlay(old, {"icu": {"epochs": 6, "group": "women"}})
    other = {"tables": [{"label": "b", "drop": []}], "endpoint": {"extra_body": {"top_k": 1}}, "icu": {"epochs": 2}}
    assert find_differences(old, new, other) == {
        "tables[0].label": ["a", "a", "b"],
        "endpoint.extra_body": [{}, {}, {"top_k": 1}],
        "icu.epochs": [..., 6, 2],
    }
    assert find_differences(old, new) == {} and list_unshared(old, new) == ["icu"]
