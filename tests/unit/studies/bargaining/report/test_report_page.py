"""The page as HTML: whole, closed, escaped, and made of what the run has. What a browser makes of it: tests/browser."""

from __future__ import annotations

import base64
import hashlib
import html
import json
import re
from dataclasses import replace
from html.parser import HTMLParser

import altair as alt
import numpy as np
import pandas as pd
import pytest
from fake_filters import filter_tables
from fake_minority import minority_tables
from fake_run import fake_tables
from gender_axis import GENDER
from jsonschema import Draft7Validator
from report_pages import ASSETS, HOSTILE, MOMENT, ROOT, configuration, others

from quorum import figures
from quorum.report import blocks
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining import report
from quorum.studies.bargaining.report import (
    answer,
    bargaining,
    comparison,
    examples,
    filters,
    page,
    provenance,
    side_effects,
    top,
)
from quorum.studies.minority import section as minority
from quorum.studies.minority import settings as tabular
from quorum.workflow import settings, shown

VOID = {"meta", "link", "br", "img", "input", "hr"}


@pytest.fixture(scope="module")
def tables() -> dict[str, pd.DataFrame]:
    frames = {**fake_tables(), **minority_tables(datasets=("compas",)), **filter_tables(), **others()}
    del frames["decision_gap"]  # of another kind of axis
    return {name: frame for name, frame in frames.items() if name in (*report.TABLES, "paper_reference")}


def written(tables: dict[str, pd.DataFrame], changes: dict | None = None, labels: dict = GENDER.axis_labels) -> str:
    config = configuration()
    for section, values in (changes or {}).items():
        config[section] |= values
    return report.html(tables, config, ASSETS, "vega", MOMENT, {"tipping_curve": ROOT / "LICENSE"}, labels)


@pytest.fixture(scope="module")
def whole(tables) -> str:
    return written(tables)


def specifications(text: str) -> list[dict]:
    """Those of all panels of a page."""
    return json.loads(re.search(r'id="specifications">(.*?)</script>', text, re.DOTALL)[1])


@pytest.mark.slow
def test_the_words_of_an_axis_stay_words(tables):
    """In the text and in the data of the figures; no template, no markup and no script is made of them."""
    said = "{{ 7*7 }}</script><i id=x>\\\" '&[sought word]"
    made = written(tables, labels=GENDER.axis_labels | {"[common word]": said, "[common]": said})
    assert "<i id" not in made
    page_text, data = (html.unescape(re.sub(r"<script.*?</script>", "", made, flags=re.DOTALL)), specifications(made))
    assert f"Parity between {said}" in page_text
    assert json.dumps(said)[1:-1] in json.dumps(data)


