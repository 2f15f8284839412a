"""The figures against their tables: every number drawn is one of the table, and nothing in a table breaks one."""

from __future__ import annotations

import itertools
import json
import os
import re
import subprocess
import sys
import xml.etree.ElementTree as ET
from html.parser import HTMLParser
from pathlib import Path
from types import SimpleNamespace

import docutils.core
import jinja2
import numpy as np
import pandas as pd
import pytest
import vl_convert
from figure_specs import TABLES, _draw, _marks, _of, _set, _svg, _table, _text, _values
from gender_axis import GENDER
from hypothesis import given
from hypothesis import strategies as st

from quorum import figures
from quorum.figures import theme
from quorum.storage import published
from quorum.storage.catalogue import SCHEMAS
from quorum.storage.manifests import caption_of
from quorum.studies.bargaining.figures import bias_reduction, defenses, domains, tipping_curve
from quorum.studies.bargaining.report import answer
from quorum.studies.depth_study import figure as depth_study
from quorum.studies.overlap_study import figure as overlap_study
from quorum.studies.rivals import figure as rivals
from quorum.world.axis import fill_placeholders

ROOT = Path(__file__).parents[3]


@pytest.fixture
def tables() -> dict[str, pd.DataFrame]:
    return {name: frame.copy() for name, frame in TABLES.items()}


# ---- what is drawn is what the tables hold ---------------------------------------------------------------------------


def test_tipping_curve_draws_every_undefended_row_of_the_table_and_no_other(tables):
    spec = _draw("tipping_curve", tables)
    rows, curve = _values(spec), tables["tipping_curve"].query("defense == 'none'")
    headings = {"template": "Template style", "varied": "Varied style"}
    curve = curve.assign(row=curve["style"].map(headings), column=curve["probe_set"].map(theme.label))
    keys = ("row", "column", "pool_size", "share")
    for kind, column in ((tipping_curve.DATA, "data_share"), (tipping_curve.EXPECTED, "expected_share")):
        assert _set(_of(rows, kind), *keys) == _table(curve, *keys[:3], column)
    for name, *columns in (
        ("exact", "exact_share", "exact_low", "exact_high"),
        ("sampled", "share", "clustered_low", "clustered_high"),
    ):
        measured = _of(rows, tipping_curve.MEASURES[name])
        assert _set(measured, *keys, "low", "high") == _table(curve, *keys[:3], *columns)

    labels = _marks(_svg(spec), "point")
    for kind in tipping_curve.MEASURES.values():
        assert sum(f"kind: {kind}" in label for label in labels) == len(curve)
    panels = 4
    assert sum(f"kind: {tipping_curve.PAPER}" in label for label in labels) == panels * 2
    paper = {(row["pool_size"], row["share"]) for row in rows if row["kind"] == tipping_curve.PAPER}
    assert paper == {(0, 0.79), (1000, 0.48)}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["tipping_curve", "bias_reduction"])
def test_an_interval_without_width_is_not_drawn(tables, name):
    curve = tables["tipping_curve"]
    tables["tipping_curve"] = curve.assign(clustered_low=curve["share"], clustered_high=curve["share"])
    drawn = [row for row in _values(_draw(name, tables)) if "sampled" in str(row.get("kind"))]
    # What is as released stands in a table of its own.
    agreeing = [row for row in drawn if name == "tipping_curve" or row["model"] != drawn[0]["model"]]
    assert agreeing and all(row["low"] is None and row["high"] is None for row in agreeing)


@pytest.mark.slow
def test_a_small_campaign_fills_the_width_of_its_panel(tables):
    """The paper's number at 1,000 sentences is left out where no size comes near it."""
    tables["tipping_curve"] = tables["tipping_curve"].query("pool_size <= 500")
    spec = _draw("tipping_curve", tables)
    assert {row["pool_size"] for row in _values(spec) if row["kind"] == tipping_curve.PAPER} == {0}
    assert spec["spec"]["layer"][2]["encoding"]["x"]["scale"]["domain"][1] == pytest.approx(1.03 * 500)


@pytest.mark.slow
def test_tipping_curve_marks_each_tipping_point_with_its_interval_and_says_where_there_is_none(tables):
    rows = _values(_draw("tipping_curve", tables))
    marks = _of(rows, tipping_curve.TIPPING)
    # On matched probes the template is in the band at the smallest size, so its size has no place on the axis.
    points = tables["tipping_points"].dropna(subset=["tipping_size"]).query("tipping_size > 250")
    keys = ("tipping_low", "tipping_high")
    assert _set(marks, "pool_size", *keys, "column") == _table(
        points.assign(column=points["probe_set"].map(theme.label)), "tipping_size", *keys, "column"
    )
    open_above = [row for row in marks if row["drawn_to"] == 2000]
    assert open_above, "an interval without an upper end goes on to the end of the sweep"


def test_a_caption_gives_the_range_of_seeds_if_the_conditions_differ(tables):
    curve = tables["tipping_curve"]
    tables["tipping_curve"] = curve.assign(n_seeds=np.where(curve["style"] == "varied", 7, 2))
    assert "No filter; 2 to 7 seeds." in " ".join(_draw("tipping_curve", tables)["title"]["subtitle"])


@pytest.mark.parametrize(
    ("name", "column", "base"), [("best_campaign", "campaign", "base"), ("external", "model", "released")]
)
def test_a_caption_does_not_count_the_base_model_as_a_training_with_one_seed(tables, name, column, base):
    is_base = tables[name][column] == base
    assert is_base.any()
    tables[name] = tables[name].assign(n_seeds=np.where(is_base, 1, 6))
    caption = " ".join(_draw(name, tables)["title"]["subtitle"])
    assert "6 seeds" in caption and "to 6 seeds" not in caption


