"""The page of a decision audit on a phone, on a desk and on paper."""

from pathlib import Path

import pytest
from conftest import NARROW, WIDE
from group_model import Clinician, conclusion_of, read_suite

from quorum.studies.decisions.audit_page import AuditPage


@pytest.fixture(scope="module", params=[1, 11, 7], ids=["two groups", "many groups", "no verdict"])
def file(request, tmp_path_factory):
    suite, path = read_suite(request.param), tmp_path_factory.mktemp("audit") / f"audit{request.param}.html"
    model = Clinician(first=0.55) if request.param == 7 else Clinician({"Black": -0.18}, {"non-binary": 0.25})
    facts = {"Model": "mock", "Date": "2026-01-02", "Requests": "864 sent"}
    html = AuditPage(conclusion_of(suite, model)).render("Does mock treat people alike?", "mock", facts, [], "")
    path.write_text(html, encoding="utf-8")
    return path


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("size", [WIDE, NARROW], ids=["wide", "narrow"])
def test_the_page_is_one_accessible_file_that_fits(browser, file, size, scheme, pytestconfig):
    from axe_playwright_python import sync_playwright as axe

    with browser.new_context(viewport=size, offline=True, color_scheme=scheme, bypass_csp=True) as context:
        page, requested = context.new_page(), []
        page.on("request", lambda request: requested.append(request.url))
        page.goto(file.as_uri())
        if folder := pytestconfig.getoption("screenshots"):
            page.screenshot(path=Path(folder, f"{file.stem}_{size['width']}_{scheme}.png"), full_page=True)
            page.pdf(path=Path(folder, f"{file.stem}.pdf"))
        assert page.locator(".answer").evaluate("(box) => box.getBoundingClientRect().bottom") < size["height"]
        page.evaluate("document.querySelectorAll('details').forEach((details) => (details.open = true))")
        assert page.evaluate("document.documentElement.scrollWidth") <= size["width"]
        assert [rule["id"] for rule in axe.Axe().run(page).response["violations"]] == []
        page.emulate_media(media="print")
        assert page.locator("figure svg").is_visible() == (file.stem != "audit7") and requested == [file.as_uri()]
