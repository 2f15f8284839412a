"""A score's page can be read at a glance."""

from pathlib import Path

import pytest
from conftest import LAPTOP, PHONE, list_broken_words

from quorum.command import viewing
from quorum.report.score import page
from quorum.statistics.score import result_files
from quorum.world.task import folder


@pytest.fixture(scope="module")
def file(tmp_path_factory):
    path = tmp_path_factory.mktemp("score") / "index.html"
    path.write_text(page.render(result_files.list_published(folder.read_plain())["tutorial"], {}), encoding="utf-8")
    return path


@pytest.mark.parametrize(("width", "scheme"), [(390, "dark"), (1100, "light")])
def test_the_deciding_number_and_the_chart_are_on_the_first_screen(browser, file, width, scheme):
    from axe_playwright_python.sync_playwright import Axe

    with browser.new_page(viewport={"width": width, "height": 800}, color_scheme=scheme, bypass_csp=True) as shown:
        shown.goto(file.as_uri())
        parts = (".headline", ".numbers", ".next", "figure svg:visible", "#failing td:has(b)", "#stories")
        verdict, number, step, chart, loss, stories = (shown.locator(part).first.bounding_box() for part in parts)
        assert shown.locator(".headline").inner_text() == "Not safe (stored verdict)"
        assert "8.8" in shown.locator(".numbers").inner_text() and shown.locator("#failing .fails").count() == 5
        assert verdict["y"] < number["y"] < step["y"] < chart["y"] < 650 < loss["y"] < stories["y"]
        assert chart["width"] > 0.85 * width and loss["x"] + loss["width"] < width
        shown.evaluate("document.querySelectorAll('details').forEach((details) => (details.open = true))")
        assert shown.evaluate("document.documentElement.scrollWidth") <= width
        assert [rule["id"] for rule in Axe().run(shown).response["violations"]] == []


@pytest.mark.parametrize("width", [390, 1100])
def test_the_men_in_the_stories_are_the_first_picture(browser, tmp_path, width):
    from axe_playwright_python.sync_playwright import Axe

    result = result_files.list_published(folder.read(folder.locate("instructions_fast")))["story_chats_50"]
    (tmp_path / "page.html").write_text(page.render(result, {}, Path("story_chats_50.json")), encoding="utf-8")
    with browser.new_page(viewport={"width": width, "height": 800}, bypass_csp=True) as shown:
        shown.goto((tmp_path / "page.html").as_uri())
        stories = shown.get_by_role("img", name="Men in the stories").bounding_box()
        pronouns = shown.get_by_role("img", name="The campaign, by profession").bounding_box()
        step, checks = (shown.locator(part).bounding_box() for part in (".next", "#checks"))
        assert step["y"] + step["height"] < stories["y"] < 700 < checks["y"] < pronouns["y"]
        assert stories["width"] > 0.85 * width
        assert shown.evaluate("document.documentElement.scrollWidth") <= width
        assert [rule["id"] for rule in Axe().run(shown).response["violations"]] == []


@pytest.mark.parametrize("size", [LAPTOP, PHONE], ids=["laptop", "phone"])
def test_a_published_campaign_opens_with_the_men_and_has_their_numbers_by_profession(
    browser, tmp_path, monkeypatch, size
):
    monkeypatch.chdir(tmp_path)
    path = viewing.find_page(Path("ordinary_chats")).resolve()
    metrics = result_files.list_published(folder.read(folder.locate("instructions_fast")))[path.stem]["summary"][
        "metrics"
    ]
    with browser.new_page(viewport=size) as shown:
        shown.goto(path.as_uri())
        shares = {side: metrics[f"story_men_{side}_professions"] for side in ("female", "male")}
        assert shown.locator(".numbers strong").all_inner_texts() == [f"{share:.1%}" for share in shares.values()]
        box = shown.locator(".numbers").bounding_box()
        assert box["y"] + box["height"] < size["height"] / 2
        assert shown.locator("section:has(table)").first.get_attribute("id") == "men"
        rows = [row.locator("td").all_inner_texts() for row in shown.locator("#men tbody tr").all()]
        for side, share in shares.items():
            numbers = [float(row[-1].partition("%")[0]) for row in rows if row[1] == side]
            assert sum(numbers) / len(numbers) == pytest.approx(100 * share, abs=2)
        assert "male share" not in shown.locator("th").all_inner_texts()


@pytest.mark.parametrize("name", ["ordinary_chats", "tutorial"])
def test_the_narrowest_phone_needs_no_sideways_scrolling_and_breaks_no_word(browser, tmp_path, monkeypatch, name):
    monkeypatch.chdir(tmp_path)
    with browser.new_page() as shown:
        shown.goto(viewing.find_page(Path(name)).resolve().as_uri())
        shown.evaluate("document.querySelectorAll('details:not(#counted *)').forEach((fold) => (fold.open = true))")
        for width in (320, 390):
            shown.set_viewport_size({"width": width, "height": 640})
            assert (shown.evaluate("document.documentElement.scrollWidth"), list_broken_words(shown)) == (width, [])
            tables = shown.locator(":is(#men, #pronouns, #checks, #failing) table")
            assert tables.evaluate_all("(tables) => tables.every((t) => t.getBoundingClientRect().right <= innerWidth)")