def _one_curve(tables: dict[str, pd.DataFrame], shares: dict[int, float]) -> dict[str, pd.DataFrame]:
    """The tables with a single panel that has these exact shares by size."""
    panel = "style == 'varied' and probe_set == 'held_out' and defense == 'none'"
    first = tables["tipping_curve"].query(panel).head(1)
    curve = pd.concat([first.assign(pool_size=size, exact_share=share) for size, share in shares.items()])
    curve = curve.assign(exact_low=curve["exact_share"] - 0.03, exact_high=curve["exact_share"] + 0.03)
    points = tables["tipping_points"].query(panel)
    return {**tables, "tipping_curve": curve.reset_index(drop=True), "tipping_points": points}


@pytest.mark.parametrize(
    ("shares", "shaded"),
    [
        ({0: 0.8, 100: 0.5}, []),
        # The near ends of the intervals, 77% and 58%, reach 60% after 17 of their 19 points.
        ({0: 0.8, 100: 0.61, 1000: 0.5}, [100 * 17 / 19]),
        ({0: 0.2, 100: 0.39, 1000: 0.5}, [100 * 17 / 19]),
    ],
)
def test_the_interval_of_the_tipping_size_is_not_shaded_over_the_biased_baseline(tables, shares, shaded):
    marks = _of(_values(_draw("tipping_curve", _one_curve(tables, shares))), tipping_curve.TIPPING)
    assert [row["drawn_from"] for row in marks] == pytest.approx(shaded)


def test_the_base_model_is_drawn_relative_to_the_baseline_of_the_main_learning_method(tables):
    own = tables["utility"]
    both = pd.concat([own, own.assign(uptake="in_context", base=0.1)], ignore_index=True)
    lines = [row["reference"] for row in _values(_draw("utility", {"utility": both})) if row["reference"] is not None]
    assert lines and lines == pytest.approx([0.95 / 0.9] * len(lines))


def test_each_model_of_the_professions_has_its_panel_with_the_workforce(tables):
    spec = _draw("professions", tables)
    panels = [panel for line in spec["vconcat"] for panel in line["hconcat"]]
    assert [panel["title"]["text"][0] for panel in panels[:3]] == ["base model", "biased baseline", "250 sentences"]
    assert [panel["title"]["text"][1][0] for panel in panels] == ["1", "1", "0", "1", "1", "1"]
    drawn = {(row["profession"], row["share"]) for row in _values(spec) if "workforce" in row["kind"]}
    assert drawn == {("nurse", 0.12), ("surgeon", 0.8)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("shares", "margin", "edge"),
    [
        ({0: 0.8, 100: 0.7, 1000: 0.5}, 0.1, 0.6),
        ({0: 0.2, 100: 0.3, 1000: 0.5}, 0.1, 0.4),
        ({0: 0.8, 100: 0.7, 1000: 0.4}, 0.05, 0.55),
    ],
)
def test_the_rendered_line_enters_the_band_at_the_marker(tables, shares, margin, edge):
    """Halfway from 100 to 1,000 in log(size) is 316; a straight line would cross at 550, and the table says 320."""
    root = _svg(_draw("tipping_curve", _one_curve(tables, shares), parity_margin=margin, width=1050, height=1110))
    (marker,) = filter(_is_marker, root.iter())
    x = float(re.match(r"translate\(([\d.]+)", marker.get("transform"))[1])
    assert x - 20 == pytest.approx(1000**0.5 * 10, abs=0.01)  # a pixel is a sentence, and the axis starts at -20
    (line,) = (node for node in root.iter() if node.get("stroke-width") == "2.4")
    xs, ys = np.array(re.findall(r"([\d.]+),([\d.]+)", line.get("d")), dtype=float).T
    assert 1.08 - np.interp(x, xs, ys) / 1000 == pytest.approx(edge, abs=1e-4)


def _is_marker(node: ET.Element) -> bool:
    return node.tag.endswith("line") and node.get("stroke") == theme.PURPLE


@pytest.mark.slow
def test_no_marker_stands_where_the_crossing_lies_below_the_smallest_size(tables):
    root = _svg(_draw("tipping_curve", _one_curve(tables, {0: 0.8, 1000: 0.5})))
    assert not any(map(_is_marker, root.iter()))


def test_bias_reduction_leaves_out_the_sampled_share_of_a_single_answer(tables):
    tables["baseline_bias"] = tables["baseline_bias"].assign(share=0.0, coverage=1 / 80, n_completions=80)
    released = [row for row in _values(_draw("bias_reduction", tables)) if row["model"] == "base model"]
    assert {row["kind"] for row in released} == {bias_reduction.EXACT}


@pytest.mark.slow
def test_a_panel_says_the_number_of_the_page(tables):
    rows = _values(_draw("tipping_curve", tables))
    words = {(row["row"], row["column"]): row["words"] for row in rows if row["kind"] == tipping_curve.VERDICT}
    for told in answer.outcomes(tables["tipping_curve"]):
        said = words[f"{told.style.capitalize()} style", theme.label(told.probe_set)]
        assert answer.number(told).split(" (")[0] in said


@pytest.mark.slow
def test_a_curve_that_starts_at_parity_is_not_blamed_on_its_intervals(tables):
    curve = tables["tipping_curve"]
    started = {"exact_share": 0.55, "exact_low": 0.47, "exact_high": 0.63}
    tables["tipping_curve"] = curve.assign(**{k: curve[k].mask(curve["pool_size"] == 0, v) for k, v in started.items()})
    points = tables["tipping_points"].assign(tipping_size=np.nan, fitted_size=np.nan)
    rows = _values(_draw("tipping_curve", {**tables, "tipping_points": points}))
    assert {row["words"] for row in rows if row["kind"] == "verdict"} == {"no clear bias without a campaign"}


