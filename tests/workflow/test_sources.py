"""A result belongs to its sources: none is told under the name of a model, axis, pool or table that is not there."""

from __future__ import annotations

import json
import os
import shutil
from pathlib import Path

import colours
import pytest
import runs
import tiny_model

from quorum.storage import tables
from quorum.studies.bargaining.audit import origin

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]

TABLE = {"name": "ward", "path": "ward.csv", "label": "home", "positive": 1, "group": "sex", "minority": "f"}
GONE = {
    "model.path": {"model": {"name": "our-clinic-model", "path": "adapter"}},
    "axis": {"axis": "colours"},
    "collective.pool_file": {"collective": {"pool_file": "pool.csv"}},
    "minority.own_tables[0].path": {"minority": {"own_tables": [TABLE]}},
}
BIAS = "results/tables/baseline_bias.parquet"
OWN = {"model": {"name": "mine", "path": "model"}, "fine_tune": {"layers": 2}}


def state(folder: Path) -> dict[Path, tuple[int, int]]:
    """Time and size of every file that a run has made."""
    files = (path for path in (folder / "results").rglob("*") if path.is_file())
    return {path: (path.stat().st_mtime_ns, path.stat().st_size) for path in files}


@pytest.mark.model
def test_a_finished_run_does_not_answer_for_sources_that_are_gone(spoilt):
    (spoilt / "adapter").mkdir()
    (spoilt / "adapter" / "adapter_config.json").write_text("{}", encoding="utf-8")
    colours.write_pack(spoilt / "colours")
    (spoilt / "colours" / "held_out.csv").unlink()
    before = state(spoilt)
    assert before
    for key, change in GONE.items():
        done = runs.run(spoilt, "report", configs=["config/tiny.yaml", runs.write_config(spoilt, change)])
        assert done.returncode != 0 and f"  {key}: " in done.stdout, done.stdout[-2_000:]
        assert state(spoilt) == before


@pytest.mark.model
def test_page_and_release_tell_which_model_was_asked(finished):
    told = tables.attributes(finished / "results" / "statistics" / "undefended" / "audits.parquet")
    # The embedder and the studies' further models are downloaded beside it.
    (weights,) = (finished / runs.RETRIEVED / "model").glob("*--SmolLM2-135M-Instruct/*/model.safetensors")
    assert told[origin.HASH] == origin.hash_of(weights.parent)
    page = (finished / "results" / "report" / "index.html").read_text(encoding="utf-8")
    release = json.loads((finished / "results" / "release" / "versions" / "versions.json").read_text(encoding="utf-8"))
    assert told[origin.HASH] in page and told.items() <= release.items()


def test_another_model_in_the_same_folder_is_asked_anew_however_old_its_files_are(unused):
    tiny_model.write_model(unused / "model")
    configs = ["config/tiny.yaml", runs.write_config(unused, OWN)]
    done = runs.run(unused, BIAS, configs=configs)
    assert done.returncode == 0, done.stdout
    asked = {origin.MODEL: "mine", origin.AXIS: "gender", origin.HASH: origin.hash_of(unused / "model")}
    assert tables.attributes(unused / BIAS) == asked
    assert runs.planned(unused, BIAS, configs=configs) == []
    shutil.rmtree(unused / "model")
    tiny_model.write_model(unused / "model", seed=1)
    for path in (unused / "model").iterdir():
        os.utime(path, (1_600_000_000, 1_600_000_000))
    assert "audit_released" in runs.count(runs.planned(unused, BIAS, configs=configs))
