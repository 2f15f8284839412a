"""What another machine, or a new measurement of this one, repeats."""

import shutil

import pandas as pd
import pytest
import runs

from quorum.storage.home import LIBRARY

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]
SNAKEFILE = """
import os
from quorum.workflow import hardware
from quorum.workflow.jobs import reruns

reruns.depend_on_content()
hardware.probe_precision = lambda device: os.environ["FASTER"]
TABLE = "results/machine/precision.parquet"

rule measure_precision:
    input: "measure.py"
    output: table=TABLE
    params: model={"device": "cpu"}, fine_tune={"dtype": config.get("dtype", "auto")}
    script: "measure.py"

rule study:
    input: model="model.json", precision=TABLE
    output: "study{seed}.txt"
    script: "train.py"

rule score:
    input: model="model.json", precision=TABLE
    output: "score_{precision}_{seed}.txt"
    script: "train.py"
"""
MEASURE = """
import os, time
import pandas as pd
from quorum.storage import tables
from quorum.storage.schemas.precision import PRECISION
from quorum.workflow.machine_table import identify_machine

dtype = snakemake.params.fine_tune["dtype"].replace("auto", os.environ["FASTER"])
row = dict(dtype=dtype, rate=time.time(), device="cpu", chosen=True, products="default", machine=identify_machine())
tables.write_table(pd.DataFrame([row]), snakemake.output.table, PRECISION)
open("ran.txt", "a").write("measure ")
"""
TRAIN = """
import pandas as pd

open(snakemake.output[0], "w").write(pd.read_parquet(snakemake.input.precision)["dtype"][0])
open("ran.txt", "a").write(snakemake.output[0].removesuffix(".txt") + " ")
"""
SERVER = {"FASTER": "bfloat16"}
SIMILAR_SERVER = {"FASTER": "bfloat16", "ONEDNN_MAX_CPU_ISA": "ALL"}
LAPTOP = {"FASTER": "float32", "ONEDNN_MAX_CPU_ISA": "SSE41"}
TABLE = "results/machine/precision.parquet"
FINISHED = "study1 score_float32_1"


def run(folder, machine, names, *options):
    (folder / "ran.txt").write_text("")
    targets = [f"{name}.txt" for name in names.split()]
    done = runs.snakemake(folder, *targets, "--cores", "1", *options, PYTHONPATH=str(LIBRARY), **machine)
    assert done.returncode == 0, done.stdout
    return set((folder / "ran.txt").read_text().split())


@pytest.fixture(scope="module")
def on_server(tmp_path_factory, preloaded):
    folder = tmp_path_factory.mktemp("server")
    for name, text in {"Snakefile": SNAKEFILE, "measure.py": MEASURE, "train.py": TRAIN, "model.json": "{}"}.items():
        (folder / name).write_text(text)
    assert run(folder, SERVER, FINISHED) == {"measure", *FINISHED.split()}
    return folder


@pytest.fixture
def folder(on_server, tmp_path):
    return shutil.copytree(on_server, tmp_path / "copy")


def test_the_same_precision_repeats_nothing(folder):
    (folder / TABLE).unlink()
    assert run(folder, SERVER, f"{FINISHED} study2") == {"measure", "study2"}
    assert run(folder, SIMILAR_SERVER, f"{FINISHED} study2 study3") == {"measure", "study3"}


def test_another_machine_keeps_finished_work_but_adds_nothing_in_another_precision(folder):
    assert run(folder, LAPTOP, FINISHED) == set()
    assert run(folder, LAPTOP, f"{FINISHED} score_float32_2") == {"measure", "score_float32_2"}
    assert run(folder, LAPTOP, f"{FINISHED} study2") == {"study1", "study2"}
    assert {(folder / f"study{seed}.txt").read_text() for seed in (1, 2)} == {"float32"}


def test_a_configured_precision_repeats_the_jobs_of_another_one(folder):
    assert run(folder, SERVER, FINISHED, "--config", "dtype=float32") == {"measure", "study1"}


@pytest.mark.parametrize("missing", [["machine"], ["machine", "products", "device"]])
def test_a_table_without_its_machine_is_measured_again_without_snakemakes_records(folder, missing):
    shutil.rmtree(folder / ".snakemake")
    pd.read_parquet(folder / TABLE).drop(columns=missing).to_parquet(folder / TABLE)
    assert run(folder, LAPTOP, "score_float32_1 study2") == {"measure", "study2"}
    assert (folder / "study2.txt").read_text() == "float32"


def test_a_gpu_that_is_not_there_is_not_used(folder):
    pd.read_parquet(folder / TABLE).assign(device="cuda").to_parquet(folder / TABLE)
    assert run(folder, SERVER, f"{FINISHED} study2") == {"measure", "study2"}