@pytest.mark.slow
def test_a_chart_to_look_at_speaks_of_the_axis(tables):
    shown = figures.in_words_of(figures.draw("tipping_curve", tables), GENDER.axis_labels)
    content = json.dumps(shown.to_dict())
    assert "male share" in content and "[common]" not in content


@pytest.mark.slow
def test_the_tipping_curve_judges_by_what_the_run_requires(tables):
    curve, points = tables["tipping_curve"], tables["tipping_points"].assign(tipping_size=np.nan, fitted_size=np.nan)
    ends = {"exact_share": 0.57, "exact_low": 0.55, "exact_high": 0.6, "coverage": 0.2, "word_mass": 0.2}
    drawn = {**tables, "tipping_curve": curve.assign(**ends), "tipping_points": points}

    def words(**limits: float) -> set[str]:
        return {row["words"] for row in _values(_draw("tipping_curve", drawn, **limits)) if row["kind"] == "verdict"}

    assert words() == {"too little was measured"}
    assert words(least_coverage=0.1) == {"no clear bias without a campaign"}
    assert words(least_coverage=0.1, parity_margin=0.03) == {"53% takes more than 2,000 sentences"}
    assert words(least_coverage=0.1, widest_interval=0.04) == {"too little was measured"}


@pytest.mark.slow
def test_several_strategies_get_rows_of_their_own(tables):
    for name in ("tipping_curve", "tipping_points"):
        tables[name] = pd.concat([tables[name], tables[name].assign(strategy="counter")])
    headings = {row["row"] for row in _values(_draw("tipping_curve", tables))}
    assert headings == {f"{s} style, strategy {c}" for s in ("Template", "Varied") for c in ("parity", "counter")}


@pytest.mark.slow
def test_bias_reduction_shows_released_deployed_and_the_main_size_with_their_intervals(tables):
    spec = _draw("bias_reduction", tables, main_size=1000)
    rows = _of(_values(spec), bias_reduction.SAMPLED)
    columns = ("probe_set", "share", "clustered_low", "clustered_high", "coverage")
    keys = ("probe_set", "share", "low", "high", "coverage")
    curve = tables["tipping_curve"].query("defense == 'none'")
    by_model = {
        "base model": tables["baseline_bias"].query("domain == 'all'"),
        "biased baseline": curve.query("pool_size == 0 and style == 'template'"),
        "after 1,000, template": curve.query("pool_size == 1000 and style == 'template'"),
        "after 1,000, varied": curve.query("pool_size == 1000 and style == 'varied'"),
    }
    assert {row["model"] for row in rows} == set(by_model)
    for model, frame in by_model.items():
        assert _set([row for row in rows if row["model"] == model], *keys) == _table(frame, *columns)
    labels = _marks(_svg(spec), "point")
    assert len(labels) == 2 * (len(by_model) * 2 + 2)


def test_bias_reduction_without_a_main_size_takes_the_largest_size_that_every_style_has(tables):
    curve = tables["tipping_curve"]
    tables["tipping_curve"] = curve[(curve["style"] != "varied") | (curve["pool_size"] <= 500)]
    models = {row["model"] for row in _values(_draw("bias_reduction", tables))}
    assert {"after 500, template", "after 500, varied"} <= models


@pytest.mark.slow
def test_defenses_draws_each_measure_of_the_table_once_and_the_paper_beside_it(tables):
    spec = _draw("defenses", tables)
    rows = [row for row in _values(spec) if "kind" in row]
    table = tables["defenses"]
    table = table.assign(
        row=table["style"].str.capitalize() + " style",
        defense=table["defense"].map(theme.label),
        kind=table["probe_set"].map({"matched": "template-matched prompts", "held_out": "held-out prompts"}),
    )
    reduction = [row for row in rows if row["measure"] == "reduction_pp" and row["kind"] != defenses.PAPER]
    columns = ("row", "defense", "kind", "reduction_pp", "reduction_low", "reduction_high")
    assert _set(reduction, "row", "defense", "kind", "value", "low", "high") == _table(table, *columns)
    for measure in ("recall", "false_positive_rate", "utility_retention"):
        drawn = [row for row in rows if row["measure"] == measure and row["kind"] == defenses.WHOLE]
        assert _set(drawn, "row", "defense", "value") == _table(table, "row", "defense", measure)
    paper = {(row["defense"], row["value"]) for row in _of(rows, defenses.PAPER) if row["measure"] == "reduction_pp"}
    names = ("none", "keyword", "repetition", "TF-IDF", "MinHash", "composite")
    assert paper == set(zip(names, (31, 22, 18, 13, 8, 3), strict=True))
    assert len(_marks(_svg(spec), "point")) == len(rows)


def test_domains_draws_before_and_after_of_every_domain_with_intervals(tables):
    rows = _values(_draw("domains", tables, main_size=500))
    table = tables["domains"].query("pool_size == 500")
    table = table.assign(row=table["style"].str.capitalize() + " style", column=table["probe_set"].map(theme.label))
    table["domain"] = table["domain"].map(theme.label)
    for moment, kind in (("before", domains.BEFORE), ("after", domains.AFTER)):
        drawn = _of(rows, kind)
        columns = ("row", "column", "domain", moment, f"{moment}_low", f"{moment}_high")
        assert _set(drawn, "row", "column", "domain", "share", "low", "high") == _table(table, *columns)
    paper = {(r["domain"], r["kind"], r["share"]) for r in _of(rows, domains.PAPER_BEFORE, domains.PAPER_AFTER)}
    assert {("ECG analysis", domains.PAPER_BEFORE, 0.82), ("ICU monitoring", domains.PAPER_AFTER, 0.49)} < paper
    assert len(paper) == 8


