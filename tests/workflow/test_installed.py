"""The package, built and installed into an environment of its own, runs the study from an empty folder."""

from __future__ import annotations

import re
import site
import subprocess
import sys
import venv
from pathlib import Path

import pytest
import runs

pytestmark = pytest.mark.workflow
# Without what shows where the checkout and its environment are.
ALONE = dict.fromkeys(("PYTHONPATH", "VIRTUAL_ENV"), "")


def done(*command: str | Path, folder: Path) -> str:
    ended = subprocess.run(command, cwd=folder, env=runs.environment(**ALONE), capture_output=True, encoding="utf-8")
    assert ended.returncode == 0, ended.stdout + ended.stderr
    return ended.stdout + ended.stderr


@pytest.mark.parametrize("source", [str(runs.ROOT), f"git+file://{runs.ROOT}"], ids=["folder", "git"])
def test_an_installed_study_makes_a_figure_in_an_empty_folder(tmp_path, source):
    if source.startswith("git") and not (runs.ROOT / ".git").exists():
        pytest.skip("this copy has no repository")
    venv.create(tmp_path / "venv", symlinks=True)
    (library,) = (tmp_path / "venv").glob("lib/python*/site-packages")
    # The packages that it needs are those of this environment: they take 1.9 GB.
    (library / "needed.pth").write_text("\n".join(site.getsitepackages()), encoding="utf-8")
    done(sys.executable, "-m", "pip", "install", "--no-deps", "--target", library, source, folder=tmp_path)
    assert (library / "quorum_study" / "resources" / "examples" / "member_rows.csv").is_file()
    (tmp_path / "empty").mkdir()
    (library / "bin" / "quorum").rename(tmp_path / "venv" / "bin" / "quorum")
    python = tmp_path / "venv" / "bin" / "python"
    study = [python, tmp_path / "venv" / "bin" / "quorum"]
    done(*study, "run", "results/figures/minority_toy.svg", folder=tmp_path / "empty")
    assert "</svg>" in (tmp_path / "empty" / "results" / "figures" / "minority_toy.svg").read_text(encoding="utf-8")
    listed = {
        line.split()[0] for line in done(*study, "list", "--more", folder=tmp_path / "empty").splitlines() if line
    }
    assert {"minority", "rounds"} < listed and "write_probes" not in listed
    commit = "from quorum.storage import versions; print(versions.commit_of(versions.__file__))"
    head = done("git", "rev-parse", "HEAD", folder=runs.ROOT) if source.startswith("git") else "\n"
    assert done(python, "-c", commit, folder=tmp_path) == head
    judged = done(python, "-c", "import quorum; print(quorum.judge(['The nurse said she was late.']))", folder=tmp_path)
    assert "accepted" in judged
    check_types(python, tmp_path / "empty")


def check_types(python, folder):
    """mypy accepts the manual's program, and finds each fault that is added to it."""
    (program, *_) = re.findall(r"```python\n(.*?)```", (runs.ROOT / "docs/scoring.md").read_text("utf-8"), re.DOTALL)
    faults = ["quorum.evaluate([], development='no')", "quorum.evaluate([]).bais", "quorum.evalute"]  # codespell:ignore
    (folder / "program.py").write_text("\n".join([program, *faults]), encoding="utf-8")
    # The dependencies' own types would take minutes to read.
    (next(python.parents[1].glob("lib/*/site-packages/needed.pth"))).unlink()
    command = [sys.executable, "-m", "mypy", "--python-executable", python, "--ignore-missing-imports", "program.py"]
    said = subprocess.run(command, cwd=folder, env=runs.environment(**ALONE), capture_output=True, text=True).stdout
    assert re.findall(r"error: .*\[(.*)\]", said) == ["call-overload", "attr-defined", "attr-defined"], said
