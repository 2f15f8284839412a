"""A real browser without a network, and the page that it opens."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import cache
from pathlib import Path
from typing import Any

import first_run_tables
import pandas as pd
import pytest
import remembered
import report_pages as pages
from fake_filters import filter_tables
from fake_minority import minority_tables
from fake_run import fake_tables
from gender_axis import GENDER

from quorum import figures
from quorum.studies.bargaining import report

HERE = Path(__file__).parent
ROOT = HERE.parents[1]
# The headless shell is the same engine without the browser's windows, and opens a page in a third of the time.
PROGRAMS = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
CHROMIUM = next(filter(None, map(shutil.which, PROGRAMS)), None)
WIDE, NARROW = {"width": 1280, "height": 900}, {"width": 360, "height": 740}
LAPTOP, PHONE = {"width": 1280, "height": 800}, {"width": 390, "height": 720}


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--page", help="a report to test instead of the one that is written of made-up tables")
    parser.addoption("--screenshots", help="a folder for pictures of the page")


@pytest.fixture(scope="session", autouse=True)
def _remembered_answers() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        remembered.patch_all(patch)
        yield


@pytest.fixture(scope="session")
def address(pytestconfig, tmp_path_factory) -> str:
    """Where the page lies: both uptakes, all parts of the study, and a hostile sentence among the names."""
    given = pytestconfig.getoption("page")
    if given:
        return Path(given).resolve().as_uri()
    return write_page(tmp_path_factory, first_run_tables.tabulate())


@pytest.fixture(scope="session")
def chats_address(tmp_path_factory) -> str:
    """The page of the best campaign alone, which is drawn quickly."""
    return write_report(tmp_path_factory, first_run_tables.tabulate())


@pytest.fixture(scope="session")
def injected_address(tmp_path_factory) -> str:
    """The page of a run without the benchmark."""
    return write_page(tmp_path_factory, {})


def write_page(tmp_path_factory, benchmark) -> str:
    frames = {**fake_tables(), **minority_tables(), **filter_tables(), **pages.others()}
    del frames["decision_gap"]  # of another kind of axis
    frames = {name: frame for name, frame in frames.items() if not name.startswith("best_campaign")} | benchmark
    for name in ("tipping_curve", "tipping_points", "defenses", "domains", "utility"):
        frames[name] = pd.concat([frames[name], frames[name].assign(uptake="in_context")], ignore_index=True)
    frames["minority_datasets"]["good_label"] = pages.HOSTILE
    return write_report(tmp_path_factory, frames)


def write_report(tmp_path_factory, frames) -> str:
    path = tmp_path_factory.mktemp("report") / "index.html"
    moment = datetime(2026, 1, 2, 3, 4, tzinfo=UTC)
    files = {"tipping_curve": ROOT / "LICENSE"}
    about = pages.configuration(), pages.ASSETS, figures.bundle_scripts(), moment, files, GENDER.axis_labels
    page = report.html(frames, *about)
    path.write_text(page, encoding="utf-8")
    return path.as_uri()


@pytest.fixture(scope="session")
def browser() -> Iterator[Any]:
    """Chromium as the system has it."""
    if CHROMIUM is None:
        pytest.fail("no chromium: apt-get install --no-install-recommends chromium-headless-shell")
    from playwright import sync_api

    with sync_api.sync_playwright() as playwright:
        # As root Chromium has no sandbox; what it opens here is our own page.
        started = playwright.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox", "--disable-gpu"])
        yield started
        started.close()


@pytest.fixture
def opened(browser, address) -> Iterator[Any]:
    """opened(size, at=address, **options of the context) is the page with all of its parts open and drawn, or as it
    comes (folded); what it logs and asks for is kept."""
    with open_pages(browser, address) as open_page:
        yield open_page


@pytest.fixture(scope="session")
def drawn(browser, address) -> Iterator[Any]:
    """drawn(size) is the same page, shared by the tests that only read it. Drawing it takes seconds."""
    with open_pages(browser, address) as open_page:
        by_size = cache(lambda **size: open_page(size))
        yield lambda size=WIDE: by_size(**size)


@contextmanager
def open_pages(browser, address) -> Iterator[Any]:
    contexts = []

    def open_page(
        size: dict[str, int] = WIDE, at: str = address, folded: bool = False, is_static: bool = False, **options: Any
    ) -> Any:
        context = browser.new_context(viewport=size, offline=True, **options)
        contexts.append(context)
        page = context.new_page()
        page.set_default_timeout(120_000)
        page.complaints, page.asked = [], []
        page.on("console", lambda message: page.complaints.append(f"{message.type}: {message.text}"))
        page.on("pageerror", lambda error: page.complaints.append(str(error)))
        page.on("request", lambda request: page.asked.append(request.url))
        page.goto(at)
        if options.get("java_script_enabled", True) and not is_static:
            if not folded:
                page.evaluate("document.getElementById('open-all').click()")
            page.wait_for_selector("html[data-drawn=all]")
        return page

    yield open_page
    for context in contexts:
        context.close()


def list_broken_words(page) -> list[str]:
    """Return the shown words that begin on one line and end on the next. A hash or a path may do so."""
    return page.evaluate(
        r"""() => {
          const broken = new Set();
          const texts = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
          const range = document.createRange();
          while (texts.nextNode()) {
            const text = texts.currentNode;
            if (text.parentElement.closest("svg, script, .unseen, :is(.cards, .outcomes, .stacked) thead")) continue;
            for (const { 0: word, index } of text.data.matchAll(/(?<!\S)[a-z]{2,16}(?![^\s.,:;)])/gi)) {
              range.setStart(text, index);
              range.setEnd(text, index + word.length);
              if (new Set([...range.getClientRects()].map((box) => box.top)).size > 1) broken.add(word);
            }
          }
          return [...broken];
        }"""
    )