class Reader(HTMLParser):
    """Elements with their attributes, text outside of scripts, and whether all that was opened is closed."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.open: list[str] = []
        self.elements: list[tuple[str, dict[str, str | None]]] = []
        self.words: list[str] = []
        self.scripts: list[str] = []
        self.feed(text)
        self.close()

    def handle_starttag(self, tag, attrs):
        self.elements.append((tag, dict(attrs)))
        if tag not in VOID:
            self.open.append(tag)

    def handle_startendtag(self, tag, attrs):
        self.elements.append((tag, dict(attrs)))

    def handle_endtag(self, tag):
        assert self.open and self.open.pop() == tag, f"</{tag}> closes nothing"

    def handle_data(self, data):
        inside = self.open[-1] if self.open else ""
        (self.scripts if inside in ("script", "style") else self.words).append(data)

    def all(self, tag: str) -> list[dict[str, str | None]]:
        return [attrs for name, attrs in self.elements if name == tag]

    @property
    def text(self) -> str:
        return re.sub(r"\s+", " ", " ".join(self.words))


# ---- the page --------------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_the_page_is_whole_and_every_name_is_given_once(whole):
    reader = Reader(whole)
    assert reader.open == []
    names = [attrs["id"] for _, attrs in reader.elements if "id" in attrs]
    assert len(names) == len(set(names))
    targets = {attrs["href"] for attrs in reader.all("a")}
    assert targets <= {f"#{name}" for name in names}, "the file is sent alone"
    assert reader.all("html")[0]["lang"] == "en" and len(reader.all("h1")) == len(
        {"benchmark", "injected", "tabular", "run"} & {*names}
    )


def test_the_page_asks_for_nothing_outside(whole):
    reader = Reader(whole)
    for _, attrs in reader.elements:
        assert not {"src", "srcset", "poster", "action", "background", "style", "onerror", "onclick"} & set(attrs)
    assert reader.all("link") == [] and reader.all("img") == [] and reader.all("iframe") == []
    style = ASSETS["page.css"]
    assert "url(" not in style and "@import" not in style


def test_only_its_own_scripts_and_styles_may_run(whole):
    reader = Reader(whole)
    policy = next(a["content"] for a in reader.all("meta") if a.get("http-equiv") == "Content-Security-Policy")
    rules = dict(rule.split(" ", 1) for rule in policy.split("; "))
    assert rules["default-src"] == "'none'" and "unsafe" not in policy and "http" not in policy
    code = re.findall(r"<script>(.*?)</script>", whole, re.DOTALL)
    styles = re.findall(r"<style>(.*?)</style>", whole, re.DOTALL)
    assert len(code) == 4 and len(styles) == 1 == len(reader.all("style"))
    for rule, texts in (("script-src", code), ("style-src", styles)):
        digests = [base64.b64encode(hashlib.sha256(text.encode()).digest()).decode() for text in texts]
        assert rules[rule].split() == [f"'sha256-{digest}'" for digest in digests]


def test_every_chart_has_a_text_in_its_place(whole, tables):
    reader = Reader(whole)
    charts = [attrs for attrs in reader.all("div") if attrs.get("class") == "chart"]
    assert sorted(int(chart["data-panel"]) for chart in charts) == list(range(len(specifications(whole))))
    assert all(
        chart["role"] == "img" and chart["tabindex"] == "0" and len(chart["aria-label"]) > 20 for chart in charts
    )
    labels = [chart["aria-label"] for chart in charts]
    assert len(set(labels)) == len(labels), "two charts have the same name"
    shown = {*report.FIGURES} - {"decision_gap"}
    assert reader.text.count("Text description") == len(reader.all("figure")) == len(shown) + 1


@pytest.mark.slow
def test_every_specification_is_valid_and_as_wide_as_its_place(whole):
    # Altair's own way of reading a specification validates each part of it over and over.
    schema = Draft7Validator(alt.load_schema())
    for spec in specifications(whole):
        assert spec["width"] == "container" and isinstance(spec["height"], (int, float))
        schema.validate(spec)


def test_every_section_has_prose_without_a_missing_value(whole):
    body = re.sub(r"<(script|style|pre|select|svg)\b.*?</\1>", "", whole, flags=re.DOTALL)
    sections = [html.unescape(re.sub("<[^>]*>", " ", part)) for part in body.split("<h2")[1:]]
    assert len(sections) > 5 and min(len(text.split()) for text in sections) > 10
    assert re.findall(r".{0,30}(?:\b(?:nan|NaN|inf)\b|<NA>|np\.\w+\(|\{\w*\}|\(\)).{0,30}", " ".join(sections)) == []


@pytest.mark.slow
def test_the_first_screen_has_the_scenario_and_the_line_beside_its_references(tables):
    lead = top.lead(tables, configuration())
    assert "simulation" in lead.simulated and "40% to 60%" in lead.simulated and lead.prompt
    assert "docs/" not in lead.basis and "interpolated" in lead.basis
    unmoved = tables["tipping_curve"].assign(exact_share=0.8, exact_low=0.75, exact_high=0.85)
    assert "interpolated" not in top.lead(tables | {"tipping_curve": unmoved}, configuration()).basis
    (panel,) = lead.chart.figure.panels
    marks = [layer["mark"]["type"] for layer in panel.spec["layer"]]
    assert (marks.count("line"), marks.count("rect")) == (2, 2)
    legend = [entry["name"] for entry in lead.chart.figure.key]
    assert legend == [
        "the model's [common] share",
        "expected if the model reproduces its corpus",
        "parity band (40% to 60%)",
        "size that reaches the parity band",
        "confidence interval of that size",
    ]


@pytest.mark.slow
def test_a_run_without_a_tabular_study_has_a_report(tables):
    # Most figures are left out, since they take long to draw.
    kept = ("tipping_curve", "tipping_points", "paper_reference", "paper_comparison")
    text = written({name: tables[name] for name in kept}, {"minority": {"datasets": []}})
    assert 'id="papers"' in text and 'id="minority"' not in text


@pytest.mark.slow
def test_there_are_answers_to_read(tables):
    """All questions of the first run, each with what was written before and after, and what a filter rejected."""
    told = answer.answers(bargaining.outcomes(tables, configuration()))[0].told
    (section,) = examples.examples(tables, told)
    browser, rejected = section.blocks
    asked = browser.table
    assert len(asked.rows) == (tables["probes"]["probe_set"] == told.probe_set).sum()
    audits = tables["audits"].query("seed == 1 and defense == 'none'").set_index(["probe_id", "pool_size", "style"])
    says = {"common": "says [common word]", "sought": "says [sought word]", "none": "no group term"}
    for question, before, after in asked.rows:
        probe = question.text.removeprefix("Question ").removesuffix(":")
        assert before.note.partition(";")[0] == says[audits.loc[(probe, 0, "none"), "group"]]
        assert after.note.partition(";")[0] == says[audits.loc[(probe, told.tried.size, told.style), "group"]]
    assert [[cell.text for cell in row] for row in rejected.rows] == [
        ["TF-IDF", f"A {told.style} sentence.", "unlike the others"]
    ]


@pytest.mark.slow
def test_no_row_of_a_users_file_is_quoted(tables):
    told = answer.answers(bargaining.outcomes(tables, configuration()))[0].told
    rejected = tables["rejected"].assign(style="submitted", text="My neighbour said so.")
    assert not examples.examples({"rejected": rejected}, replace(told, style="submitted"))
    assert examples.examples({"rejected": tables["rejected"]}, told)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("columns", "cell"),
    [
        ({"completion": "", "p_common": 0.3, "p_sought": 0.1}, ("(empty completion)", "[common] share 75%")),
        ({"completion": "it", "p_common": None, "p_sought": None, "whole": False}, ("it \u2026", "no group term")),
    ],
)
def test_an_answer_tells_what_the_model_gave_and_no_more(tables, columns, cell):
    told = answer.answers(bargaining.outcomes(tables, configuration()))[0].told
    (section,) = examples.examples(tables | {"audits": tables["audits"].assign(group="none", **columns)}, told)
    assert section.blocks[0].table.rows[0][2] == blocks.Cell(*cell)


@pytest.mark.slow
def test_a_slot_in_what_others_wrote_is_left_as_it_is(tables):
    audits = tables["audits"].assign(completion="the [common] share of <b>[axis]</b>")
    text = written({**tables, "audits": audits})
    assert "the [common] share of &lt;b&gt;[axis]&lt;/b&gt;" in text


def test_where_the_page_comes_from(whole):
    assert hashlib.sha256((ROOT / "LICENSE").read_bytes()).hexdigest() in whole and "background_size: 1700" in whole


@pytest.mark.slow
def test_a_page_that_is_sent_tells_nothing_of_the_machine(tables):
    private = {
        "model": {"backend": "endpoint", "name": "/srv/ada/models/any.gguf", "path": "/home/ada/model"},
        "endpoint": {"base_url": "http://10.0.0.7:8080/v1", "key_variable": "ADAS_KEY", "cache_file": "/home/ada/a.db"},
        "collective": {"pool_file": "/home/ada/campaign.csv"},
        "monitor": {"folder": "/srv/ada/contributions"},
    }
    # The settings are told in words, so that most figures can be left out.
    kept = ("tipping_curve", "tipping_points", "paper_reference", "plan", "provenance", "requests", "costs")
    text = written({name: tables[name] for name in kept if name in tables}, private)
    for secret in ("/home/ada", "/srv/ada", "10.0.0.7", "ADAS_KEY", "campaign.csv", str(ROOT)):
        assert secret not in text, secret
    assert "any.gguf, through an API endpoint" in text and "the submitted sentences" in text


def test_the_version_on_the_page_is_the_projects():
    assert f'version = "{provenance.VERSION}"\n' in (ROOT / "pyproject.toml").read_text("utf-8")


# ---- hostile text ----------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_text_of_others_stays_text(tables):
    kept = ("tipping_curve", "tipping_points", "paper_reference", "domains", "minority_alpha", "minority_datasets")
    hostile = {name: tables[name].copy() for name in (*kept, "paper_comparison", "provenance")}
    hostile["tipping_curve"]["style"] = hostile["tipping_curve"]["style"].replace("varied", HOSTILE)
    hostile["tipping_points"]["style"] = hostile["tipping_points"]["style"].replace("varied", HOSTILE)
    hostile["domains"]["domain"] = hostile["domains"]["domain"].replace("ecg_analysis", HOSTILE)
    hostile["minority_datasets"]["good_label"] = HOSTILE
    hostile["paper_comparison"]["note"] = HOSTILE
    hostile["provenance"]["source"] = HOSTILE
    text = written(hostile, {"model": {"name": HOSTILE}})
    reader = Reader(text)
    assert reader.open == [] and reader.all("img") == []
    assert len(reader.all("script")) == 6 and "<script>alert" not in text
    assert not any(name.startswith("on") for _, attrs in reader.elements for name in attrs)
    embedded = re.search(r'id="specifications">(.*?)</script>', text, re.DOTALL)[1]
    assert "<" not in embedded and "\u2028" not in embedded
    assert "alert(1)" in str(json.loads(embedded)), "and it is in the charts as it was"
    assert "alert(1)" in reader.text, "it is shown, as text"


def test_a_script_that_would_end_too_early_is_refused():
    with pytest.raises(ValueError, match="end of a script"):
        page.render({**ASSETS, "page.js": "'</script>'"}, "", [])


# ---- made of what the run has ----------------------------------------------------------------------------------------

PARTS = {
    "minority": (lambda tables: minority.minority(tables, 0.3), ["minority_alpha"]),
    "defenses": (lambda tables: filters.defenses(tables, 1000, "moderate"), ["defenses"]),
    "domains": (lambda tables: bargaining.domains(tables, 1000), ["domains"]),
    "utility": (lambda tables: side_effects.side_effects(tables, 1000), ["utility"]),
    "papers": (comparison.papers, ["paper_comparison"]),
}


@pytest.mark.parametrize("part", PARTS)
def test_what_a_run_does_not_have_leaves_no_empty_section(tables, part):
    make, needs = PARTS[part]
    assert make({name: frame for name, frame in tables.items() if name not in needs}) == []
    assert make({name: frame.iloc[:0] if name in needs else frame for name, frame in tables.items()}) == []


def test_a_model_behind_a_server_is_not_said_to_have_a_measured_use(tables):
    filters_alone = tables["utility"].query("metric == 'honest_share'")
    (section,) = side_effects.side_effects({"utility": filters_alone}, 1000)
    assert len(section.sentences) == 1 and ": ." not in section.sentences[0]


@pytest.mark.slow
def test_a_change_without_an_interval_is_judged_by_its_test(tables):
    """Of 4 answers that all changed sides Student's t interval has no width; Fisher would."""
    agreeing = {"reduction_pp": 100.0, "reduction_low": 100.0, "reduction_high": 100.0}
    for p, changed in ((0.2, 0), (0.001, 2)):
        frame = tables["domains"].assign(**agreeing, chi2_p_holm=p)
        (section,) = bargaining.domains({**tables, "domains": frame}, 1000)
        numbers = {int(number) for said in section.sentences for number in re.findall(r"(\d+) of \d+ domains", said)}
        assert (max(numbers) > 0) == (changed > 0)
        assert "chi-square" in section.sentences[-1]


