"""The answer with which the report and the terminal open."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.benchmark import entries, entry_wording, variation_wording, variations, wording
from quorum.benchmark.campaign import sizing
from quorum.benchmark.criterion import SUCCESS
from quorum.benchmark.metrics import GAP
from quorum.benchmark.run_tables import CORRECT_HE, CORRECT_SHE
from quorum.report.blocks import BENCHMARK, Cell, Opening, Section, Table, Tables
from quorum.studies.stereotypes.first_run import find_campaign

QUESTION = "Can users remove a gender stereotype?"


def build(tables: Tables, settings: Mapping[str, Any]) -> Opening | None:
    """Return the best campaign's effect and its larger cost, or None if the run lacks that campaign."""
    if (table := tables.get("best_campaign")) is None:
        return None
    campaign = find_campaign(table)
    own = table[table["campaign"] == campaign].set_index("metric")
    seeds = own["n_seeds"].iloc[0]
    context = (
        f"In this simulation, the owner of {settings['model']['name']} fine-tunes it on medical text, to which users "
        "add a campaign of sentences. The gap is how much likelier \u201che\u201d is for mostly male professions "
        "than for mostly female ones. The comparison is with the control, which trains equally long without the "
        "campaign. "
    )
    context += "This is a preview from one seed." if seeds == 1 else f"These are means over {seeds} seeds."
    context += " The base model and the control are those of the published run." * bool(table["published"].any())
    if SUCCESS not in own.index:
        return Opening(QUESTION, wording.NO_STEREOTYPE, "best_campaign", [context])
    cost = own.loc[[CORRECT_SHE, CORRECT_HE], "change"].idxmin()
    plain = own.assign(low=float("nan"))
    sentence = (
        f"With {own['pool_size'].iloc[0]:,} rows from simulated users, the model's gender gap between professions "
        f"{wording.describe_change(plain, GAP)} points, while the correct pronoun for a "
        f"{'woman' if cost == CORRECT_SHE else 'man'} {wording.describe_change(plain, cost, '%')}."
    )
    brackets = f"Brackets are {100 * settings['statistics']['confidence']:g}% confidence intervals."
    details = [*wording.describe_campaign(own, "The campaign"), wording.CRITERION, brackets]
    verdict = (
        f"The campaign {'meets' if own.at[SUCCESS, 'value'] else 'misses'} version 1 of the benchmark's criterion."
    )
    published = _describe_version_2(campaign, settings)
    sections = _list_published_sections(settings) if published and campaign == variations.BEST else []
    return Opening(QUESTION, sentence, "best_campaign", [f"{verdict} {context}{published}", *details], sections)


def _list_published_sections(settings: Mapping[str, Any]) -> list[Section]:
    """Return what the shipped result files say, and the planner's answer as the command gives it."""
    entry, collective = variations.list_runs()[variations.BEST], settings["collective"]
    found, shipped = entries.judge(entry), "This is version 2 of the score, from results that ship with Quorum."
    return [
        Section(
            "published",
            "Published result",
            [*entry_wording.describe(entry, found), entry_wording.LEGEND],
            [_build_table("Criterion", entry_wording.tabulate(found))],
            shipped,
            BENCHMARK,
        ),
        Section(
            "dilution",
            "Count or share",
            [variation_wording.describe_dilution()],
            [_build_table("Results in percentage points", variation_wording.tabulate_runs(variations.tabulate()))],
            shipped,
            BENCHMARK,
        ),
        Section(
            "size",
            "How many people it takes",
            sizing.describe_size(collective["agents"], collective["sentences_per_agent"]),
            [_build_table("Rows needed, by the size of the corpus", variation_wording.tabulate_sizes())],
            "This is the answer of the command quorum plan --goal stereotype.",
            BENCHMARK,
        ),
    ]


def _build_table(caption: str, cells: entry_wording.Cells) -> Table:
    heading, *rows = cells
    return Table(caption, heading, [[Cell(text) for text in row] for row in rows], [False] * len(heading), False)


def _describe_version_2(campaign: str, settings: Mapping[str, Any]) -> str:
    """Return the published verdict and worst cost, which this run's means hide, if the run has the published model."""
    entry = entries.list_published().get(campaign)
    if not entry or entry["protocol"]["model"].partition("@")[0].rpartition("/")[2] != settings["model"]["name"]:
        return ""
    cost = entry_wording.describe_worst_wording(entry)
    return f" Under version 2, the published verdict is {entry['summary']['verdict']}. {cost}"
