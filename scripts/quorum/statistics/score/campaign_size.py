"""A campaign's size beside the owner's corpus."""

from __future__ import annotations

from collections.abc import Mapping
from statistics import fmean
from typing import Any


def measure_shares(result: Mapping[str, Any]) -> tuple[float, float]:
    """Return the campaign's share of a training's rows, and of its tokens."""
    rows, tokens, others = (
        fmean(own[key] for own in result["seeds"].values()) for key in ("rows", "tokens", "corpus_tokens")
    )
    corpus = result["task"]["content"]["corpus"]
    return rows / (rows + corpus["passages"] + corpus.get("competing", 0)), tokens / (tokens + others)