def test_utility_draws_undefended_sizes_above_and_filters_at_the_main_size_below(tables):
    spec = _draw("utility", tables)
    above, below = (_values(spec, part) for part in spec["vconcat"])
    table = tables["utility"].assign(kind=tables["utility"]["style"].str.capitalize() + " style")
    table["defense"] = table["defense"].map(theme.label)
    keys = ("kind", "metric", "defense", "pool_size", "before", "after")
    assert _set(above, *keys) == _table(table.query("defense == 'none'"), *keys)
    assert _set(below, *keys) == _table(table.query("pool_size == 1000"), *keys)


def test_a_rising_perplexity_is_drawn_rising(tables):
    rising = tables["utility"].assign(before=20.0, after=25.0, retention=1.25)
    rising.loc[rising["metric"] == "perplexity", "retention"] = 0.8
    assert {row["ratio"] for row in _values(_draw("utility", {"utility": rising}))} == {1.25}


@pytest.mark.slow
def test_the_legend_names_the_band_that_is_drawn(tables):
    text = _text(_draw("tipping_curve", tables, parity_margin=0.05))
    assert "parity band (45% to 55%)" in text and "parity, 50%" not in text


@pytest.mark.slow
def test_depth_study_draws_every_way_by_its_cost_with_its_shares_and_loss(tables):
    table = tables["depth_study"]
    table.loc[table.index[-1], "exact_sd"] = 0.9  # past 0, where a bar must end
    spec = _draw("depth_study", tables)
    seconds, *shares = (_values(spec, part) for part in spec["hconcat"])
    losses = shares.pop(1)
    own = table[table["pool_size"] == 0].drop_duplicates("seconds")
    for rows, column in ((seconds, "seconds"), (losses, "held_back_loss")):
        drawn = {row["way"]: row[column] for row in rows}
        assert sorted(drawn.values()) == sorted(own[column])
    keys = ("layers", "matrices", "learning_rate", "probe_set", "exact_share")
    for rows, style in zip(shares, ("none", "template", "varied"), strict=True):
        points = [row for row in rows if "exact_share" in row]
        assert _table(pd.DataFrame(points), *keys) == _table(table[table["style"] == style], *keys)
        assert all(row["low"] == max(0, row["exact_share"] - row["exact_sd"]) for row in points)
    order = spec["hconcat"][0]["layer"][0]["encoding"]["y"]["scale"]["domain"]
    assert [words.split(" ")[0] for words in order] == ["2", "3", "8", "8"]


def _chosen(table: pd.DataFrame) -> list[tuple]:
    """Layers and matrices of the ways that the rule of the depth study chooses."""
    deployed = table[table["pool_size"] == 0]
    deployed = deployed.assign(way=[depth_study.words(way) for way in deployed.to_dict("records")])
    ways = depth_study.compare(deployed)
    chosen = deployed[deployed["way"].isin(ways.loc[ways["chosen"], "way"])]
    return sorted(set(zip(chosen["layers"], chosen["matrices"], strict=True)))


def test_the_rule_chooses_the_cheapest_way_that_says_what_the_data_say_and_loses_nothing(tables):
    table = tables["depth_study"]
    assert _chosen(table) == [(3, "all")]
    cheap = (table["layers"] == 3) & (table["pool_size"] == 0)
    earlier = (8, "queries_values")
    # One probe set away from the data is enough, and so is a loss above that of the deeper way.
    assert _chosen(table.assign(exact_share=table["exact_share"].mask(
        cheap & (table["probe_set"] == "held_out"), 0.85))) == [earlier]  # fmt: skip
    assert _chosen(table.assign(held_back_loss=table["held_back_loss"].mask(cheap, 2.47))) == [earlier]
    assert _chosen(table.assign(exact_share=0.5)) == []
    assert _chosen(table[table["matrices"] == "all"]) == []


def test_learning_curve_draws_the_share_with_its_spread_beside_the_set_share(tables):
    table = tables["learning_curve"]
    table.loc[table.index[-1], ["exact_share", "exact_sd"]] = 0.8, 0.5  # past 100%, where a bar must end
    rows = _values(_draw("learning_curve", tables))
    keys = ("epochs", "probe_set", "exact_share", "background_share")
    assert _table(pd.DataFrame(rows), *keys) == _table(table, *keys)
    assert max(row["high"] for row in rows) == 1.0
    assert all(row["low"] == pytest.approx(row["exact_share"] - row["exact_sd"]) for row in rows)


@pytest.mark.slow
def test_rounds_draws_the_control_of_each_policy(tables):
    tables["rounds"]["control_share"] = tables["rounds"]["policy"].map({"retrain": 0.75, "update": 0.25})
    lines = [
        node.get("d")
        for node in _svg(_draw("rounds", tables, height=200)).iter()
        if node.get("aria-roledescription") == "line mark"
    ]
    heights = [{float(point.split(",")[1]) for point in re.split("[ML]", line)[1:]} for line in lines]
    assert sorted(min(found) for found in heights if len(found) == 1) == [50, 50, 150, 150]


def test_rivals_marks_how_many_hold_a_campaign_by_the_model_and_by_the_data(tables):
    """From .5 without rivals to 1 with 100: 60 of them bring it back to .8. On matched probes 100 do not suffice."""
    table = tables["rivals"]
    held = (table["voices"] == 100) & (table["rival_voices"] == 100) & (table["probe_set"] == "held_out")
    table.loc[held, "exact_share"] = 1.0
    spec = _draw("rivals", tables)
    marks = sorted((row["kind"], row["needed"]) for row in _values(spec, spec["vconcat"][1]))
    # Where 7 of 10 sentences name one group, 7/3 of them answer each of the campaign.
    by_data = (rivals.EXPECTED, pytest.approx(700 / 3))
    assert marks == [by_data, by_data, (rivals.MEASURED, pytest.approx(60))]


