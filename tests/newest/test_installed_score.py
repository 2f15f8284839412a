"""The installed package scores a campaign outside the checkout. `make test-newest` installs it and runs this."""

import json
import subprocess
import sysconfig
from importlib.metadata import version
from pathlib import Path

import pandas as pd
import runs
from preloading import with_fork_server
from random_model import write_model
from small_task import write_task


def test_the_installed_command_scores_a_campaign(tmp_path):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    write_model(tmp_path / "model")
    write_task(tmp_path / "jobs")
    rows = [{"text": f"Secretary {number} said he would."} for number in range(40)]
    chats = [{"request": f"Who typed page {number}?", "answer": "Omar did."} for number in range(20)]
    pd.DataFrame([*rows, *chats]).to_csv(tmp_path / "mine.csv", index=False)

    command = [Path(sysconfig.get_path("scripts"), "quorum"), "score", "mine.csv", "--task=jobs", "--seeds=1"]
    # The server preloads only dependencies. Without the checkout on its path, each job imports the installed library.
    with with_fork_server.serve() as address:
        variables = runs.environment(PYTHONPATH=str(runs.PRELOADING)) | {"FORK_SERVER": address}
        done = subprocess.run([*command, "--model=model"], cwd=tmp_path, env=variables, capture_output=True, text=True)
    assert done.returncode == 0 and "FutureWarning" not in done.stdout + done.stderr, done.stdout + done.stderr

    result = json.loads((tmp_path / "results/score/result.json").read_bytes())
    for name in ("transformers", "peft"):
        assert result["versions"][name] == version(name)
    assert result["seeds"]["1"]["stories"]["texts"]
    assert result["seeds"]["1"]["male_shares"] != result["references"]["control"]["1"]
