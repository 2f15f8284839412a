"""The tests that depend on the versions of transformers, peft and Snakemake. Run it to print them for pytest."""

import re
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).parents[2]
# The other rows of CONTRIBUTING.md's second table are about other libraries.
_MODEL_CODE = re.compile(r"\| `(models/(?!endpoint)|training/|studies/bargaining/uptake/)")
_NEEDS_SLURM = "tests/service/test_slurm.py"


def list_tests() -> list[str]:
    """Return the files of the tests of local models and of fixed losses, and the tests of private interfaces."""
    files = [path.relative_to(ROOT).as_posix() for path in sorted(ROOT.glob("tests/unit/models/test_*.py"))]
    files.append("tests/unit/training/test_fixed_losses.py")
    sources = {path.relative_to(ROOT).as_posix(): path.read_text("utf-8") for path in ROOT.glob("tests/**/test_*.py")}
    tests = {
        f"{file}::{name}"
        for name in _list_names()
        for file, source in sources.items()
        if f"def {name}(" in source and file not in (*files, _NEEDS_SLURM)
    }
    return [*files, *sorted(tests)]


def _list_names() -> Iterator[str]:
    section = (ROOT / "CONTRIBUTING.md").read_text("utf-8").partition("| Snakemake's interface |")[2]
    snakemake_rows, _, other_rows = section.partition("\n\n")
    for row in (*snakemake_rows.splitlines(), *filter(_MODEL_CODE.match, other_rows.splitlines())):
        yield from re.findall(r"`(test_\w+)`", row)


if __name__ == "__main__":
    print(*list_tests(), sep="\n")