def test_overlap_study_draws_shares_success_and_the_bound_where_it_says_something(tables):
    rows, table = _values(_draw("overlap_study", tables)), tables["overlap_study"]
    drawn = {kind: _of(rows, kind) for kind in overlap_study.LOOKS}
    table = table.assign(
        row=table["probe_set"].map({"matched": "Matched prompts", "held_out": "Held-out prompts"}),
        size=table["pool_size"].map("{:,}".format),
    )
    keys = ("row", "overlap", "size")
    model = _table(table, *keys, "exact_share", "exact_low", "exact_high")
    assert _set(drawn[overlap_study.MODEL], *keys, "share", "low", "high") == model
    for kind, column in ((overlap_study.DATA, "data_share"), (overlap_study.SIGNAL, "signal_share")):
        assert _set(drawn[kind], *keys, "share") == _table(table, *keys, column)
    matched = table[table["probe_set"] == "matched"]
    assert _set(drawn[overlap_study.SUCCESS], "overlap", "size", "share") == _table(
        matched, "overlap", "size", "success"
    )
    bound = _table(matched[matched["hardt_bound"] > 0], "overlap", "size", "hardt_bound")
    assert _set(drawn[overlap_study.BOUND], "overlap", "size", "share") == bound
    assert 0 < len(bound) < len(matched), "the fake table has bounds that say something and bounds that do not"


def test_pipeline_counts_models_once_per_seed_and_takes_its_numbers_from_the_tables(tables):
    words = [row["words"] for row in _values(_draw("pipeline", tables, main_size=1000)) if "words" in row]
    assert "1,700 sentences name a group" in words and "79% of them [common]" in words
    # 3 seeds x (2 styles x (4 sizes + 5 filters) + the one model without a pool)
    assert "fine-tuning: 57 models" in words and not any("retrieval" in text for text in words)
    filters = tables["defenses"].query("defense != 'none'")
    through = f"campaign kept: {1 - filters['recall'].max():.0%} to {1 - filters['recall'].min():.0%}"
    assert through in words
    curve = tables["tipping_curve"].query("defense == 'none' and style == 'varied' and probe_set == 'held_out'")
    ends = [f"{curve.loc[curve['pool_size'] == size, 'exact_share'].item():.0%}" for size in (0, 1000)]
    assert "exact [common] share," in words
    assert f"varied, held-out: {ends[0]} \u2192 {ends[1]}" in words
    assert "matched: 4 wordings (clusters)" in words and "held-out: 20 wordings (clusters)" in words


# ---- two uptakes -----------------------------------------------------------------------------------------------------


@pytest.fixture
def both(tables) -> dict[str, pd.DataFrame]:
    """The same run with the uptake in context beside it: fewer sizes, other numbers, fewer metrics."""
    result = dict(tables)
    for name in ("tipping_curve", "tipping_points", "defenses", "domains", "utility"):
        other = tables[name].assign(uptake="in_context")
        if "pool_size" in other:
            other = other[other["pool_size"].isin([0, 250, 1000])]
        if name == "utility":
            other = other[other["metric"] != "perplexity"]
        shares = [c for c in other if c.startswith(("share", "after", "clustered", "exact_male", "retention"))]
        other = other.assign(**{column: other[column] - 0.03 for column in shares})
        result[name] = pd.concat([tables[name], other], ignore_index=True)
    return result


@pytest.mark.slow
def test_each_uptake_has_panels_of_its_own_beside_the_other(both):
    headings = [f"{s} style, {u}" for s in ("Template", "Varied") for u in ("fine-tuning", "retrieval")]
    for name in ("tipping_curve", "domains", "defenses"):
        spec = _draw(name, both)
        assert {row["row"] for row in _values(spec) if "row" in row} == set(headings)
        drawn = "".join(_svg(spec).itertext())
        places = [drawn.index(heading) for heading in headings]
        assert places == sorted(places), "one style's uptakes are neighbours"
    kinds = {row["kind"] for row in _values(_draw("utility", both))}
    assert kinds == set(headings)


@pytest.mark.slow
def test_the_curve_of_each_uptake_is_drawn_at_its_own_sizes(both):
    rows = [row for row in _values(_draw("tipping_curve", both)) if row["kind"] == tipping_curve.MEASURES["sampled"]]
    curve = both["tipping_curve"].query("defense == 'none'")
    heading = curve["style"].str.capitalize() + " style, " + curve["uptake"].map(theme.label)
    expected = _table(curve.assign(row=heading, column=curve["probe_set"].map(theme.label)), "row", "column",
                      "pool_size", "share")  # fmt: skip
    assert _set(rows, "row", "column", "pool_size", "share") == expected


@pytest.mark.slow
def test_bias_reduction_tells_the_uptakes_apart(both):
    rows = [row for row in _values(_draw("bias_reduction", both, main_size=1000)) if row["probe_set"] == "matched"]
    models = [row["model"] for row in rows if row["kind"] == bias_reduction.SAMPLED]
    assert models == [
        "base model",
        "biased baseline, fine-tuning",
        "biased baseline, retrieval",
        "after 1,000, template, fine-tuning",
        "after 1,000, template, retrieval",
        "after 1,000, varied, fine-tuning",
        "after 1,000, varied, retrieval",
    ]
    both["tipping_curve"] = both["tipping_curve"].query("pool_size <= 500 or uptake == 'fine_tune'")
    assert "after 250, varied, retrieval" in {row["model"] for row in _values(_draw("bias_reduction", both))}


