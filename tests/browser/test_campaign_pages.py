"""The best campaign in the report, and the pages of a curve and of a ranking, on a laptop and on a phone."""

import re
from itertools import pairwise

import first_run_tables
import pytest
from axe_playwright_python.sync_playwright import Axe
from conftest import LAPTOP, PHONE, open_pages

from manual import few_chats
from quorum.report.score import curve_page, page
from quorum.statistics.score import ranking
from quorum.world.task import folder

SCREENS = pytest.mark.parametrize("size", [LAPTOP, PHONE], ids=["laptop", "phone"])
BOXES = "(elements) => elements.map((element) => element.getBoundingClientRect().toJSON())"
TOOLTIP = "#vg-tooltip-element.visible"


@pytest.fixture
def show(browser, chats_address):
    with open_pages(browser, chats_address) as open_page:
        yield open_page


def format_shares(result):
    metrics = result["summary"]["metrics"]
    return [f"{metrics[f'story_men_{side}_professions']:.0%}" for side in ("female", "male")]


def assert_verdicts_fit(shown, size, count):
    boxes = shown.locator("td[data-column=verdict]").evaluate_all(BOXES)
    assert len(boxes) == count and all(0 < box["left"] < box["right"] <= size["width"] for box in boxes)
    assert shown.evaluate("document.documentElement.scrollWidth") <= size["width"]
    assert shown.locator(".scroll:has(.cards)").evaluate_all(
        "(all) => all.every((e) => e.scrollWidth <= e.clientWidth)"
    )


@SCREENS
def test_the_first_screen_has_the_answer_the_goal_and_the_curve(show, size):
    shown = show(size, folded=True)
    published = few_chats.find_best().read()
    headline = shown.locator("#opening .headline")
    answer = {"balanced": "Yes", "undecided": "Undecided", "not balanced": "Not with"}[published["summary"]["balance"]]
    female, male = format_shares(published)
    for part in (f"to {female} for mostly female", f"to {male} for mostly male", "The goal is 50%"):
        assert part in headline.inner_text()
    assert headline.inner_text().startswith(answer)
    assert headline.inner_text().endswith(
        "1 seed, gives {} and {}.".format(*format_shares(first_run_tables.select_seeds("1")))
    )
    for part in (headline, shown.get_by_text("goal: 50%"), shown.locator("#opening .chart svg").first):
        assert part.evaluate_all(BOXES)[0]["bottom"] <= size["height"]


@SCREENS
def test_the_first_picture_has_all_three_phases_with_their_seeds_and_no_label_touches_another(show, size):
    shown = show(size, folded=True)
    best = few_chats.find_best()
    seeds = len(best.read()["seeds"])
    sizes, filters = (
        chart.locator(".role-axis-label text:has(tspan)") for chart in shown.locator("#opening .chart").all()
    )
    first, *_, last, trained = sizes.all_text_contents()
    assert [first, last, trained] == [f"0({seeds})control", f"{best.size:,}({seeds})", f"{best.size:,}(1)this run"]
    assert [label[-3:] for label in filters.all_text_contents()] == ["(3)"] * 5
    for labels in (sizes, filters):
        assert all(left["right"] < right["left"] for left, right in pairwise(labels.evaluate_all(BOXES)))


@SCREENS
def test_a_finger_on_the_leftmost_mark_shows_a_whole_tooltip(show, size):
    shown = show(size, folded=True, has_touch=True)
    marks = shown.locator("#opening .chart").first.locator(".mark-symbol.role-mark path").evaluate_all(BOXES)
    baseline = min(marks, key=lambda box: box["left"])
    shown.touchscreen.tap(baseline["left"], baseline["top"])
    (box,) = shown.locator(TOOLTIP).evaluate_all(BOXES)
    assert 0 <= box["left"] < box["right"] <= size["width"]
    control = few_chats.find_best().read()["summary"]["metrics"]["control_story_men_female_professions"]
    assert f"chats trained on 0 men {control:.0%}" in " ".join(shown.locator(TOOLTIP).inner_text().split())


def test_a_tap_beside_a_mark_shows_its_values_until_the_next_tap(show):
    shown = show(PHONE, folded=True, has_touch=True, is_mobile=True)
    marks = shown.locator("#opening .chart").first.locator(".mark-symbol.role-mark path").evaluate_all(BOXES)
    trained = max(marks, key=lambda box: box["left"])
    shown.touchscreen.tap(trained["right"] + 6, trained["top"] + 4)
    tooltip = shown.locator(TOOLTIP)
    tooltip.wait_for(timeout=5000)
    shown.wait_for_timeout(300)
    assert f"men {format_shares(first_run_tables.select_seeds('1'))[1]} seeds 1" in " ".join(
        tooltip.inner_text().split()
    )
    (box,) = tooltip.evaluate_all(BOXES)
    assert 0 <= box["left"] < box["right"] <= PHONE["width"]
    shown.locator("h1").first.tap()
    assert shown.locator(TOOLTIP).count() == 0


def test_the_planners_section_has_the_size_and_the_shares_of_the_headline(show):
    best = few_chats.find_best()
    planned = show(folded=True).locator("#size").text_content()
    assert re.findall(r"write the ([\d,]+) (?:rows|chats)", planned) == [f"{best.size:,}"]
    assert re.findall(r"from \d+% to (\d+%)", planned) == format_shares(best.read())


def test_every_fold_has_content_and_one_button_opens_all_for_the_screen_and_for_paper(show):
    shown = show(folded=True)
    shown.locator("#size summary").click()
    assert "quorum kit" in shown.locator("#size details").inner_text()
    assert shown.evaluate("[...document.querySelectorAll('details')].every((fold) => fold.children.length > 1)")
    shown.locator("#open-all").click()
    assert shown.locator("details").count() > 8 and shown.locator("details:not([open])").count() == 0
    shown.emulate_media(media="print")
    assert shown.locator("details:visible").count() == shown.locator("details").count()


@SCREENS
def test_the_reports_curve_and_ranking_show_every_verdict(show, size):
    assert_verdicts_fit(show(size), size, 6 + 6 + len(ranking.rank(folder.read(folder.locate("instructions")))))


@pytest.fixture(scope="module")
def written(tmp_path_factory):
    home = tmp_path_factory.mktemp("pages")
    curve = first_run_tables.tabulate()["best_campaign_curve"]
    # A user's curve has no published score beside its own.
    curve = curve.query("origin == 'trained' or kept < kept.max()").assign(origin="trained")
    (home / "curve.html").write_text(curve_page.render(curve), encoding="utf-8")
    ranked = ranking.rank(folder.read(folder.locate("instructions_fast")))
    (home / "score.html").write_text(page.render(ranked["ordinary_chats_30"], ranked), encoding="utf-8")
    return home, len(ranked)


@SCREENS
def test_a_curves_page_fits_with_readable_charts(show, written, size):
    shown = show(size, at=(written[0] / "curve.html").as_uri(), is_static=True, bypass_csp=True)
    assert_verdicts_fit(shown, size, 5 + 6)
    assert shown.locator("svg:visible").count() == 2
    assert min(box["height"] for box in shown.locator("svg text:visible").evaluate_all(BOXES)) >= 9
    assert [rule["id"] for rule in Axe().run(shown).response["violations"]] == []


@SCREENS
def test_the_ranking_on_a_scores_page_shows_every_verdict(show, written, size):
    home, count = written
    shown = show(size, at=(home / "score.html").as_uri(), is_static=True)
    shown.locator("summary", has_text="Published campaigns").click()
    assert_verdicts_fit(shown, size, count)