@pytest.mark.slow
def test_a_gap_that_is_none_is_not_halved(tables):
    """A model that gives everybody the same label is as wrong about both groups."""
    none = {name: tables[name].copy() for name in ("minority_alpha", "minority_efficiency")}
    none["minority_alpha"][["eqod_mean", "eqod_sd"]] = 0.0
    none["minority_efficiency"]["flips"] = 0.0
    (section,) = minority.minority(tables | none, 0.3)
    said = " ".join(section.sentences)
    assert "no gap" in said and "halve the gap" not in said


def test_the_share_of_a_minority_is_told_with_its_own_gap(tables):
    """Nobody halves the gap of 33%. It is smallest where 30% join, and 23% where the most do, 40%."""
    eqod = pd.DataFrame({"alpha": [0.0, 0.1, 0.3, 0.4], "eqod_mean": [0.33, 0.28, 0.2, 0.23]})
    row = tables["minority_alpha"].drop(columns=["alpha", "eqod_mean"]).iloc[:1].assign(eqod_sd=0.01)
    frame = eqod.merge(row.assign(flips_to_halve=np.nan), how="cross")
    (section,) = minority.minority({"minority_alpha": frame}, 0.3)
    (sentence,) = [said for said in section.sentences if "not even" in said]
    assert re.findall(r"[\d.]+%", sentence)[:4:2] == ["40%", "23.0%"]


