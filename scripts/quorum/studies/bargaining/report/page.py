"""The page: sections in a template, with all scripts and styles inside and a policy that lets nothing else run."""

from __future__ import annotations

import base64
import hashlib
import html
import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

from quorum.report import key
from quorum.report.blocks import BENCHMARK, INJECTED, PAGES, RUN, Chart, Opening, Section
from quorum.storage import plain_page
from quorum.storage.plain import in_json
from quorum.studies.bargaining.report.top import Lead
from quorum.world.axis import fill_placeholders

SCRIPTS = ("page.js", "plan.js", "answers.js")
ASSETS = ("page.html", "page.css", *SCRIPTS)
"""The files of resources/report that a page is made of; the first is a Jinja2 template."""


def render(
    assets: Mapping[str, str],
    vega: str,
    sections: Sequence[Section],
    lead: Lead | None = None,
    opening: Opening | None = None,
    opening_charts: Sequence[Chart] = (),
    **values: Any,
) -> str:
    """The page as HTML. assets: the text of each of ASSETS; vega: see quorum.figures.bundle_scripts.

    Every value is escaped; what scripts read is in blocks of data in which no "<" occurs. Inline scripts and styles are
    allowed by their hashes alone, so that no text, whoever wrote it, can run.
    """
    code = [vega, *(assets[name] for name in SCRIPTS)]
    if any("</script" in script.lower() or "<!--" in script for script in code):
        raise ValueError("a script of the page holds the end of a script")
    charts = [*opening_charts, *([lead.chart] if lead and lead.chart else [])]
    charts += [block for section in sections for block in section.blocks if isinstance(block, Chart)]
    specs: list[Mapping[str, Any]] = []
    first = {}
    for chart in charts:
        first[id(chart)] = len(specs)
        specs += [panel.spec for panel in chart.figure.panels]
    filled = {RUN, *(section.page for section in sections), *[BENCHMARK] * bool(opening), *[INJECTED] * bool(lead)}
    return plain_page.render_source(
        assets["page.html"],
        symbol_of=key.symbol,
        as_json=_without_tags,
        pages={name: label for name, label in PAGES.items() if name in filled},
        sections=sections,
        lead=lead,
        opening=opening,
        opening_charts=opening_charts,
        first=lambda chart: first[id(chart)],
        specs=specs,
        code=code,
        style=assets["page.css"],
        policy=policy(code, [assets["page.css"]]),
        **values,
    )


def fill(page: str, axis_labels: Mapping[str, str]) -> str:
    """A rendered page with `Axis.axis_labels` in place of its slots: as text, in its data as data."""
    # No word of the one slot is taken for another slot.
    marked = {slot: html.escape(words).replace("[", "&#91;") for slot, words in axis_labels.items()}
    quoted = {slot: in_json(words) for slot, words in axis_labels.items()}
    parts = re.split(r"(<script\b.*?</script>)", page, flags=re.DOTALL)
    return "".join(fill_placeholders(part, quoted if place % 2 else marked) for place, part in enumerate(parts))


def policy(code: Sequence[str], styles: Sequence[str]) -> str:
    """A Content-Security-Policy that allows these inline scripts and styles and nothing else."""
    return "; ".join(
        [
            "default-src 'none'",
            "script-src " + " ".join(_hash(text) for text in code),
            "style-src " + " ".join(_hash(text) for text in styles),
            "img-src data:",
            "base-uri 'none'",
            "form-action 'none'",
        ]
    )


def _hash(text: str) -> str:
    return f"'sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}'"


def _without_tags(value: Any) -> str:
    text = json.dumps(value, allow_nan=False, ensure_ascii=False, separators=(",", ":"))
    return text.replace("<", "\\u003c").replace("\u2028", "\\u2028").replace("\u2029", "\\u2029")