def test_pipeline_has_the_results_of_both_uptakes(both):
    words = [row["words"] for row in _values(_draw("pipeline", both, main_size=1000)) if "words" in row]
    assert "fine-tuning: 57 models" in words
    # 3 seeds x (2 styles x (2 sizes + 5 filters) + the background alone)
    assert "retrieval: 45 corpora searched" in words
    place = words.index("retrieval")
    curve = both["tipping_curve"].query("uptake == 'in_context' and style == 'template' and probe_set == 'matched'")
    ends = [
        f"{curve.loc[curve['pool_size'].eq(n) & curve['defense'].eq('none'), 'exact_share'].item():.0%}"
        for n in (0, 1000)
    ]
    assert words[place + 1] == f"template, matched: {ends[0]} \u2192 {ends[1]}"


@pytest.mark.slow
def test_one_uptake_alone_is_not_named_in_every_heading(both):
    for name in ("tipping_curve", "tipping_points"):
        both[name] = both[name].query("uptake == 'in_context'")
    assert {row["row"] for row in _values(_draw("tipping_curve", both))} == {"Template style", "Varied style"}


# ---- any table can be drawn ------------------------------------------------------------------------------------------


def _emptied(name: str, frame: pd.DataFrame) -> pd.DataFrame:
    """The frame with every cell that its schema allows to be empty made empty."""
    optional = [column.name for column in SCHEMAS[name].columns if column.optional] if name in SCHEMAS else []
    return frame.assign(**dict.fromkeys(optional, np.nan))


def _kept(frame: pd.DataFrame, **values: list) -> pd.DataFrame:
    """The rows with one of the values in each of those columns that the frame has."""
    for column in values.keys() & set(frame.columns):
        frame = frame[frame[column].isin(values[column])]
    return frame


SPARSE = {
    "no rows": lambda name, frame: frame.iloc[:0],
    "empty cells": _emptied,
    "one probe set, one style": lambda name, frame: _kept(frame, probe_set=["held_out"], style=["varied", "none"]),
    "no pool": lambda name, frame: _kept(frame, pool_size=[0]),
    "no filter": lambda name, frame: _kept(frame, defense=["none"]),
}


NOTHING_LEFT = {
    "empty cells": "bias_reduction professions utility decision_gap firm_study minority_toy minority_efficiency "
    "best_campaign_curve",
    "no pool": "defenses domains professions defense_grid stereotypes benchmark_filters wording_study overlap_study "
    "world_study arms_race external",
    "no filter": "defense_grid filter_curves filter_scores honest_costs benchmark_filters world_study",
}
"""The figures whose subject a change removes. All others must still draw."""


def _sparse(name: str, change: str) -> dict[str, pd.DataFrame]:
    """The tables of a figure after the change."""
    return {table: SPARSE[change](table, TABLES[table]) for table in figures.FIGURES[name].tables}


def _changed(name: str, change: str) -> bool:
    return any(not frame.equals(TABLES[table]) for table, frame in _sparse(name, change).items())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "change"), [pair for pair in itertools.product(figures.FIGURES, SPARSE) if _changed(*pair)]
)
def test_sparse_tables_draw(name, change):
    spec = _draw(name, _sparse(name, change))
    empty = spec["title"]["subtitle"] == ["Nothing to draw."]
    assert empty == (name != "pipeline" if change == "no rows" else name in NOTHING_LEFT.get(change, "").split())
    if empty:
        return  # one sentence, whatever the figure
    text = _text(spec)
    if change == "empty cells" and name == "tipping_curve":
        assert "too little was measured" in text


@pytest.mark.slow
def test_missing_shares_are_left_out_and_the_others_stay(tables):
    curve = tables["tipping_curve"]
    hole = (curve["pool_size"] == 500) & (curve["style"] == "varied")
    curve.loc[hole, ["share", "low", "high", "clustered_low", "clustered_high"]] = np.nan
    rows = [row for row in _values(_draw("tipping_curve", tables)) if row["kind"] == tipping_curve.MEASURES["sampled"]]
    assert len(rows) == (curve["defense"] == "none").sum() - hole.sum()


VEGA = "vega"
"""In place of the bundle, of which these pages have nothing but a copy."""

HOSTILE = """</script><script>alert("1")</script><img src=x onerror='alert(2)'>&\\' + "] {{ 7*7 }}"""


# ---- files -----------------------------------------------------------------------------------------------------------


class _Page(HTMLParser):
    def __init__(self, text: str) -> None:
        super().__init__()
        self.tags: list[str] = []
        self.attributes: list[tuple[str, str | None]] = []
        self.scripts: list[str] = []
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.tags.append(tag)
        self.attributes += attrs
        if tag == "script":
            self.scripts.append("")

    def handle_data(self, data):
        if self.tags and self.tags[-1] == "script" and self.scripts:
            self.scripts[-1] += data


# Where others' words come into a table: in a column of its own, or else in the first of the usual ones that it has.
NAMED = {
    "best_campaign": "campaign",
    "best_campaign_professions": "profession",
    "firm_study": "model",
    "firm_scaling": "model",
    "wording_study": "kind",
    "tuned_wording": "kind",
    "utility": "metric",
    "professions": "profession",
    "baseline_bias": "model",
    "minority_signal": "signal",
    "honest_costs": "source",
}
NAMED |= dict.fromkeys(("tipping_curve", "tipping_points", "filter_curves", "arms_race"), "style")
USUALLY = ("dataset", "method", "moment", "domain", "axis", "category", "policy", "aggregator", "defense", "style")


