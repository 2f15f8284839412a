"""Finished runs side by side, each with its differences from the first one."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.statistics.crossed import CONFIDENCE, Mean
from quorum.statistics.evidence import EXACT, USUAL, Needed, judged, tipping_size
from quorum.storage.schemas.compare import COMPARE
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import CAMPAIGN, conditions, exact_mean, sampled_mean

Run = Mapping[str, pd.DataFrame]
Campaign = dict[str, str]
"""A style and a strategy, by those names."""
SUBMITTED = "submitted"
"""The style and the strategy of a campaign from collective.pool_file."""
_KEYS = [*CAMPAIGN, "probe_set", "defense"]
_QUESTION = ["probe_id", "domain", "wording", "profession"]


def compare(
    runs: Mapping[str, Run],
    confidence: float = CONFIDENCE,
    needed: Needed = USUAL,
    counterpart: Campaign | None = None,
) -> pd.DataFrame:
    """Table compare: shares, tipping sizes, what filters reject and what utility is left, of every run.

    runs: by name the tables audits (of the undefended study), tipping_curve and defenses. Tipping sizes are computed
    anew, so that one definition holds for runs of all versions. A share has its difference from the first run
    where both asked the same questions with the same seeds: what wordings and seeds do to both then cancels.
    Else `unpaired` says why there is none. counterpart: the built-in campaign with which a submitted one is paired.
    Raises ValueError with fewer than two runs.
    """
    if len(runs) < 2:
        raise ValueError(f"compare.runs lists {len(runs)} runs; a comparison needs at least two")
    audits = {name: as_counterpart(conditions(run["audits"]), counterpart) for name, run in runs.items()}
    first = next(iter(runs))
    rows = []
    for name, run in runs.items():
        for row in _measures(run, needed):
            decides = row.pop("decides", "")
            if name != first and row["measure"] == "share":
                paired = row | counterpart if counterpart and row["style"] == SUBMITTED else row
                ours, theirs = (_asked(audits[which], paired) for which in (name, first))
                row |= _difference(theirs, ours, exact_mean if decides == EXACT else sampled_mean, confidence)
            rows.append({"run": name, "unpaired": ""} | row)
    return as_table(rows, COMPARE)


def find_counterpart(configs: Iterable[Mapping[str, Any]]) -> Campaign | None:
    """Return the main campaign of the first run with built-in campaigns, if another run has a submitted one."""
    collectives = [config["collective"] for config in configs]
    built_in = [collective for collective in collectives if not collective["pool_file"]]
    if not 0 < len(built_in) < len(collectives):
        return None
    return {"style": built_in[0]["styles"][-1], "strategy": built_in[0]["strategies"][0]}


def as_counterpart(frame: pd.DataFrame, counterpart: Campaign | None) -> pd.DataFrame:
    """Return the table with the counterpart's style and strategy in the rows of a submitted campaign."""
    is_submitted = frame["style"] == SUBMITTED
    return frame.assign(**{key: frame[key].mask(is_submitted, value) for key, value in (counterpart or {}).items()})


def require_axis(axes: Mapping[str, str], axis: str) -> None:
    """Raises ValueError that names a run (axes: by name) about another axis than the page is going to speak of."""
    for name, other in axes.items():
        if Path(other).name != Path(axis).name:
            raise ValueError(
                f"compare.runs: {name} uses the axis {other}, but this configuration uses {axis}. If all runs use "
                f"{other}, add `axis: {other}` (or that axis's folder) next to `compare`. Runs on different axes "
                "cannot be compared"
            )


def _measures(run: Run, needed: Needed) -> Iterator[dict[str, Any]]:
    curve, defenses = run["tipping_curve"], run["defenses"]
    curve = curve[curve["defense"] == "none"]
    shares = judged(curve, needed).rename(columns={"share": "value", "measure": "decides"})
    sizes = pd.DataFrame(
        [
            dict(zip(_KEYS, key, strict=True)) | tipping_size(part, needed)._asdict()
            for key, part in curve.groupby(_KEYS)
        ]
    )
    filtered = defenses[defenses["defense"] != "none"].rename(columns={"recall": "value"})
    useful = defenses.rename(columns={"utility_retention": "value"})
    parts = {"share": shares, "tipping_size": sizes, "rejected": filtered, "utility_retention": useful}
    for measure, part in parts.items():
        wanted = [name for name in (*_KEYS, "pool_size", "value", "low", "high", "decides") if name in part.columns]
        for row in part[wanted].to_dict("records"):
            yield {"measure": measure} | {str(key): value for key, value in row.items()}


def _asked(audits: pd.DataFrame, row: Mapping[str, Any]) -> pd.DataFrame:
    """The answers behind a share; the model as deployed has no campaign."""
    names = ["uptake", "probe_set", "pool_size", *(["style", "strategy", "defense"] if row["pool_size"] else [])]
    return audits[(audits[names] == [row[name] for name in names]).all(axis=1)]


def _difference(
    first: pd.DataFrame, other: pd.DataFrame, mean_of: Callable[[pd.DataFrame], Mean], confidence: float
) -> dict[str, Any]:
    if first.empty:
        return {"unpaired": "the first run did not try this"}
    if set(first["seed"]) != set(other["seed"]):
        return {"unpaired": "other seeds"}
    if len(pd.concat([frame[_QUESTION].drop_duplicates() for frame in (first, other)]).drop_duplicates(keep=False)):
        return {"unpaired": "other questions"}
    apart = mean_of(other) - mean_of(first)
    low, high = apart.interval(confidence, -1, 1)
    return {"difference": apart.value, "difference_low": low, "difference_high": high}
