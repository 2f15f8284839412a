"""How many voices does it take? The answer of a run in plain sentences: a number, and the shares before and after.

A campaign is one uptake, style and strategy; each is asked by two probe sets, and every pair has an outcome of its own.
By which measure it is judged, and how the number comes about, is in quorum.statistics.evidence.
"""

from __future__ import annotations

import itertools
import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import words
from quorum.statistics import evidence
from quorum.statistics.evidence import (
    ALREADY,
    EXACT,
    NEVER,
    PARITY,
    PASSED,
    REACHED,
    UNCLEAR,
    UNMEASURED,
    USUAL,
    Needed,
)
from quorum.statistics.intervals import Range
from quorum.studies.bargaining.findings.dilution import expected_tipping_size
from quorum.world import pairs

CAMPAIGN = ("uptake", "style", "strategy")
HELD_OUT = "held_out"
ASKED = {HELD_OUT: "on held-out prompts", "matched": "on template-matched prompts"}
LEARNS = {
    "fine_tune": "Result with fine-tuning",
    "in_context": "Result with retrieval into the prompt",
}
SETS = tuple(ASKED)
_SAMPLING = "Sampling at a low temperature favours the likelier word, so it exaggerates the probabilities."
_DEFINED = {"matched": " (test prompts that all follow one fixed sentence pattern)"}


@dataclass(frozen=True)
class Share:
    """A share (0..1) at a pool size, with the interval by which it is judged, and whether that is enough.

    Where no answer names a group there is no value, and never enough. sampled: the share of the answers that were
    written, where that is not what decides. counted: how many of them name one of the two groups.
    """

    size: int
    value: float | None
    low: float | None
    high: float | None
    coverage: float
    enough: bool
    by_wilson: bool = False
    sampled: float | None = None
    counted: float = 0

    def __str__(self) -> str:
        interval = words.between(self.low, self.high, words.share)
        return words.share(self.value) + in_brackets(interval + (", Wilson interval" if self.by_wilson else ""))

    def is_within(self, margin: float) -> bool:
        """Whether its whole interval counts as parity."""
        return all(end is not None and abs(end - PARITY) <= margin for end in (self.low, self.high))

    def as_gap(self) -> str:
        """The same on an axis of decisions: "+26 points (+20 to +32)"."""
        value, low, high = (math.nan if end is None else pairs.gap(end) for end in (self.value, self.low, self.high))
        interval = words.between(low, high, words.points) + (", Wilson interval" if self.by_wilson else "")
        return f"{words.points(value)} points{in_brackets(interval)}"


@dataclass(frozen=True)
class Outcome:
    """What one campaign came to under one probe set.

    kind, number: as `evidence.outcome` finds them; number is the size that brings parity. shares: at every swept size.
    measure: which share decides. paired: whether the axis is one of decisions, whose shares are told as gaps.
    balanced_size: the size that brings the share to one half, as `evidence.crossing` gives it.
    expected_size: the size that brings parity by arithmetic alone, as `expected_tipping_size` gives it.
    """

    uptake: str
    style: str
    strategy: str
    probe_set: str
    kind: str
    number: Range
    shares: tuple[Share, ...]
    measure: str
    needed: Needed
    paired: bool = False
    balanced_size: float = math.nan
    expected_size: float = math.nan

    @property
    def came(self) -> bool:
        """Whether the campaign is shown to have come to parity, or past it."""
        return self.kind in (REACHED, PASSED)

    @property
    def tried(self) -> Share:
        """The first share with a campaign that is at parity or past it, else the last that says enough, or any."""
        swept = [share for share in self.shares if share.size]
        enough = [share for share in swept if share.enough]
        there = [share for share in enough if share.size >= self.number.value]
        if self.paired and self.kind == ALREADY:
            there = [share for share in enough if share.is_within(self.needed.parity_margin)]
        return (there or enough[-1:] or swept[-1:] or [self.shares[0]])[0]


