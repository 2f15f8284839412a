"""The report of a run: one file that answers in plain language, with its figures, tables and provenance inside."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from pkgutil import resolve_name
from typing import Any

from quorum import figures as drawn
from quorum.report.blocks import FURTHER, NO_SLOT, RUN, Block, Section, Tables, chart
from quorum.storage import versions
from quorum.storage.manifests import STUDIES
from quorum.storage.published import ON_PAGE
from quorum.studies.bargaining.report import (
    answer,
    bargaining,
    comparison,
    decisions,
    examples,
    filters,
    glossary,
    headline,
    page,
    planning,
    professions,
    provenance,
    side_effects,
    top,
)

_UNPUBLISHED = [name for study in STUDIES.values() for name in study.unpublished]
# What a page is made of where a run has it; figures need no other table.
TABLES = (*ON_PAGE, *_UNPUBLISHED, "provenance", "probes", "audits", "filtered_audits", "rejected")
FIGURES = tuple(name for name, figure in drawn.FIGURES.items() if figure.on_page)
SECTIONS = {name: f"quorum.{study.path_of(study.section)}" for name, study in STUDIES.items() if study.section}
"""The function of each further study that writes a section of its own."""


def tables_with(studies: Iterable[str]) -> list[str]:
    """The tables of a page that shows the figures of these studies, too."""
    needed = (STUDIES[name].main_tables if name in SECTIONS else drawn.FIGURES[name].tables for name in studies)
    others = [table for tables in needed for table in tables if table != "paper_reference"]
    return list(dict.fromkeys([*TABLES, *others]))


def list_study_modules(studies: Iterable[str]) -> list[str]:
    """Return the modules that a page with these further studies imports by name for its text."""
    return [SECTIONS[name].rpartition(".")[0] for name in _list_sections(studies)]


def _list_sections(studies: Iterable[str]) -> list[str]:
    whole = [name for name in SECTIONS if STUDIES[name].main_tables[0] in ON_PAGE]
    return [name for name in (*whole, *studies) if name in SECTIONS]


def sections(tables: Tables, settings: Mapping[str, Any]) -> list[Section]:
    """The sections of the page that the tables of the run have something for, in their order.

    tables: frames by name (paper_reference as quorum.figures.draw wants it).
    settings: the configuration of the run.
    """
    size = settings["defense"]["at_size"]
    found = decisions.decisions(tables, settings)
    both = bargaining.uptakes(tables)
    if both:
        of_run = bargaining.outcomes(tables, settings)
        own = bargaining.of_uptake(tables, both[0])
        blocks: list[Block] = [
            *bargaining.campaigns_table(of_run, headline.people_write(settings)),
            *chart("bias_reduction", tables, main_size=size),
        ]
        said = [
            bargaining.summarise_campaigns(of_run),
            "A campaign is a combination of wording style, strategy and learning method. Each one is evaluated on "
            "every probe set, without a filter.",
        ]
        found.append(Section("answers", "Campaigns compared", said, blocks))
        told = answer.answers(of_run)[0].told
        found += examples.examples(tables, told)
        found += bargaining.tipping(
            tables,
            settings,
            both[0],
            "tipping",
            "Effect of campaign size",
            [bargaining.describe_sweep(told), *bargaining.curve_sentences(own["tipping_curve"], own["tipping_points"])],
        )
        found += professions.professions(tables, told, settings)
        found += filters.defenses(own, size, settings["defense"]["at_strength"])
        found += bargaining.domains(own, size, settings["statistics"]["confidence"])
        found += side_effects.side_effects(own, size)
        found += bargaining.in_context(tables, of_run, settings)
    found += planning.plan(tables, settings)
    studies = settings["report"]["studies"]
    found += [one for name in _list_sections(studies) for one in resolve_name(SECTIONS[name])(tables, settings)]
    if further := [block for name in studies if name not in SECTIONS for block in chart(name, tables)]:
        said = [" ".join(one.figure.title for one in further)]
        found.append(Section("studies", "Further studies", said, further, page=FURTHER))
    found += comparison.papers(tables)
    limits = comparison.set_and_measured(tables, settings)
    return [*found, *limits, glossary.glossary()] if both else [*found, *(replace(one, page=RUN) for one in limits)]


def html(
    tables: Tables,
    settings: Mapping[str, Any],
    assets: Mapping[str, str],
    vega: str,
    made_at: datetime,
    paths: Mapping[str, str | Path],
    axis_labels: Mapping[str, str],
    commit: str = "",
) -> str:
    """The whole page. assets, vega: see `page`; paths: of the tables, whose hashes the page tells;
    axis_labels: see `Axis`; commit: of the code, where it is known.

    The page is there to be sent: of the settings it knows what a release would tell.
    """
    settings = versions.public(settings)
    opening = top.find_opening(tables, settings)
    written = page.render(
        assets,
        vega,
        [*(opening.sections if opening else ()), *sections(tables, settings)],
        lead=top.lead(tables, settings),
        opening=opening,
        opening_charts=chart(opening.figure, tables) if opening else [],
        model=settings["model"]["name"],
        facts=provenance.facts(tables, settings, made_at, commit),
        provenance=provenance.tables_of(tables, paths),
        configuration=versions.configuration(settings),
    )
    return page.fill(written, axis_labels).replace(NO_SLOT, "[")
