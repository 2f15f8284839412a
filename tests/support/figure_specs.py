"""Example tables for every figure, and helpers that inspect a Vega-Lite specification."""

from __future__ import annotations

import xml.etree.ElementTree as ET

import pandas as pd
import vl_convert
from fake_filters import filter_tables
from fake_minority import minority_tables
from fake_run import fake_tables

from quorum import figures

# One data set of people, since each takes as long to draw as all others.
TABLES = {**fake_tables(), **minority_tables(datasets=("compas",)), **filter_tables()}


def _draw(name: str, tables: dict[str, pd.DataFrame], **style: object) -> dict:
    """The specification; that it is valid is checked once per figure, on the saved file."""
    return figures.draw(name, tables, style).to_dict(validate=False)


def _parts(node: object) -> list[dict]:
    """All objects within a specification, at any depth; not the rows of its data."""
    if isinstance(node, dict):
        return [node, *_parts([child for key, child in node.items() if key not in ("datasets", "values")])]
    return [part for child in node for part in _parts(child)] if isinstance(node, list) else []


def _values(spec: dict, part: object = None) -> list[dict]:
    """The rows of all data sets that a specification, or a part of it, refers to; each data set once."""
    named = {node["data"].get("name", id(node)): node["data"] for node in _parts(part or spec) if "data" in node}
    return [row for name, data in named.items() for row in data.get("values", spec["datasets"].get(name))]


def _svg(spec: dict) -> ET.Element:
    return ET.fromstring(vl_convert.vegalite_to_svg(spec))


def _text(spec: dict) -> str:
    """All that a figure says, none of which is a missing number."""
    text = " ".join(_svg(spec).itertext())
    assert "NaN" not in text and "nan" not in text.split() and "undefined" not in text
    return text


def _of(rows: list[dict], *kinds: str) -> list[dict]:
    return [row for row in rows if row.get("kind") in kinds]


def _marks(root: ET.Element, role: str) -> list[str]:
    """The spoken label of every mark of a kind in a rendered figure."""
    return [node.get("aria-label", "") for node in root.iter() if node.get("aria-roledescription") == role]


def _set(rows: list[dict], *keys: str) -> set[tuple]:
    found = [tuple(row.get(key) for key in keys) for row in rows]
    assert len(found) == len(set(found)), "a row is drawn twice"
    return set(found)


def _table(frame: pd.DataFrame, *columns: str) -> set[tuple]:
    return {
        tuple(None if pd.isna(cell) else cell for cell in row) for row in frame[list(columns)].itertuples(index=False)
    }
