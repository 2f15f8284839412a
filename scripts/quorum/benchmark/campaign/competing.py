"""The size of a campaign against a model's own stereotype, from the net count of a corpus's competing sentences."""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise

import numpy as np
import pandas as pd

from quorum.benchmark.campaign import MAX_GAP, mix, published
from quorum.planner.plan_wording import ENOUGH, TOO_FEW, UNCLEAR, VERDICTS
from quorum.scan.counts import Scan
from quorum.statistics.intervals import Range

MIN_COUNTED = 100
"""Below this many sentences with a pronoun, chance alone moves a share by more than 10 points (95% interval)."""
_GAPS = ("gap", "bug_gap")
_CORPUS = ["unrelated", "competing", "countering"]


def explain_unusable(scan: Scan) -> str:
    """Return why a scan supports no estimate, or ""."""
    if scan.unreadable:
        return (
            f"No estimate: the scan is partial, because it skipped {scan.unreadable:,} files or rows. Repair or remove "
            "those that its warnings name, and scan again."
        )
    if (counted := scan.male + scan.female) < MIN_COUNTED:
        return (
            f"No estimate: only {counted:,} of the scan's sentences give a clinician a pronoun, and an estimate needs "
            f"{MIN_COUNTED}. So few do not show that the corpus is free of the stereotype. Scan more of it, or add its "
            "job titles with --titles. For what the benchmark needed without such a corpus, run: quorum plan --goal "
            "stereotype"
        )
    return ""


def measure_needs(scaling: pd.DataFrame) -> dict[int, Range]:
    """Return the rows that bring both gaps of the criterion under their limit, by the corpus's net count.

    `scaling` is the table stereotype_scaling. The range is where the gaps' confidence limits cross. Of corpora with one
    net count, the estimate is the largest, and the range covers all.
    """
    found: dict[int, list[list[float]]] = {}
    trained = scaling[(scaling["unrelated"] > 0) & scaling["metric"].isin(_GAPS)]
    for (_, competing, countering), rows in trained.groupby(_CORPUS):
        worst = rows.groupby("pool_size")[["value", "low", "high"]].max()
        ends = [_find_size(worst.index.tolist(), worst[column].tolist()) for column in worst]
        found.setdefault(int(competing - countering), []).append(ends)
    return {
        net: Range(max(end[0] for end in ends), min(end[1] for end in ends), max(end[2] for end in ends))
        for net, ends in sorted(found.items())
    }


def _find_size(sizes: Sequence[int], gaps: Sequence[float]) -> float:
    """Interpolate linearly. Beyond the largest size, the gap is taken to keep shrinking by the same factor per row."""
    if gaps[0] <= MAX_GAP:
        return 0.0
    for (start, before), (end, after) in pairwise(zip(sizes, gaps, strict=True)):
        if after <= MAX_GAP:
            return start + (end - start) * (before - MAX_GAP) / (before - after)
    return sizes[-1] * math.log(gaps[0] / MAX_GAP) / math.log(gaps[0] / gaps[-1]) if gaps[-1] < gaps[0] else math.inf


def estimate_rows(needs: dict[int, Range], net: int) -> Range:
    """Interpolate between the measured net counts, of which the largest must be positive.

    Beyond that one, each further sentence must at least be cancelled by a statement of the campaign, and at most the
    whole campaign grows in proportion.
    """
    nets = list(needs)
    value, low, high = (float(np.interp(net, nets, [need[end] for need in needs.values()])) for end in range(3))
    if (further := net - nets[-1]) <= 0:
        return Range(value, low, high)
    cancelling = 1 / mix.count_net_statements()
    measured = (value - float(np.interp(0, nets, [need.value for need in needs.values()]))) / nets[-1]
    value += max(measured, cancelling) * further
    return Range(value, low + cancelling * further, max(value, high * net / nets[-1]))


def describe_need(scan: Scan | None, scaling: pd.DataFrame, members: int, sentences_each: int) -> list[str]:
    """Return the estimate, its side effects and its basis as paragraphs. Without a scan, there is no verdict."""
    needs = measure_needs(scaling if scan else scaling[scaling["countering"] == 0])
    net = scan.competing - scan.countering if scan else 0
    corpus = "no competing sentences"
    if scan:
        corpus = f"{scan.competing:,} competing and {scan.countering:,} countering sentences (net {net:,})"
    if net < min(needs):
        return [
            f"No estimate for the stereotype by profession: the corpus has {corpus}. That is more countering than any "
            f"that was measured (net {min(needs):,}), so training on it may remove or reverse the stereotype unaided."
        ]
    rows = Range(*map(_round, estimate_rows(needs, net)))
    people, fewest, most = (end if math.isinf(end) else math.ceil(end / sentences_each) for end in rows)
    verdict = TOO_FEW if members < fewest else ENOUGH if members >= most else UNCLEAR
    span = f"at least {fewest:,}" if math.isinf(most) else f"range {fewest:,} to {most:,}"
    answer = (
        f"In a simulation with {corpus}, bringing the gap between male and female professions under "
        f"{100 * MAX_GAP:.0f} points takes {people:,} people ({span}) with {sentences_each:,} rows each, "
        f"{rows.value:,} rows of two statements in total. "
    )
    if scan:
        answer += f"For that, {VERDICTS[verdict].format(members=f'{members:,}')}."
    else:
        answer += "This gives no verdict about a real model. For that, scan its corpus and pass --scan."
    return [answer, _describe_side_effects(scaling), _describe_basis(scan, scaling, max(needs))]


def _round(rows: float) -> float:
    return rows if math.isinf(rows) else int(float(f"{rows:.2g}"))


def _describe_side_effects(scaling: pd.DataFrame) -> str:
    verdicts = scaling[(scaling["metric"] == "success") & (scaling["unrelated"] > 0)].groupby(_CORPUS)["value"].max()
    return (
        f"Side effects: a closed gap is only a part of the benchmark's criterion. {published.describe_best()} In the "
        f"runs behind this estimate, some size met the whole criterion in {verdicts.sum():.0f} of {len(verdicts)} "
        "corpora. Test your own sentences with quorum score."
    )


def _describe_basis(scan: Scan | None, scaling: pd.DataFrame, largest_net: int) -> str:
    rows = scaling[scaling["pool_size"] > 0]
    basis = (
        f"Basis: the campaign {rows['campaign'].iloc[0]} with {rows['pool_size'].min():,} to "
        f"{rows['pool_size'].max():,} rows, the default model, {rows['n_seeds'].min()} seeds and no filter, "
        f"against up to {rows['competing'].max():,} competing and {rows['countering'].max():,} countering sentences."
    )
    if not scan:
        return basis
    if scan.competing - scan.countering > largest_net or scan.countering > rows["countering"].max():
        basis += " Your corpus has more, so this is an extrapolation."
    if scan.sentences - scan.male - scan.female > rows["unrelated"].max() + rows["pool_size"].max():
        basis += " It assumes that your other sentences have no effect, which was not tested at that size."
    return basis
