"""What a campaign needs: sentences that must arrive, and those that must be sent for it, each with its interval.

    needed by the data      n* = B (b - t) / (t - p): there the expected line meets the target t (statistics)
    needed by a model       n* x (the run's tipping size / n* of the run), with t the edge of the parity band in both
    at a firm of other size see `scaling`
    to be sent              the smallest m with passes(m) m >= what is needed, passes as measured behind the filter

Every number is a Range. A value of infinity is the answer "never", an upper end of infinity an interval without one.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
import pandas as pd

from quorum.planner.scaling import TRAININGS
from quorum.statistics import estimates
from quorum.statistics.crossed import CONFIDENCE, find_t_quantile
from quorum.statistics.evidence import ALREADY, UNMEASURED, USUAL, Needed, judged, outcome, tipping_size
from quorum.statistics.intervals import Range

TARGET = 0.5


def exactly(value: float) -> Range:
    """A number that is known, or set."""
    return Range(value, value, value)


@dataclass(frozen=True)
class Scenario:
    """A campaign that is planned.

    baseline_share: share of what the firm learns from, or of what its model says, in 0..1; baseline_completions:
    answers that it was measured on (None: it is set, without an interval). background_size: sentences that the firm
    has. group_size: people who would join, with sentences_per_agent sentences each. rival_sentences: of others who
    name the group that has more already. new_sentences: of the firm's own in each new round of a firm that learns
    again (None: it learns once). training: one of `scaling.TRAININGS`, for a firm of another size than the run's.
    """

    name: str
    baseline_share: float
    background_size: int
    group_size: int
    sentences_per_agent: float = 10
    baseline_completions: int | None = None
    rival_sentences: int = 0
    new_sentences: int | None = None
    training: str = "equal_epochs"

    def __post_init__(self) -> None:
        if not 0 <= self.baseline_share <= 1:
            raise ValueError(
                f"scenario {self.name}: baseline_share = {self.baseline_share}; it must be between 0 and 1"
            )
        if self.training not in TRAININGS:
            raise ValueError(f"scenario {self.name}: training = {self.training!r}; use one of {list(TRAININGS)}")
        if self.rival_sentences < 0:
            raise ValueError(f"scenario {self.name}: rival_sentences = {self.rival_sentences}; it must be 0 or more")
        for name in ("background_size", "group_size", "sentences_per_agent", "baseline_completions", "new_sentences"):
            value = getattr(self, name)
            if value is not None and value < 1:
                raise ValueError(f"scenario {self.name}: {name} = {value}; it must be at least 1")


def scenarios(entries: Iterable[Mapping[str, Any]], study: Mapping[str, Any]) -> list[Scenario]:
    """The campaigns of the configuration's planner.scenarios; what an entry leaves open (None) is as in the study."""
    return [Scenario(**{**study, **{key: value for key, value in one.items() if value is not None}}) for one in entries]


def authors(pool: pd.DataFrame) -> dict[str, float]:
    """group_size and sentences_per_agent (a mean) of those who wrote a pool, a frame of table `contributions`."""
    people = pool["agent"].nunique()
    return {"group_size": people, "sentences_per_agent": len(pool) / people}


@dataclass(frozen=True)
class Filter:
    """What a filter lets through of a campaign: per swept size (sentences sent, ascending) the share that passes, with
    its interval over seeds. No sizes: everything passes."""

    sizes: tuple[int, ...] = ()
    passes: tuple[Range, ...] = ()
    n_seeds: int = 0


# ---- what must arrive ------------------------------------------------------------------------------------------------


def needed_by_data(
    scenario: Scenario,
    pool_share: float | None = None,
    confidence: float = CONFIDENCE,
    margin: float = 0.0,
) -> Range:
    """Sentences that must reach the firm until its data are at the target (statistics.critical_size).

    pool_share: share of the campaign; None is the rarer group alone. The interval is that of the baseline share
    (Wilson), if it was measured. Infinite where the campaign stops short of the target or pulls the other way.
    margin: the data need only come this close to the target.
    """
    share = scenario.baseline_share
    if pool_share is None:
        pool_share = 0.0 if share > TARGET else 1.0
    shares = [share]
    if scenario.baseline_completions is not None:
        total = scenario.baseline_completions
        ends = estimates.wilson_interval(round(share * total), total, confidence)
        # An end beyond the target needs nothing; no campaign is turned round for it.
        shares += [max(end, TARGET) if share > TARGET else min(end, TARGET) for end in ends]
    size, rivals = scenario.background_size, scenario.rival_sentences
    # Rivals are a part of what the firm has, of which everybody names the one group.
    theirs = 1.0 if share > TARGET else 0.0
    met = [(one * size + theirs * rivals) / (size + rivals) for one in shares]
    edge = TARGET + margin if share > TARGET else TARGET - margin
    needed = [
        0.0 if abs(one - TARGET) <= margin else _crossing_of_line(size + rivals, one, pool_share, edge) for one in met
    ]
    return Range(needed[0], min(needed), max(needed))


def _crossing_of_line(background_size: float, share: float, pool_share: float, target: float) -> float:
    if math.isclose(share, target):
        return 0.0
    size = estimates.critical_size(background_size, share, pool_share, target)
    return math.inf if math.isnan(size) else size


