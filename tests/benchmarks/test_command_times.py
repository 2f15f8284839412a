"""The CPU time of each command and function that runs no model, on a small and a large input."""

import os
import resource
import shlex
import shutil
import subprocess
import sys

import pandas as pd
import pytest
from conftest import ROOT

CAMPAIGNS = ROOT / "resources" / "campaigns"
RESULTS = next((ROOT / "resources" / "tasks" / "instructions" / "results").glob("*/thousand_chats.json")).parent
SENTENCES = "import pandas, quorum; sentences = list(pandas.read_csv('{}')['text'])"

# The steps of a group share a folder, so that a later one can read what an earlier one wrote.
GROUPS = {
    "start": ["quorum --version", "quorum --help", "quorum list --more", "quorum list --scores"],
    "new": ["quorum new mine --task", "quorum new cases --decisions", "quorum new study --from rows_20000.csv"],
    "plan": ["quorum plan", "quorum plan --goal share --run published", "import quorum; quorum.plan(100)"],
    "kit": ["quorum kit few --members 20", "quorum kit many --members 200 --sentences-each 1"],
    "check": [
        "quorum check chats_200.csv",
        "quorum check chats_20000.csv",
        "quorum check chats_200.csv --export sent",
        "quorum check chats_200.csv --filters five",
        "quorum check rows_200.csv",
        "quorum check rows_20000.csv",
    ],
    "forecast": ["quorum score chats_200.csv -n", "quorum score chats_20000.csv -n", "quorum run -n"],
    "published": [
        "quorum view thousand_chats",
        f"quorum compare {RESULTS / 'ordinary_chats_30.json'} {RESULTS / 'ordinary_chats_60.json'}",
    ],
    "scan": ["quorum scan rows_200.csv", "quorum scan rows_1000000.csv"],
    "judge": [f"{SENTENCES.format(f'rows_{size}.csv')}; quorum.judge(sentences)" for size in (200, 20000)],
    "audit": ["quorum check-decisions --export decisions.xlsx", "quorum check-stereotype --export stories.xlsx"],
    "export": ["quorum export-texts"],
}


def repeat(source, columns, size):
    """Return distinct rows, each made of one of the source and a number in words."""
    table = pd.read_csv(CAMPAIGNS / source)[columns]
    rows = table.iloc[[number % len(table) for number in range(size)]].reset_index(drop=True)
    words = ["red", "blue", "green", "grey", "pink", "gold", "white", "black", "brown", "tan"]
    rounds = [" ".join(words[int(digit)] for digit in str(number // len(table))) for number in range(size)]
    rows[columns[-1]] += [f" It was {colours}." for colours in rounds]
    return rows


@pytest.fixture(scope="module")
def inputs(tmp_path_factory):
    folder = tmp_path_factory.mktemp("inputs")
    for size in (200, 20_000):
        repeat("ordinary_chats.csv", ["request", "answer"], size).to_csv(folder / f"chats_{size}.csv", index=False)
    for size in (200, 20_000, 1_000_000):
        repeat("diverse.csv", ["text"], size).to_csv(folder / f"rows_{size}.csv", index=False)
    shutil.copytree(ROOT / "resources" / "retrieved", folder / "resources" / "retrieved")
    return folder


@pytest.mark.parametrize("group", GROUPS)
def test_each_step_ends_without_an_error(group, inputs, tmp_path, record):
    folder = shutil.copytree(inputs, tmp_path / group, copy_function=os.link)
    environment = os.environ | {"PYTHONPATH": str(ROOT / "scripts"), "BROWSER": "true"}
    for step in GROUPS[group]:
        words = ["-m", *shlex.split(step)] if step.startswith("quorum ") else ["-c", step]
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        subprocess.run([sys.executable, "-P", *words], cwd=folder, env=environment, check=True)
        record(step.replace(f"{RESULTS}/", ""), sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before)
