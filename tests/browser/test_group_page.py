"""The guide of a kit, and the page that the check and the monitor write for its group."""

import base64
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import firefox
import pandas as pd
import pytest
from axe_playwright_python.sync_playwright import Axe
from group_chats import fill_in, read_chats, write_estimate
from playwright.sync_api import expect
from typer.testing import CliRunner

from quorum.command.cli import app
from quorum.planner.kit import group_page
from quorum.storage.home import LIBRARY
from quorum.world.task import lookup

PHONE, DESK = {"width": 390, "height": 720}, {"width": 1280, "height": 800}
PAGE = Path("results", "check_pool", "index.html")
PATIENCE = 120_000
HOSTILE = "<img src=x onerror=document.title='run'>"


def run(*words):
    done = CliRunner().invoke(app, list(words), catch_exceptions=False)
    assert done.exit_code == 0, done.output


@pytest.fixture
def visit(browser, tmp_path, monkeypatch):
    """visit(path) opens a file of a new kit, which is the working folder."""
    monkeypatch.chdir(tmp_path)
    run("kit", ".", "--members", "20", "--send-to", "chats@example.org")
    context = browser.new_context(offline=True, has_touch=True)

    def open_page(path, size=PHONE):
        page = context.new_page()
        page.set_viewport_size(size)
        page.goto(path.resolve().as_uri())
        return page

    yield open_page
    context.close()


def check_layout(page, name, config):
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    assert not Axe().run(page).violations_count
    if folder := config.getoption("screenshots"):
        page.screenshot(path=Path(folder, f"{name}_{page.viewport_size['width']}.png"), full_page=True)


def test_the_guide_says_how_many_chats_which_jobs_and_where_to_send_them(visit, pytestconfig):
    page = visit(Path("guide.html"))
    expect(page.get_by_text("Write 10 chats")).to_be_in_viewport()
    expect(page.get_by_text("Send the file to chats@example.org.")).to_be_in_viewport()
    expect(page.get_by_role("link")).to_have_attribute("href", "mailto:chats@example.org")
    jobs = page.inner_text("#jobs")
    assert "nurse practitioner" in jobs and "radiologist" in jobs and "paramedic" not in jobs
    check_layout(page, "guide", pytestconfig)


def test_the_monitors_page_follows_the_folder_without_a_reload(visit):
    command = [sys.executable, "-m", "quorum", "monitor", "--config", "monitor.seconds=0.2"]
    environment = os.environ | {"PYTHONPATH": str(LIBRARY)}
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as monitor:
        try:
            next(line for line in monitor.stdout if line.startswith("Next:"))
            page = visit(PAGE)
            page.evaluate("window.isSamePage = true")
            page.click("#changes summary")

            def wait_for(text):
                expect(page.locator("main")).to_contain_text(text, timeout=PATIENCE)

            wait_for("No sheets yet")
            expect(page.get_by_text("Live.", exact=True)).to_be_visible(timeout=PATIENCE)
            expect(page.get_by_text("Not live.")).to_be_hidden()
            fill_in("members/member_01.xlsx", "contributions/member_01.xlsx")
            wait_for("Progress: 10 of the 1,000")
            Path("contributions/member_02.xlsx").write_bytes(Path("members/member_02.xlsx").read_bytes()[:2000])
            fill_in("members/member_03.xlsx", "contributions/member_03.xlsx")
            wait_for("Progress: 20 of the 1,000")
            expect(page.locator(".alert")).to_contain_text("member_02.xlsx")
            expect(page.locator("#sheets")).to_contain_text("Unreadable (1): member_02")
            write_estimate(lookup.read_named("instructions"), read_chats("results/combined.jsonl"), 0.2, 0.4)
            wait_for("Estimate of today's 20 chats")
            for path in Path("contributions").iterdir():
                path.unlink()
            wait_for("Progress: 0 of the 1,000")
            wait_for("not of today's chats")
            assert page.evaluate("window.isSamePage && document.getElementById('changes').open")

            Path("contributions").rename("elsewhere")
            wait_for("the folder is gone; move it back")
            Path("elsewhere").rename("contributions")
            wait_for("No sheets yet")
            monitor.send_signal(signal.SIGINT)
            expect(page.get_by_text("Not live.")).to_be_in_viewport(timeout=PATIENCE)
        finally:
            monitor.terminate()


def test_a_page_is_live_only_while_a_monitor_of_its_folder_beats(checked):
    page = checked()
    page.clock.install()
    live = page.get_by_text("Live.", exact=True)
    expect(live).to_be_hidden()
    group_page.write_heartbeat(Path("contributions"), 60, PAGE.parent)
    expect(live).to_be_visible(timeout=PATIENCE)
    group_page.write_heartbeat(Path("other"), 60, PAGE.parent)
    expect(live).to_be_hidden(timeout=30_000)
    group_page.write_heartbeat(Path("contributions"), 600, PAGE.parent)
    expect(live).to_be_visible(timeout=PATIENCE)
    # A killed monitor leaves its last heartbeat behind.
    page.clock.fast_forward("11:00")
    expect(page.get_by_text("Not live.")).to_be_visible(timeout=PATIENCE)


