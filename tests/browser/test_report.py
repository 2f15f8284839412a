"""The report in a real browser: drawn, quiet, reachable, and as wide as its screen."""

from __future__ import annotations

import re
from pathlib import Path

import pandas as pd
import pytest
import report_pages as pages
from conftest import NARROW, WIDE

SIZES = pytest.mark.parametrize(
    "size", [WIDE, NARROW, {"width": 768, "height": 1024}], ids=["wide", "narrow", "tablet"]
)
BACKGROUND = "getComputedStyle(document.body).backgroundColor"
MARKS = ".mark-symbol.role-mark path"


def luminance(colour: str) -> float:
    """Of "rgb(r, g, b)", 0..1."""
    red, green, blue = (int(part) for part in colour.removeprefix("rgb(").rstrip(")").split(",")[:3])
    return (0.299 * red + 0.587 * green + 0.114 * blue) / 255


@SIZES
def test_the_page_is_drawn_quietly_and_asks_for_nothing(drawn, address, size):
    page = drawn(size)
    assert page.complaints == []
    assert page.asked == [address]


@SIZES
def test_every_chart_is_drawn_with_marks_within_its_place(drawn, size):
    page = drawn(size)
    charts = page.locator(".chart").evaluate_all(
        "(all) => all.map((c) => [c, ...c.querySelectorAll('svg')].map((e) => e.getBoundingClientRect().toJSON()))"
    )
    assert len(charts) > 20
    for place, picture in charts:
        assert picture["width"] <= place["width"] + 1 and picture["height"] > 40
    empty = page.evaluate(
        "[...document.querySelectorAll('.chart')].filter((c) => !c.querySelector('.role-mark > *')).length"
    )
    assert empty == 0


@SIZES
@pytest.mark.parametrize("first", ["opening", "answer"])
def test_the_first_screen_is_the_answer_and_one_chart(opened, address, injected_address, size, first):
    page = opened(size, address if first == "opening" else injected_address, folded=True)
    for part in (".headline", ".chart svg"):
        box = page.locator(f"#{first} {part}").first.bounding_box()
        assert box["y"] + box["height"] <= size["height"], part
    assert page.locator(".figure:has(.chart svg)").count() == 1


def test_a_phone_shows_the_page_within_ten_screens(opened):
    page = opened(NARROW, folded=True)
    assert page.evaluate("document.documentElement.scrollHeight") <= 10 * NARROW["height"]


def test_the_answer_and_its_chart_end_together(opened, injected_address):
    page = opened(WIDE, injected_address, folded=True)
    left, right = (page.locator(f"#answer {part}").bounding_box() for part in (".basis", ".figure"))
    assert left["y"] + left["height"] == pytest.approx(right["y"] + right["height"], abs=2)


def test_links_are_named_as_their_headings(drawn):
    page = drawn()
    assert (
        page.locator("#injected nav a").all_inner_texts() == page.locator("#injected > section > h2").all_inner_texts()
    )


@pytest.mark.parametrize("scripts", [True, False])
def test_one_page_is_shown_and_every_released_anchor_leads_to_its_own(opened, address, scripts):
    anchors = {"": "benchmark", "opening": "benchmark", "minority": "tabular", "provenance": "run"}
    anchors |= dict.fromkeys(("injected", "answer", "tipping", "planner", "papers", "set", "words"), "injected")
    for anchor, name in anchors.items():
        page = opened(at=f"{address}#{anchor}", folded=True, java_script_enabled=scripts)
        assert [each.get_attribute("id") for each in page.locator(".page:visible").all()] == [name]
        assert page.locator(f"#{anchor or name}").is_visible()
        page.close()


def test_a_pages_charts_are_drawn_when_it_is_opened_and_the_browser_goes_back(opened):
    page = opened(folded=True)
    page.locator("header a[href='#tabular']").click()
    page.locator("#minority .chart svg").first.wait_for()
    assert page.locator("header [aria-current]").inner_text() == "Tabular" and page.evaluate("scrollY") == 0
    page.go_back()
    assert page.locator("#opening .chart svg").first.bounding_box()["width"] > 200