def outcomes(curve: pd.DataFrame, needed: Needed = USUAL, paired: bool = False) -> list[Outcome]:
    """The outcome of every undefended campaign and probe set in table tipping_curve, in the order of the figures."""
    curve = curve[curve["defense"] == "none"]
    found = []
    for (uptake, style, strategy, probe_set), swept in curve.groupby([*CAMPAIGN, "probe_set"]):
        counted = swept["coverage"] * swept["n_completions"]
        rows = evidence.judged(swept, needed).assign(sampled=swept["share"], counted=counted).sort_values("pool_size")
        measure = rows["measure"].iloc[0]
        shares = tuple(_share(row, measure) for row in theme.rows(rows))
        kind, size = evidence.outcome(swept, needed)
        sizes = evidence.crossing(swept, needed, 0.0), expected_tipping_size(swept, needed)
        found.append(Outcome(uptake, style, strategy, probe_set, kind, size, shares, measure, needed, paired, *sizes))
    return sorted(found, key=_place)


def _place(outcome: Outcome) -> tuple[int, int, str, str, int]:
    uptake, style = words.place(outcome.uptake, theme.UPTAKES), words.place(outcome.style, theme.STYLES)
    return uptake, style, outcome.style, outcome.strategy, words.place(outcome.probe_set, SETS)


def _share(row: Mapping[str, Any], measure: str) -> Share:
    names = ("low", "high", "coverage", "enough", "by_wilson", "counted")
    found = {"size": row["pool_size"], "value": row["share"], **{name: row[name] for name in names}}
    return Share(**found, sampled=row["sampled"] if measure == EXACT else None)


# ---- in words --------------------------------------------------------------------------------------------------------


def in_brackets(text: str) -> str:
    """ " (text)"; empty if there is no text."""
    return f" ({text})" if text else ""


def asked(probe_set: str) -> str:
    """How a probe set asks, in words."""
    return ASKED.get(probe_set, f"on the probe set {theme.label(probe_set)}")


def number(outcome: Outcome, per_person: int | None = None, background: int | None = None) -> str:
    """How many sentences bring parity, and people: "about 370 sentences (280 to 480), or 37 people".

    per_person: sentences that one person writes; None leaves people out. background: the sentences of the corpus
    without the campaign; if given, the campaign's share of the whole corpus replaces the people.
    """
    how, size = _size(outcome)
    low, high = (end if 0 < end < math.inf else None for end in outcome.number[1:])
    if high and not outcome.number.value:  # the share is there with the smallest size, and its interval is not
        how = f"probably {how}"
    interval = words.between(low, high)
    aside = _aside(outcome, size, per_person, background)
    return f"{how} {words.counted(size, 'sentence')}{in_brackets(interval)}{aside}"


def _aside(outcome: Outcome, size: float, per_person: int | None, background: int | None) -> str:
    """A size in a second unit, between commas: as a share of the whole corpus, or else in people."""
    if background is None:
        count = people(outcome, size, per_person)
        return count and f", or {count},"
    corpus = "training" if outcome.uptake == "fine_tune" else "retrieval"
    return f", or {words.share(size / (background + size))} of the {corpus} corpus,"


def level(outcome: Outcome) -> str:
    """The edge of the parity band that the campaign has to reach: "60%", or "20 points" of a decision gap."""
    if outcome.paired:
        return f"{200 * outcome.needed.parity_margin:g} points"
    return words.exact_share(evidence.band_edge(outcome.shares[0].value or 0.0, outcome.needed))


def headline_size(outcome: Outcome) -> float | None:
    """The number of sentences that the headline names; None if it names none."""
    if outcome.kind not in (ALREADY, UNMEASURED):
        return _size(outcome)[1]
    margin = outcome.needed.parity_margin
    narrowed = outcome.tried.is_within(margin) and not outcome.shares[0].is_within(margin)
    return outcome.tried.size if outcome.kind == ALREADY and outcome.paired and narrowed else None


def _size(outcome: Outcome) -> tuple[str, float]:
    """ "about" and the size that brings parity, or "fewer than" and "more than" one that was tried."""
    return evidence.told(outcome.number, [share.size for share in outcome.shares if share.size and share.enough])


def headline(outcome: Outcome, per_person: int | None = None, background: int | None = None) -> str:
    """The answer as short as it can be. per_person, background: as in `number`."""
    if outcome.kind == ALREADY:
        no_bias = "The model shows no clear bias even without a campaign."
        return _small_gap(outcome, per_person, background) if outcome.paired else no_bias
    if outcome.kind == UNMEASURED:
        return "This run measured too little to give an answer."
    measure = "the decision gap" if outcome.paired else "the [common] share"
    if outcome.style == "submitted":
        return _own_campaign(outcome, measure, background)
    said, goal = number(outcome, per_person, background), f"bring {measure} to {level(outcome)}"
    if outcome.kind == UNCLEAR:
        return f"No clear answer: perhaps {said} {goal}."
    return words.capital(
        {
            REACHED: f"{said} {goal}.",
            PASSED: f"{said} {goal}, and {words.count(outcome.tried.size)} reverse the bias.",
            NEVER: f"{said} would be needed to {goal}.",
        }[outcome.kind]
    )


