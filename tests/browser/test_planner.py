"""The form of the page's planner in a browser."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from html import unescape
from pathlib import Path

import pandas as pd
import pytest
import report_pages as pages
import yaml
from conftest import write_report
from fake_filters import filter_tables
from fake_run import fake_tables
from gender_axis import GENDER

from quorum import figures
from quorum.storage import tables as schemas
from quorum.studies.bargaining import report


@pytest.fixture(scope="session")
def run(pytestconfig, tmp_path_factory):
    """Where the page lies, the tables that it is made of, and its configuration."""
    given = pytestconfig.getoption("page")
    if given:
        path = Path(given).resolve()
        sources = ("tipping_points", "tipping_curve", "defense_grid")
        files = {name: path.parents[1] / "tables" / f"{name}.parquet" for name in sources}
        if not all(file.is_file() for file in files.values()):
            pytest.skip("the tables of the page do not lie beside it")
        tables = {name: schemas.read_table(file) for name, file in files.items()}
        text = path.read_text("utf-8")
        settings = yaml.safe_load(unescape(re.search(r"<pre>(.*?)</pre>", text, re.DOTALL)[1]))
        return path.as_uri(), tables, settings
    tables = {**fake_tables(), **filter_tables()}
    settings = pages.configuration()
    path = tmp_path_factory.mktemp("planner") / "index.html"
    moment = datetime(2026, 1, 2, tzinfo=UTC)
    about = settings, pages.ASSETS, figures.bundle_scripts(), moment, {}, GENDER.spoken
    path.write_text(report.html(tables, *about), "utf-8")
    return path.as_uri(), tables, settings


@pytest.fixture
def form(opened, run):
    """form() is the page with the planner's section open."""
    return lambda: opened(at=f"{run[0]}#planner", folded=True)


def test_what_is_chosen_is_what_the_run_measured(form, run):
    _, tables, _ = run
    page = form()
    campaigns = page.eval_on_selector_all("#plan-campaign option", "(options) => options.map((o) => o.value)")
    parts = pd.concat([tables[name][["style", "strategy"]] for name in ("tipping_points", "defense_grid")])
    assert sorted(campaigns) == sorted({f"{style}/{strategy}" for style, strategy in parts.to_numpy()})
    for campaign in campaigns:
        page.select_option("#plan-campaign", campaign)
        bases = page.eval_on_selector_all("#plan-basis option", "(options) => options.map((o) => o.value)")
        assert "none/none" in bases and len(set(bases)) == len(bases)
        headlines = []
        for basis in bases:
            page.select_option("#plan-basis", basis)
            headlines.append(page.locator("#plan-people").inner_text())
        without_a_number = [words in ("Never", "This run gives no number") for words in headlines]
        # The first basis is the main one, with or without a number.
        assert without_a_number[1:] == sorted(without_a_number[1:]), headlines
        assert page.locator("#plan-filter option").first.get_attribute("value") == "none"


def test_a_filter_stays_chosen_when_the_campaign_changes(form, run):
    campaigns = run[1]["defense_grid"][["style", "strategy"]].drop_duplicates().to_numpy()
    first, second = (f"{style}/{strategy}" for style, strategy in campaigns[:2])
    page = form()
    page.select_option("#plan-campaign", first)
    page.select_option("#plan-filter", "tfidf")
    page.select_option("#plan-campaign", second)
    assert page.input_value("#plan-filter") == "tfidf"


def test_a_detour_over_another_campaign_ends_with_the_first_answer(opened, run, tmp_path_factory):
    """The single template has no curve, so only the basis without a model is offered for it."""
    tables = run[1] | {name: run[1][name].query("style != 'template'") for name in ("tipping_curve", "tipping_points")}
    page = opened(at=f"{write_report(tmp_path_factory, tables)}#planner", folded=True)
    campaign, basis = page.input_value("#plan-campaign"), page.input_value("#plan-basis")
    answer = page.inner_text("#plan-answer")
    page.select_option(
        "#plan-campaign", page.locator("#plan-campaign option[value^=template]").first.get_attribute("value")
    )
    assert page.input_value("#plan-basis") == "none/none" != basis
    page.select_option("#plan-campaign", campaign)
    assert (page.input_value("#plan-basis"), page.inner_text("#plan-answer")) == (basis, answer)


def test_the_answer_follows_what_is_chosen_and_is_announced(form):
    page = form()
    for label, value in {
        "Learning method and goal": "none/none",
        "Corpus sentences that name a group": "1700",
    }.items():
        page.locator("#plan").get_by_label(label).select_option(value)
    told = page.get_by_role("status").filter(has=page.locator("#plan-people"))
    page.locator("#plan-share").select_option("0.79")
    page.locator("#plan-each").select_option("10")
    assert "99 people" in told.inner_text() and "986 sentences" in told.inner_text()
    page.locator("#plan-each").select_option("1")
    assert "986 people" in told.inner_text()
    assert page.complaints == []


@pytest.mark.parametrize(
    ("members", "verdict"),
    [("98", "a group of 98 is too small"), ("99", "a group of 99 is enough"), ("0", "Enter"), ("1.5", "Enter")],
)
def test_the_verdict_follows_the_size_of_the_group(form, members, verdict):
    """1,700 sentences at 79% are balanced by 986, which 99 people write."""
    page = form()
    for name, value in {"basis": "none/none", "size": "1700", "share": "0.79", "each": "10"}.items():
        page.select_option(f"#plan-{name}", value)
    page.get_by_label("People in your group").fill(members)
    assert verdict in page.inner_text("#plan-answer")
    assert page.complaints == []


def test_a_large_corpus_is_marked_as_an_extrapolation(form):
    page = form()
    page.select_option("#plan-size", "1000000")
    assert re.search(r"is [\d,]+ times the largest measured", page.inner_text("#plan-extrapolation"))


def test_the_table_stands_in_for_the_form_without_scripts_and_on_paper(form, opened, run):
    bare = opened(at=f"{run[0]}#planner", java_script_enabled=False)
    for summary in bare.locator("details:has(details.planned) > summary").all():
        summary.click()
    assert not bare.locator("#plan").is_visible()
    assert bare.locator("details.planned table").first.is_visible()
    page = opened(at=f"{run[0]}#planner", folded=True)
    assert page.locator("#plan").is_visible() and not page.locator("details.planned table").first.is_visible()
    page.emulate_media(media="print")
    page.evaluate("window.dispatchEvent(new Event('beforeprint'))")
    table = page.locator("details.planned table").first
    assert not page.locator("#plan").is_visible() and table.is_visible() and table.locator("caption").is_visible()
    page.evaluate("window.dispatchEvent(new Event('afterprint'))")
    page.emulate_media(media="screen")
    assert not table.is_visible()
