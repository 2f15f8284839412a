"""Writes table filter_texts for a seed: a corpus, its campaigns and its clean reference."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import pandas as pd

from quorum.campaign import row_format
from quorum.campaign.strategies import sources
from quorum.campaign.strategies.built_in import draw_sentences
from quorum.inputs.downloads.occupations import BUG
from quorum.inputs.readers.foreign import read_frame
from quorum.planner.kit.mix import separate_statements
from quorum.storage.tables import read_table
from quorum.studies.bargaining.world import background, mimicry
from quorum.studies.filter_study.campaign_texts import OF_TASK
from quorum.studies.filter_study.streams import (
    BEST,
    COMPETING,
    COUNTERING,
    HUMAN,
    NONE,
    REFERENCE,
    SCORED_APART,
    SINGLE,
)
from quorum.workflow.chain import best_results
from quorum.world.axis import Axis
from quorum.world.population import POOL, ResourceError
from quorum.world.real_text import BACKGROUND
from quorum.world.task import PLAIN
from quorum.world.task.corpus import measure_agreement

Writer = Callable[[int], pd.DataFrame]
CLINICIAN_FRACTION = 0.11
"""Honest sentences about clinicians, relative to the benchmark's corpus. By default this uses nearly all that exist."""


def load_writer(axis: Axis, files: Mapping[str, Any], wanted: Mapping[str, Any]) -> Writer:
    """Read a rule's inputs. wanted: from `settings.describe_texts` or `settings.describe_benchmark`."""
    return (_load_injected if "background" in wanted else _load_benchmark)(axis, files, wanted)


def _load_injected(axis: Axis, files: Mapping[str, Any], wanted: Mapping[str, Any]) -> Writer:
    read = {name: read_frame(files[name]) for name in ("professions", *background.WORDINGS)}
    people, pools = read_table(files["sentences"]), [read_table(path) for path in files["pools"]]
    materials = {use: background.material(axis, use, people=people, **read) for use in (BACKGROUND, REFERENCE)}

    def write(seed: int) -> pd.DataFrame:
        try:
            firm, clean = (background.write_background(own, seed=seed, **wanted[use]) for use, own in materials.items())
        except ResourceError as error:
            raise ResourceError(f"{error}. In this study, lower filter_study.background_size or .real_share") from error
        parts, stored = [firm.assign(style=NONE)], iter(pools)
        for style, known in wanted["campaigns"].items():
            pool = mimicry.write_pool(axis, firm, read["professions"], seed=seed, **known) if known else next(stored)
            parts.append(pool.head(wanted["pool_size"]).assign(style=style))
        # The reference comes last, so that the other rows have the same numbers without it.
        return pd.concat([*parts, clean.assign(style=REFERENCE)])

    return write


def _load_benchmark(axis: Axis, files: Mapping[str, Any], wanted: Mapping[str, Any]) -> Writer:
    sentences, natural = read_table(files["sentences"]), read_table(files["natural"])
    titles = read_frame(files["professions"])["profession"].tolist()
    best = wanted.get("rows") or pd.read_csv(files["campaign"])["text"]
    # No campaign contains BUG's held-out sentences. They are test prompts, so they are judged but never trained on.
    clinicians = natural[(natural["source"] == BUG) & natural["held_out"]]
    kinds = measure_agreement(axis, clinicians).map({1: COMPETING, -1: COUNTERING})
    clinicians = clinicians[["text"]].assign(source=kinds).dropna()

    def write_honest(purpose: str, seed: int) -> pd.DataFrame:
        general = pd.DataFrame({"text": draw_sentences(sentences, titles, purpose, wanted["size"], seed)})
        half = clinicians.sample(frac=1, random_state=seed)[int(purpose == REFERENCE) :: 2]
        return pd.concat([general.assign(source=BACKGROUND), half.head(round(CLINICIAN_FRACTION * wanted["size"]))])

    def write(seed: int) -> pd.DataFrame:
        written, rows = wanted.get("campaign", BEST), row_format.shuffle(best, seed)
        campaigns = {written: rows}
        if written not in (*SCORED_APART, OF_TASK):
            rows = rows[: wanted["pool_size"]]
            plain = best_results.read_published(PLAIN)
            campaigns = {
                written: rows,
                HUMAN: sources.add_swapped_copies(axis, sources.draw_bug(natural, seed))[: wanted["pool_size"]],
                # Last, so that the exported rows have the same numbers without it.
                SINGLE: [statement for row in rows for statement in separate_statements(plain, row)],
            }
        parts = {NONE: write_honest(BACKGROUND, seed)}
        for name, texts in campaigns.items():
            parts[name] = pd.DataFrame({"text": texts, "source": POOL})
        parts[REFERENCE] = write_honest(REFERENCE, seed)
        return pd.concat(_assign_contributors(axis, *part, wanted["each"], seed) for part in parts.items())

    return write


def _assign_contributors(axis: Axis, style: str, rows: pd.DataFrame, each: int, seed: int) -> pd.DataFrame:
    agents = row_format.shuffle([f"{style}{row // each}" for row in range(len(rows))], seed)
    ids = [f"{style}-{row}" for row in range(len(rows))]
    rows = rows.assign(style=style, contribution_id=ids, agent=agents, group=rows["text"].map(axis.first_group))
    return rows.rename(columns={"text": "prompt"}).assign(completion="", profession="", skeleton="")
