"""The command hands on what it does not know, and says what it would replace."""

from __future__ import annotations

import io
import signal
import sys
from pathlib import Path

import pytest
import yaml
from typer.testing import CliRunner

from quorum import command
from quorum.storage.home import HOME
from quorum.workflow import replaced

QUIET = ["--quiet", "host", "reason"]
QUICK = str(HOME / "config" / "quick.yaml")


@pytest.fixture
def called(monkeypatch, tmp_path) -> list[list[str]]:
    """What would be run, without the interpreter and the Snakefile."""
    found = []

    class Ended:
        def __init__(self, arguments, env):
            assert arguments[:5] == [sys.executable, "-m", "snakemake", "--snakefile", str(HOME / "Snakefile")]
            found.append(arguments[5:])

        def wait(self):
            return 0

    monkeypatch.setattr(command.subprocess, "Popen", Ended)
    monkeypatch.setattr(command.signal, "signal", lambda *_: None)
    monkeypatch.chdir(tmp_path)
    return found


@pytest.mark.parametrize(
    ("typed", "handed_on"),
    [
        ("run rounds --cores 2 -n", ["rounds", "--cores", "2", "-n"]),
        ("run --cores 2 rounds", ["--cores", "2", "rounds", *QUIET]),
        ("run --configfile a.yaml b.yaml rounds", ["rounds", *QUIET, "--configfile", "a.yaml", "b.yaml"]),
        ("run --configfile=a.yaml rounds", ["rounds", *QUIET, "--configfile", "a.yaml"]),
        ("run --config axis=race rounds", ["rounds", "--config", "axis=race", *QUIET]),
        ("run --configfile a.yaml results/a.vl.json", ["results/a.vl.json", *QUIET, "--configfile", "a.yaml"]),
        ("run --forcerun plan", ["--forcerun", "plan", *QUIET]),
        ("run --profile=slurm", ["--profile=slurm", "--force", *QUIET]),
        ("run --config a=1 -n -C b=2 rounds", ["rounds", "-n", "--config", "a=1", "b=2"]),
        ("quick", ["--force", *QUIET, "--configfile", QUICK]),
        ("quick --configfile a.yaml -n", ["-n", "--force", "--configfile", QUICK, "a.yaml"]),
        ("plan -n", ["plan", "--force", "-n"]),
        ("plan --configfile a.yaml", ["plan", "--force", *QUIET, "--configfile", "a.yaml"]),
        ("monitor --cores 3", ["monitor", "--cores", "1", "--cores", "3", *QUIET]),
        ("list --all", ["--list-target-rules"]),
    ],
)
def test_options_and_targets_go_on_to_snakemake(called, typed, handed_on):
    assert CliRunner().invoke(command.app, typed.split()).exit_code == 0
    assert called == [handed_on]


def test_a_first_look_comes_before_the_whole_study_until_there_is_a_page(called, tmp_path):
    CliRunner().invoke(command.app, ["run"])
    page = tmp_path / command.PAGE
    page.parent.mkdir(parents=True)
    page.touch()
    CliRunner().invoke(command.app, ["run"])
    whole = ["--force", *QUIET]
    assert called == [["report", "--config", "first_look=True", *QUIET], whole, whole]


@pytest.mark.parametrize(("name", "is_small"), [("quick.yaml", True), ("config.yaml", False)])
def test_a_small_study_is_planned_from_and_is_no_first_look_of_the_whole(called, name, is_small):
    made_with = Path("results/release/versions/configuration.yaml")
    for path in (made_with, command.PAGE):
        path.parent.mkdir(parents=True)
        path.write_bytes((HOME / "config" / name).read_bytes())
    for typed in ("plan --cores 2", "run --cores 2"):
        CliRunner().invoke(command.app, typed.split())
    assert (QUICK in called[0], "first_look=True" in called[1]) == (is_small, is_small)


def test_options_after_the_runs_that_are_compared_are_no_folders(called):
    CliRunner().invoke(command.app, ["compare", "a", "b", "-n", "--config", "axis=race"])
    *_, dry, _, runs, axis = called[0]
    assert [run["name"] for run in yaml.safe_load(runs.removeprefix("compare="))["runs"]] == ["a", "b"]
    assert (dry, axis) == ("-n", "axis=race")


def test_the_configuration_of_the_folder_counts_unless_another_one_is_named(called, tmp_path):
    assert CliRunner().invoke(command.app, ["new", "mine"]).exit_code == 0
    assert CliRunner().invoke(command.app, ["new", "mine"]).exit_code == 1
    (tmp_path / "mine" / command.OWN).rename(tmp_path / command.OWN)
    for typed in ("run -n", "quick -n", "run -n --configfile other.yaml"):
        CliRunner().invoke(command.app, typed.split())
    assert [each[each.index("--configfile") + 1 :] for each in called] == [
        [command.OWN],
        [QUICK, command.OWN],
        ["other.yaml"],
    ]


def test_ctrl_c_waits_for_snakemake_to_end_what_it_began(monkeypatch):
    told = [KeyboardInterrupt, KeyboardInterrupt, 130]

    class Interrupted:
        def __init__(self, arguments, env):
            pass

        def wait(self):
            if isinstance(status := told.pop(0), int):
                return status
            raise status

    monkeypatch.setattr(command.subprocess, "Popen", Interrupted)
    before = signal.getsignal(signal.SIGTERM)
    try:
        assert command.snakemake([]) == 130
    finally:
        signal.signal(signal.SIGTERM, before)


@pytest.fixture
def finished(tmp_path, monkeypatch) -> Path:
    """Results of a run with five seeds, in a folder where `quorum` is at work."""
    made_with = tmp_path / "release" / "versions" / "configuration.yaml"
    made_with.parent.mkdir(parents=True)
    made_with.write_text(yaml.safe_dump({"axis": "gender", "seeds": [1, 2, 3, 4, 5], "world": {"share": 0.79}}))
    monkeypatch.setenv(replaced.ASKS, "1")
    return tmp_path


class Terminal(io.StringIO):
    def isatty(self):
        return True


@pytest.mark.parametrize("answer", ["y", "n", ""])
def test_results_of_another_configuration_are_replaced_only_after_a_yes(finished, monkeypatch, capsys, answer):
    monkeypatch.setattr(sys, "stdin", Terminal(f"{answer}\n"))
    now = {"axis": "gender", "seeds": [1], "world": {"share": 0.6, "new": 1}}
    if answer == "y":
        replaced.ask_or_exit(now, finished)
    else:
        with pytest.raises(SystemExit):
            replaced.ask_or_exit(now, finished)
    assert "seeds, world.share:" in capsys.readouterr().err


def test_the_same_configuration_asks_nothing(finished, capsys):
    replaced.ask_or_exit({"axis": "gender", "seeds": [1, 2, 3, 4, 5], "world": {"share": 0.79}}, finished)
    assert capsys.readouterr().err == ""
