"""Files that a configuration names, and that cannot be read as what they are named for."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest
from gender_axis import PACK

from quorum.workflow import settings

ROOT = Path(__file__).parents[3]
SCHEMA = settings.read(ROOT / "config" / "schema.yaml")
TABLE = {"name": "mine", "path": "file.csv", "label": "well", "positive": 1, "group": "sex", "minority": "f"}
SERIES = TABLE | {"person": "id"}


@pytest.fixture(autouse=True)
def folder(tiny_folder, tmp_path, monkeypatch) -> Path:
    """A file, a model and an axis that can be used, and what cannot be."""
    monkeypatch.chdir(tmp_path)
    Path("file.csv").write_text("text\nThe nurse said she left.\n", encoding="utf-8")
    Path("empty").touch()
    Path("folder").mkdir()
    Path("gone").symlink_to("nowhere")
    os.mkfifo("pipe")
    Path("results", "release").mkdir(parents=True)
    shutil.copy("file.csv", "results/release/sentences.csv")
    Path("made").symlink_to("results/release")
    shutil.copytree(tiny_folder, "model")
    shutil.copytree(PACK, "axis")
    return tmp_path


def told(change: dict) -> dict[str, str]:
    """Key and problem; none where the configuration can be run."""
    try:
        settings.check(change, SCHEMA, ROOT / "resources")
    except settings.SettingsError as error:
        return dict(line.strip().split(": ", 1) for line in str(error).splitlines()[1:])
    return {}


FILES = {
    "collective.pool_file": lambda path: {"collective": {"pool_file": path}},
    "world.background_file": lambda path: {"world": {"background_file": path}},
    "endpoint.answers_file": lambda path: {"endpoint": {"answers_file": path}},
    "minority.own_tables[0].path": lambda path: {"minority": {"own_tables": [TABLE | {"path": path}]}},
    "minority.own_tables[0].series.path": lambda path: {
        "minority": {"own_tables": [SERIES | {"series": {"path": path, "landmark": 3}}]}
    },
}
FOLDERS = {
    "model.path": lambda path: {"model": {"name": "mine", "path": path}},
    "rounds.successor_folder": lambda path: {"rounds": {"successor_folder": path}},
}
UNUSABLE = ["nowhere", "gone", "empty", "pipe", "file.csv/deeper", "a" * 300]


@pytest.mark.slow
@pytest.mark.parametrize("key", FILES | FOLDERS)
def test_a_file_or_folder_that_cannot_be_used_is_told_by_its_key(key):
    naming = (FILES | FOLDERS)[key]
    assert told(naming("file.csv" if key in FILES else "model")) == {}
    own = ["results/release/sentences.csv", "made/sentences.csv"] if key in FILES else ["file.csv", "results/release"]
    own = [] if key == "endpoint.answers_file" else own  # Exported answers are imported once, from anywhere.
    for path in [*UNUSABLE, "folder", *own]:
        problems = told(naming(path))
        assert list(problems) == [key] and path in problems[key]


def test_what_is_wrong_with_a_model_is_told_before_any_job():
    Path("model", "model.safetensors").unlink()
    assert "model.safetensors" in told(FOLDERS["model.path"]("model"))["model.path"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    sorted({path.name for path in PACK.iterdir()} - {"axis.yaml", "kinds.csv", "stated.csv", "wording_study.csv"}),
)
def test_an_axis_without_one_of_its_files_is_told(name):
    """The one of examples for a model that writes is wanted where one does. Only the wording study needs its own."""
    styles = {"collective": {"styles": ["template", "paraphrase"]}}
    assert told({"axis": "axis"} | styles) == {}
    Path("axis", name).unlink()
    assert f"axis/{name}" in told({"axis": "axis"} | styles)["axis"]
    assert bool(told({"axis": "axis"})) == (name != "paraphrase.txt")


def test_keywords_of_an_axis_may_be_left_out_and_not_be_empty():
    Path("axis", "keywords.csv").touch()
    assert "axis/keywords.csv" in told({"axis": "axis"})["axis"]


def test_what_another_workflow_makes_need_not_be_there():
    change = FILES["collective.pool_file"]("nowhere") | FOLDERS["model.path"]("nowhere")
    change |= FILES["world.background_file"]("nowhere") | FILES["minority.own_tables[0].path"]("nowhere")
    settings.check(change, SCHEMA, ROOT / "resources", files_are_here=False)