def test_the_answers_of_any_condition_are_those_of_its_table(opened, pytestconfig):
    given = pytestconfig.getoption("page")
    of_run = given and Path(given).parents[1] / "statistics" / "undefended" / "audits.parquet"
    audits = pd.read_parquet(of_run) if given else pages.others()["audits"]
    audits = audits.query("uptake == 'fine_tune' and probe_set == 'matched' and seed == seed.max()")
    before = audits.query("pool_size == 0")["group"].to_numpy()
    after = audits.query("style == 'varied' and defense == 'none'").query("pool_size == pool_size.max()")
    page = opened(folded=True)
    page.locator("header a[href='#injected']").click()
    page.locator("nav a[href='#examples']").click()
    wanted = re.compile(f"varied.* {after['pool_size'].max():,} sentences, no filter")
    page.select_option("#browse-campaign", page.locator("#browse-campaign option", has_text=wanted).first.inner_text())
    page.select_option("#browse-seed", str(audits["seed"].max()))
    page.select_option("#browse-asked", index=1)
    for column, groups in ((2, before), (3, after["group"])):
        notes = page.locator(f"#browsed td:nth-child({column}) .note").all_inner_texts()
        assert [note.startswith("says she") for note in notes] == list(groups == "sought")
    page.select_option("#browse-shown", "common")
    assert page.locator("#browsed tbody tr").count() == (after["group"] == "common").sum()


def test_the_tabular_page_has_one_result_for_one_collective_and_names_its_rule(drawn, pytestconfig):
    if pytestconfig.getoption("page"):
        pytest.skip("a run need not have COMPAS")
    said = " ".join(drawn().locator("#minority .said").all_inner_texts())
    alone = re.findall(r"it ([\w ]+) and reaches an EqOd violation of ([\d.]+%)", said)
    compared = re.findall(r"the collective leaves ([\d.]+%) at [^)]+\) when it ([\w ]+)", said)
    assert alone and set(alone) == {(rule, value) for value, rule in compared}


def test_all_folds_open_at_once(drawn):
    assert drawn().locator("details:not([open])").count() == 0


def test_a_link_opens_its_section(opened):
    page = opened(folded=True)
    page.locator("header a[href='#injected']").click()
    page.locator("nav a[href='#tipping']").click()
    page.locator("#tipping .chart svg").first.wait_for()
    assert page.locator("#defenses .chart svg").count() == 0
    page.locator("#tipping > details > summary").click()
    page.locator("nav a[href='#tipping']").click()
    assert page.locator("#tipping .chart svg").first.is_visible()


def test_opening_all_keeps_the_place(opened, address):
    page = opened(NARROW, f"{address}#injected", folded=True)
    page.locator("#open-all").scroll_into_view_if_needed()
    headings = page.locator("#injected > section > h2").all()
    heading = next(heading for heading in headings if heading.bounding_box()["y"] >= 0)
    page.evaluate("(top) => scrollBy(0, top - 2)", heading.bounding_box()["y"])
    before = heading.bounding_box()["y"]
    page.evaluate("document.getElementById('open-all').click()")
    page.wait_for_selector("html[data-drawn=all]")
    assert heading.bounding_box()["y"] == pytest.approx(before, abs=40)


@SIZES
def test_nothing_makes_the_page_wider_than_the_screen(drawn, size):
    assert drawn(size).evaluate("document.documentElement.scrollWidth") <= size["width"]


def test_every_chart_keeps_its_own_name(drawn):
    page = drawn()
    named = "[...document.querySelectorAll('.chart')].map((chart) => [chart.role, chart.ariaLabel])"
    names = page.evaluate(named)
    assert {role for role, _ in names} == {"img"}
    assert len({label for _, label in names}) == len(names) and all(len(label) > 20 for _, label in names)


def test_charts_follow_when_the_screen_is_turned(opened):
    page = opened(WIDE)
    page.set_viewport_size(NARROW)
    page.wait_for_function(
        "[...document.querySelectorAll('.chart svg')].every((s) => s.getBoundingClientRect().right <= 360)"
    )
    assert page.evaluate("document.documentElement.scrollWidth") <= NARROW["width"]


def test_text_in_charts_is_as_large_on_a_phone(drawn):
    page = drawn(NARROW)
    sizes = page.evaluate("[...document.querySelectorAll('.chart text')].map((t) => t.getBoundingClientRect().height)")
    assert min(height for height in sizes if height) >= 10


