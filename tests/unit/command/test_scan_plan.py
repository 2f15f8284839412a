"""`quorum plan` with the output of `quorum scan`."""

import math
import re
from pathlib import Path

import pytest
from typer.testing import CliRunner

from quorum.command import cli

ROWS = 520 * 953 // 981  # The largest sample of composed_half, times the share of rows about people.
PEOPLE = {each: math.ceil(ROWS / each) for each in (4, 10, 33, 100)}
SCAN = ["--scan", "results/scan/scan.csv"]


def run(*arguments):
    result = CliRunner().invoke(cli.app, arguments)
    return result.exit_code, " ".join(result.output.split())


@pytest.fixture
def scan(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def write(male, female, *others, nurses=(0, 0)):
        counts = {("neurosurgeon", "he"): male, ("neurosurgeon", "she"): female}
        counts |= {("nurse", "he"): nurses[0], ("nurse", "she"): nurses[1]}
        lines = [f"The {job} said that {word} was late." for (job, word), count in counts.items() for _ in range(count)]
        (tmp_path / "corpus.txt").write_text("\n".join([*lines, "The ward was quiet."]))
        run("scan", "corpus.txt", *others)

    return write


def test_a_scan_stands_for_the_corpus_size_and_the_share(scan):
    scan(2400, 600)
    status, output = run("plan", *SCAN, "--members", "50")
    assert status == 0 and "Not measured. Your corpus" in output and "of which 2,400 compete" in output
    assert "male share" not in output
    output = run("plan", *SCAN, "--members", "50", "--goal", "share")[1]
    assert "human-labelled sentences" in output
    assert output.endswith(run("plan", "--corpus-size", "3000", "--share", "0.8", "--members", "50")[1])


@pytest.mark.parametrize("counts", [(0, 0), (2, 0), (80, 19)])
def test_small_counts_give_neither_an_estimate_nor_a_verdict(scan, counts):
    scan(*counts)
    status, output = run("plan", *SCAN, "--goal", "share")
    assert status == 0 and output.startswith(f"No estimate: only {sum(counts)} of") and "people" not in output
    assert run("plan", "--corpus-size", "2", "--goal", "share")[1].startswith("No estimate")


def test_a_partial_scan_gives_no_estimate(scan, tmp_path):
    (tmp_path / "broken.parquet").write_text("no table")
    scan(400, 100, "broken.parquet")
    output = run("plan", *SCAN)[1]
    assert output.startswith("No estimate: the scan is partial") and "people" not in output


def test_a_scan_of_the_earlier_release_is_told_apart():
    stored = Path(__file__).parents[2] / "stored" / "dd0a30b8" / "scan.csv"
    assert "an earlier version made this scan" in run("plan", "--scan", str(stored))[1]


# The campaign counts as safe among 600 competing sentences, but only against a control that they have damaged.
@pytest.mark.parametrize(
    ("surgeons", "is_measured"), [((0, 5), True), ((300, 5), False), ((601, 5), False), ((0, 5000), False)]
)
def test_a_scan_gets_a_number_only_within_the_measured_corpora(scan, surgeons, is_measured):
    scan(*surgeons)
    output = run("plan", *SCAN, "--task", "clinicians", "--members", "5000")[1]
    assert output.startswith(f"{PEOPLE[10]} people" if is_measured else "Not measured")
    assert ("people" in output) == is_measured


@pytest.mark.parametrize(
    ("flags", "advice", "kit"),
    [
        ([], f"{PEOPLE[10]} people with 10 rows", f"--members {PEOPLE[10]}"),
        (["--members", "3"], "too small", "quorum compose mine.csv"),
        (["--sentences-each", "500"], "people with 100 rows", f"--members {PEOPLE[100]} --sentences-each 100"),
        (["--members", "33"], f"needs {PEOPLE[33]} rows", f"--members 33 --sentences-each {PEOPLE[33]}"),
        (["--members", "5000", "--sentences-each", "4"], "large enough", f"--members {PEOPLE[4]} --sentences-each 4"),
    ],
)
def test_the_advised_kit_holds_a_complete_campaign(tmp_path, monkeypatch, flags, advice, kit):
    monkeypatch.chdir(tmp_path)
    output = run("plan", "--task", "clinicians", *flags)[1]
    assert (
        advice in output
        and output.endswith(f"{kit} --task clinicians")
        and "share" not in output
        and " seeds" not in output
    )
    assert " seeds" in run("plan", "--task", "clinicians", "--details", *flags)[1]


def test_the_folders_goal_applies_unless_a_flag_belongs_to_the_other(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "config.yaml").write_text("goal: stereotype\ncollective: {agents: 33}\n")
    output = run("plan")[1]
    assert output.endswith("quorum kit campaign --members 33 --sentences-each 31") and "Your group of 33" in output
    assert "from 91% to 13%" in run("plan", "--share", "0.8")[1]
    assert "follows from the published sweep" in run("plan", "--corpus-size", "5000")[1]
    assert run("plan", "--share", "0.8", "--goal", "stereotype")[0] == 2


def test_the_lower_end_for_a_large_corpus_still_changes_its_data():
    fewest = re.search(r"range ([\d,]+) to", run("plan", "--corpus-size", "1e6", "--run", "published")[1])[1]
    assert 790_000 / (1e6 + 10 * int(fewest.replace(",", ""))) < 0.67


@pytest.mark.parametrize(
    ("arguments", "named"),
    [([*SCAN, "--corpus-size", "5"], "--corpus-size"), ([*SCAN, "--share", "1"], "--share"), (["--scan", "x"], "x")],
)
def test_mistakes_are_named(scan, arguments, named):
    scan(4, 1)
    status, output = run("plan", *arguments)
    assert status and output.startswith("error:") and named in output