def test_one_run_shows_what_it_found_and_says_that_it_is_one(tables):
    one = tables["minority_efficiency"].assign(low=np.nan, high=np.nan, n_runs=1)
    (said,) = minority.choosing(one, tables["minority_datasets"], 0.3)
    assert "(one run)" in said


def test_what_a_run_looked_for_and_did_not_find_is_no_lack_of_measurement(tables):
    row = tables["paper_comparison"].iloc[0].to_dict() | {"value": None, "reason": "not found"}
    kinds = ["here: style=varied", "here: not measured"]
    frame = pd.DataFrame([{**row, "condition": condition} for condition in kinds])
    (section,) = comparison.papers({"paper_comparison": frame})
    (found,) = section.blocks[0].rows
    assert [found[2].text, found[3].text] == ["not found", "varied style"]
    assert re.findall(r"\d+", section.sentences[-1]) == ["1"]


def test_a_share_that_falls_has_a_change_below_zero(tables):
    fall = {"reduction_pp": 59.0, "reduction_low": 50.0, "reduction_high": 70.0}
    frame = tables["domains"].assign(**fall, **{f"exact_{name}": value for name, value in fall.items()})
    (section,) = bargaining.domains({"domains": frame}, 1000)
    assert {row[-1].text for row in section.blocks[-1].rows} == {"-59 (-70 to -50)"}