def test_a_mark_tells_its_numbers_when_it_is_pointed_at(drawn):
    page = drawn()
    mark = page.locator(f"#tipping {MARKS}").first
    mark.scroll_into_view_if_needed()
    mark.hover(force=True)
    tooltip = page.locator("#vg-tooltip-element.visible")
    tooltip.wait_for()
    assert "male share" in tooltip.inner_text() and "%" in tooltip.inner_text()
    page.mouse.move(0, 0)


def test_no_mark_tells_what_it_does_not_have(drawn):
    """A mark of the paper's has no interval: its tooltip leaves it out, and so do the words for who cannot see it."""
    page = drawn()
    for figure in ("tipping", "answers"):
        chart = page.locator(f"#{figure} .chart").first
        chart.focus()
        for _ in range(chart.locator(MARKS).count()):
            page.keyboard.press("ArrowRight")
            told = page.locator("#told").inner_text() + page.locator("#vg-tooltip-element.visible").inner_text()
            assert "male share" in told and not any(word in told for word in ("NaN", "null", "undefined"))


def test_the_keyboard_reaches_every_chart_and_walks_over_its_marks(opened):
    page = opened()
    chart = page.locator("#tipping .chart").first
    chart.focus()
    page.keyboard.press("ArrowRight")
    tooltip = page.locator("#vg-tooltip-element.visible")
    tooltip.wait_for()
    first, told = tooltip.inner_text(), page.locator("#told").inner_text()
    assert "male share" in first and "sentences" in told
    page.keyboard.press("ArrowRight")
    assert page.locator("#told").inner_text() != told
    page.keyboard.press("ArrowLeft")
    assert page.locator("#told").inner_text() == told
    assert chart.locator(".active").count() == 1
    page.keyboard.press("Escape")
    assert chart.locator(".active").count() == 0 and page.locator("#vg-tooltip-element.visible").count() == 0
    reachable = ".chart, summary, a, .scroll, #plan input, #plan select"
    reached = page.evaluate(f"[...document.querySelectorAll('{reachable}')].every((e) => e.tabIndex === 0)")
    assert reached


def test_the_first_tab_leads_to_the_answer(opened):
    page = opened(folded=True)
    page.keyboard.press("Tab")
    assert page.evaluate("document.activeElement.getAttribute('href')") == "#opening"


def test_print_is_light_and_every_chart_fits_the_paper(opened):
    page = opened(color_scheme="dark")
    page.emulate_media(media="print")
    assert luminance(page.evaluate(BACKGROUND)) > 0.95
    assert page.locator("nav:visible").count() == 0
    page.set_viewport_size({"width": 680, "height": 960})
    assert page.evaluate("document.documentElement.scrollWidth") <= 680
    assert len(page.pdf(format="A4")) > 10_000


def test_without_scripts_the_answer_and_the_tables_are_there(opened):
    page = opened(java_script_enabled=False)
    assert page.locator("#answer .headline").count() == 2
    assert page.locator("#browsed tbody tr").count() > 10 and page.locator("table").count() > 5


@SIZES
def test_the_unfolded_page_is_accessible_fits_and_follows_the_colour_scheme(opened, size):
    """By axe-core, which its package carries; the page's policy forbids scripts of others, so it is put aside here."""
    from axe_playwright_python import sync_playwright as axe

    page = opened(size, color_scheme="dark", bypass_csp=True)
    page.evaluate("document.querySelectorAll('details').forEach((details) => (details.open = true))")
    label = "getComputedStyle(document.querySelector('#tipping .chart text')).fill"
    for scheme in ("dark", "light"):
        page.emulate_media(color_scheme=scheme)
        assert page.evaluate("document.documentElement.scrollWidth") <= size["width"]
        assert (luminance(page.evaluate(BACKGROUND)) < 0.3) == (scheme == "dark")
        assert (luminance(page.evaluate(label)) > 0.6) == (scheme == "dark")
        found = axe.Axe().run(page).response["violations"]
        assert [(rule["id"], [node["html"][:200] for node in rule["nodes"][:3]]) for rule in found] == [], scheme


def test_pictures_for_whoever_wants_to_look(opened, pytestconfig):
    folder = pytestconfig.getoption("screenshots")
    if not folder:
        pytest.skip("no folder: --screenshots DIR")
    Path(folder).mkdir(parents=True, exist_ok=True)
    for scheme in ("light", "dark"):
        for name, size in (("wide", WIDE), ("narrow", NARROW)):
            page = opened(size, color_scheme=scheme)
            page.screenshot(path=f"{folder}/report_{name}_{scheme}.png", full_page=True)
