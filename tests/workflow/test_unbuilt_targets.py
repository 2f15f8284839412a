"""A command goes on to its result only if Snakemake has built it."""

import pytest
import typer

from quorum.command import runner
from quorum.command.arguments import parse
from quorum.storage.home import LIBRARY

pytestmark = pytest.mark.workflow
SNAKEFILE = """
from quorum.workflow.jobs import completion

completion.report_at_exit(workflow)

rule result:
    input: "part.txt"
    output: touch("result.txt")

rule part:
    output: touch("part.txt")
"""


@pytest.fixture(autouse=True)
def workflow(monkeypatch, tmp_path):
    for name, text in {"Snakefile": SNAKEFILE, "part.txt": "", "result.txt": "", "dry.yaml": "dry-run: true"}.items():
        (tmp_path / name).write_text(text)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(LIBRARY))
    monkeypatch.setattr(runner, "SNAKEMAKE", [*runner.SNAKEMAKE[:-1], "Snakefile", "--cores=1"])


@pytest.mark.parametrize(
    "options",
    [
        "--unl",
        "-np",
        "--summary",
        "-t",
        "--version",
        "--until part",
        "--omit-from result",
        "--workflow-profile dry.yaml",
    ],
)
def test_an_option_that_leaves_the_result_unbuilt_ends_the_command(options, capfd):
    with pytest.raises(typer.Exit) as stop:
        runner.run(parse(["result", "--force", *options.split()]))
    assert stop.value.exit_code == 0 and "up to date:" not in capfd.readouterr().out


@pytest.mark.parametrize("options", ["", "--force", "--force -p"])
def test_a_built_or_current_result_is_returned_to(options):
    assert runner.run(parse(["result", *options.split()]), names_outputs=False) == 0


def test_a_function_returns_no_earlier_result_under_a_profile_that_builds_nothing():
    with pytest.raises(ValueError, match="has run no job"):
        runner.capture(parse(["--workflow-profile", "dry.yaml"]))