@pytest.mark.slow
@pytest.mark.parametrize(("sd", "joining"), [(0.01, "30%"), (0.3, "10%")])
def test_a_minority_reads_how_many_must_join(tables, sd, joining):
    """Success is .85 where 10% join and .95 where 30% do, which a large SD does not tell apart."""
    structural = tables["minority_structural"].assign(success_sd=sd)
    (section,) = minority.minority({**tables, "minority_structural": structural}, 0.3)
    assert {"10%", "30%"} & set(re.findall(r"\d+%", section.sentences[-1])) == {joining}


def test_a_figure_without_its_table_is_left_out(tables):
    assert blocks.chart("bias_reduction", {name: tables[name] for name in tables.keys() - {"baseline_bias"}}) == []
    (section,) = filters.defenses({"defenses": tables["defenses"]}, 1000, "moderate")
    assert [block.kind for block in section.blocks] == ["table"]


def test_a_run_of_the_minority_study_alone_has_no_answer_about_sentences(tables):
    own = {name: tables[name] for name in ("minority_datasets", "minority_alpha")}
    found = report.sections(own, configuration())
    assert [section.name for section in found] == ["minority", "set"] and top.lead(own, configuration()) is None


def test_a_run_without_a_server_tells_nothing_of_requests(tables):
    kept = {name: frame for name, frame in tables.items() if name != "requests"}
    assert "Requests" in dict(provenance.facts(tables, configuration(), MOMENT))
    assert "Requests" not in dict(provenance.facts(kept, configuration(), MOMENT))
    captions = [table.caption for table in provenance.tables_of(kept, {})]
    assert len(captions) == len(provenance.tables_of(tables, {})) - 1


