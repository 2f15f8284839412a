"""The command hands on what it does not know, layers the configuration, and says what it would replace."""

from __future__ import annotations

import io
import re
import sys
from pathlib import Path

import pandas as pd
import pytest
import yaml
from typer.testing import CliRunner

import quorum
from quorum.command import catalog, cli, runner, whole_study
from quorum.storage.home import HOME
from quorum.workflow import replaced, second_paper, settings

QUICK = str(HOME / "config" / "quick.yaml")
SITE = ["--workflow-profile", "none", "--profile", str(HOME / "profiles" / "default")]


def invoke(typed):
    return CliRunner().invoke(cli.app, typed.split() if isinstance(typed, str) else typed)


@pytest.fixture
def called(monkeypatch, tmp_path) -> list[list[str]]:
    """The arguments that Snakemake would get."""
    found = []
    monkeypatch.setattr(runner, "run", lambda arguments, *_, **__: found.append(arguments.for_snakemake()) or 0)
    monkeypatch.delenv("SNAKEMAKE_PROFILE", raising=False)
    monkeypatch.chdir(tmp_path)
    return found


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "handed_on"),
    [
        ("run rounds --cores 2 -n", ["rounds", "--cores", "2", "-n"]),
        ("run --cores 2 rounds --verbose", ["rounds", "--cores", "2"]),
        ("run --configfile a.yaml b.yaml rounds", ["rounds", "--configfile", "a.yaml", "b.yaml"]),
        ("run --configfile=a.yaml rounds", ["rounds", "--configfile", "a.yaml"]),
        ("run --config axis=race rounds", ["rounds", "--config", "axis=race"]),
        ("run --configfile a.yaml results/a.vl.json", ["results/a.vl.json", "--configfile", "a.yaml"]),
        ("run -n rounds --configfile config/demo.yaml", ["rounds", "-n", "--configfile", f"{HOME}/config/demo.yaml"]),
        ("run --forcerun plan", ["--forcerun", "plan"]),
        ("run --profile=site", [*SITE, "--profile", "site", "--force"]),
        (
            "run --profile site --workflow-profile slurm",
            ["--profile", "site", "--workflow-profile", str(HOME / "profiles" / "slurm"), "--force"],
        ),
        ("run --config a=1 -n -C b=2 rounds", ["rounds", "-n", "--config", "a=1", "b=2"]),
        ("quick", ["--force", "--configfile", QUICK]),
        ("quick --configfile a.yaml -n", ["-n", "--force", "--configfile", QUICK, "a.yaml"]),
        ("plan -n", ["plan", "--force", "-n"]),
        (
            "monitor --cores 3 --config goal=share",
            ["monitor", "--cores", "1", "--cores", "3", "--config", "goal=share"],
        ),
        ("check-decisions 🙂.csv", ["check_advice", "--force", "--config", 'vignettes={"file": "🙂.csv"}']),
        ("check-decisions -n", ["check_advice", "--force", "-n"]),
        ("check-decisions -k a.csv", ["check_advice", "--force", "-k", "--config", 'vignettes={"file": "a.csv"}']),
        ("list --all", ["--list-target-rules"]),
    ],
)
def test_options_and_targets_go_on_to_snakemake(called, typed, handed_on):
    assert invoke(typed).exit_code == 0
    assert called == [handed_on]


def test_a_preview_comes_before_the_whole_study_until_there_is_a_report(called, tmp_path):
    invoke("run")
    (tmp_path / whole_study.PAGE).parent.mkdir(parents=True)
    (tmp_path / whole_study.PAGE).touch()
    invoke("run")
    assert called == [["report", "--config", "first_look=True"], ["--force"], ["--force"]]


@pytest.mark.parametrize(("name", "is_small"), [("quick.yaml", True), ("config.yaml", False)])
def test_a_small_study_is_planned_from_and_is_no_first_look_of_the_whole(called, name, is_small):
    made_with = Path("results/release/versions/configuration.yaml")
    for path in (made_with, whole_study.PAGE):
        path.parent.mkdir(parents=True)
        path.write_bytes((HOME / "config" / name).read_bytes())
    for typed in ("plan --cores 2", "run --cores 2"):
        invoke(typed)
    assert (QUICK in called[0], "first_look=True" in called[1]) == (is_small, is_small)


@pytest.mark.parametrize(
    ("folders", "names"), [("a b", ["a", "b"]), ("a/results b/results c", ["a/results", "b/results", "c"])]
)
def test_compared_runs_get_names_that_tell_them_apart(called, folders, names):
    invoke(f"compare {folders} -n --config axis=race")
    *_, dry, _, axis, runs = called[0]
    assert [run["name"] for run in yaml.safe_load(runs.removeprefix("compare="))["runs"]] == names
    assert (dry, axis) == ("-n", "axis=race")


def test_named_files_are_layered_over_the_configuration_of_the_folder(called):
    assert (invoke("new mine").exit_code, invoke("new mine").exit_code) == (0, 1)
    invoke("run -n -d mine")
    Path("mine", cli.OWN).rename(cli.OWN)
    for typed in ("run -n", "quick -n", "run -n --configfile other.yaml"):
        invoke(typed)
    assert [each[each.index("--configfile") + 1 :] for each in called] == [
        ["mine/config.yaml"],
        [cli.OWN],
        [QUICK, cli.OWN],
        [cli.OWN, "other.yaml"],
    ]