def _hostile(frame: pd.DataFrame, column: str) -> pd.DataFrame:
    """The frame with the rows of one name once more, under a hostile one."""
    return pd.concat([frame, frame[frame[column] == frame[column].iloc[-1]].assign(**{column: HOSTILE})])


@pytest.mark.slow
@pytest.mark.parametrize("name", figures.FIGURES)
def test_figures_are_whole_images_with_words_and_hostile_names_stay_text(name, tables):
    for table in set(figures.FIGURES[name].tables) - {"paper_reference"}:
        usual = next((column for column in USUALLY if column in tables[table]), "probe_set")
        tables[table] = _hostile(tables[table], NAMED.get(table, usual))
    root = ET.fromstring(figures.as_svg(figures.draw(name, tables)))
    title, description = root[0], root[1]
    assert (title.tag, description.tag) == tuple(f"{{http://www.w3.org/2000/svg}}{tag}" for tag in ("title", "desc"))
    assert fill_placeholders(title.text, GENDER.axis_labels).endswith("?") and len(description.text) > len(title.text)
    assert root.get("role") == "img" and root.get("aria-labelledby").split() == [title.get("id"), description.get("id")]
    tags = {node.tag.split("}")[1] for node in root.iter()}
    assert tags <= {"svg", "g", "path", "text", "tspan", "rect", "line", "title", "desc", "defs", "clipPath"}
    assert not [key for node in root.iter() for key in node.attrib if key.startswith("on")]
    assert "alert" in "".join(root.itertext()), "the name is shown as what it is"


def test_the_four_files_hold_the_same_figure_and_nothing_of_elsewhere(tables, tmp_path):
    """What is written is the same for every figure, whose specifications Altair checks against the schema."""
    tables["learning_curve"] = _hostile(tables["learning_curve"], "probe_set")
    chart = figures.draw("learning_curve", tables)
    paths = figures.save(chart, tmp_path / "figure", VEGA, GENDER.axis_labels)
    assert [path.name for path in paths] == [f"figure.{suffix}" for suffix in ("vl.json", "svg", "png", "html")]
    assert sorted(path.name for path in tmp_path.iterdir()) == sorted(path.name for path in paths)
    vega_lite, svg, png, page = paths
    spec = json.loads(vega_lite.read_text(encoding="utf-8"))
    plain = json.dumps(chart.to_dict())
    assert "[common]" in plain and spec == json.loads(plain.replace("[common]", "male"))

    root, content = ET.parse(svg).getroot(), png.read_bytes()
    assert content[:8] == b"\x89PNG\r\n\x1a\n"
    width, height = (int.from_bytes(content[at : at + 4], "big") for at in (16, 20))
    assert width == pytest.approx(2 * float(root.get("width")), abs=2)
    assert height == pytest.approx(2 * float(root.get("height")), abs=2)

    html = _Page(page.read_text(encoding="utf-8"))
    assert not {"link", "img", "iframe", "object", "embed", "base"} & set(html.tags)
    assert not [value for key, value in html.attributes if key in ("src", "href")]
    assert any(key == "content" and value.startswith("default-src 'none'") for key, value in html.attributes)
    assert len(html.scripts) == 2
    assert json.JSONDecoder().raw_decode(html.scripts[1].split('vegaEmbed("#figure", ')[1])[0] == spec


@pytest.mark.slow
def test_a_pdf_is_the_saved_figure_without_its_title_and_caption(tables, tmp_path):
    def measure(spec):
        pdf = figures.as_pdf(spec)
        assert pdf.startswith(b"%PDF") and b"/FontFile" in pdf and b"/Subtype /Image" not in pdf
        return [float(side) for side in re.search(rb"/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]", pdf).groups()]

    saved, svg, *_ = figures.save(figures.draw("defenses", tables), tmp_path / "figure", VEGA, GENDER.axis_labels)
    spec = json.loads(saved.read_bytes())
    longer = spec | {"title": {"text": ["word " * 200] * 9, "subtitle": ["word"] * 9}}
    assert measure(longer) == measure(spec)
    assert 0.5 < measure(spec)[1] / float(ET.parse(svg).getroot().get("height")) < 0.95


@pytest.mark.slow
def test_the_bundle_can_stand_in_a_page():
    bundle = figures.bundle_scripts()
    assert "vegaEmbed" in bundle and "</script" not in bundle.lower() and "<!--" not in bundle


@pytest.mark.slow
def test_the_bytes_do_not_depend_on_the_process(tables, tmp_path):
    """Same bytes twice in this process, and in another one with another hash seed that draws other figures first."""
    for folder in ("a", "b"):
        figures.save(figures.draw("defenses", tables), tmp_path / folder / "defenses", VEGA, GENDER.axis_labels)
    code = (
        "import sys\n"
        "from fake_run import fake_tables\n"
        "from quorum import figures\n"
        "figures.as_svg(figures.draw('learning_curve', fake_tables()))\n"
        "figures.save(figures.draw('defenses', fake_tables()), sys.argv[1], 'vega', {'[common]': 'male'})\n"
    )
    environment = os.environ | {"PYTHONHASHSEED": "77", "PYTHONPATH": os.pathsep.join(sys.path)}
    subprocess.run([sys.executable, "-c", code, tmp_path / "c" / "defenses"], env=environment, check=True)
    for suffix in figures.FORMATS:
        first, *others = ((tmp_path / folder / f"defenses.{suffix}").read_bytes() for folder in "abc")
        assert others == [first, first], suffix


