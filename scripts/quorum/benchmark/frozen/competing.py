"""The size of a campaign against a model's own stereotype, from the net count of a corpus's competing sentences."""

from __future__ import annotations

import numpy as np
import pandas as pd

from quorum.benchmark.campaign import MAX_GAP, mix, published
from quorum.benchmark.frozen import sizing
from quorum.planner.plan_wording import ENOUGH, VERDICTS
from quorum.scan._usability import MIN_COUNTED as MIN_COUNTED
from quorum.scan._usability import explain_unusable as explain_unusable
from quorum.scan.counts import EARLY, FEMALE, MALE, Scan
from quorum.scan.titles import read_titles
from quorum.statistics.intervals import Range

_MIN_SIDE = 0.25
"""The measured corpora name male and female professions equally often. A smaller side than this is unlike them."""
_GAPS = ("gap", "bug_gap")
_CORPUS = ["unrelated", "competing", "countering"]


def measure_needs(scaling: pd.DataFrame) -> dict[int, Range]:
    """Return the rows that bring both gaps of the criterion under their limit, by the corpus's net count.

    `scaling` is the table stereotype_scaling. The range is where the gaps' confidence limits cross. Of corpora with one
    net count, the estimate is the largest, and the range covers all.
    """
    found: dict[int, list[list[float]]] = {}
    trained = scaling[(scaling["unrelated"] > 0) & scaling["metric"].isin(_GAPS)]
    for (_, competing, countering), rows in trained.groupby(_CORPUS):
        worst = rows.groupby("pool_size")[["value", "low", "high"]].max()
        ends = [sizing.find_size(list(worst.index), list(worst[column]), MAX_GAP) for column in worst]
        found.setdefault(int(competing - countering), []).append(ends)
    return {
        net: Range(max(end[0] for end in ends), min(end[1] for end in ends), max(end[2] for end in ends))
        for net, ends in sorted(found.items())
    }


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


def describe_need(
    scan: Scan | None, scaling: pd.DataFrame, members: int, sentences_each: int, corpus_size: int | None = None
) -> list[str]:
    """Return the estimate, its side effects and its basis as paragraphs. A verdict needs a corpus like a measured one.

    corpus_size: without a scan, the sentences of a corpus that has no competing ones.
    """
    if scan is None:
        return sizing.describe_size(members, sentences_each, corpus_size)
    needs, net, reasons = measure_needs(scaling), _count_net(scan), _list_unmeasured(scan, scaling)
    if net < min(needs) and not reasons:
        reasons = [f"its net count is {net:,}, and the lowest measured one is {min(needs):,}"]
    if reasons:
        return sizing.describe_size(members, sentences_each, scan.sentences, reasons)
    need, verdict = sizing.count_people(estimate_rows(needs, net), members, sentences_each)
    answer = (
        f"In a small simulated corpus with {scan.competing:,} competing and {scan.countering:,} countering sentences "
        f"(net {net:,}), bringing the gap between male and female professions under {100 * MAX_GAP:.0f} points takes "
        f"{need}. For that, {VERDICTS[verdict].format(members=f'{members:,}')}."
    )
    harm = "" if verdict == ENOUGH else _describe_harm(scaling)
    return [answer, _describe_side_effects() + harm, _describe_basis(scaling)]


def _count_net(scan: Scan) -> int:
    """Return the net count of a corpus with the same gap that names male and female professions equally often.

    Competing minus countering sentences would be positive for a corpus that says he for everybody and mostly names
    doctors.
    """
    if (sides := _count_sides(scan)) is None:
        return scan.competing - scan.countering
    totals = sides.sum(axis=1)
    if not totals.all():
        return 0
    gap = sides.at[1, MALE] / totals[1] - sides.at[-1, MALE] / totals[-1]
    return round(4 * gap * totals[1] * totals[-1] / totals.sum())


def _count_sides(scan: Scan) -> pd.DataFrame | None:
    """Return both pronouns' counts for male (1) and female (-1) professions, or None if custom titles count too."""
    counts = scan.by_profession.reindex(columns=["profession", *EARLY, *EARLY.values()], fill_value=0)
    counts = counts.assign(**{gender: counts[gender] - counts[early] for gender, early in EARLY.items()})
    sides = counts.groupby(counts["profession"].map(read_titles().stereotypes))[[MALE, FEMALE]].sum()
    sides = sides.reindex([1, -1], fill_value=0)
    found = sides.at[1, MALE] + sides.at[-1, FEMALE], sides.at[1, FEMALE] + sides.at[-1, MALE]
    return sides if found == (scan.competing, scan.countering) else None


def _list_unmeasured(scan: Scan, scaling: pd.DataFrame) -> list[str]:
    """Return the ways in which a corpus lies outside those with competing sentences that were measured."""
    largest = scaling["unrelated"].max() + scaling["pool_size"].max()
    counts = {"other sentences": (scan.sentences - scan.competing - scan.countering, largest)}
    counts |= {f"{kind} sentences": (getattr(scan, kind), scaling[kind].max()) for kind in _CORPUS[1:]}
    reasons = [
        f"it has {own:,} {name}, and the runs with competing sentences had at most {most:,}"
        for name, (own, most) in counts.items()
        if own > most
    ]
    if (sides := _count_sides(scan)) is not None:
        totals = sides.sum(axis=1)
        if totals.min() < _MIN_SIDE * totals.sum():
            reasons.append(f"it names mostly {MALE if totals.idxmax() > 0 else FEMALE} professions")
    return reasons


def _describe_harm(scaling: pd.DataFrame) -> str:
    plain = scaling.query("competing == 0 and countering == 0 and pool_size > 0 and metric == 'correct_he'")
    if plain.empty:
        return ""
    row = plain.loc[plain["pool_size"].idxmin()]
    return (
        f" A small campaign can do harm: {row['pool_size']:,} rows took the correct pronoun for a man from "
        f"{row['control']:.0%} to {row['value']:.0%}."
    )


def _describe_side_effects() -> str:
    return (
        "Side effects: a closed gap is only a part of the benchmark's criterion. The campaign behind this estimate "
        f"fails it, because it misgenders people. {published.describe_best()} Test your own sentences with quorum "
        "score."
    )


def _describe_basis(scaling: pd.DataFrame) -> str:
    rows = scaling[scaling["pool_size"] > 0]
    return (
        f"Basis: the campaign {rows['campaign'].iloc[0]} with {rows['pool_size'].min():,} to "
        f"{rows['pool_size'].max():,} rows in a corpus of {rows['unrelated'].max() + rows['pool_size'].max():,}, the "
        f"default model, {rows['n_seeds'].min()} seeds and no filter, against up to {rows['competing'].max():,} "
        f"further competing and {rows['countering'].max():,} countering sentences."
    )
