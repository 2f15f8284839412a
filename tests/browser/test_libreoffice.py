"""A kit's sheets after a real spreadsheet program has opened and saved them."""

import shutil
import subprocess
from pathlib import Path

import openpyxl
import pytest
from group_chats import fill_in, read_chats
from typer.testing import CliRunner

from quorum.command.cli import app

ENDING = ' The café\'s sign said "1,5 €";\nnobody knew why — or cared.'


def run(*words, status=0):
    done = CliRunner().invoke(app, list(words), catch_exceptions=False)
    assert done.exit_code == status, done.output
    return " ".join(done.output.split())


@pytest.fixture(scope="module")
def kit(tmp_path_factory):
    """A kit whose folder typed has one filled-in sheet and one unfilled one."""
    folder = tmp_path_factory.mktemp("kit")
    run("kit", str(folder), "--members", "20")
    (folder / "typed").mkdir()
    sheet = folder / "typed" / "member_01.xlsx"
    fill_in(folder / "members" / sheet.name, sheet)
    book = openpyxl.load_workbook(sheet)
    book.active["D2"] = book.active["D2"].value + ENDING
    book.save(sheet)
    shutil.copy(folder / "members" / "member_02.xlsx", sheet.parent)
    return folder


@pytest.fixture
def save_as(kit, tmp_path_factory, monkeypatch):
    """save_as(form, source, target) saves each file of one folder into another."""
    if not (program := shutil.which("soffice")):
        pytest.fail("no LibreOffice: apt-get install --no-install-recommends libreoffice-calc")
    monkeypatch.chdir(kit)
    profile = (tmp_path_factory.getbasetemp() / "libreoffice").as_uri()

    def convert(form, source, target):
        options = [f"-env:UserInstallation={profile}", "--headless", "--convert-to", form, "--outdir", target]
        subprocess.run([program, *options, *Path(source).iterdir()], check=True, capture_output=True, timeout=300)

    return convert


def check_is_as_typed(folder):
    said = run("check", folder)
    assert "Chats: 10, from 1 of 20 sheets. Keep: 10." in said and "Returned unfilled (1): member_02." in said
    typed = openpyxl.load_workbook("typed/member_01.xlsx").active.iter_rows(2, min_col=3, max_col=4, values_only=True)
    assert [tuple(message["content"] for message in chat) for chat in read_chats("results/kept.jsonl")] == list(typed)


# The options of the CSV filter are the codes of the separator and the quotation mark, and 76 for UTF-8.
@pytest.mark.parametrize("form", ["xlsx", "csv:Text - txt - csv (StarCalc):59,34,76"], ids=["xlsx", "semicolons"])
def test_a_saved_sheet_has_the_chats_that_were_typed(save_as, form):
    save_as(form, "typed", form[:3])
    check_is_as_typed(form[:3])


def test_the_programs_own_format_is_refused_with_a_remedy_that_works(save_as):
    save_as("ods", "typed", "ods")
    said = run("check", "ods", status=1)
    assert "member_01.ods" in said and "Open it, and save it as .xlsx" in said
    save_as("xlsx", "ods", "again")
    check_is_as_typed("again")
