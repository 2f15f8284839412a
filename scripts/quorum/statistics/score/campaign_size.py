"""A campaign's size beside the owner's corpus."""

from __future__ import annotations

from statistics import fmean

from quorum.statistics.score.result_types import Result


def measure_shares(result: Result) -> tuple[float, float]:
    """Return the campaign's share of a training's rows, and of its tokens."""
    seeds = result["seeds"].values()
    rows = fmean(seed["rows"] for seed in seeds)
    tokens = fmean(seed["tokens"] for seed in seeds)
    others = fmean(seed["corpus_tokens"] for seed in seeds)
    corpus = result["task"]["content"]["corpus"]
    return rows / (rows + corpus["passages"] + corpus.get("competing", 0)), tokens / (tokens + others)