SURVEY = """Our survey,

Who,Your story
ann,"The nurse came in, and she checked the wound."

bob,"The surgeon was late, but he explained the scan."
bob,Nothing to say about the hospital.
ann,"When she arrived, the doctor changed the dose."
"""


@pytest.fixture
def survey(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("quorum.storage.log.run_lock.hold", lambda _: None)
    Path("survey.csv").write_text(SURVEY, encoding="utf-8")


def test_check_finds_the_text_column_and_lists_sentences_by_their_spreadsheet_row(survey):
    found = invoke("check survey.csv --agent who --goal share")
    assert found.exit_code == 0 and len(found.output.splitlines()) <= 20 and '"Your story"' in found.output
    flagged = pd.read_csv("results/check_pool/sentences.csv")
    assert dict(zip(flagged["row"], flagged["verdict"], strict=True)) == {
        6: "against the goal",
        7: "rejected",
        8: "reword",
    }
    assert "4 rows, 2 people" in found.output and "row 7: rejected: no group term" in found.output


@pytest.mark.slow
def test_a_flag_overrides_the_configuration_only_if_it_is_given(survey):
    Path(cli.OWN).write_text("collective: {pool_columns: {text: Your story, agent: nobody}}")
    wrong = invoke("check survey.csv")
    assert wrong.exit_code == 1 and "nobody" in wrong.output and "--agent" in wrong.output
    assert len(wrong.output.splitlines()) <= 5
    assert "2 people" in invoke(["check", "survey.csv", "--agent", "Who", "--config", "world={share: 0.6}"]).output


def test_a_new_study_from_a_file_is_small_under_quick_and_has_no_tabular_study(survey, monkeypatch):
    rows = [f'"The nurse came at {hour}, and she checked the wound."' for hour in range(300)]
    Path("many.csv").write_text("\n".join(["Story", *rows]))
    assert invoke("new mine --from many.csv").exit_code == 0
    monkeypatch.chdir("mine")
    layers = settings.config_files.merge([QUICK, cli.OWN], [])
    config = settings.check(layers, settings.read(HOME / "config" / "schema.yaml"), HOME / "resources")
    assert config["collective"]["sizes"] == [0, 40, 80, 120, 160] and config["world"]["background_size"] == 200
    assert second_paper.has_tabular_study(config) and not second_paper.includes_tabular_study(config)


@pytest.mark.parametrize("typed", ["new survey.csv", "new survey.csv/inner", "new mine --from none.csv", "view"])
def test_what_cannot_be_done_gets_one_line(survey, typed):
    found = invoke(typed)
    assert found.exit_code == 1 and found.output.startswith("error: ") and len(found.output.splitlines()) == 1
    assert not Path("mine").exists()


def test_view_opens_the_report_rather_than_a_newer_check(survey, monkeypatch):
    for name in ("report", "check_pool"):
        Path("results", name).mkdir(parents=True)
        Path("results", name, "index.html").touch()
    opened = []
    monkeypatch.setattr("webbrowser.open", opened.append)
    assert invoke("view").exit_code == 0 and opened == [whole_study.PAGE.resolve().as_uri()]


def test_version_help_and_list():
    assert invoke("--version").output == f"quorum {quorum.__version__}\n"
    assert all(option in invoke("--help").output for option in ("--cores", "--config ", "--configfile", "-n "))
    rules = "".join(
        path.read_text() for path in [HOME / "Snakefile", *HOME.glob("rules/**/*.smk"), *HOME.glob("scripts/**/*.smk")]
    )
    listed = {row["target"] for row in catalog.read_targets()}
    assert set(re.findall(r'rule (\w+):\n    """Target:', rules)) <= listed <= set(re.findall(r"rule (\w+):", rules))


@pytest.mark.parametrize(
    ("asked", "meant"),
    [("results/figures/tipping_curv.svg", "results/figures/tipping_curve.svg"), ("minorty", "minority")],
)
def test_a_misspelt_target_gets_the_nearest_one(asked, meant):
    assert f"Did you mean {meant}?" in catalog.explain_unknown(["report", asked])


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
    assert "seeds: was [1, 2, 3, 4, 5], now [1]\n  world.share: was 0.79, now 0.6\n" in capsys.readouterr().err


def test_the_same_configuration_asks_nothing(finished, capsys):
    replaced.ask_or_exit({"axis": "gender", "seeds": [1, 2, 3, 4, 5], "world": {"share": 0.79}}, finished)
    assert capsys.readouterr().err == ""


def test_the_help_groups_every_command_that_is_not_hidden():
    import typer

    from quorum.command.help_groups import GROUPS

    shown = [name for name, own in typer.main.get_command(cli.app).commands.items() if not own.hidden]
    assert sorted(shown) == sorted(name for names in GROUPS.values() for name in names)
    assert "..." not in CliRunner().invoke(cli.app, ["--help"]).output.partition("\n")[2]
