"""`quorum plan` with the output of `quorum scan`."""

import pandas as pd
import pytest
from typer.testing import CliRunner

from quorum import command
from quorum.planner.competing import describe_need
from quorum.scan.counts import Scan

SCAN = ["--scan", "results/scan/scan.csv"]


def run(*arguments):
    result = CliRunner().invoke(command.app, arguments)
    return result.exit_code, " ".join(result.output.split())


@pytest.fixture
def scan(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def write(male, female, *others):
        lines = ["The neurosurgeon said that he was late."] * male + [
            "The neurosurgeon said that she was late."
        ] * female
        (tmp_path / "corpus.txt").write_text("\n".join([*lines, "The ward was quiet."]))
        run("scan", "corpus.txt", *others)

    return write


def test_a_scan_stands_for_the_corpus_size_and_the_share(scan):
    scan(2400, 600)
    status, output = run("plan", *SCAN, "--members", "50")
    assert status == 0 and "2,400 competing sentences" in output
    assert output.endswith(run("plan", "--corpus-size", "3000", "--share", "0.8", "--members", "50")[1])


def test_a_corpus_without_pronouns_still_leaves_the_models_own_stereotype(scan):
    scan(0, 0)
    status, output = run("plan", *SCAN)
    assert status == 0 and "with 0 competing sentences" in output and "no overall male share" in output


def test_a_partial_scan_is_named(scan, tmp_path):
    (tmp_path / "broken.parquet").write_text("no table")
    scan(4, 1, "broken.parquet")
    assert "Warning: the scan skipped 1" in run("plan", *SCAN)[1]


@pytest.mark.parametrize(
    ("arguments", "named"),
    [([*SCAN, "--corpus-size", "5"], "--corpus-size"), ([*SCAN, "--share", "1"], "--share"), (["--scan", "x"], "x")],
)
def test_mistakes_are_named(scan, arguments, named):
    scan(4, 1)
    status, output = run("plan", *arguments)
    assert status and output.startswith("error:") and named in output


@pytest.mark.parametrize(
    ("verdicts", "competing", "expected"),
    [
        ([1, 1, 0], 20, "about 500 sentences"),
        ([1, 1, 0], 1234, "about 6,200 sentences"),
        ([1, 1, 1], 1234, "about 1,500 sentences"),
        ([1, 0, 1], 1234, "no estimate"),
        ([0, 0, 0], 0, "no estimate"),
    ],
)
def test_the_need_grows_from_the_largest_corpus_in_which_the_campaign_succeeded(verdicts, competing, expected):
    scaling = pd.DataFrame({"competing": [0, 100, 400], "value": verdicts, "metric": "success"})
    # A closed gap alone is no success.
    scaling = pd.concat([scaling, scaling.assign(metric="gap", value=0.0)])
    scaling = scaling.assign(pool_size=500, unrelated=50, campaign="mixed")
    found = Scan(9000, competing, 0, competing, 0, 0, pd.DataFrame())
    assert expected in describe_need(found, scaling, 10, 10)[0]
