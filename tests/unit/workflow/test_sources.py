"""Which library modules a script runs: against Python's own account of what it has imported."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from graphlib import TopologicalSorter
from pathlib import Path

import pytest
from workflow_rules import list_job_scripts

from quorum.figures import FIGURES, module_of
from quorum.workflow.sources import imports_of, modules_of

SCRIPTS = Path(__file__).parents[3] / "scripts"

# Runs every import of the library in a script, those inside functions of modules that it meets included, and tells the
# files that Python has loaded for it: a line for every script.
LOADED = """
import ast, functools, sys
from pathlib import Path

@functools.cache
def list_imports(path):
    nodes = ast.walk(ast.parse(path.read_text(encoding="utf-8")))
    found = [ast.unparse(node) for node in nodes if isinstance(node, (ast.Import, ast.ImportFrom))]
    return compile("\\n".join(line for line in found if "quorum" in line), path, "exec")

def ours():
    return {name: Path(module.__file__) for name, module in sys.modules.items() if name.split(".")[0] == "quorum"}

for script in sys.argv[1:]:
    for name in ours():
        del sys.modules[name]
    waiting, done = [Path(script)], set()
    while waiting:
        path = waiting.pop()
        done.add(path)
        exec(list_imports(path), {})
        waiting = sorted(set(ours().values()) - done)
    print(*sorted(map(str, ours().values())))
"""


def write(folder: Path, files: dict[str, str]) -> None:
    for name, content in files.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content, encoding="utf-8")


def found(folder: Path, *by_name: str) -> list[str]:
    paths = modules_of(folder / "door.py", *(folder / name for name in by_name), library=folder)
    return [str(Path(path).relative_to(folder)) for path in paths]


LIBRARY = {
    "quorum/__init__.py": "",
    "quorum/first.py": "import os\nfrom quorum.second import anything",
    "quorum/second.py": "def lazily():\n    from quorum.part import inner\n    return inner",
    "quorum/part/__init__.py": "",
    "quorum/part/inner.py": "from quorum import first",
    "quorum/unused.py": "",
    "quorum/storage/log/__init__.py": "",
    "quorum/storage/log/logbook.py": "from quorum import unused",
}

REACHED = sorted(name for name in LIBRARY if "unused" not in name and "log" not in name)


@pytest.mark.parametrize(
    ("door", "modules"),
    [
        ("import os, pandas", []),
        ("from quorum import unused", ["quorum/__init__.py", "quorum/unused.py"]),
        ("import quorum.unused as u", ["quorum/__init__.py", "quorum/unused.py"]),
        ("from quorum.unused import name", ["quorum/__init__.py", "quorum/unused.py"]),
        ("import quorumlike\nfrom quorumlike.first import x", []),
        ("text = 'from quorum import first'  # import quorum.first", []),
    ],
)
def test_what_a_door_imports(tmp_path, door, modules):
    write(tmp_path, LIBRARY | {"door.py": door, "quorumlike/first.py": ""})
    assert found(tmp_path) == modules


def test_imports_are_followed_through_functions_packages_and_circles(tmp_path):
    write(tmp_path, LIBRARY | {"door.py": "from quorum import first"})
    assert found(tmp_path) == REACHED


def test_what_tells_of_a_job_counts_with_nothing_that_it_imports(tmp_path):
    write(tmp_path, LIBRARY | {"door.py": "from quorum.storage.log import logbook"})
    assert found(tmp_path) == ["quorum/__init__.py"]


def test_a_module_that_is_imported_by_its_name_counts_with_all_that_it_imports(tmp_path):
    write(tmp_path, LIBRARY | {"door.py": "import importlib"})
    assert found(tmp_path) == []
    assert found(tmp_path, "quorum/second.py") == REACHED


@pytest.mark.slow
def test_declared_modules_of_every_door_are_those_that_python_loads():
    doors = sorted(list_job_scripts())
    loaded = subprocess.run(
        [sys.executable, "-c", LOADED, *map(str, doors)],
        env=os.environ | {"PYTHONPATH": str(SCRIPTS)},
        capture_output=True,
        encoding="utf-8",
        check=True,
    ).stdout.splitlines()

    def counted(paths):
        # The log escapes what it writes: most doors load that module for the log alone, which is nobody's input.
        untracked = (
            "storage/plain.py",
            "storage/files.py",
            "models/folder.py",
        )
        return [
            path
            for path in map(str, paths)
            if not path.endswith(untracked) and not re.search("/(workflow/jobs|storage/log)/", path)
        ]

    expected = {door.name: counted(line.split()) for door, line in zip(doors, loaded, strict=True)}
    assert {door.name: counted(modules_of(door, library=SCRIPTS)) for door in doors} == expected


@pytest.mark.parametrize("figure", FIGURES)
def test_a_figure_runs_its_own_module_and_the_theme_and_no_other_figure(figure):
    files = {name: str(SCRIPTS.joinpath(*module_of(name).split(".")).with_suffix(".py")) for name in FIGURES}
    declared = set(modules_of(SCRIPTS / "report" / "draw_figure.py", files[figure], library=SCRIPTS))
    assert declared & set(files.values()) == {files[figure]}
    assert str(SCRIPTS / "quorum" / "figures" / "theme.py") in declared


@pytest.mark.parametrize(
    "script",
    [
        *(f"bargaining/{name}" for name in ("fine_tune", "audit_model", "encode_sentences", "write_pool")),
        "quorum/studies/rounds/scripts/trace_rounds",
    ],
)
def test_trainings_track_readers_but_no_helpers_or_registries(script):
    tracked = {path.partition("/quorum/")[2] for path in modules_of(SCRIPTS / f"{script}.py", library=SCRIPTS)}
    assert {"storage/tables.py", "storage/formats.py"} <= tracked
    assert not tracked & {
        "storage/earlier_configurations.py",
        "storage/files.py",
        "models/folder.py",
        "storage/manifests.py",
    }


def test_no_modules_of_training_import_each_other_in_a_circle():
    modules = set((SCRIPTS / "quorum" / "training").glob("[!_]*.py"))
    order = TopologicalSorter({path: imports_of(path, SCRIPTS) & modules for path in modules}).static_order()
    assert set(order) == modules