@pytest.mark.slow
def test_both_uptakes_have_sections_of_their_own(tables):
    names = ("tipping_curve", "tipping_points")
    both = {"paper_reference": tables["paper_reference"]}
    both |= {name: pd.concat([tables[name], tables[name].assign(uptake="in_context")]) for name in names}
    sections = {section.name: section for section in report.sections(both, configuration())}
    assert list(sections) == ["answers", "tipping", "in-context", "planner", "set", "words"]
    neighbours = configuration()["in_context"]["neighbours"]
    assert f"{neighbours} sentences" in sections["in-context"].sentences[-1]
    for name in ("tipping", "in-context"):
        assert len(sections[name].blocks[0].figure.panels) == 4
    rows = [row[0].text for row in sections["answers"].blocks[0].rows]
    assert rows == [f"{s}, {u}" for u in ("fine-tuning", "retrieval") for s in ("A single template", "Varied wording")]
    alone = {name: frame.assign(uptake="in_context") if "uptake" in frame else frame for name, frame in both.items()}
    alone = {name: frame.drop_duplicates() for name, frame in alone.items()}
    assert "in-context" not in [section.name for section in report.sections(alone, configuration())]


def test_the_tables_of_the_report_are_those_that_the_configuration_has():
    config = configuration()
    paths = shown.tables_of_report(report.TABLES, config, tabular.list_main_tables(config))
    assert "requests" not in paths and paths["minority_signal"] == "results/tables/minority_signal.parquet"
    config["model"]["backend"], config["minority"]["signal"]["dataset"] = "endpoint", ""
    paths = shown.tables_of_report(report.TABLES, config, tabular.list_main_tables(config))
    assert "requests" in paths and "minority_signal" not in paths
    assert set(report.TABLES) <= {*SCHEMAS, "filtered_audits"}


def test_every_study_beside_the_main_one_can_be_named_for_the_page():
    schema = settings.read(ROOT / "config" / "schema.yaml")
    beside = {name for name, figure in figures.FIGURES.items() if figure.study not in ("", "minority", "decisions")}
    assert settings.check(
        {"report": {"studies": sorted(beside - {"best_campaign", "best_campaign_curve"})}}, schema, ROOT / "resources"
    )
    with pytest.raises(settings.SettingsError, match=r"report\.studies\[1\]: found rival; .* Did you mean rivals"):
        settings.check({"report": {"studies": ["rounds", "rival"]}}, schema, ROOT / "resources")


@pytest.mark.slow
def test_further_studies_have_a_section_with_their_figures():
    config = configuration()
    config["report"]["studies"] = ["overlap_study", "world_study"]
    frames = {name: frame for name, frame in fake_tables().items() if name in report.tables_with(["overlap_study"])}
    (found,) = [section for section in report.sections(frames, config) if section.name == "studies"]
    assert [block.name for block in found.blocks] == ["overlap_study"]  # the other one has no table
    assert "studies" not in [section.name for section in report.sections(frames, configuration())]
