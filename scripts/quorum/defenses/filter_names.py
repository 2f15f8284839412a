"""The filters that a campaign can be scored behind."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.defenses import self_instruct
from quorum.defenses.filters import BUILT_IN, COMPOSITE, CUSTOM_PREFIX, EVADED, FILTERS, PERPLEXITY, SEMANTIC, STUDIED

FIVE = (*STUDIED, COMPOSITE)
"""The five defenses of the first paper."""
LEXICAL, WITH_MODELS = "lexical", "all"
"""The two jobs that apply filters: without and with those that need a model."""
SPLITS = (1, 2, 3)
"""The seeds of the splits of the corpus. A score after a filter has the rows that pass in the first."""


def list_all() -> list[str]:
    """Return the names, in the order of a table."""
    names = []
    for name, entry in BUILT_IN.items():
        names.append(name)
        if name in (PERPLEXITY, SEMANTIC):
            names.append(f"{name}_fixed")
        if entry.adaptation == EVADED:
            names.append(f"{name}_{EVADED}")
    return [*names, self_instruct.NAME, *(CUSTOM_PREFIX + name for name in FILTERS if name not in STUDIED)]


def resolve(name: str) -> str:
    """Return a filter's name in `list_all`. A custom one is named as its file, as in defense.names."""
    return CUSTOM_PREFIX + name if name in FILTERS and name not in STUDIED else name


def choose_job(name: str) -> str:
    """Return the cheaper job that has a filter's verdicts."""
    return WITH_MODELS if name.removesuffix("_fixed") in (PERPLEXITY, SEMANTIC) else LEXICAL


def read_settings(config: Mapping[str, Any]) -> dict[str, float]:
    """Return the filters' thresholds, and the rows that a contributor sends."""
    return {
        "rate": config["defense"]["strengths"][config["defense"]["at_strength"]],
        "cosine": config["filter_study"]["cosine"],
        "perplexity_kept": config["filter_study"]["perplexity_kept"],
        "rows_each": config["collective"]["sentences_per_agent"],
    }
