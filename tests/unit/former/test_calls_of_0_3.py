"""Calls of versions 0.3.0 and 0.3.1. Each test also passes on the code of the version in its name."""

import gzip
import io
import pkgutil
from dataclasses import replace
from html import unescape
from pathlib import Path

import pandas as pd
import pytest
from gender_axis import GENDER, PACK

from quorum.storage.home import HOME
from quorum.workflow import settings

pytestmark = pytest.mark.filterwarnings("ignore::FutureWarning")
STEREOTYPES = {"surgeon": 1, "registered nurse": -1}
CORPUS = (
    "The surgeon washed his hands. The surgeon said that she was\nlate for the operation. It rained all day.\n\n"
    "The registered nurse finished her shift. The surgeon arrived. He was tired.\n\n"
    "The surgeon left.\n\nShe stayed at home.\n"
)


def find(name):
    return pkgutil.resolve_name(f"quorum.{name}")


def check(given):
    return settings.check(given, settings.read(HOME / "config" / "schema.yaml"), HOME / "resources")


def test_0_3_1_scans_files_into_a_tally(tmp_path):
    (tmp_path / "a.txt").write_text(CORPUS)
    (tmp_path / "b.jsonl").write_text('{"text": "The surgeon closed his notes."}\n{"text": "Nobody came that day."}\n')
    (tmp_path / "c.xyz").write_text("?")
    tally, calls = find("scan.pairing:Tally")(GENDER, STEREOTYPES), []
    account = find("scan.files:scan_files")([tmp_path], [], tally, lambda: calls.append(1))
    scan = tally.to_scan(account.unreadable)
    assert (tally.sentences, tally.with_profession, account.joined_lines, len(calls)) == (10, 6, 1, 3)
    assert (scan.sentences, scan.competing, scan.countering, scan.unreadable) == (10, 3, 1, 1)
    assert scan.by_profession.to_numpy().tolist() == [["surgeon", 2, 1], ["registered nurse", 0, 1]]
    assert {name: count for name, count in scan.ambiguous.items() if count} == {"next_sentence": 1}
    lines = list(find("scan.summary:describe_counts")(scan, tally.with_profession, STEREOTYPES))
    assert lines[0].startswith("Competing sentences: 3 of 10 ")
    assert lines[2:4] == ["Sentences that name one of the 2 listed professions: 6", ""]


def test_0_3_1_counts_single_sentences():
    tally = find("scan.pairing:Tally")(axis=GENDER, stereotypes=STEREOTYPES)
    tally.add("The surgeon left.")
    tally.begin_document()
    for sentence in (
        "He stayed.",
        "The surgeons met.",
        "The pharmacist washed his hands.",
        "The surgeon ate her lunch.",
    ):
        tally.add(sentence)
    scan = tally.to_scan(0)
    assert (scan.sentences, scan.male, scan.female, tally.with_profession) == (5, 0, 1, 3)
    assert not any(scan.ambiguous.values())


def test_0_3_1_keeps_an_account():
    account, skipped = find("scan.files:Account")({}, {}, {}, 4), find("readers.corpus:Skipped")("bad", "line 2")
    account.skip(Path("a.csv"), skipped)
    account.skip(path=Path("a.csv"), skipped=skipped)
    assert (account.joined_lines, account.problems["a.csv", "bad"].count) == (4, 2)
    assert find("scan.files:Account")(joined_lines=2).joined_lines == 2


def test_0_3_1_runs_the_scan_command(tmp_path, capsys):
    (tmp_path / "a.txt").write_text(CORPUS)
    find("command.scanning:scan_corpus")([tmp_path / "a.txt"], [], tmp_path / "scan.csv")
    assert " of 8 (a profession with" in capsys.readouterr().out and (tmp_path / "scan.csv").exists()


def test_0_3_1_reads_lines_of_text(tmp_path, monkeypatch):
    path = tmp_path / "a.txt.gz"
    path.write_bytes(gzip.compress(b"\xef\xbb\xbfone\nmuch too long\nt\xffo\n"))
    monkeypatch.setattr(find("readers.text_stream"), "LONGEST_ROW", 6)
    with find("readers.text_stream:open_text")(path) as file:
        file.read()
        file.seek(0)
        lines = list(find("readers.text_stream:read_lines")(file))
    assert lines == ["one\n", None, f"t{find('readers.text_stream:UNDECODABLE')}o\n"]
    assert vars(find("readers.corpus:Text")("one")) == {"content": "one", "continues": False}


def test_0_3_1_builds_a_study_by_position():
    study = find("storage.manifests:Study")(Path("a"), "?", "1 min", {}, {}, 1, "", "", {"share": "x"}, {"b": "c"})
    assert (study.baseline, study.conditions) == ({"share": "x"}, {"b": "c"})
    assert replace(study, position=2).baseline == {"share": "x"}


