from __future__ import annotations

import gc
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
import released_model
import remembered
import tiny_model

from quorum.models import local

# Charts and data frames create many small objects; at the default of 700, the collector runs almost constantly.
gc.set_threshold(50_000)


@pytest.fixture(scope="module", autouse=True)
def _frozen_heap() -> None:
    """Hide earlier modules' objects from the garbage collector, which statsmodels runs on every Holm correction."""
    gc.collect()
    gc.freeze()


@pytest.fixture(scope="session", autouse=True)
def _shared_altair_index() -> Iterator[None]:
    """Index Altair's classes once. It does so for each channel given as a string, a quarter of drawing a figure."""
    from altair.utils import schemapi

    build_index = cache(schemapi._FromDict)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(schemapi, "_FromDict", lambda classes: build_index(tuple(classes)))
        yield


@pytest.fixture(scope="session", autouse=True)
def _remembered_answers() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        remembered.patch_all(patch)
        yield


@pytest.fixture(scope="session")
def tiny_folder(tmp_path_factory) -> Path:
    """The tiny model on disk; nothing may write to it."""
    folder = tmp_path_factory.mktemp("tiny")
    tiny_model.write_model(folder)
    return folder


@pytest.fixture
def tiny(tiny_folder) -> local.LocalModel:
    """The tiny model in float32, fresh: training puts its adapter into the network that it is given."""
    return local.load(tiny_folder, "float32")


@pytest.fixture(scope="session")
def retrieved_folder() -> Path:
    """The model of the study, where it was retrieved."""
    if not (released_model.FOLDER / "config.json").exists():
        pytest.skip(f"no {released_model.FOLDER}; `snakemake retrieve --cores 1` retrieves it")
    return released_model.FOLDER
