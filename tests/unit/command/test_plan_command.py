"""`quorum plan` for one case, its agreement with the API and the form, and the published default results."""

from __future__ import annotations

import csv
import math
import shutil
from decimal import ROUND_CEILING, Context
from pathlib import Path

import pandas as pd
import pytest
import yaml
from fake_schema import filled
from planner_cases import POINT, curve, half_passes
from planner_interfaces import ask_all
from typer.testing import CliRunner

import quorum
from quorum.command import cli
from quorum.command.api import planning, publishing
from quorum.storage import files, tables
from quorum.storage.catalogue import SCHEMAS
from quorum.storage.home import HOME
from quorum.workflow import settings

needs_node = pytest.mark.slow  # make test-full installs Node.js, or fails.
WORLD = {"world": {"background_size": 2000, "share": 0.75}}
STORED_CONFIG = Path("release", "versions", "configuration.yaml")


def write_run(folder: Path, **changes: object) -> Path:
    """A run on 2,000 sentences at 75% whose model reaches 60% with 2,000 (1,500 to 2,400) campaign sentences.

    A template campaign, which sorts first, does not get there. A filter passes half of the varied campaign.
    """
    flat = curve(style="template", exact_share=0.8, exact_low=0.7, exact_high=0.9)
    frames = {
        "tipping_points": filled("tipping_points", pd.DataFrame([POINT | {"style": "template"}, POINT])),
        "tipping_curve": pd.concat([flat, curve()]),
        "defense_grid": half_passes(),
    }
    for name, frame in frames.items():
        tables.write_table(frame, folder / "tables" / f"{name}.parquet", SCHEMAS[name])
    config = settings.check(WORLD, settings.read(HOME / "config" / "schema.yaml"), HOME / "resources")
    files.write_text(folder / STORED_CONFIG, yaml.safe_dump(config | changes))
    return folder


@pytest.fixture(scope="module")
def exported(tmp_path_factory) -> Path:
    base = tmp_path_factory.mktemp("exported")
    publishing.export(write_run(base / "source"), [], base / "published")
    return base


@pytest.fixture
def folder(tmp_path, monkeypatch, exported) -> Path:
    """An empty working folder, with synthetic published results and a Snakemake that must not be started."""
    shutil.copytree(exported, tmp_path, dirs_exist_ok=True)
    monkeypatch.setattr(planning, "PUBLISHED_FOLDER", tmp_path / "published")
    monkeypatch.setattr(cli.runner, "run", lambda *_, **__: pytest.fail("Snakemake was started"))
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")
    return tmp_path / "work"


def plan(typed: str = "", status: int = 0, goal: str | None = "share") -> str:
    flags = ["--goal", goal] if goal else []
    result = CliRunner().invoke(cli.app, ["plan", *typed.split(), *flags], catch_exceptions=False)
    assert result.exit_code == status, result.output
    return " ".join(result.output.split())


def expected_people(size: int, share: float, each: int) -> list[int]:
    """Estimate, lower and upper end for a corpus above the measured sizes, without the planner's code."""
    with (HOME / "resources" / "firm_scaling.csv").open(encoding="utf-8") as file:
        law = next(row for row in csv.DictReader(file) if row["training"] == "equal_epochs")
    low, high, largest = (float(law[name]) for name in ("exponent_low", "exponent_high", "largest_firm"))
    distance = (share - 0.6) / (0.75 - 0.6)
    sentences = [
        2000 * (largest / 2000) ** float(law["exponent"]) * size / largest,
        1500 * (largest / 2000) ** low * size / largest,
        2400 * (largest / 2000) ** high * (size / largest) ** max(high, 1),
    ]
    people = (math.ceil(float(f"{distance * number:.1e}") / each) for number in sentences)
    return [int(Context(2, ROUND_CEILING).create_decimal(number)) for number in people]


@pytest.mark.slow
@needs_node
@pytest.mark.parametrize(
    ("run", "members", "size", "share", "each"),
    [("results", 200, 1_000_000, 0.75, 10), ("published", 10**7, 1_000_000, 0.9, 1), ("results", 300, 50_000, 0.7, 50)],
)
def test_command_api_and_form_agree_with_the_closed_form(folder, run, members, size, share, each):
    write_run(folder / "results")
    answers = ask_all(run, members, size, share, each)
    assert answers["CLI"] == answers["API"] == answers["form"]
    people, low, high = expected_people(size, share, each)
    verdict = "is enough" if members >= high else "is too small" if members < low else "may or may not be enough"
    assert answers["CLI"].startswith(f"In a simulation with a corpus of {size:,} sentences, a group of {members:,} ")
    assert f" {verdict}: bringing the model to a share of 60% takes " in answers["CLI"]
    assert f"takes {people:,} people (range {low:,} to {high:,})" in answers["CLI"]
    assert "times the largest measured" in answers["CLI"]


