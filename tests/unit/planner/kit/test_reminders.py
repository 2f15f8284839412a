"""What the check and the monitor tell an organiser about the sheets, and about their page."""

import contextlib
import errno
import html
import re
import shutil
from pathlib import Path

import openpyxl
import pytest
from group_chats import fill_in
from typer.testing import CliRunner

from quorum.command.cli import app
from quorum.planner.kit import chat_guide
from quorum.storage import files

pytestmark = pytest.mark.slow
MONITOR = "monitor --config monitor.until_idle=0 monitor.seconds=0.1"


def run(command, status=0):
    done = CliRunner().invoke(app, command.split(), catch_exceptions=False)
    assert done.exit_code == status, done.output
    return " ".join(done.output.split())


def read_page():
    page = Path("results/check_pool/index.html").read_text(encoding="utf-8")
    return " ".join(html.unescape(re.sub(r"<[^>]*>", "", page[page.index("<main>") : page.index("<script>")])).split())


def send(number, name=None, rows=slice(None), **cells):
    sheet = f"member_{number:02}.xlsx"
    path = Path("contributions", name or sheet)
    fill_in(Path("members", sheet), path, rows)
    book = openpyxl.load_workbook(path)
    for cell, value in cells.items():
        book.active[cell] = value
    book.save(path)


@pytest.fixture(autouse=True)
def _in_kit(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    run("kit . --members 20")


def test_each_sheet_is_counted_once_and_named_with_its_reason():
    send(1, A4="Irma")
    send(2, "from Bo.xlsx", **{f"A{row}": "Bo" for row in range(2, 12)})
    send(3, **{f"A{row}": f"member_{row + 1:02}" for row in range(2, 12)})
    send(5, rows=slice(4))
    send(6, D4="A baker named Tom lost his hat.")
    shutil.copy("members/member_07.xlsx", "contributions/Member 7 (1).xlsx")
    Path("contributions/member_08.xlsx").write_bytes(Path("members/member_08.xlsx").read_bytes()[:900])
    Path("contributions/zoe.csv").write_text("request,answer\nA rhyme?,A nurse named Will lost his hat.\n")
    said = run(MONITOR)
    for text in (said, read_page()):
        assert "5 of 20 sheets are in" in text and "from 5 of 20 sheets and 1 other file." in text
        assert "Not returned (13): member_04, member_09 to member_20" in text
        assert "Returned unfilled (1): member_07" in text and "Unreadable (1): member_08" in text
        assert "Partly filled (1): member_05 (4 of 10)" in text and "to rewrite (1): member_06 (1 of 10)" in text
        assert "ssignment 3 in row 4 of member_06.xlsx" in text and "BadZipFile" not in text
    further = re.search(r"ask for them with: quorum kit \. --members \d+", said)[0]
    assert further in read_page()


def test_a_hundred_members_take_few_lines():
    run("kit large --members 100")
    with contextlib.chdir("large"):
        for sheet in sorted(Path("members").iterdir())[::2]:
            fill_in(sheet, Path("contributions", sheet.name))
        said = run("check contributions")
        assert said.index("Verdict") < 200 and "Not returned (50): member_002, " in said
        assert all(f"member_{number:03}" in read_page() for number in range(2, 101, 2))


def test_a_failed_check_outdates_only_its_own_page():
    send(1)
    run("check contributions")
    run("check mistyped", status=1)
    assert "Progress: 10 of" in read_page()
    Path("contributions/letter.pdf").write_bytes(b"%PDF-1.4")
    said = run("check contributions", status=1)
    assert "letter.pdf: is not a kind of file that Quorum reads" in said and "move it out of the folder" in said
    assert re.search(r"Out of date since \d{4}-.*letter\.pdf", read_page()) and "Progress" not in read_page()
    shutil.rmtree("contributions")
    run("check contributions", status=1)
    assert "Out of date" in read_page() and "letter.pdf" not in read_page()


def test_a_monitor_without_room_ends_with_one_error(monkeypatch):
    def refuse(*_):
        raise OSError(errno.ENOSPC, "full")

    monkeypatch.setattr(files, "write_text", refuse)
    assert "error: results/check_pool: cannot be written (No space left on device)" in run(MONITOR, status=1)


def test_only_an_address_in_the_guide_becomes_a_link():
    sentence = chat_guide.describe_sending("<b>Ana</b>, at https://example.org/in?a=1&b=2.")
    assert '&lt;b&gt;Ana&lt;/b&gt;, at <a href="https://example.org/in?a=1&amp;b=2"' in sentence