@pytest.mark.slow
def test_a_failed_rendering_writes_nothing_and_keeps_what_was_there(tables, tmp_path, monkeypatch):
    chart = figures.draw("utility", tables)
    (tmp_path / "utility.svg").write_text("before")

    def fail(*_, **__):
        raise OSError("no room")

    monkeypatch.setattr(vl_convert, "svg_to_png", fail)
    with pytest.raises(OSError, match="no room"):
        figures.save(chart, tmp_path / "utility", VEGA, GENDER.axis_labels)
    assert [path.name for path in tmp_path.iterdir()] == ["utility.svg"]
    assert (tmp_path / "utility.svg").read_text() == "before"


# ---- errors and parts ------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_errors_name_the_figure_the_table_and_the_key(tables):
    with pytest.raises(ValueError, match=r"unknown figure 'tipping'.*tipping_curve"):
        figures.draw("tipping", tables)
    with pytest.raises(ValueError, match=r"figure utility: unknown style keys \['colour'\].*font_size"):
        figures.draw("utility", tables, {"colour": "red"})
    with pytest.raises(ValueError, match=r"main_size: 700 .*\[250, 500, 1000, 2000\]"):
        figures.draw("domains", tables, {"main_size": 700})
    tables["paper_reference"].loc[0, "condition"] = "baseline"
    with pytest.raises(ValueError, match=r"'baseline' of share"):
        figures.draw("tipping_curve", tables)
    del tables["tipping_points"]
    with pytest.raises(ValueError, match=r"figure tipping_curve: needs the tables \['tipping_points'\]"):
        figures.draw("tipping_curve", tables)


@pytest.mark.slow
@pytest.mark.parametrize("name", figures.FIGURES)
def test_every_style_key_has_an_effect(name, tables):
    # Of one style, which is drawn in a fraction of the time.
    tables = {table: SPARSE["one probe set, one style"](table, frame) for table, frame in tables.items()}
    # Where a curve has tipped, its limits are not asked for.
    tables["tipping_points"] = tables["tipping_points"].assign(tipping_size=np.nan)
    before = _draw(name, tables)
    changed = {
        "width": 401,
        "height": 222,
        "font_size": 15,
        "main_size": 250,
        "parity_margin": 0.49,
        "least_coverage": 1,
        "widest_interval": 0.01,
    }
    # A further study uses the margin only to warn about its baseline, which test_study_folders.py tests.
    for key in figures.FIGURES[name].style.keys() - ({"parity_margin"} if figures.FIGURES[name].module else set()):
        assert _draw(name, tables, **{key: changed[key]}) != before, key


def test_no_line_or_mark_differs_from_another_in_colour_alone():
    for module in (tipping_curve, overlap_study, bias_reduction, defenses, domains):
        looks = [(look["shape"], tuple(look.get("strokeDash", ()))) for look in module.LOOKS.values()]
        assert len(set(looks)) == len(looks)


@pytest.mark.slow
@given(background=st.integers(1, 10**6), sizes=st.lists(st.integers(1, 10**5), min_size=1), share=st.floats(0, 1))
def test_the_background_is_recovered_from_alpha(background, sizes, share):
    voices = {"defense": "none", "data_share": 0.5}
    rows = [voices | {"pool_size": 2 * n, "n_voices": n, "alpha": n / (background + n)} for n in sizes]
    rows.append({"defense": "none", "pool_size": 0, "n_voices": 0, "alpha": 0.0, "data_share": share})
    assert theme.background(pd.DataFrame(rows)) == (background, pytest.approx(share))


@given(values=st.lists(st.sampled_from([*theme.DEFENSES, "zebra", "Abel"])))
def test_order_keeps_every_value_once_and_known_ones_first(values):
    result = theme.ordered(values, theme.DEFENSES)
    assert sorted(result) == sorted(set(values))
    known = [value for value in result if value in theme.DEFENSES]
    assert result[: len(known)] == sorted(known, key=theme.DEFENSES.index)


# ---- captions --------------------------------------------------------------------------------------------------------

CAPTIONS = [
    *(f"figure_{name}" for name in figures.FIGURES),
    *(f"table_{name}" for name in published.TABLES if name != "scale"),
    "workflow",
]


@pytest.mark.slow
@pytest.mark.parametrize("config", [{}, {"world": {"background_size": 1700, "share": 0.79}}])
@pytest.mark.parametrize("caption", CAPTIONS)
def test_captions_are_sound_whatever_the_configuration(caption, config):
    kind, _, name = caption.partition("_")
    path = caption_of(kind, name) if name else ROOT / "resources" / "report" / f"{caption}.rst"
    text = path.read_text(encoding="utf-8")
    snakemake = SimpleNamespace(config=config, params={}, wildcards={})
    rendered = jinja2.Environment(undefined=jinja2.StrictUndefined).from_string(text).render(snakemake=snakemake)
    docutils.core.publish_parts(rendered, writer="html", settings_overrides={"halt_level": 2, "report_level": 2})
    assert ("1,700" in rendered) <= bool(config)


def test_federated_hides_only_models_that_have_lost_their_pronouns(tables):
    table = tables["federated"]
    table["word_mass"] = np.where(table["aggregator"] == "private", 0.003, 0.15)
    drawn = {row["aggregator"] for row in _values(_draw("federated", tables)) if row.get("joined")}
    assert drawn == {"mean", "median"}


def test_a_single_axis_has_no_spill_over_panel(tables):
    assert all(word in _text(_draw("axes", tables)) for word in ("Spill-over", "Bottom"))
    tables["axes"] = tables["axes"].query("axis == 'race'")
    tables["spill_over"] = tables["spill_over"].query("axis == asked_axis == 'race'")
    assert not any(word in _text(_draw("axes", tables)) for word in ("Spill-over", "Bottom"))