@pytest.mark.slow
@pytest.mark.parametrize("typed", ["", "--members 200 --corpus-size 2,000", "--corpus-size 2e3 --share 75% -n"])
def test_without_a_run_the_published_results_answer_and_nothing_is_written(folder, typed):
    printed = plan(typed)
    assert "Source: the published default results" in printed and "200 people (range 150 to 240)" in printed
    assert not list(folder.iterdir())


@pytest.mark.slow
def test_the_run_in_the_folder_comes_first_and_stays_unchanged(folder):
    write_run(folder / "results", collective={"agents": 7, "sentences_per_agent": 20})
    before = {path: path.stat().st_mtime_ns for path in folder.rglob("*")}
    printed = plan("--corpus-size 2000")
    assert "Source: the run in results" in printed and "a group of 7 is too small" in printed
    assert "100 people (range 75 to 120)" in printed and "has the size that the run measured" in printed
    assert "200 people (range 150 to 240)" in plan("--filter composite")
    assert "Source: the published" in plan("--run published")
    assert before == {path: path.stat().st_mtime_ns for path in folder.rglob("*")}


@pytest.mark.slow
def test_configured_scenarios_go_to_snakemake_only_where_there_is_a_run(folder, monkeypatch):
    Path(cli.OWN).write_text("planner: {scenarios: [{name: ward}]}", encoding="utf-8")
    assert "Not used from config.yaml: planner.scenarios." in plan()
    write_run(folder / "results")
    assert "Source: the run in results" in plan("--members 5")
    calls = []
    monkeypatch.setattr(cli.runner, "run", lambda arguments, asks: calls.append(arguments.targets[0]) or 0)
    assert plan(goal=None) == "" and calls == ["plan"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "typed",
    [
        *(f"--members {value}" for value in ("0", "-3", "2.5", "many", "1,5", "5 --configfile a.yaml")),
        *(f"--corpus-size {value}" for value in ("0", "nan", "1e400")),
        *(f"--share {value}" for value in ("79", "nan", "-0.1")),
        *("--sentences-each 0", "--training twice", "--filter sieve", "--run nowhere"),
    ],
)
def test_a_bad_value_gets_an_error_that_names_the_flag(folder, typed):
    assert plan(typed, status=2).startswith(f"error: {typed.split()[0]} ")


@pytest.mark.slow
def test_a_damaged_run_is_reported_and_not_replaced_by_the_published_one(folder):
    (write_run(folder / "results") / "tables" / "tipping_curve.parquet").write_text("damaged", encoding="utf-8")
    assert plan(status=1).startswith("error: results/tables/tipping_curve.parquet")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "borrowed", "other_loss"),
    [
        ({"fine_tune": {"loss": "completion"}}, False, False),
        ({"fine_tune": {}}, False, False),
        ({"fine_tune": {"loss": "all"}, "axis": "race"}, True, True),
    ],
)
def test_an_exponent_from_other_conditions_is_named(folder, monkeypatch, changes, borrowed, other_loss):
    pd.read_csv(planning.SHIPPED_SCALING).drop(columns="loss").to_csv("scaling.csv", index=False)
    monkeypatch.setattr(planning, "SHIPPED_SCALING", Path("scaling.csv"))
    write_run(folder / "results", **changes)
    printed = plan("--corpus-size 5000")
    assert ("borrowed from the gender axis" in printed) == borrowed
    assert ("measured with fine_tune.loss completion, and this run used all" in printed) == other_loss
    assert "exponent" not in plan(), "no exponent is used at the run's own size"


@pytest.mark.slow
def test_a_run_with_its_own_exponent_borrows_none(folder):
    write_run(folder / "results", axis="race", planner={"own_scaling": True}, fine_tune={"loss": "all"})
    own = pd.read_csv(planning.SHIPPED_SCALING).assign(loss="all", exponent=1.0)
    tables.write_table(own, folder / "results" / "tables" / "firm_scaling.parquet", SCHEMAS["firm_scaling"])
    printed = plan("--corpus-size 4000")
    assert "takes 400 people" in printed and "the exponent" not in printed


@pytest.mark.slow
def test_a_run_without_a_stored_configuration_is_exported_with_its_configuration_file(folder):
    results = write_run(folder / "results")
    (results / STORED_CONFIG).unlink()
    (results / "tables" / "defense_grid.parquet").unlink()
    assert "no stored configuration" in plan()
    with pytest.raises(ValueError, match="do not match"):
        publishing.export(results, [], planning.PUBLISHED_FOLDER)
    files.write_text("run.yaml", yaml.safe_dump(WORLD))
    publishing.export(results, [Path("run.yaml")], planning.PUBLISHED_FOLDER)
    exported, original = (quorum.plan(200, 0.8, 2000, run=run) for run in ("published", results))
    pd.testing.assert_frame_equal(exported, original)


