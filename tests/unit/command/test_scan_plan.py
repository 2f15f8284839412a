"""`quorum plan` with the output of `quorum scan`."""

import math
import re
from pathlib import Path

import pandas as pd
import pytest
from typer.testing import CliRunner

from quorum import command
from quorum.api.planning import PUBLISHED_FOLDER
from quorum.benchmark.frozen.competing import describe_need, estimate_rows, measure_needs
from quorum.scan.counts import Scan, read_scan
from quorum.statistics.intervals import Range

ROWS = 520 * 953 // 981  # The largest sample of composed_half, times the share of rows about people.
PEOPLE = {each: math.ceil(ROWS / each) for each in (4, 10, 33, 100)}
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
    assert status == 0 and output.startswith("Not measured") and "of which 2,400 compete" in output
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


@pytest.mark.parametrize(
    ("surgeons", "nurses", "expected"),
    [
        ((180, 20), (90, 10), "190 competing and 110 countering sentences (net 0)"),
        ((90, 10), (10, 90), "(net 160)"),
        ((0, 150), (150, 0), "no verdict for this corpus: its net count is -300"),
        ((200, 0), (5, 5), "no verdict for this corpus: it names mostly male professions"),
    ],
)
def test_the_released_estimate_uses_the_net_count_of_the_gap(scan, surgeons, nurses, expected):
    scan(*surgeons, nurses=nurses)
    scaling = pd.read_csv(PUBLISHED_FOLDER / "stereotype_scaling.csv")
    assert expected in describe_need(read_scan(SCAN[1]), scaling, 5000, 10)[0]


def test_the_folders_goal_applies_unless_a_flag_belongs_to_the_other(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "config.yaml").write_text("goal: stereotype\ncollective: {agents: 33}\n")
    output = run("plan")[1]
    assert output.endswith("quorum kit campaign --members 3") and "Your group of 33" in output
    assert "from 91% to 13%" in run("plan", "--share", "0.8")[1]
    assert run("plan", "--corpus-size", "5000")[1].startswith("Not measured")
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
    rows += [(*corpus, 200, "correct_she", 0.9, 0.9, 0.9) for corpus in gaps]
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


def test_the_released_estimate_calls_a_corpus_between_the_measured_ones_interpolated():
    answers = [describe_need(None, SCALING, 77, 10, size)[0] for size in (5000, 6144)]
    assert [answer.startswith("Interpolated") for answer in answers] == [True, False]


def test_beyond_the_last_net_count_the_estimate_keeps_its_slope_and_the_upper_end_its_ratio():
    found = estimate_rows({-50: Range(0, 0, 0), 0: Range(100, 50, 200), 100: Range(300, 200, 400)}, 300)
    assert (found.value, found.high) == pytest.approx((700, 1200))


def test_the_net_count_weighs_both_sides_and_leaves_out_early_pronouns(scan, tmp_path):
    (tmp_path / "early.txt").write_text("He is a neurosurgeon.\n" * 20)
    scan(120, 30, "early.txt", nurses=(10, 40))
    scaling = pd.read_csv(PUBLISHED_FOLDER / "stereotype_scaling.csv")
    # A gap of 0.6, and twice the harmonic mean of 150 and 50 sentences.
    assert "(net 90)" in describe_need(read_scan(SCAN[1]), scaling, 5000, 10)[0]
