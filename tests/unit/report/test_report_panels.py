"""Figures taken apart: no row of data is lost, and what panels shared with their neighbours each has for itself."""

from __future__ import annotations

import copy

import altair as alt
import numpy as np
import pytest
from fake_minority import minority_tables
from figure_specs import TABLES, _draw, _parts, _values

from quorum import figures
from quorum.figures import theme
from quorum.report import key, panels
from quorum.studies.bargaining.figures import domains


@pytest.fixture(scope="module")
def specs() -> dict[str, dict]:
    tables = TABLES | minority_tables(datasets=("compas", "rhc"))
    return {name: _draw(name, tables) for name in figures.FIGURES}


def encodings(spec: dict, channel: str) -> list[dict]:
    units = spec.get("layer", [spec])
    return [unit["encoding"][channel] for unit in units if channel in unit.get("encoding", {})]


@pytest.mark.slow
@pytest.mark.parametrize("name", figures.FIGURES)
def test_every_row_of_a_figure_is_in_a_panel_and_no_other(specs, name):
    """With one data set of people too: Altair puts the data of the only panel of a line outside of it."""
    for spec in [specs[name], _draw(name, TABLES)] if name.startswith("minority") else [specs[name]]:
        apart = [row for panel in panels.take_apart(spec).panels for row in _values(panel.spec)]
        assert {frozenset(row.items()) for row in apart} == {frozenset(row.items()) for row in _values(spec)}


@pytest.mark.parametrize("name", figures.FIGURES)
def test_what_a_mark_tells_when_it_is_pointed_at_is_in_its_data(specs, name):
    spec = specs[name]

    def told(part: dict, data: dict | None = None) -> set[str]:
        """Fields that a tooltip names and no row of its data has."""
        data = part.get("data", data)
        tips = part.get("encoding", {}).get("tooltip") or []
        lacking = set()
        if tips and (rows := data.get("values") or spec["datasets"][data["name"]]):
            fields = {tip["field"] for tip in (tips if isinstance(tips, list) else [tips]) if "field" in tip}
            lacking = fields - set().union(*rows)
        parts = [child for way in ("vconcat", "hconcat", "concat", "layer") for child in part.get(way, [])]
        return lacking.union(*(told(child, data) for child in parts))

    assert told(spec) == set()


@pytest.mark.slow
@pytest.mark.parametrize("name", list(figures.FIGURES))
def test_a_figure_is_left_as_it_was_and_its_panels_have_neither_title_nor_legend(specs, name):
    before = copy.deepcopy(specs[name])
    figure = panels.take_apart(specs[name])
    assert specs[name] == before
    assert (
        figure.title == " ".join(np.atleast_1d(before["title"]["text"])) and figure.description == before["description"]
    )
    for panel in figure.panels:
        assert "title" not in panel.spec and panel.spec["width"] == "container"
        for channel in ("color", "fill", "shape", "strokeDash"):
            for encoding in encodings(panel.spec, channel):
                assert "field" not in encoding or encoding["legend"] is None


def test_facets_become_panels_under_the_heading_of_their_row(specs):
    found = [(p.group, p.heading, p.row) for p in panels.take_apart(specs["tipping_curve"]).panels]
    rows = enumerate(("Template style", "Varied style"))
    assert found == [((style,), theme.label(asked), row) for row, style in rows for asked in ("matched", "held_out")]


def test_a_panel_of_a_facet_has_its_own_rows_only_and_leaves_fixed_text_to_the_page(specs):
    for panel in panels.take_apart(specs["tipping_curve"]).panels:
        rows = panel.spec["data"]["values"]
        assert {row["row"] for row in rows} == set(panel.group) and {row["column"] for row in rows} == {panel.heading}
        assert "text" not in [layer["mark"]["type"] for layer in panel.spec["layer"]]


def test_every_panel_has_the_axis_that_only_the_first_of_its_row_showed(specs):
    assert any(part.get("labels") is False for part in _parts(specs["defenses"]))
    for panel in panels.take_apart(specs["defenses"]).panels:
        assert all(encoding["axis"]["labels"] for encoding in encodings(panel.spec, "y") if "axis" in encoding)
    titles = {
        encoding.get("title")
        for panel in panels.take_apart(specs["minority_alpha"]).panels
        for encoding in encodings(panel.spec, "y")
    } - {None}
    assert titles == {"lowest EqOd violation", "lowest SP violation"}


def test_headings_over_a_column_and_the_axis_under_it_are_every_panels(specs):
    found = panels.take_apart(specs["minority_alpha"]).panels
    assert [panel.heading for panel in found] == ["COMPAS", "RHC"] * 2
    for panel in found:
        titles = {" ".join(encoding.get("title") or []) for encoding in encodings(panel.spec, "x")} - {""}
        assert titles == {"share of the minority that participates (\u03b1)"}


def test_rows_of_a_nominal_axis_are_multiplied_out(specs):
    figure = panels.take_apart(specs["bias_reduction"])
    step = specs["bias_reduction"]["spec"]["height"]["step"]
    models = {row["model"] for row in figure.panels[0].spec["data"]["values"]}
    assert figure.panels[0].spec["height"] == step * len(models)


def test_the_key_has_every_entry_of_the_legends_in_their_order(specs):
    entries = panels.take_apart(specs["domains"]).key
    assert [entry["name"] for entry in entries] == list(domains.LOOKS)
    assert entries[0] == {"name": entries[0]["name"], "color": "#56B4E9", "fill": "#56B4E9", "shape": "circle"}
    assert panels.take_apart(specs["defense_grid"]).key == []


def test_panels_that_look_alike_have_names_of_their_own(specs):
    spec = copy.deepcopy(specs["honest_costs"])
    doubled = {**spec, "vconcat": [spec["vconcat"][0], copy.deepcopy(spec["vconcat"][0])]}
    labels = [panel.label for panel in panels.take_apart(doubled).panels]
    assert len(set(labels)) == len(labels)


def test_a_word_broken_at_its_hyphen_is_whole_again():
    chart = alt.Chart(alt.InlineData(values=[{"a": 1}]), width=10, height=10).mark_point().encode(x="a:Q")
    spec = chart.properties(
        title=alt.TitleParams(["A false-", "positive rate"], subtitle=[]), description="d"
    ).to_dict()
    assert panels.take_apart(spec).title == "A false-positive rate"


def test_a_picture_of_an_entry_is_its_mark_or_its_line():
    mark = key.symbol({"name": "a", "color": "#111111", "fill": "white", "shape": "square"})
    assert (mark["stroke"], mark["fill"], mark["line"], mark["dash"]) == ("#111111", "white", False, "")
    hollow = key.symbol({"name": "a", "color": "#111111", "fill": "transparent", "shape": "circle"})
    assert hollow["fill"] == "none"
    line = key.symbol({"name": "b", "color": "#111111", "strokeDash": [7.5, 15], "shape": "M-2.1,0L2.1,0"})
    assert (line["path"], line["fill"], line["line"], line["dash"]) == ("M-2.1,0L2.1,0", "none", True, "1.00 2.00")
    plain = key.symbol({"name": "c", "fill": "#222222"})
    assert (plain["stroke"], plain["fill"], plain["line"]) == ("#222222", "#222222", False)
    own = key.symbol({"name": "d", "color": "#333333", "shape": "M-1,0L1,0L0,1Z"})
    assert (own["path"], own["line"]) == ("M-1,0L1,0L0,1Z", False)