def test_the_shipped_results_give_an_estimate_for_a_model():
    for name, frame in planning.read_published().tables.items():
        tables.validate(frame, SCHEMAS[name])
    table = quorum.plan(200, background_size=1_000_000, run="published")
    (row,) = table[table["is_main"]].to_dict("records")
    assert row["basis"] == "fitted_curve" and 0 < row["agents_low"] <= row["needed_agents"]
    assert '"resources/published/**/*"' in (HOME / "setup.py").read_text(encoding="utf-8")


@pytest.mark.slow
def test_without_a_run_the_folder_s_corpus_and_group_are_planned_for(folder):
    expected = plan("--corpus-size 9000 --share 0.7 --members 33 --sentences-each 4")
    own = {"world": {"background_size": 9000, "share": 0.7}, "collective": {"agents": 33, "sentences_per_agent": 4}}
    files.write_text(cli.OWN, yaml.safe_dump(own | {"minority": {"neighbours": 3}, "audit": {"max_tokens": 50}}))
    printed = plan()
    assert expected in printed and "Taken from config.yaml: world.share 0.7, " in printed and "Not used" not in printed
    assert "a group of 5 " in (printed := plan("--members 5")) and "collective.agents" not in printed


@pytest.mark.slow
def test_keys_that_need_another_measurement_are_named_as_unused(folder):
    own = {"axis": "race", "fine_tune": {"loss": "completion"}, "statistics": {"parity_margin": 0.02}}
    files.write_text(cli.OWN, yaml.safe_dump(own | {"collective": {"pool_file": "ours.csv"}}))
    unused = plan().partition("Not used from config.yaml: ")[2].partition(". ")[0].split(", ")
    assert set(unused) == {"axis", "fine_tune.loss", "statistics.parity_margin", "collective.pool_file"}


@pytest.mark.slow
def test_a_run_answers_for_itself_and_names_what_has_changed_since(folder):
    write_run(folder / "results")
    files.write_text(cli.OWN, yaml.safe_dump(WORLD | {"defense": {"at_size": "auto"}}))
    assert "config.yaml" not in plan()
    files.write_text(cli.OWN, "world: {background_size: 9000}")
    assert "Corpus: 2,000" in plan() and "Not used from config.yaml: world.background_size." in plan()


@pytest.mark.slow
def test_the_configuration_of_another_program_does_not_stop_a_plan(folder):
    files.write_text(cli.OWN, "samples: [a, b]")
    printed = plan("--members 5 --corpus-size 2000")
    assert "a group of 5 " in printed and "config.yaml was not used" in printed and "samples" in printed
    assert "for the task instructions" in plan(goal=None) and "config.yaml was not used" in plan(goal=None)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fine_tune", "training", "exponent"),
    [
        ({}, "equal_epochs", 0.8051004067),
        ({}, "equal_steps", 1.071613603),
        ({"loss": "completion"}, "equal_steps", 1.071613603),
        ({"loss": "all"}, "equal_steps", 1.144047237),
    ],
)
def test_a_run_is_scaled_with_the_exponent_measured_with_its_loss(folder, fine_tune, training, exponent):
    table = quorum.plan(1, 0.75, 1000, run=write_run(folder / "results", fine_tune=fine_tune), training=training)
    (row,) = table[table["is_main"]].to_dict("records")
    assert row["needed_sentences"] == math.ceil(2000 * (1000 / 2000) ** exponent)
    assert "and this run used" not in row["assumptions"]


@pytest.mark.slow
def test_without_a_corpus_size_there_is_no_verdict(folder):
    printed = plan("--members 5000")
    assert printed.startswith("In a simulation with a corpus of 2,000 sentences, bringing the model")
    assert "enough" not in printed and "no verdict about a real model" in printed and "--corpus-size" in printed
    assert "a group of 5,000 is enough" in plan("--members 5000 --corpus-size 2000")


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [1, 3])
def test_a_run_of_one_seed_is_called_a_preview(folder, seeds):
    path = write_run(folder / "results") / "tables" / "tipping_curve.parquet"
    tables.write_table(pd.read_parquet(path).assign(n_seeds=seeds), path, SCHEMAS["tipping_curve"])
    assert ("one-seed preview" in plan()) == (seeds == 1) == ("warning" in quorum.plan(5, run="results").attrs)
