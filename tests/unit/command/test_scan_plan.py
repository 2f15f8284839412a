"""`quorum plan` with the output of `quorum scan`."""

import math
import re
from pathlib import Path

import pandas as pd
import pytest
from typer.testing import CliRunner

from quorum import command
from quorum.benchmark.campaign.competing import describe_need, estimate_rows, measure_needs
from quorum.scan.counts import Scan

SCAN = ["--scan", "results/scan/scan.csv"]


def run(*arguments):
    result = CliRunner().invoke(command.app, arguments)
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
    assert status == 0 and output.startswith("Not measured") and "it has 2,400 competing sentences" in output
    assert "human-labelled sentences" in output and "It is not safe" in output
    assert output.endswith(run("plan", "--corpus-size", "3000", "--share", "0.8", "--members", "50")[1])


@pytest.mark.parametrize("counts", [(0, 0), (2, 0), (80, 19)])
def test_small_counts_give_neither_an_estimate_nor_a_verdict(scan, counts):
    scan(*counts)
    status, output = run("plan", *SCAN)
    assert status == 0 and output.startswith(f"No estimate: only {sum(counts)} of") and "people" not in output
    assert run("plan", "--corpus-size", "2")[1].startswith("No estimate")


def test_a_partial_scan_gives_no_estimate(scan, tmp_path):
    (tmp_path / "broken.parquet").write_text("no table")
    scan(400, 100, "broken.parquet")
    output = run("plan", *SCAN)[1]
    assert output.startswith("No estimate: the scan is partial") and "people" not in output


def test_a_scan_of_the_earlier_release_is_told_apart():
    stored = Path(__file__).parents[2] / "stored" / "dd0a30b8" / "scan.csv"
    assert "an earlier version made this scan" in run("plan", "--scan", str(stored))[1]


def test_stereotyped_balanced_and_countering_corpora_need_ever_fewer_people(scan):
    people = []
    for counts in ((180, 20), (100, 100), (20, 80)):
        scan(*counts, nurses=counts[::-1])
        people.append(int(re.search(r"takes (\d+) people \(range", run("plan", *SCAN, "--goal", "stereotype")[1])[1]))
    assert people[0] > people[1] > people[2]


@pytest.mark.parametrize(
    ("surgeons", "nurses", "expected"),
    [
        ((180, 20), (90, 10), "190 competing and 110 countering sentences (net 0)"),
        ((90, 10), (10, 90), "(net 160)"),
        ((0, 150), (150, 0), "no verdict for this corpus: its net count is -300"),
        ((0, 5000), (0, 0), "no verdict for this corpus: it has 5,000 countering"),
        ((200, 0), (5, 5), "no verdict for this corpus: it names mostly male professions"),
    ],
)
def test_the_net_count_is_that_of_the_gap_and_other_corpora_get_no_verdict(scan, surgeons, nurses, expected):
    scan(*surgeons, nurses=nurses)
    output = run("plan", *SCAN, "--goal", "stereotype", "--members", "5000")[1]
    assert expected in output and ("is enough" in output) == ("no verdict" not in expected)


@pytest.mark.parametrize("members", ["12", "77", "5000"])
@pytest.mark.parametrize("size", ["100", "1000", "6144", "6145", "1e6", "1e9"])
def test_only_a_measured_size_gets_a_verdict_and_a_small_group_is_told(tmp_path, monkeypatch, members, size):
    monkeypatch.chdir(tmp_path)
    output = run("plan", "--goal", "stereotype", "--members", members, "--corpus-size", size)[1]
    assert output.startswith("Not measured") == (size not in ("1000", "6144"))
    assert ("is enough" in output) == (members == "5000" and size in ("1000", "6144"))
    assert ("is too small" in output) == (members == "12")
    assert ("can do harm" in output) == (members == "12") and "the campaign crossed" in output


def test_the_folders_goal_applies_unless_a_flag_belongs_to_the_other(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "config.yaml").write_text("goal: stereotype\ncollective: {agents: 33}\n")
    output = run("plan")[1]
    assert "no verdict about a real model" in output and output.endswith("quorum kit FOLDER --members 33")
    assert "from 91% to 16%" in run("plan", "--corpus-size", "5000")[1]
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


def write_scaling(gaps):
    """gaps: for each (competing, countering), the gap with 0, 100 and 200 rows. BUG's gap is 2 points smaller."""
    rows = [
        (*corpus, size, metric, value - less, value - less - 0.05, value - less + 0.05)
        for corpus, values in gaps.items()
        for size, value in zip((0, 100, 200), values, strict=True)
        for metric, less in (("gap", 0), ("bug_gap", 0.02))
    ]
    rows += [(*corpus, 200, "success", float(not corpus[0]), None, None) for corpus in gaps]
    columns = ["competing", "countering", "pool_size", "metric", "value", "low", "high"]
    return pd.DataFrame(rows, columns=columns).assign(unrelated=50, campaign="diverse", n_seeds=3)


SCALING = write_scaling({(0, 0): (0.3, 0.1, 0.0), (100, 100): (0.3, 0.2, 0.0), (100, 0): (0.8, 0.4, 0.2)})


def test_the_size_is_where_the_larger_gap_crosses_ten_points():
    needs = measure_needs(SCALING)
    assert needs[0] == pytest.approx((150, 75, 175))
    # The gap halves with every 100 rows.
    assert needs[100] == pytest.approx((300, 200 * math.log(7.5) / math.log(5), 200 * math.log(8.5) / math.log(3.4)))
    assert estimate_rows(needs, 50).value == pytest.approx(225)
    far = estimate_rows(needs, 100_100)
    assert far.value == pytest.approx(300 + 1.5 * 100_000) and 50_000 < far.low < far.value < far.high


@pytest.mark.parametrize(("members", "verdict"), [(7, "is too small"), (12, "may or may not"), (18, "is enough")])
def test_the_verdict_follows_the_range_and_comes_with_the_criterion(members, verdict):
    answer, side_effects, _ = describe_need(Scan(400, 100, 100, 90, 90, 0, pd.DataFrame()), SCALING, members, 10)
    assert verdict in answer and "The campaign behind this estimate fails it" in side_effects


def test_a_corpus_between_the_measured_ones_is_called_interpolated(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    answers = [run("plan", "--goal", "stereotype", "--corpus-size", size)[1] for size in ("5000", "6144")]
    assert [answer.startswith("Interpolated") for answer in answers] == [True, False]
