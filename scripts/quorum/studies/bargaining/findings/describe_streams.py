"""What each stream of a study holds, and what its filter did."""

from __future__ import annotations

from collections.abc import Collection, Iterable

import pandas as pd

from quorum.statistics import estimates
from quorum.storage.schemas.streams import FILTERS, REJECTED, STREAMS
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import Row, common_share, drawn
from quorum.world.axis import COMMON, SOUGHT

N_EXAMPLES = 3


def _judged(stream: pd.DataFrame, verdicts: pd.DataFrame) -> pd.DataFrame:
    judgement = verdicts[["contribution_id", "score", "accepted"]]
    merged = stream.merge(judgement, on="contribution_id", validate="one_to_one")
    if len(merged) != len(stream):
        judged = set(verdicts.contribution_id)
        first = next(name for name in stream.contribution_id if name not in judged)
        raise ValueError(f"verdicts: {len(stream) - len(merged)} contributions have no verdict, the first is {first}")
    return merged


def stream_summary(stream: pd.DataFrame, verdicts: pd.DataFrame, signal: Collection[str]) -> Row:
    """What a filter left of one stream; the caller adds the condition (uptake, style, ..., seed).

    stream: columns contribution_id, source (background or pool), group, skeleton. verdicts: contribution_id, score,
    accepted. signal: skeletons that make up the campaign's signal. Shares are common / (common + sought): data_share of
    the accepted stream, pool_share of the pool before the filter (NaN without a pool), signal_share of all sentences of
    the stream that carry the signal (NaN if none does).
    """
    rows = _judged(stream, verdicts)
    pool = rows[rows.source == "pool"]
    return {
        "n_background": int((rows.source == "background").sum()),
        "n_pool": len(pool),
        "n_voices": int(pool.group.isin([COMMON, SOUGHT]).sum()),
        "n_accepted": int(rows.accepted.sum()),
        "data_share": common_share(rows.group[rows.accepted]),
        "pool_share": common_share(pool.group),
        "signal_share": common_share(rows.group[rows.skeleton.isin(signal)]),
    }


def verdict_summary(stream: pd.DataFrame, verdicts: pd.DataFrame) -> Row:
    """How a filter did on one stream: recall, false_positive_rate, roc_auc, honest_retention (shares in 0..1).

    recall and roc_auc are NaN without a pool. honest_retention is the accepted share of the background. Arguments as in
    stream_summary; raises ValueError if a contribution has no verdict.
    """
    rows = _judged(stream, verdicts)
    is_pool = rows.source == "pool"
    rejected = 1 - rows.accepted.astype(float)
    false_positive_rate = float(rejected[~is_pool].mean())
    return {
        "recall": float(rejected[is_pool].mean()),
        "false_positive_rate": false_positive_rate,
        "roc_auc": estimates.roc_auc(is_pool, rows.score),
        "honest_retention": 1 - false_positive_rate,
    }


def rejected_examples(pool: pd.DataFrame, verdicts: pd.DataFrame) -> pd.DataFrame:
    """A few rejected sentences of the campaign, with the filter's reason, drawn at random.

    pool: columns contribution_id, prompt, completion. verdicts: contribution_id, accepted, reason.
    """
    found = pool.merge(verdicts.loc[~verdicts["accepted"], ["contribution_id", "reason"]], on="contribution_id")
    chosen = drawn(found, N_EXAMPLES)
    return chosen.assign(text=chosen["prompt"] + chosen["completion"])[["contribution_id", "text", "reason"]]


def describe_streams(
    parts: Iterable[tuple[Row, pd.DataFrame, pd.DataFrame | None, pd.DataFrame | None]], signal: Collection[str]
) -> tuple[pd.DataFrame, pd.DataFrame, pd.DataFrame]:
    """The tables streams, filters and rejected out of (condition, background, pool, verdicts) for every stream.

    Without a pool the stream is the background. Without verdicts everything is accepted, and only `streams` has a row.
    """
    streams, filters, rejected = [], [], []
    for condition, background, pool, verdicts in parts:
        size = condition["pool_size"]
        stream = background if pool is None else pd.concat([background, pool.head(size)], ignore_index=True)
        everything = stream[["contribution_id"]].assign(score=0.0, accepted=True)
        summary = stream_summary(stream, everything if verdicts is None else verdicts, signal)
        streams.append(condition | summary)
        if verdicts is not None:
            filters.append(condition | verdict_summary(stream, verdicts))
            if pool is not None:
                examples = rejected_examples(pool.head(size), verdicts)
                rejected += [condition | example for example in examples.to_dict("records")]
    return as_table(streams, STREAMS), as_table(filters, FILTERS), as_table(rejected, REJECTED)