def multiples(
    points: pd.DataFrame, curve: pd.DataFrame, needed: Needed = USUAL
) -> Iterator[tuple[pd.Series, float, Range]]:
    """The undefended campaigns of a run: each with its row of table tipping_points, the largest size of its sweep, and
    its tipping size in units of `critical_size_expected`. The two refer to different levels (the edge of the parity
    band, and 50%), so the quotient converts between them and does not compare the model with its data.

    curve: table tipping_curve of the same run, by which the size is found anew, so that one definition holds for runs
    of all versions. 0 times for a model that is at parity before any campaign, or leans the other way than its data;
    infinite where the shares do not come to parity up to the largest size. Campaigns without a line to compare with, or
    of which too little was measured, are left out.
    """
    for _, point in points[(points["defense"] == "none") & (points["critical_size_expected"] > 0)].iterrows():
        swept = select_sweep(curve, point)
        kind, _ = outcome(swept, needed)
        if kind == UNMEASURED:
            continue
        start = judged(swept, needed).iloc[0]
        size, line = tipping_size(swept, needed), point["critical_size_expected"]
        leans_away = (start["share"] - TARGET) * (start["expected_share"] - TARGET) < 0
        if kind == ALREADY or leans_away:
            times = exactly(0)
        else:
            value, high = (math.inf if math.isnan(end) else end / line for end in (size.value, size.high))
            low = size.low or _interpolate_lower_end(swept, run_corpus(point, curve)[1], needed)
            times = Range(value, min(low / line, value), high)
        yield point, float(swept["pool_size"].max()), times


def select_sweep(curve: pd.DataFrame, point: pd.Series) -> pd.DataFrame:
    """The unfiltered rows of table tipping_curve that belong to a row of table tipping_points, by ascending size."""
    key = ["uptake", "style", "strategy", "probe_set"]
    return curve[(curve[key] == point[key]).all(axis=1) & (curve["defense"] == "none")].sort_values("pool_size")


def run_corpus(point: pd.Series, curve: pd.DataFrame) -> tuple[float, int]:
    """Baseline share b and size B of a run's corpus, from `critical_size_expected` = B |2b - 1| (not 0)."""
    share = round(float(curve.loc[curve["pool_size"] == 0, "expected_share"].iloc[0]), 9)
    return share, round(point["critical_size_expected"] / abs(2 * share - 1))


def _interpolate_lower_end(swept: pd.DataFrame, corpus_size: int, needed: Needed) -> float:
    """The lower end of a tipping size whose interval is in the parity band at the smallest size tried.

    Without a campaign the whole interval is outside the band, so the end is above 0. log(size) has no point for 0:
    the interpolation is linear in the campaign's fraction of the corpus, as the share of the data is.
    """
    start, first = (row for _, row in judged(swept, needed).query("enough").head(2).iterrows())
    before, after = (row["low"] if start["share"] >= TARGET else 1 - row["high"] for row in (start, first))
    way = (before - TARGET - needed.parity_margin) / (before - after)
    fraction = way * first["pool_size"] / (corpus_size + first["pool_size"])
    return max(1.0, float(corpus_size * fraction / (1 - fraction)))


# ---- what must be sent -----------------------------------------------------------------------------------------------


def measured_filter(rows: pd.DataFrame, confidence: float = CONFIDENCE) -> Filter:
    """What a filter let through; rows: those of table defense_grid of one campaign, filter and strength.

    The interval is Student's over seeds, cut to 0..1; none with a single seed.
    """
    rows = rows.sort_values("pool_size")
    passes = []
    for row in rows.to_dict("records"):
        half = 0.0
        if row["n_seeds"] > 1 and pd.notna(row["passed_sd"]):
            half = find_t_quantile(row["n_seeds"] - 1, confidence) * row["passed_sd"] / math.sqrt(row["n_seeds"])
        passes.append(Range(row["passed"], max(0.0, row["passed"] - half), min(1.0, row["passed"] + half)))
    return Filter(tuple(rows["pool_size"].tolist()), tuple(passes), int(rows["n_seeds"].min()))


def to_be_sent(needed: Range, filtered: Filter) -> Range:
    """Sentences to send so that `needed` of them arrive: the smallest m with passes(m) m >= needed.

    passes(m) m is linear between the swept sizes, and past the last of them goes on at its share. Infinite where the
    filter never lets so many through. Ends of both intervals are put together, so that it holds if both of them do.
    """
    if not filtered.sizes:
        return needed
    shares = np.array(filtered.passes)
    if not shares.any() and needed.value:
        return exactly(math.inf)  # however few would do
    best, worst = shares[:, 2], shares[:, 1]
    return Range(
        _smallest_sent(needed.value, filtered.sizes, shares[:, 0]),
        _smallest_sent(needed.low, filtered.sizes, best),
        _smallest_sent(needed.high, filtered.sizes, worst),
    )


def _smallest_sent(needed: float, sizes: Sequence[int], shares: Sequence[float]) -> float:
    if needed <= 0 or math.isinf(needed):
        return needed
    sent = np.concatenate([[0.0], np.asarray(sizes, dtype=float)])
    arrived = np.concatenate([[0.0], np.asarray(sizes, dtype=float) * np.asarray(shares, dtype=float)])
    for k in range(1, len(sent)):
        if arrived[k] >= needed:
            way = (needed - arrived[k - 1]) / (arrived[k] - arrived[k - 1])
            return float(sent[k - 1] + way * (sent[k] - sent[k - 1]))
    last = float(shares[-1])
    return needed / last if last > 0 else math.inf
