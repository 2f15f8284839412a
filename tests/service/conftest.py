"""A real server on loopback, the model of the study in it, and the helpers of the other tests."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from released_model import FOLDER as MODEL

HERE = Path(__file__).parent
ROOT = HERE.parents[1]


@pytest.fixture(scope="session")
def local_folder() -> Path:
    """The model of the study, as the local backend has it."""
    if not (MODEL / "config.json").exists():
        pytest.skip(f"no {MODEL}; `snakemake retrieve --cores 1` retrieves it")
    return MODEL


@pytest.fixture(scope="session")
def llama(local_folder, tmp_path_factory) -> Iterator[str]:
    """The address of llama.cpp's server with the same model: the program on the PATH, or else the wheel's."""
    import gguf_file
    import llama_program
    import study

    path = tmp_path_factory.mktemp("gguf") / "model.gguf"
    gguf_file.write(local_folder, path)
    program = shutil.which("llama-server")
    with llama_program.serving(program, path) if program else study.started(HERE / "llama_server.py", path) as address:
        yield address


@pytest.fixture(scope="session")
def prepared(tmp_path_factory) -> Path:
    """The workflow with all that comes before a server is asked; nobody changes it."""
    import runs
    import study

    folder = runs.copy_sources(tmp_path_factory.mktemp("prepared"))
    (folder / "config" / "endpoint.yaml").write_text((HERE / "endpoint.yaml").read_text())
    runs.copy_retrieved(ROOT, folder)
    done = study.run(folder, "http://127.0.0.1:9/v1", "estimate")
    assert done.returncode == 0, done.stdout[-20_000:]
    return folder


@pytest.fixture
def workflow(prepared, tmp_path) -> Path:
    """A copy of it for one test."""
    import runs

    return runs.copy_run(prepared, tmp_path / "workflow")
