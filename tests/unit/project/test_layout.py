"""The tests mirror the library, and share code only through tests/support."""

import re
from pathlib import Path

TESTS = Path(__file__).parents[2]
LIBRARY = TESTS.parent / "scripts" / "quorum"


def test_every_unit_test_is_in_the_folder_of_a_package():
    folders = {path.parent.relative_to(TESTS / "unit") for path in (TESTS / "unit").rglob("test_*.py")}
    packages = {path.parent.relative_to(LIBRARY) for path in LIBRARY.glob("*/**/__init__.py")}
    assert folders - packages == {Path("project")}


def test_no_module_imports_a_test_module():
    imports = re.compile(r"^\s*(from|import) test_\w+", re.MULTILINE)
    assert [path for path in TESTS.rglob("*.py") if imports.search(path.read_text(encoding="utf-8"))] == []
