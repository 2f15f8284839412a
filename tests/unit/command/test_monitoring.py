"""A monitor of chats leaves the folder to the estimate that it advises."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from quorum.command import monitoring
from quorum.storage.home import LIBRARY


@pytest.mark.slow
def test_a_run_can_start_beside_a_monitor(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name in (".snakemake", "inbox"):
        Path(name).mkdir()
    Path("inbox", "ada.csv").touch()
    command = [sys.executable, "-c", "from quorum.storage.log import run_lock; run_lock.hold('.snakemake')"]
    statuses = []

    def start_run(folder):
        statuses.append(subprocess.call(command, env=os.environ | {"PYTHONPATH": str(LIBRARY)}))

    monitoring.watch({"folder": "inbox", "seconds": 0.01, "until_idle": 0}, start_run)
    assert statuses == [0]