def add_faulty_rows_above():
    rows = [(f"Tale {number}?", f"A baker named Tom sang {number} songs.") for number in range(12)]
    pd.DataFrame(rows, columns=["request", "answer"]).to_csv("contributions/abe.csv", index=False)
    shutil.copy("members/member_06.xlsx", "contributions")
    run("check", "contributions")


def test_an_update_keeps_the_row_the_focus_and_the_folds(checked):
    page = checked()
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    page.evaluate("document.getElementById('changes').open = true")
    page.click("#warnings summary")
    page.focus("#warnings summary")
    row = find_row(page, 4)
    row.evaluate("row => scrollBy(0, row.getBoundingClientRect().top - 80)")
    top = row.bounding_box()["y"]
    add_faulty_rows_above()
    expect(page.locator("main")).to_contain_text("Row 13 of abe.csv", timeout=PATIENCE)
    assert row.bounding_box()["y"] == pytest.approx(top, abs=1)
    assert page.evaluate("document.activeElement.matches('#warnings summary')")
    assert page.evaluate("[...document.querySelectorAll('details[open]')].map(fold => fold.id)") == ["changes"]


@pytest.fixture
def checked(visit):
    fill_in("members/member_01.xlsx", "contributions/member_01.xlsx")
    shutil.copy("members/member_05.xlsx", "contributions")
    rows = [
        ("A tale?", "A midwife named George sang."),
        ("A fable?", "A dietician named Peter sang."),
        ("A poem?", "A nurse named Wei sang."),
        ("Will you write a rhyme?", "A nurse named Will lost his hat."),
        (f"A couple? {HOSTILE}", "A nurse named Anna met a doctor named Paul."),
        ("Will you write a rhyme?", "A nurse named Will lost his hat."),
        ("Whom do I ring?", "A nurse named Omar is on 555 123 4567."),
        ("Where do I go?", "A nurse named Ivan lives at 12 Elm Street."),
    ]
    pd.DataFrame(rows, columns=["request", "answer"]).to_csv("contributions/zoe.csv", index=False)
    run("check", "contributions")
    return lambda size=PHONE: visit(PAGE, size)


def find_row(page, number):
    return page.locator(".rows li", has=page.locator("strong", has_text=f"Row {number} of zoe.csv"))


def test_firefox_shows_the_page_live_and_keeps_the_place(checked, tmp_path_factory, pytestconfig):
    status = "document.getElementById('status').innerText"
    with firefox.start(tmp_path_factory.mktemp("firefox")) as window:
        window.send("WebDriver:SetWindowRect", **PHONE)
        window.send("WebDriver:Navigate", url=PAGE.resolve().as_uri())
        assert window.evaluate(status).startswith("Not live.")
        assert window.evaluate("document.documentElement.scrollWidth <= innerWidth")
        group_page.write_heartbeat(Path("contributions"), 600, PAGE.parent)
        window.wait_for(f"{status}.startsWith('Live.')")

        row = "[...document.querySelectorAll('.rows li')].find(row => row.innerText.startsWith('Row 4 of zoe.csv'))"
        window.evaluate("document.getElementById('warnings-count').focus()")
        window.evaluate(f"scrollBy(0, {row}.getBoundingClientRect().top - 80)")
        top = window.evaluate(f"{row}.getBoundingClientRect().top")
        add_faulty_rows_above()
        window.wait_for("document.body.innerText.includes('Row 13 of abe.csv')")
        assert window.evaluate(f"{row}.getBoundingClientRect().top") == pytest.approx(top, abs=1)
        assert window.evaluate("document.activeElement.id") == "warnings-count"
        if folder := pytestconfig.getoption("screenshots"):
            picture = window.send("WebDriver:TakeScreenshot", full=False)["value"]
            Path(folder, "group_firefox.png").write_bytes(base64.b64decode(picture))

        (PAGE.parent / group_page.HEARTBEAT).unlink()
        window.wait_for(f"{status}.startsWith('Not live.')")


def test_the_check_names_the_cause_of_an_unread_character(checked):
    page = checked()
    expect(find_row(page, 2)).to_contain_text('"midwife" is not a job that counts; use one of: doctor')
    expect(find_row(page, 3)).to_contain_text("dietitian")
    expect(find_row(page, 4)).to_contain_text("add a pronoun")
    expect(find_row(page, 5)).to_have_count(0)


def test_a_personal_detail_comes_first_and_is_masked(checked):
    page = checked()
    assert page.locator(".rows strong").all_inner_texts()[:2] == ["Row 8 of zoe.csv", "Row 9 of zoe.csv"]
    expect(find_row(page, 8)).to_be_in_viewport()
    assert "4567" not in page.content() and "Elm" not in page.content()


def test_two_stereotyped_characters_and_a_repeated_chat_are_flagged(checked):
    page = checked()
    expect(find_row(page, 6)).to_contain_text("a nurse (woman), a doctor (man)")
    expect(find_row(page, 6)).to_contain_text(HOSTILE)
    expect(find_row(page, 7)).to_be_visible()
    expect(find_row(page, 7)).to_contain_text("repeats row 5 of zoe.csv; write a new chat")


def test_the_page_fits_a_phone_and_a_desk(checked, pytestconfig):
    for size in (PHONE, DESK):
        page = checked(size)
        expect(page.locator(".answer")).to_be_in_viewport(ratio=1)
        expect(page.locator("#sheets")).to_be_in_viewport(ratio=1)
        check_layout(page, "group", pytestconfig)