def test_0_3_1_omits_later_parameters():
    assert find("checks.next_command:check_again")(Path("a.csv"), {}) == ["quorum", "check", "a.csv"]
    assert str(find("models.endpoint.client:RejectedError")()) == ""


@pytest.mark.slow
def test_0_3_1_describes_jobs():
    config = check({"stereotypes": {"sizes": [10, 20], "scaling": {"size": 15}}})
    describe, study = find("studies.stereotypes.settings:describe_job"), config["stereotypes"]
    assert describe(config, "all_she", study["unrelated"], 0) == {"mix": {"she": 1}, "sizes": [10, 20]}
    assert describe(config, "all_she", unrelated=study["unrelated"], competing=5)["sizes"] == [15]
    assert find("workflow.required:vignettes")(config, {config["vignettes"]["suite"]: "a.csv"}) == "a.csv"


@pytest.mark.slow
def test_0_3_1_renders_the_page_of_an_audit():
    from group_model import Clinician, audit, read_suite

    suite = read_suite(11)
    page = find("report.audit_page:AuditPage")(suite, audit(suite, Clinician({"uninsured": -0.18})), 0.1, 0.25, 0.95)
    html = page.render("Title", "mock", {}, [], "")
    assert page.margin == 0.1 and html.count("<svg") == 1
    assert '"refer to a specialist" 33% of the time for "uninsured", and 67%' in unescape(html)


@pytest.mark.slow
def test_0_3_1_trains_and_evaluates(tiny):
    from tiny_world import PROMPTS, SCHEDULE

    phrases = pd.read_csv(find("storage.manifests:STUDIES")["stereotypes"].folder / "phrases.csv")
    writer = find("studies.stereotypes.campaigns:Writer")(GENDER, phrases, pd.read_csv(PACK / "people.csv"))
    probes = pd.DataFrame({"metric": "mean_share", "profession": "nurse", "wording": list("abc"), "prompt": PROMPTS})
    winobias = pd.DataFrame({"stereotype": ["he wrote"], "anti_stereotype": ["she wrote"], "target": ["nurse"]})
    experiment = find("studies.stereotypes.run:Experiment")(tiny, writer, probes, winobias, ["the nurse wrote"])
    before = experiment.evaluate()
    after = experiment.train_and_evaluate([f"{prompt} she wrote" for prompt in PROMPTS] * 20, SCHEDULE, 0)
    assert list(after) == ["metric", "profession", "wording", "value"] and len(after) == 5
    assert before["value"][:3].tolist() == pytest.approx([0.585404, 0.647660, 0.447772], abs=1e-3)
    assert after["value"][:3].tolist() == pytest.approx([0.546362, 0.717334, 0.420463], abs=1e-2)
    pd.testing.assert_frame_equal(experiment.evaluate(), before)


def test_0_3_0_finds_the_layout():
    layout, text = find("storage.layout:layout"), "Survey\n\nid;text\n1;one, two\n2;three\n"
    assert layout("id;text\n1;one\n") == (";", 0)
    assert layout(text, "text") == layout(text, column="text", told=";") == (";", 2)
    further_headers = find("storage.layout:further_headers")
    assert [further_headers(rows) for rows in ([["Age?"], ['{"ImportId":"QID1"}']], [["Age?"]])] == [2, 0]


def test_0_3_0_converts_a_workbook():
    from openpyxl import Workbook

    def convert(**cells):
        book, file = Workbook(), io.BytesIO()
        for name, value in cells.items():
            book.active[name] = value
        book.save(file)
        return find("storage.workbook:to_csv")(file.getvalue(), 10)

    assert convert(B2="text", D2="n", B4="a, b", D4=3, B5="c") == '\r\n,text,,n\r\n\r\n,"a, b",,3\r\n,c,,\r\n'
    assert convert() == ""
    with pytest.raises(ValueError, match="formula"):
        convert(A1="text", A2="=1+1")


def test_0_3_0_chooses_the_text_column(tmp_path):
    path, choose = tmp_path / "a.csv", find("command.checking:choose_text_column")
    path.write_text("id,sentence\n1,The nurse said that he was late.\n2,The surgeon said that she was early.\n")
    assert (choose(path, "text"), choose(path, configured="other")) == ("sentence", "other")


def test_0_3_0_reads_the_settings():
    config = check({"minority": {"seeds": [1, 2, 3], "costly_seeds": 2}})
    assert find("workflow.conditions:seeds_of")("boosted_trees", config) == [1, 2]
    assert find("workflow.paths:people_of")("own", config) == "results/minority/people/own.parquet"
    assert find("checks.decision_verdict:points")(0.123) == "+12.3"
    assert find("report.bargaining:utility")({}, None) == []
    with pytest.raises(SystemExit, match="is not set"):
        find("workflow.required:vignettes")(config)
