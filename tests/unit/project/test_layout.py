"""The library's packages have one order of imports. The tests mirror them, and share code only through support/."""

import re
from pathlib import Path

import pytest
from rule_imports import compile_rules, list_imported, list_used

from quorum.storage.manifests import list_rule_files
from quorum.workflow.sources import imports_of, is_reader, modules_of

TESTS = Path(__file__).parents[2]
LIBRARY = TESTS.parent / "scripts" / "quorum"
ORDER = (
    "storage",
    "inputs",
    "world",
    "models",
    "campaign",
    "defenses",
    "training",
    "measures",
    "statistics",
    "figures",
    "report",
    "workflow",
    "tools",
    "planner",
    "studies",
    "command",
)


def test_every_unit_test_is_in_the_folder_of_a_package():
    folders = {path.parent.relative_to(TESTS / "unit") for path in (TESTS / "unit").rglob("test_*.py")}
    packages = {path.parent.relative_to(LIBRARY) for path in LIBRARY.glob("*/**/__init__.py")}
    assert folders - packages == {Path("project")}


def test_no_module_imports_a_test_module():
    imports = re.compile(r"^\s*(from|import) test_\w+", re.MULTILINE)
    assert [path for path in TESTS.rglob("*.py") if imports.search(path.read_text(encoding="utf-8"))] == []


def list_imported_packages(path):
    return {file.relative_to(LIBRARY).parts[0] for file in imports_of(path, LIBRARY.parent)} - {"__init__.py"}


def test_a_package_imports_only_those_before_it():
    assert {path.parent.name for path in LIBRARY.glob("*/__init__.py")} == set(ORDER)
    for place, package in enumerate(ORDER):
        for path in (LIBRARY / package).rglob("*.py"):
            assert list_imported_packages(path) <= set(ORDER[: place + 1]), path


def test_no_script_of_the_chain_imports_a_study_or_the_command():
    scripts = list(LIBRARY.parent.glob("campaign/*.py"))
    assert scripts
    for path in scripts:
        assert list_imported_packages(path).isdisjoint({"studies", "command"}), path


@pytest.mark.parametrize(
    "script", ["campaign/train_task", "campaign/trace_task", "campaign/train_estimate", "tools/train_cast"]
)
def test_training_and_measuring_depend_on_no_reader_page_or_study(script):
    code = modules_of(LIBRARY.parent / f"{script}.py", library=LIBRARY.parent)
    packages = {Path(path).relative_to(LIBRARY).parts[0] for path in code}
    assert "training" in packages
    assert packages.isdisjoint({"figures", "report", "planner", "studies", "command"})
    assert is_reader(str(LIBRARY / "inputs" / "readers" / "xlsx.py"))
    assert list(filter(is_reader, code)) == []


def test_each_rule_file_imports_what_it_uses():
    codes = {path: compile_rules(path) for path in list_rule_files()}
    importable = set().union(*map(list_imported, codes.values()))
    assert "task_plan" in importable
    for path, code in codes.items():
        assert list_used(code) & importable == list_imported(code), path


def test_no_module_has_an_underscore_in_front():
    assert list(LIBRARY.rglob("_[!_]*.py")) == []
