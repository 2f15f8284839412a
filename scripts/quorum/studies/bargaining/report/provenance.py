"""Where a page comes from: configuration, versions, hashes, times, requests and cost."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from typing import Any

from quorum.report import words
from quorum.report.blocks import Cell, Table, Tables, as_it_is, table
from quorum.storage.fingerprints import VERSION, hashes, versions


def tables_of(tables: Tables, paths: Mapping[str, str | Path]) -> list[Table]:
    """Everything that can be counted about the run as folded tables. paths: the files of its tables, by name."""
    requests = table(
        "API requests and their cost at the configured prices",
        tables.get("requests"),
        {
            "uptake": ("learning method", None),
            "style": ("style", None),
            "defense": ("filter", None),
            "pool_size": ("sentences", words.count),
            "prompts": ("prompts", words.count),
            "requests": ("requests", words.count),
            "cache_hits": ("from the cache", words.count),
            "unanswered": ("refused by the endpoint", words.count),
            "prompt_tokens": ("prompt tokens", words.count),
            "completion_tokens": ("completion tokens", words.count),
            "cost": ("cost", lambda value: f"{value:,.4g}"),
        },
    )
    costs = table(
        "Time and memory of each rule",
        tables.get("costs"),
        {
            "rule": ("rule", as_it_is),
            "jobs": ("jobs", words.count),
            "seconds_total": ("total time", words.seconds),
            "seconds_mean": ("time per job", words.seconds),
            "max_rss_mb": ("peak memory, MB", words.count),
        },
    )
    retrieved = table(
        "Downloaded resources",
        tables.get("provenance"),
        {
            "name": ("resource", str),
            "package": ("package", str),
            "version": ("version", str),
            "licence": ("licence", str),
            "source": ("source", str),
            "sha256_member": ("SHA-256", str),
        },
    )
    return [
        *requests,
        *costs,
        *(replace(found, numeric=[False] * len(found.columns)) for found in retrieved),
        *_asked(tables),
        _pairs("Versions", ["package", "version"], versions()),
        _pairs("SHA-256 of the tables behind this report", ["table", "SHA-256"], hashes(paths)),
    ]


def facts(tables: Tables, settings: Mapping[str, Any], made_at: datetime, commit: str = "") -> list[tuple[str, str]]:
    """The few facts that stand at the top: model, seeds, time, requests and cost."""
    model = settings["model"]
    where = "through an API endpoint" if model["backend"] == "endpoint" else "run locally"
    found = [
        ("Model", f"{model['name']}, {where}"),
        ("Seeds", runs(settings)),
        ("Confidence", f"{100 * settings['statistics']['confidence']:g}% intervals"),
        ("Created", f"{made_at:%Y-%m-%d %H:%M %Z}".strip()),
        ("Quorum", VERSION),
        ("Commit", commit or "not known"),
    ]
    costs, requests = tables.get("costs"), tables.get("requests")
    if costs is not None and len(costs):
        time = words.seconds(costs["seconds_total"].sum())
        found.append(("Computing time", f"{time} in this folder, in {words.counted(costs['jobs'].sum(), 'job')}"))
    if requests is not None and len(requests):
        of_all = requests.iloc[-1]
        found.append(("Requests", f"{words.count(of_all['requests'])}, cost {of_all['cost']:,.2f}"))
    return found


def _asked(tables: Tables) -> list[Table]:
    """Whose answers the page is about, as it was written down when the model was asked; an older run says nothing."""
    told = tables["audits"].attrs if "audits" in tables else {}
    names = {"model": "model", "model_sha256": "SHA-256 of its files", "axis": "axis"}
    pairs = {name: str(told[key]) for key, name in names.items() if key in told}
    return [_pairs("Evaluated model", ["property", "value at evaluation"], pairs)] if pairs else []


def runs(settings: Mapping[str, Any]) -> str:
    """How many seeds the run has; a single one cannot tell how much another would differ."""
    number = words.counted(len(settings["seeds"]), "seed")
    return f"{number} only; other seeds may give other results" if len(settings["seeds"]) == 1 else number


def _pairs(caption: str, columns: list[str], pairs: Mapping[str, str]) -> Table:
    return Table(caption, columns, [[Cell(name), Cell(value)] for name, value in pairs.items()], [False, False])
