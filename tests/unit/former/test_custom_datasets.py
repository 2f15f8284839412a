"""A custom table with a built-in dataset's name is not taken for that dataset."""

import json

import pytest
from fake_minority import minority_tables

from quorum import figures
from quorum.former.datasets import mark_custom
from quorum.storage.home import HOME
from quorum.storage.reference import read_reference
from quorum.studies.minority import section as minority


def show(namesakes):
    """Return the text of the report's tabular section, and the specification of its main figure."""
    tables = minority_tables(datasets=("compas", "rhc"))
    tables["paper_reference"] = read_reference(HOME / "resources" / "paper_reference.csv", "gender")
    tables = {name: mark_custom(frame, namesakes) for name, frame in tables.items()}
    (section,) = minority.minority(tables, 0.3)
    return " ".join(section.sentences), json.dumps(figures.draw("minority_pareto", tables).to_dict())


@pytest.mark.slow
def test_a_namesake_gets_neither_the_title_nor_the_remarks_of_the_built_in_dataset():
    text, chart = show([])
    assert "COMPAS" in text and "death" in text and "COMPAS" in chart
    text, chart = show(["compas", "rhc"])
    assert "compas (custom)" in text and "compas (custom)" in chart
    assert "COMPAS" not in text + chart and "death" not in text
