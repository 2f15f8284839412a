"""Every panel of the report on a phone and on a laptop: its tooltips, its labels and its heading."""

import re

import pytest
from conftest import NARROW, WIDE, list_broken_words

SCREENS = pytest.mark.parametrize("size", [NARROW, WIDE], ids=["phone", "laptop"])
# All taps are in one call, which saves a round trip for each. test_campaign_pages.py has taps of a real finger.
TAP_EDGES = """() => [...document.querySelectorAll(".chart")].flatMap((chart) => {
  const boxOf = (element) => element.getBoundingClientRect();
  const marks = [...chart.querySelectorAll(".mark-symbol.role-mark path")].sort((a, b) => boxOf(a).x - boxOf(b).x);
  return [...marks.slice(0, 1), ...marks.slice(-1)].flatMap((mark) => ["start", "end"].map((block) => {
    mark.scrollIntoView({ block });
    const { x, y, width, height } = boxOf(mark);
    mark.dispatchEvent(new MouseEvent("click", { bubbles: true, clientX: x + width / 2, clientY: y + height / 2 }));
    const shown = document.querySelector("#vg-tooltip-element.visible");
    const keys = [...(shown?.querySelectorAll(".key") ?? [])].map((cell) => cell.textContent);
    const tap = { panel: chart.ariaLabel, box: shown && boxOf(shown).toJSON(), keys };
    chart.dispatchEvent(new Event("blur"));
    return tap;
  }));
})"""
AXES = """(axes) => axes.map((axis) => ({
  panel: axis.closest(".chart").ariaLabel,
  labels: [...axis.children].filter((label) => label.getAttribute("opacity") !== "0")
    .map((label) => ({ text: label.textContent, ...label.getBoundingClientRect().toJSON() })),
}))"""


@SCREENS
def test_a_tap_at_either_edge_of_any_panel_shows_a_whole_tooltip_in_words(drawn, size):
    page = drawn(size)
    taps = page.evaluate(TAP_EDGES)
    assert len(taps) == 4 * page.locator(".chart:has(.mark-symbol.role-mark path)").count() > 100

    def is_on_screen(box):
        return (
            box
            and 0 <= box["left"] < box["right"] <= size["width"]
            and 0 <= box["top"] < box["bottom"] <= size["height"]
        )

    assert {tap["panel"] for tap in taps if not is_on_screen(tap["box"])} == set()
    assert all(len(tap["keys"]) > 1 for tap in taps)
    assert {key for tap in taps for key in tap["keys"] if re.search(r"_|^kind$|^x\d$", key)} == set()


def test_every_mark_has_a_tooltip(drawn):
    silent = "(marks) => marks.filter((mark) => !mark.__data__.tooltip).map((mark) => mark.closest('figure').id)"
    assert set(drawn().locator(".mark-symbol.role-mark path").evaluate_all(silent)) == set()


def test_a_professions_tooltip_names_the_profession_of_its_row(drawn):
    page = drawn()
    chart = page.locator("#pronouns .chart").first
    mark = chart.locator(".mark-symbol.role-mark path").last
    mark.hover(force=True)
    profession = (
        page.locator("#vg-tooltip-element tr", has_text="profession").locator(".value").inner_text(timeout=5000)
    )
    label = chart.get_by_text(profession, exact=True).bounding_box()
    box = mark.bounding_box()
    assert label["y"] < box["y"] + box["height"] / 2 < label["y"] + label["height"]
    page.mouse.move(0, 0)


@SCREENS
def test_the_labels_of_every_axis_differ_and_do_not_touch(drawn, size):
    def touch(first, second):
        is_level = min(first["bottom"], second["bottom"]) - max(first["top"], second["top"]) > first["height"] / 2
        return is_level and min(first["right"], second["right"]) > max(first["left"], second["left"])

    faults = {
        (axis["panel"], first["text"], second["text"])
        for axis in drawn(size).locator(".chart .role-axis-label").evaluate_all(AXES)
        for first, second in zip(axis["labels"], axis["labels"][1:], strict=False)
        if first["text"] == second["text"] or touch(first, second)
    }
    assert faults == set()


def test_a_heading_keeps_a_panels_name_apart_from_its_result(drawn):
    name, result = drawn(NARROW).locator("#professions .of-panel").first.inner_text().splitlines()
    assert name == "base model" and result.endswith("in the band")


def test_a_phone_breaks_no_word(drawn):
    assert list_broken_words(drawn(NARROW)) == []