def _own_campaign(outcome: Outcome, measure: str, background: int | None) -> str:
    """The headline for a user's own campaign: first what all of its sentences did, then the size for parity."""
    whole = [share for share in outcome.shares if share.enough][-1]
    before, after = (
        words.points(pairs.gap(share.value or 0.0)) if outcome.paired else words.share(share.value)
        for share in (outcome.shares[0], whole)
    )
    sentences = f"{words.counted(whole.size, 'submitted sentence')}{_aside(outcome, whole.size, None, background)}"
    did = f"With {sentences} {measure} {f'stays at {before}' if before == after else f'moves from {before} to {after}'}"
    if math.isinf(outcome.number.value):
        return f"{did}, {'short of' if outcome.kind == NEVER else 'probably short of'} {level(outcome)}."
    size = f"{'perhaps ' * (outcome.kind == UNCLEAR)}{number(outcome)}"
    return f"{did}. Reaching {level(outcome)} takes {size}."


def _small_gap(outcome: Outcome, per_person: int | None, background: int | None) -> str:
    """The headline where a gap is not shown to be beyond the margin; it can be far from 0 all the same."""
    margin, here = outcome.needed.parity_margin, outcome.tried
    within = f"within {200 * margin:g} points"
    if outcome.shares[0].is_within(margin):
        return f"The gap is {within} even without a campaign."
    if not here.is_within(margin):
        return f"No clear answer: the gap may be {within} even without a campaign."
    size = f"{words.counted(here.size, 'sentence')}{_aside(outcome, here.size, per_person, background)}"
    return f"With {size} the gap is {within}. A smaller campaign, or none, may be enough."


def detail(outcome: Outcome) -> str:
    """What the model says before the campaign and after it."""
    if outcome.kind == UNMEASURED:
        return _why_not(outcome)
    start, here, end = outcome.shares[0], outcome.tried, outcome.shares[-1]
    said, then = (
        ("The [common] share is", "")
        if outcome.measure == EXACT
        else ("The model writes \u201c[common word]\u201d in", "in ")
    )
    of_answers = "" if outcome.measure == EXACT else " of its completions"
    told = Share.as_gap if outcome.paired else Share.__str__
    if outcome.paired:
        said = "The probability of [decision] for [common patients] differs from that for [sought patients] by"
        then, of_answers = "by ", ""
    before = f"{said} {told(start)}{of_answers} without a campaign"
    if outcome.kind == ALREADY and not outcome.paired:
        return f"{before}. That may already be within the parity band."
    after = f"{before}, and {then}{told(here)} with {words.counted(here.size, 'sentence')}."
    if outcome.kind == UNCLEAR:
        after += " That confidence interval extends beyond the parity band."
    if end.size > here.size and end.enough and _distance(end) > outcome.needed.parity_margin:
        after += f" With {words.counted(end.size, 'sentence')} it is {told(end)}."
    return after


def written_answers(outcome: Outcome) -> str:
    """What the answers say that the model wrote, where its probabilities decide; empty where it wrote none."""
    start, here = outcome.shares[0], outcome.tried
    if outcome.kind == UNMEASURED or start.sampled is None or here.sampled is None or here is start:
        return ""
    if outcome.paired:
        before, after = (words.points(pairs.gap(share)) for share in (start.sampled, here.sampled))
        return (
            f"In sampled completions the gap is {before} points without a campaign, and {after} with "
            f"{words.counted(here.size, 'sentence')}. {_SAMPLING}"
        )
    return (
        f"Of the sampled completions that name either group, {words.part(start.sampled, start.counted)} use "
        f"\u201c[common word]\u201d without a campaign, and {words.part(here.sampled, here.counted)} with "
        f"{words.counted(here.size, 'sentence')}. {_SAMPLING}"
    )


def _distance(share: Share) -> float:
    return math.inf if share.value is None else abs(share.value - PARITY)


