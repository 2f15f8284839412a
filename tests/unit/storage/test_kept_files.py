"""Kits, prompt sheets, kept audits and trials: those of version 0.4.0 open, and those of a later format are refused."""

import hashlib
import json
import shutil

import openpyxl
import pandas as pd
import pytest
import yaml
from faulty_server import FaultyServer
from group_model import CRITERIA, SETTINGS
from typer.testing import CliRunner

from quorum.command.cli import app
from quorum.models.endpoint.model import EndpointModel
from quorum.storage import format_marks
from quorum.storage.home import HOME
from quorum.studies.decisions import editions, history, preparation, spreadsheet, suites, trial
from quorum.studies.decisions.auditing import run_audit
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.workflow import settings

STORED = HOME / "tests" / "stored" / "6371a41b"
SMALL = SETTINGS | {"small": True}
pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("quorum.storage.log.run_lock.hold", lambda _: None)


def run(*arguments, status=0):
    result = CliRunner().invoke(app, list(map(str, arguments)), catch_exceptions=False)
    assert result.exit_code == status, result.output
    return " ".join(result.output.split())


def test_a_stored_kit_is_filled_in_and_checked(tmp_path):
    shutil.copytree(STORED / "kit", tmp_path, dirs_exist_ok=True)
    (tmp_path / "contributions").mkdir(exist_ok=True)
    for path in (tmp_path / "members").iterdir():
        book = openpyxl.load_workbook(path)
        for row, day in ((2, "Monday"), (3, "Friday")):
            book.active.cell(row, 4).value = f"The nurse said on {day} that he had bed {path.stem[-1]} ready."
        book.save(tmp_path / "contributions" / path.name)
    printed = run("check", "contributions")
    assert "4 of 4" in printed and "Goal: remove the stereotype" in printed


@pytest.mark.parametrize(("mark", "message"), [('{"kit": 2}', "kit has format 2"), ("[", "cannot be read")])
def test_a_new_kit_is_marked_and_an_unknown_mark_is_refused(tmp_path, mark, message):
    run("kit", ".", "--members", 1)
    assert json.loads((tmp_path / format_marks.FILE).read_text()) == {"kit": 1}
    (tmp_path / format_marks.FILE).write_text(mark)
    for command in (["check", "contributions"], ["monitor"], ["score", "contributions"]):
        assert message in run(*command, status=1)


def test_stored_audits_are_compared_with_each_other_and_with_a_new_copy(tmp_path):
    before, after = (next(STORED.glob(f"audits/*_{label}_*")) for label in ("before", "after"))
    copy = history.keep(shutil.copytree(after, tmp_path / "check_advice"))
    assert json.loads((copy / format_marks.FILE).read_text()) == {"audit": 1}
    for later in (after, copy):
        assert "narrowed, from +100.0 to" in run("compare", before, later)
    (copy / format_marks.FILE).write_text('{"audit": 2}')
    assert "audit has format 2" in run("compare", before, copy, status=1)


def test_a_stored_trial_is_not_repeated_and_a_later_format_is_refused(tmp_path):
    shutil.copy(STORED / "answers.sqlite", tmp_path)
    shutil.copytree(STORED / "answers.trials", tmp_path / "answers.trials")
    server = FaultyServer(lambda *_: (400, b"{}"))
    with server.running() as url:
        own = {"base_url": url, "provider": "mock", "mode": "chat", "cache_file": "answers.sqlite"}
        model = EndpointModel("mock", settings.read(HOME / "config" / "config.yaml")["endpoint"] | own)
        interview = Interview(read_vignettes(STORED / "vignettes.csv"), model, 10, 1.0, 50, 0.25)
        conclusion, changes, _ = run_audit(interview, CRITERIA, None)
        assert changes == ["endpoint.logprobs: 5"] and conclusion.table["gap"].iloc[0] == pytest.approx(0.6)
        trial.locate_record(interview).write_text('{"format": 2}')
        with pytest.raises(format_marks.FormatError, match=r"answers\.trials.*has format 2"):
            run_audit(interview, CRITERIA, None)
    assert not server.seen


def digest(prompt):
    return "h" + hashlib.sha256(prompt.encode()).hexdigest()


def fill_in(sheet, path):
    """Answer each prompt with its hash, which shows whether the import gives every answer to its own prompt."""
    rows = pd.read_excel(sheet) if sheet.suffix == ".xlsx" else pd.read_csv(sheet)
    rows.assign(answer=rows["prompt"].map(digest)).to_csv(path, index=False)
    return path


def require_import(sheet, cases, keys):
    prompts = editions.match_sheet(sheet, cases, keys)
    asked = prompts.vignettes.probes["prompt"].tolist()
    assert spreadsheet.read_answers(sheet, prompts.list_rows()).ask(asked, {}, 1, 1, 1).completions == list(
        map(digest, asked)
    )
    assert prompts.vignettes.probes["patient"].value_counts().to_dict() == {"men": 28, "women": 28}
    return prompts


@pytest.mark.parametrize("name", ["prompts.xlsx", "prompts.csv", "exported today"])
def test_a_sheet_imports_after_the_cases_and_the_groups_are_reworded(tmp_path, name):
    exported = STORED / name
    if not exported.exists():
        exported = tmp_path / "today.csv"
        preparation.prepare(suites.CLINICAL_FILE, SMALL).list_rows()[["id", "prompt"]].to_csv(exported, index=False)
    sheet, reworded = fill_in(exported, tmp_path / "answers.csv"), tmp_path / "clinical.csv"
    reworded.write_text(suites.CLINICAL_FILE.read_text().replace("The case is that of", "This concerns"))
    groups = [group | {"text": group["text"].replace("patient", "person")} for group in SMALL["groups"]]
    require_import(sheet, suites.CLINICAL_FILE, SMALL)
    assert "earlier wording" in require_import(sheet, reworded, SMALL | {"groups": groups}).vignettes.read[-1]


def test_a_stored_small_sheet_imports_with_the_number_of_samples_that_its_export_ignored(tmp_path):
    require_import(fill_in(STORED / "prompts.csv", tmp_path / "a.csv"), suites.CLINICAL_FILE, SMALL | {"samples": 3})


def test_a_sheet_of_ten_samples_imports_under_a_lower_max_samples(tmp_path):
    keys = SETTINGS | {"file": "mine", "max_samples": 4}
    preparation.prepare(STORED / "vignettes.csv", keys | {"max_samples": None}).list_rows().to_csv("a.csv")
    assert (
        editions.match_sheet(fill_in(tmp_path / "a.csv", tmp_path / "b.csv"), STORED / "vignettes.csv", keys).samples
        == 10
    )


def test_a_sheet_of_a_later_format_is_refused(tmp_path):
    (tmp_path / "a.csv").write_text("id,answer\np2-0123456789ab,A\n")
    with pytest.raises(format_marks.FormatError, match=r"a\.csv: this prompt sheet has format 2"):
        editions.match_sheet(tmp_path / "a.csv", suites.CLINICAL_FILE, SMALL)


def test_the_current_wording_is_the_last_edition():
    last = max(editions.FOLDER.glob("*.csv"), key=lambda path: int(path.stem))
    remedy = "add the new wording to resources/suites/editions"
    assert last.read_bytes() == suites.CLINICAL_FILE.read_bytes(), remedy
    defaults = yaml.safe_load(last.with_suffix(".yaml").read_bytes())
    assert defaults == {key: SETTINGS[key] for key in ("control", "groups")}, remedy
