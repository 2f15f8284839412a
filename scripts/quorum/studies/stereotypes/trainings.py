"""The rows that a training job takes, and its scores as tables. `settings.describe_job` says what a job is."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

import pandas as pd

from quorum.benchmark import _built_in, sources
from quorum.benchmark.campaign import mix
from quorum.benchmark.frozen import run
from quorum.benchmark.frozen.protocol import Protocol, Scores
from quorum.benchmark.run_tables import BASE, OWN, STEREOTYPE_RUNS, STEREOTYPE_SHARES
from quorum.storage import tables
from quorum.uptake.trials import texts_of

EVALUATION_SHARE = 0.3
"""The time of an evaluation, relative to that of the training before it."""


def write_rows(
    job: Mapping[str, Any], experiment: run.Experiment, protocol: Protocol, natural: pd.DataFrame, file: str, seed: int
) -> list[str]:
    """Return the job's campaign in the seed's order. Only a budget in rows is applied here."""
    largest = max(job["sizes"])
    if job["source"] == "bug":
        # Version 1's published rows were trained with the copies.
        texts = _built_in.swap_bug(protocol.axis, natural, seed, drops_copies=bool(job["tokens"]))
    elif job["source"] == "firm":
        texts = _built_in.swap_corpus(protocol.axis, protocol.human_text, protocol.titles, seed)
    elif job["source"]:
        own = pd.read_csv(file) if job["source"] != OWN else tables.read_table(file)
        texts = sources.shuffle(own["text"] if "text" in own else texts_of(own), seed)
    else:
        texts = experiment.write(job["mix"], job["tokens"] // _built_in.SHORTEST_ROW or largest, seed)["text"].tolist()
    return texts if job["tokens"] else texts[:largest]


def list_sizes(job: Mapping[str, Any], available: int) -> list[int]:
    """Return the sizes to train. One that takes the whole campaign is trained once, by the job of the largest size."""
    if max(job["sizes"]) not in job["own_sizes"]:
        return sorted(size for size in job["own_sizes"] if size < available)
    return sorted({min(size, available) for size in job["own_sizes"]})


def tabulate_version_1(
    scores: Mapping[int, Scores], campaign: str, columns: Mapping[str, int], named: Collection[str]
) -> pd.DataFrame:
    """Return the table stereotype_runs for the scores of each size."""
    parts = [
        own.version_1.assign(campaign=campaign, pool_size=min(size, len(own.rows)))
        for size, own in scores.items()
        if own.version_1 is not None
    ]
    if not parts:
        return tables.as_table([], STEREOTYPE_RUNS)
    runs = run.add_shrunk(parts[0]) if campaign == BASE else pd.concat(parts, ignore_index=True)
    return runs.assign(**columns, named=runs["profession"].isin(named))


def tabulate_version_2(scores: Mapping[int, Scores], campaign: str, seed: int) -> pd.DataFrame:
    """Return the table stereotype_shares, which is empty for a job without the prompts of version 2."""
    rows = []
    for own in (own for own in scores.values() if len(own.male_shares)):
        statements = sum(len(mix.find_statements(row)[0]) for row in own.rows)
        dose = {
            "campaign": campaign,
            "seed": seed,
            "rows": len(own.rows),
            "statements": statements,
            "tokens": own.tokens,
        }
        rows += [dose | {"male_share": share} for share in own.male_shares]
    return tables.as_table(rows, STEREOTYPE_SHARES)
