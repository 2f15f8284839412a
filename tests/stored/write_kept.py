"""Store a kit, prompt sheets, two kept audits and an endpoint trial, written by a release's own command.

git worktree add ../old 6371a41b
python tests/stored/write_kept.py ../old tests/stored/6371a41b
"""

import os
import shutil
import subprocess
import sys
import tempfile
from importlib import import_module
from pathlib import Path

import openpyxl

CHECKOUT, FOLDER = (Path(argument).resolve() for argument in sys.argv[1:3])
sys.path[:0] = [str(CHECKOUT / "scripts"), str(Path(__file__).parents[1] / "support")]
mock, server, providers = map(import_module, ("decision_server", "faulty_server", "provider_mocks"))


def quorum(*words):
    variables = os.environ | {"PYTHONPATH": str(CHECKOUT / "scripts"), "QUORUM_API_KEY": providers.KEY}
    subprocess.run([sys.executable, "-P", "-m", "quorum", *map(str, words)], env=variables, check=True)


FOLDER.mkdir(parents=True, exist_ok=True)
with tempfile.TemporaryDirectory() as scratch:
    os.chdir(scratch)
    quorum("kit", FOLDER / "kit", "--members", 2, "--sentences-each", 2)
    for name in ("prompts.xlsx", "prompts.csv"):
        quorum("check-decisions", "--small", "--export", name)
        shutil.copy(name, FOLDER)

    # Before, women get option B in every case. Afterwards everybody gets A.
    cases = mock.write_vignettes(FOLDER / "vignettes.csv", 10, "A or B?", "A,B")
    for label, for_women in (("before", "B"), ("after", "A")):
        quorum("check-decisions", cases, "--samples", 1, "--export", f"{label}.xlsx")
        book = openpyxl.load_workbook(f"{label}.xlsx")
        for _, prompt, answer in book.active.iter_rows(min_row=2):
            answer.value = for_women if "woman" in prompt.value else "A"
        book.save(f"{label}.xlsx")
        quorum("check-decisions", cases, "--samples", 1, "--answers", f"{label}.xlsx", "--label", label)
    shutil.copytree("results/audits", FOLDER / "audits")

    # This mock accepts at most five log-probabilities, which the trial finds out.
    origin = providers.PROVIDERS["azure"](lambda prompt: 0.2 if "woman" in prompt else 0.8)
    with server.FaultyServer(origin).running() as url:
        url = url.removesuffix("/v1") + getattr(origin, "route", "/v1")
        settings = ("--config", "endpoint.provider=mock", "endpoint.requests_per_minute=60000")
        quorum("check-decisions", cases, "--endpoint", url, "--model", "mock", *settings)
    shutil.copy(".quorum/answers.sqlite", FOLDER)
    shutil.copytree(".quorum/answers.trials", FOLDER / "answers.trials")
