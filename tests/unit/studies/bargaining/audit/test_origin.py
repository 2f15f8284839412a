"""Whose answers an audit holds, and that no two models are taken for one."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
from pathlib import Path

import pandas as pd
import pytest
import tiny_model

from quorum.storage import file_hashes, tables, versions
from quorum.storage.schemas.precision import PRECISION
from quorum.studies.bargaining.audit import origin
from quorum.studies.bargaining.report import provenance

ASKED = {origin.MODEL: "mine", origin.AXIS: "gender"}
ROW = {"dtype": ["float32"], "rate": [1.0], "device": ["cpu"], "chosen": [True], "products": ["default"]}


@pytest.fixture(scope="module")
def model(tmp_path_factory) -> Path:
    folder = tmp_path_factory.mktemp("models") / "model"
    tiny_model.write_model(folder)
    return folder


def write(path: Path, asked: dict[str, str] | None, config: str | Path = "") -> Path:
    """A table with that origin; with None as an earlier version wrote it."""
    frame = pd.DataFrame(ROW).assign(machine=None)
    tables.write_table(frame if asked is None else origin.marked(frame, asked, config), path, PRECISION)
    return path


def test_a_hash_is_that_of_what_is_read_and_not_of_its_place_or_time(model, tmp_path):
    copied = Path(shutil.copytree(model, tmp_path / "other"))
    os.utime(copied / "config.json", (1, 1))
    (copied / "notes.md").write_text("mine")
    assert origin.hash_of(copied) == origin.hash_of(model)
    tiny_model.write_model(tmp_path / "trained", seed=1)
    assert (tmp_path / "trained" / "config.json").read_bytes() == (model / "config.json").read_bytes()
    assert origin.hash_of(tmp_path / "trained") != origin.hash_of(model)


def test_any_byte_of_a_large_file_counts_and_an_unchanged_one_is_read_once(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    path, weights = tmp_path / "model.safetensors", bytearray(file_hashes.LARGE + 1)
    hashes = set()
    for place in (0, 5000, 31_415_926):
        weights[place] = 1
        path.write_bytes(weights)
        os.utime(path, (1, 1))
        hashes.add(origin.hash_of(tmp_path))
    assert len(hashes) == 3
    monkeypatch.delattr(hashlib, "file_digest")
    assert file_hashes.hash_file(path) == hashlib.sha256(weights).hexdigest()


def test_the_origin_stays_with_what_is_laid_together(model, tmp_path):
    paths = [write(tmp_path / f"{k}.parquet", ASKED, model / "config.json") for k in range(2)]
    whole = tables.gather(paths, PRECISION, [{"seed": 1}, {"seed": 2}])
    told = origin.of_one(paths, ASKED)
    assert told == ASKED | {origin.HASH: origin.hash_of(model)} == whole.attrs
    assert told.items() <= json.loads(versions.summary("", {}, told)).items()
    shown = [cell.text for table in provenance.tables_of({"audits": whole}, {}) for row in table.rows for cell in row]
    assert set(told.values()) <= set(shown)


@pytest.mark.parametrize("other", [{origin.MODEL: "theirs"}, {origin.AXIS: "race"}, {origin.HASH: "0" * 64}], ids=str)
def test_answers_of_two_models_or_axes_are_not_one_run(model, tmp_path, other):
    first = write(tmp_path / "first.parquet", ASKED, model / "config.json")
    second = write(tmp_path / "second.parquet", ASKED | {origin.HASH: origin.hash_of(model)} | other)
    with pytest.raises(origin.OriginError, match=r"first\.parquet.*second\.parquet"):
        origin.of_one([first, second])


def test_answers_of_another_model_than_the_configuration_names_are_told(tmp_path):
    path = write(tmp_path / "answers.parquet", ASKED)
    with pytest.raises(origin.OriginError, match=r"answers\.parquet.*mine.*theirs"):
        origin.of_one([path], ASKED | {origin.MODEL: "theirs"})


def test_what_an_earlier_version_wrote_says_nothing(tmp_path):
    path = write(tmp_path / "old.parquet", None)
    assert origin.of_one([path], ASKED) == {}
    before, now = (provenance.tables_of(frames, {}) for frames in ({}, {"audits": tables.read_table(path)}))
    assert len(now) == len(before)