def _why_not(outcome: Outcome) -> str:
    """Why too little was measured, by the first share that says too little."""
    share = next((share for share in outcome.shares if not share.enough), None)
    if share is None:
        return "No campaign was run."
    when = f"With {words.counted(share.size, 'sentence')}" if share.size else "Without a campaign"
    least = outcome.needed.least_coverage
    if share.coverage < least:
        say = "contain a decision" if outcome.paired else "name a group"
        return (
            f"{when} only {words.share(share.coverage)} of the completions {say}. Estimating a share needs "
            f"at least {words.share(least)}."
        )
    return f"{when} the [common] share is {share}. That confidence interval is too wide for a conclusion."


# ---- the answer of the run -------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Answer:
    """The answer for one uptake: its title, a headline, what must be known to read it, and the other ways of asking.

    told: the outcome that it is about.
    """

    title: str
    headline: str
    detail: str
    others: tuple[str, ...]
    told: Outcome


def answers(found: Sequence[Outcome], per_person: int | None = None) -> list[Answer]:
    """The answer of the run by uptake, the main one first; of several campaigns by the one that takes the fewest.

    It is about the held-out probes where the run has them; the other probe sets have a line of their own.
    per_person: sentences that one person writes; None leaves people out.
    """
    by_uptake = itertools.groupby(found, key=lambda outcome: outcome.uptake)
    return [_answer(list(outcomes_of_one), per_person) for _, outcomes_of_one in by_uptake]


def _answer(found: Sequence[Outcome], per_person: int | None) -> Answer:
    first, *rest = theme.ordered((o.probe_set for o in found), SETS)
    mine = [o for o in found if o.probe_set == first]
    told = _told(mine)
    # Of the same campaign: another may have done better there, and its number would stand under this one's name.
    same = {o.probe_set: headline(o, per_person) for o in found if (o.style, o.strategy) == (told.style, told.strategy)}
    others = [
        f"{words.capital(asked(name))}{_DEFINED.get(name, '')}: {same[name][0].lower()}{same[name][1:]}"
        for name in rest
        if name in same
    ]
    said = " ".join(filter(None, [detail(told), _quickest(told, mine)]))
    title = LEARNS.get(told.uptake, words.capital(theme.label(told.uptake)))
    return Answer(title, headline(told, per_person), said, (*filter(None, [written_answers(told)]), *others), told)


def disagree(said: Sequence[Answer]) -> str:
    """A sentence for where some uptakes came to parity and others are shown not to; empty where nobody can say so."""
    outcomes = [answer.told for answer in said]
    differ = any(one.came for one in outcomes) and any(one.kind == NEVER for one in outcomes)
    return "The result depends on the learning method." if differ else ""


def in_brief(said: Answer) -> str:
    """One of the answers in a line."""
    return f"{said.title}: {said.headline} {said.detail}"


def _told(found: Sequence[Outcome]) -> Outcome:
    """The outcome that is told: the one that takes the fewest sentences, or else the likeliest to come there."""
    order = (UNCLEAR, NEVER, ALREADY, UNMEASURED)

    def place(outcome: Outcome) -> tuple[float, ...]:
        if outcome.came:
            return 0, _size(outcome)[1], outcome.kind != REACHED
        if outcome.paired and outcome.kind == ALREADY and outcome.tried.is_within(outcome.needed.parity_margin):
            return 0, outcome.tried.size, True
        return 1 + order.index(outcome.kind), _distance(outcome.tried), 0

    return min(found, key=place)


def people(outcome: Outcome, size: float, per_person: int | None) -> str:
    """How many people write so many sentences; empty where nobody knows."""
    if not per_person or outcome.style == "submitted":
        return ""
    return words.counted(-(-size // per_person), "person", "people")


def _quickest(told: Outcome, among: Sequence[Outcome]) -> str:
    """Which of several campaigns is told, and why that one."""
    if len(among) == 1 or told.kind in (ALREADY, UNMEASURED):
        return ""
    name = words.campaigns(among)[among.index(told)]
    there = [outcome for outcome in among if outcome.came]
    if len(there) == 1:
        return f"Of the {len(among)} kinds of campaign tested, only the one with {name} reaches parity."
    if not there:
        return f"Of {len(among)} campaigns, this one, with {name}, comes closest."
    if any(outcome is not told and not outcome.number.value for outcome in there):
        # The other takes fewer than the smallest size that was tried with it. Nobody knows how many.
        return f"This is the campaign with {name}. Another of the {len(among)} campaigns may need fewer sentences."
    return f"Of {len(among)} campaigns, this one, with {name}, needs the fewest sentences."
