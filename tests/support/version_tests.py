"""The tests that depend on the versions of other libraries. Run it to print them for pytest."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[2]


def list_tests() -> list[str]:
    """Return the files of the tests of local models and of fixed losses, and the tests of private interfaces."""
    files = [path.relative_to(ROOT).as_posix() for path in sorted(ROOT.glob("tests/unit/models/test_*.py"))]
    files.append("tests/unit/training/test_fixed_losses.py")
    sources = {path.relative_to(ROOT).as_posix(): path.read_text("utf-8") for path in ROOT.glob("tests/**/test_*.py")}
    tests = {
        f"{file}::{name}"
        for name in _list_names()
        for file, source in sources.items()
        if f"def {name}(" in source and file not in files
    }
    return [*files, *sorted(tests)]


def _list_names() -> list[str]:
    section = (ROOT / "CONTRIBUTING.md").read_text("utf-8").partition("## Private interfaces")[2]
    return re.findall(r"`(test_\w+)`", section)


if __name__ == "__main__":
    print(*list_tests(), sep="\n")
