"""What a reader needs of every figure: a tooltip in words for each mark, and ticks that differ."""

import re

import pytest
from figure_specs import TABLES, _draw, _svg

from quorum import figures

pytestmark = pytest.mark.slow


def list_units(node, inherited):
    """Yield each mark of a specification with its encoding."""
    encoding = inherited | node.get("encoding", {})
    if "mark" in node:
        yield node["mark"] if isinstance(node["mark"], dict) else {"type": node["mark"]}, encoding
    children = [child for key in ("layer", "hconcat", "vconcat") for child in node.get(key, ())]
    for child in children + ([node["spec"]] if "spec" in node else []):
        yield from list_units(child, encoding)


# The pipeline is a diagram, whose points are arrowheads.
@pytest.mark.parametrize("name", sorted(figures.FIGURES.keys() - {"pipeline"}))
def test_every_mark_has_a_tooltip_in_words_and_no_axis_rounds_ticks_that_it_does_not_know(name):
    for mark, encoding in list_units(_draw(name, TABLES), {}):
        if mark["type"] in ("point", "bar") or mark.get("point"):
            titles = [entry.get("title", entry["field"]) for entry in encoding["tooltip"]]
            assert [title for title in titles if re.search(r"_|^kind$|^x\d$", title)] == []
        for axis in (encoding.get(channel, {}).get("axis") or {} for channel in "xy"):
            assert "values" in axis or not re.search(r"\.\d", axis.get("format", ""))


def test_values_that_are_close_together_get_distinct_ticks():
    utility = TABLES["utility"].assign(base=None, before=1.0)
    close = 0.99 + 0.01 * utility["pool_size"] / utility["pool_size"].max()
    drawn = _svg(_draw("utility", {"utility": utility.assign(after=close, retention=close)}))
    axes = [[label.text for label in node] for node in drawn.iter() if "role-axis-label" in node.get("class", "")]
    assert all(len(set(labels)) == len(labels) for labels in axes)
    assert any(re.fullmatch(r"99\.\d%", label) for labels in axes for label in labels), axes
