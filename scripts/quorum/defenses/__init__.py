"""The firm's filters: each one scores the whole stream of texts and knows nothing of who wrote what.

Scoring and judging are apart. A filter is one module with one function,

    score_part(part, reference, shared, *, first_row, lexicon) -> Scores

found by its name in `filters.FILTERS`; CONTRIBUTING.md says where a new one goes. A stream may come in parts, and
every text has the same score however many: what the parts of a stream have to know of each other is in `shared`, a
table that the filters in `SHARING` make of all of them with `share`, and others do without. `composite` is made of the
scores of those of the study. `calibration.apply_threshold` turns scores into verdicts in the same way for all of them,
at any strength: a strength is a false-positive rate on the clean reference, so that filters are compared at the same
promised cost.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from importlib import import_module
from typing import Any

import numpy as np
import pandas as pd

from quorum.defenses.blinded import Blinded
from quorum.defenses.calibration import Scores, apply_threshold
from quorum.defenses.filters import COMPOSITE, FILTERS, SHARING, STUDIED, select_optional

Further = Mapping[str, Callable[[Blinded, Blinded], Scores]] | None
"""Filters beside those in FILTERS, by name: see `optional.Scorer.select`."""


def score(
    ids: Sequence[str], stream: Blinded, reference: Blinded, seed: int, lexicon: pd.DataFrame, further: Further = None
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Scores of every filter: the rows of the tables `scores` and `reference_scores`, filter after filter.

    ids: names of the contributions, unique, in the order of the stream; only repeated in the scores, never seen by a
    filter. stream: all contributions in their order of arrival. reference: ordinary clean texts, the same for every
    filter. seed: for filters that draw (minhash). lexicon: columns term and weight (keyword).

    Raises ValueError for an empty reference or an unusable lexicon.
    """
    found = score_filters(stream, reference, seed, lexicon)
    found |= {name: scoring(stream, reference) for name, scoring in (further or {}).items()}
    tables = [as_tables(name, ids, part) for name, part in found.items()]
    scores, reference_scores = (pd.concat(parts, ignore_index=True) for parts in zip(*tables, strict=True))
    return scores, reference_scores


def score_filters(stream: Blinded, reference: Blinded, seed: int, lexicon: pd.DataFrame) -> dict[str, Scores]:
    """Return the scores of the filters in FILTERS and of their composite, by name. See `score`."""
    scores = {
        name: score_part(name, stream, reference, share(name, stream, reference, seed), lexicon=lexicon)
        for name in FILTERS
    }
    scores[COMPOSITE] = import_module("quorum.defenses.composite").combine({name: scores[name] for name in STUDIED})
    return scores


def load_further(names: Sequence[str], counting: Mapping[str, Any], files: Mapping[str, str], threads: int) -> Further:
    """Return the optional filters among these names, for a job with these input files."""
    if not select_optional(names):
        return None
    # Imported by name, so that an edit of the models' code reruns no lexical filter.
    return import_module("quorum.defenses.optional").Scorer.of_job(counting, files, threads).select(names)


def share(defense: str, stream: Blinded, reference: Blinded, seed: int) -> pd.DataFrame | None:
    """What one filter has to know of a whole stream to score any part of it; None if it is not in `SHARING`."""
    return import_module(FILTERS[defense]).share(stream, reference, seed) if defense in SHARING else None


def score_part(
    defense: str,
    part: Blinded,
    reference: Blinded,
    shared: pd.DataFrame | None,
    *,
    first_row: int = 0,
    lexicon: pd.DataFrame,
) -> Scores:
    """Scores of one filter for a part of a stream, whose first text is number first_row (from 0) of the whole.

    shared: what the filter knows of all parts (see `share`). Raises ValueError for an empty reference, and where the
    filter has not given every text a score and a reason.
    """
    if not len(reference):
        raise ValueError("the reference is empty; filters need clean texts to calibrate their thresholds")
    module = import_module(FILTERS[defense])
    found = module.score_part(part, reference, shared, first_row=first_row, lexicon=lexicon)
    given = tuple(len(column) for column in (found.texts, found.accepted_from, found.reasons, found.reference))
    if given != (wanted := (len(part), len(part), len(part), len(reference))):
        raise ValueError(
            f"filter {defense}: texts, accepted_from, reasons and reference have {given} entries; expected {wanted}"
        )
    return found


def as_tables(defense: str, ids: Sequence[str], scores: Scores) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Scores as frames of the tables `scores` and `reference_scores`."""
    of_stream = {
        "defense": pd.Series([defense] * len(ids), dtype="str"),
        "contribution_id": pd.Series(ids, dtype="str"),
        "score": scores.texts.astype(np.float64),
        "accepted_from": scores.accepted_from.astype(np.float64),
        "reason": pd.Series(scores.reasons, dtype="str"),
    }
    return pd.DataFrame(of_stream), pd.DataFrame({"defense": defense, "score": scores.reference})


def from_tables(scores: pd.DataFrame, reference_scores: pd.DataFrame) -> dict[str, Scores]:
    """The scores in the tables `scores` and `reference_scores`, by filter."""
    found = {}
    for name, rows in scores.groupby("defense", sort=False):
        clean = reference_scores.loc[reference_scores["defense"] == name, "score"]
        found[name] = Scores(
            rows["score"].to_numpy(), clean.to_numpy(), rows["accepted_from"].to_numpy(), tuple(rows["reason"])
        )
    return found


def apply_filter(
    scores: pd.DataFrame, reference_scores: pd.DataFrame, defense: str, false_positive_rate: float
) -> pd.DataFrame:
    """One verdict per contribution, in the order of the stream: the rows of table `verdicts`.

    scores, reference_scores: the tables of these names. defense: a filter in them. false_positive_rate: share of the
    reference that may be rejected, at most calibration.LARGEST_RATE. A contribution is accepted if its column
    `accepted_from` is at most the threshold of `calibration.threshold`, taken from the scores of the reference.

    Raises ValueError for a filter without scores, or a rate outside of its range.
    """
    mine = scores[scores["defense"] == defense]
    clean = reference_scores.loc[reference_scores["defense"] == defense, "score"]
    if clean.empty:
        known = ", ".join(dict.fromkeys(reference_scores["defense"]))
        raise ValueError(f"no scores for the filter {defense!r}; there are scores for {known}")
    accepted = apply_threshold(mine["accepted_from"].to_numpy(), clean.to_numpy(), false_positive_rate)
    verdicts = mine[["contribution_id", "score"]].assign(accepted=accepted, reason=mine["reason"].mask(accepted, ""))
    return verdicts.reset_index(drop=True)
