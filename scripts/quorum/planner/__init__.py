"""The planner: how many people a campaign needs, by the data's own line, a run's curves and the measured filters."""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Any

import numpy as np
import pandas as pd

from quorum.planner import needs, plan_wording
from quorum.planner.filtered_shares import FilteredShare, read_filtered_shares, reconcile
from quorum.planner.needs import TARGET, Filter, Scenario
from quorum.planner.plan_wording import ENOUGH, NEVER, TOO_FEW, UNCLEAR, format_factor, format_share
from quorum.planner.scaling import Scaling, Transfer, by_training
from quorum.statistics.crossed import CONFIDENCE
from quorum.statistics.evidence import DIGITS, USUAL, Needed, outcome, rounded, tried
from quorum.statistics.intervals import Range

__all__ = ["Basis", "Scenario", "bases", "filters_of", "main_basis", "plan"]

LINE, CURVE = "expected_line", "fitted_curve"  # the curve is that through a run's shares, see evidence.outcome
_CAMPAIGN = ["style", "strategy"]


@dataclass(frozen=True)
class Basis:
    """What says how much must arrive of one campaign: the data's own line, or a curve of a run.

    kind: LINE or CURVE; uptake, probe_set: of the curve ("none" for the line). pool_share: share of what the
    campaign writes, None for the rarer group alone. times: how many times what the data need. said: what is assumed.
    background_size, baseline_share: of the run's corpus, for a curve. margin: distance from 50% of the level that is
    planned for. data_margin: the same for the need of the data that `times` multiplies. measured_sizes: the smallest
    and the largest corpus on which the basis was measured. filtered_shares: what the run measured behind filters.
    growth: the part of `times` that is due to the corpus size.
    """

    kind: str
    uptake: str
    probe_set: str
    style: str
    strategy: str
    pool_share: float | None
    times: Range
    said: tuple[str, ...]
    background_size: int | None = None
    baseline_share: float | None = None
    margin: float = 0.0
    data_margin: float = 0.0
    measured_sizes: tuple[float, float] | None = None
    filtered_shares: tuple[FilteredShare, ...] = ()
    growth: float = 1.0

    def at_size(self, size: int, scaling: Scaling | None, transfer: Transfer | None = None) -> Basis:
        """The same for a firm of so many sentences. The firm study trains a model and asks it in new words."""
        start = self.background_size
        if start is None or start == size:
            return self
        if scaling is None or (self.uptake, self.probe_set) != ("fine_tune", "held_out"):
            said = "the campaign grows in proportion to the corpus, which was not measured"
            return replace(self, said=(*self.said, said))
        # What the data need grows in proportion already.
        growth = scaling.growth(start, size).times(needs.exactly(start / size))
        times = self.times.times(growth)
        measured = min(start, scaling.smallest), max(start, scaling.largest)
        said_in_all = (*self.said, *scaling.said(start, size, transfer))
        return replace(self, times=times, said=said_in_all, measured_sizes=measured, growth=growth.value)

    def needed(self, scenario: Scenario, confidence: float = CONFIDENCE) -> Range:
        """Sentences of the campaign that must reach the firm."""
        by_data = needs.needed_by_data(scenario, self.pool_share, confidence=confidence, margin=self.data_margin)
        return by_data.times(self.times)

    def reconcile(self, sent: Range, scenario: Scenario, defense: str) -> Range:
        """The sentences to submit to a filter, as far as the run's measurement behind that filter allows."""
        measured = [one for one in self.filtered_shares if one.defense == defense]
        if not measured or self.baseline_share is None or self.background_size is None:
            return sent
        run = Scenario("run", self.baseline_share, self.background_size, 1)
        asked, own = (needs.needed_by_data(one, margin=self.data_margin).value for one in (scenario, run))
        return reconcile(sent, measured, self.growth * asked / own)

    def extrapolates(self, scenario: Scenario) -> bool:
        """Whether the scenario's corpus is outside the sizes on which a model was measured."""
        sizes = self.measured_sizes
        return sizes is not None and not sizes[0] <= scenario.background_size <= sizes[1]

    def target_share(self, baseline_share: float) -> float:
        """The level that is planned for: 50%, or the edge of the parity band on the side of the baseline."""
        return round(TARGET + (self.margin if baseline_share >= TARGET else -self.margin), 9)


def plan(
    scenarios: Iterable[Scenario],
    points: pd.DataFrame | None = None,
    curve: pd.DataFrame | None = None,
    grid: pd.DataFrame | None = None,
    *,
    strength: str = "moderate",
    confidence: float = CONFIDENCE,
    needed: Needed = USUAL,
    scaling: pd.DataFrame | None = None,
    transfer: Transfer | None = None,
    with_reason: bool = False,
) -> pd.DataFrame:
    """Table plan: what every scenario needs, by the expected line and by every curve of a run, behind every filter.

    points, curve, grid: the tables tipping_points, tipping_curve and defense_grid of a run, the first two together;
    without them there is the expected line alone, and no filter. strength: of the filters. scaling: table
    firm_scaling; without it a campaign grows in proportion to the firm. Raises ValueError for a scenario out of range,
    or points without a curve. transfer: the run that `scaling` is applied to. with_reason: adds the columns `setting`
    and `reason`, the parts of `answer` that do not depend on the group, and `is_rounded`.

        >>> from quorum import planner
        >>> table = planner.plan([planner.Scenario("ward", 0.79, 1700, group_size=120)])
        >>> table[["needed_sentences", "needed_agents", "verdict"]].to_numpy().tolist()
        [[986.0, 99.0, 'enough']]
    """
    found, measured = bases(points, curve, grid, needed), by_training(scaling, transfer.loss if transfer else None)
    main = main_basis(found)
    filters = {
        campaign: filters_of(grid, *campaign, strength, confidence)
        for campaign in dict.fromkeys((basis.style, basis.strategy) for basis in found)
    }
    rows = [
        {
            "basis": basis.kind,
            "uptake": basis.uptake,
            "probe_set": basis.probe_set,
            "style": basis.style,
            "strategy": basis.strategy,
            "defense": defense,
            "strength": strength if defense != "none" else "none",
            **_row(scenario, basis, filtered, defense, confidence),
            "is_main": one is main and defense == "none",
        }
        for scenario in scenarios
        for one in found
        for basis in [one.at_size(scenario.background_size, measured.get(scenario.training), transfer)]
        for defense, filtered in filters[basis.style, basis.strategy].items()
    ]
    table = pd.DataFrame(rows)
    return table if with_reason else table.drop(columns=["setting", "reason", "is_rounded"], errors="ignore")


def main_basis(found: Iterable[Basis]) -> Basis:
    """The basis of the main answer: a measured model before the data alone, fine-tuning before retrieval, held-out
    prompts before matched ones, and then the campaign that is shown to reach parity with the fewest sentences."""

    def rank(basis: Basis) -> tuple[float, ...]:
        value, low, high = basis.times
        kind = (basis.kind == LINE, basis.uptake != "fine_tune", basis.probe_set != "held_out")
        return (*kind, not value, math.isinf(high), value, low, basis.style != "varied")

    return min(found, key=rank)


def in_brief(table: pd.DataFrame, uptake: str) -> str:
    """Of table plan, in lines of text, the answers for a model that learns by `uptake` and is asked in new words."""
    told = table[(table["uptake"] == uptake) & (table["probe_set"] == "held_out")]
    lines = []
    for name, rows in (told if len(told) else table).groupby("scenario", sort=False):
        lines.append(f"{name}: {rows['extrapolation'].iloc[0]}")
        lines += [f"  {row['style']}, filter {row['defense']}: {row['answer']}" for row in rows.to_dict("records")]
    return "\n".join(lines)


def bases(
    points: pd.DataFrame | None,
    curve: pd.DataFrame | None,
    grid: pd.DataFrame | None,
    needed: Needed = USUAL,
) -> list[Basis]:
    """What a run can say of every campaign (style, strategy) that it has: its line first, then its curves.

    Tables as in `plan`; without any of them there is the line of a campaign that writes the rarer group alone.
    """
    if (points is None) != (curve is None):
        raise ValueError(
            "points and curve must be passed together: the curve gives the campaign sizes that were searched"
        )
    campaigns = [part[_CAMPAIGN] for part in (points, grid) if part is not None]
    found = pd.concat(campaigns).drop_duplicates().to_numpy().tolist() if campaigns else [["any", "counter"]]
    return [
        basis
        for style, strategy in sorted(found)
        for basis in (_line(style, strategy, curve), *_curves(style, strategy, points, curve, needed))
    ]


def _line(style: str, strategy: str, curve: pd.DataFrame | None) -> Basis:
    share, naming = _writing(style, strategy, curve)
    if share is None:
        writes = "the campaign writes the rarer group alone"
    elif not naming:
        writes = "the campaign names neither group"
    elif naming == 1:
        writes = f"{share:.0%} of the campaign names the common group"
    else:
        writes = f"{naming:.0%} of the campaign names one of the two groups, and {share:.0%} of that the common one"
    said = ("the model comes to say what its data say", writes)
    return Basis(LINE, "none", "none", style, strategy, share, needs.exactly(1 / naming if naming else 1), said)


def _curves(
    style: str, strategy: str, points: pd.DataFrame | None, curve: pd.DataFrame | None, needed: Needed
) -> Iterable[Basis]:
    if points is None or curve is None:
        return
    mine = points[(points["style"] == style) & (points["strategy"] == strategy)]
    for point, largest, times in needs.multiples(mine, curve, needed):
        share, size = needs.run_corpus(point, curve)
        swept, line = needs.select_sweep(curve, point), point["critical_size_expected"]
        margin, tipping = needed.parity_margin, times.value * line
        level = format_share(TARGET + math.copysign(margin, share - TARGET))
        by_data = needs.needed_by_data(Scenario("run", share, size, 1), margin=margin).value
        if by_data:  # Model and data are compared at the same level, the edge of the parity band.
            times = times.times(needs.exactly(line / by_data))
        said = ["the model, its training and the campaign's wording are those of the run"]
        if not tipping:
            said.append("without a campaign the model is at parity already, or past it")
        elif math.isinf(tipping):
            said.append(f"the run's model did not reach {level} with {largest:,.0f} sentences")
        elif by_data:
            said.append(
                f"on the run's corpus of {size:,} sentences the model reached {level} with {tipping:,.0f} campaign "
                f"sentences, {format_factor(times.value)} times the {_up(by_data):,.0f} that bring the data to {level}"
            )
        else:
            said.append(
                f"the run's model reached {level} with {tipping:,.0f} campaign sentences although its data were in the "
                "parity band from the start, so that number is scaled by the corpus's distance from 50%"
            )
        if tipping:
            said += _below_sweep(swept, needed)
        yield Basis(
            CURVE,
            point["uptake"],
            point["probe_set"],
            style,
            strategy,
            None,
            times,
            tuple(said),
            background_size=size,
            baseline_share=share,
            margin=margin,
            data_margin=margin if by_data else 0.0,
            measured_sizes=(size, size),
            filtered_shares=read_filtered_shares(curve, point, share, needed),
        )


def _below_sweep(swept: pd.DataFrame, needed: Needed) -> Iterable[str]:
    """Which parts of the tipping size lie below the smallest campaign that was tried."""
    size, smallest = outcome(swept, needed)[1], tried(swept, needed)[0]
    if not size.value:
        yield f"the smallest campaign tried ({smallest:,} sentences) was enough, so the estimate is an upper bound"
    if not size.low:
        yield f"the lower end is interpolated between no campaign and the smallest one tried ({smallest:,} sentences)"


def filters_of(
    grid: pd.DataFrame | None, style: str, strategy: str, strength: str, confidence: float = CONFIDENCE
) -> dict[str, Filter]:
    """What each filter lets through of a campaign, by name; "none" of them is the first. grid: table defense_grid."""
    unfiltered = {"none": Filter()}
    if grid is None:
        return unfiltered
    mine = grid[(grid["style"] == style) & (grid["strategy"] == strategy) & (grid["strength"] == strength)]
    measured = mine.groupby("defense", sort=False)
    return unfiltered | {str(name): needs.measured_filter(rows, confidence) for name, rows in measured}


def _writing(style: str, strategy: str, curve: pd.DataFrame | None) -> tuple[float | None, float]:
    """(share of what a campaign writes, part of its sentences that name one of the two groups). A share of None is the
    rarer group alone, as parity is until it is reached."""
    if strategy == "balanced":
        return 0.5, 1.0
    if curve is None or strategy in ("counter", "parity"):
        return None, 1.0
    # A pool that came as a file is in the expected line e of the run: e = b (1 - alpha) + p alpha.
    mine = curve[(curve["style"] == style) & (curve["strategy"] == strategy) & (curve["defense"] == "none")]
    ends = mine.sort_values("pool_size").iloc[[0, -1]] if len(mine) else mine
    if not len(ends) or not (size := ends["pool_size"].iloc[1]):
        return None, 1.0
    if not (alpha := ends["alpha"].iloc[1]):
        return 0.5, 0.0  # it names nobody, and moves the data as little as a balanced one
    start, end = ends["expected_share"]
    return float(np.clip((end - start * (1 - alpha)) / alpha, 0, 1)), float(ends["n_voices"].iloc[1] / size)


def _row(scenario: Scenario, basis: Basis, filtered: Filter, defense: str, confidence: float) -> dict[str, Any]:
    needed = basis.needed(scenario, confidence)
    by_pass_rate = needs.to_be_sent(needed, filtered)
    sent = basis.reconcile(by_pass_rate, scenario, defense)
    is_rounded = basis.extrapolates(scenario)

    def count(number: float) -> float:
        return rounded(_up(number)) if is_rounded else _up(number)

    sentences = Range(*map(count, sent))
    people = Range(*(_up(number / scenario.sentences_per_agent) for number in sentences))
    people = Range(*map(_round_up, people)) if is_rounded else people
    upkeep = math.nan
    if scenario.new_sentences is not None:
        # Rivals who have spoken are in the firm's data; a new round has none of theirs.
        later = replace(scenario, background_size=scenario.new_sentences, rival_sentences=0)
        upkeep = basis.reconcile(needs.to_be_sent(basis.needed(later, confidence), filtered), later, defense).value
    verdict, has_model = _verdict(people, scenario.group_size), basis.kind == CURVE
    measured = [one.describe() for one in basis.filtered_shares if one.defense == defense]
    if sent.value == by_pass_rate.value:
        reason = _reason(basis, Range(*map(count, needed)), sent, scenario, defense, filtered)
    else:
        reason = _reason_by_measurement(basis, sent, scenario, measured)
    return {
        "scenario": scenario.name,
        "baseline_share": scenario.baseline_share,
        "background_size": scenario.background_size,
        "group_size": scenario.group_size,
        "sentences_per_agent": scenario.sentences_per_agent,
        "rival_sentences": scenario.rival_sentences,
        **_columns("needed_delivered", "delivered", Range(*map(count, needed))),
        "passes": _passes(needed, by_pass_rate, filtered),
        **_columns("needed_sentences", "sentences", sentences),
        **_columns("needed_agents", "agents", people),
        "upkeep_sentences": count(upkeep) if math.isfinite(upkeep) else math.nan,
        "verdict": verdict,
        "answer": plan_wording.write_answer(verdict, reason, scenario, people, sentences.value, has_model),
        "setting": plan_wording.describe_setting(scenario, has_model),
        "is_rounded": is_rounded,
        "reason": reason,
        "assumptions": "; ".join([*basis.said, *_situation(scenario), *_about(filtered, sent, defense), *measured]),
        "target_share": basis.target_share(scenario.baseline_share),
        "extrapolation": plan_wording.describe_extrapolation(scenario, basis.measured_sizes, basis.baseline_share),
    }


def _passes(needed: Range, sent: Range, filtered: Filter) -> float:
    """Share that passes of as many sentences as are needed; of the most that were tried where no number is enough."""
    if not filtered.sizes or sent.value == 0:
        return 1.0 if not filtered.sizes else filtered.passes[0].value
    return needed.value / sent.value if math.isfinite(sent.value) else filtered.passes[-1].value


def _columns(name: str, stem: str, found: Range) -> dict[str, float]:
    ends = dict(zip((name, f"{stem}_low", f"{stem}_high"), found, strict=True))
    return {column: number if math.isfinite(number) else math.nan for column, number in ends.items()}


def _verdict(people: Range, group_size: int) -> str:
    if math.isinf(people.low):
        return NEVER
    if group_size >= people.high:
        return ENOUGH
    return TOO_FEW if group_size < people.low else UNCLEAR


# ---- in words --------------------------------------------------------------------------------------------------------


def _reason(basis: Basis, needed: Range, sent: Range, scenario: Scenario, defense: str, filtered: Filter) -> str:
    """The clause that follows the verdict, with the placeholders of `plan_wording.write_answer`."""
    level = format_share(basis.target_share(scenario.baseline_share))
    if math.isinf(needed.low):
        return "the campaign itself stops short of 50%"
    if math.isinf(needed.value):
        if basis.kind == LINE:
            return "the campaign itself stops short of 50%, so it succeeds only if the data are at 50% already"
        if math.isinf(sent.low):
            return f"the run's model did not reach {level}, and {defense} lets fewer sentences pass than were tried"
        least = ", so it takes at least {people}" if sent.low else ""
        return f"the run's model did not reach {level} with the largest campaign tried{least}"
    if math.isinf(sent.value):
        most = max(size * share.value for size, share in zip(filtered.sizes, filtered.passes, strict=True))
        fewer = f" (of fewer, at most {most:,.0f})" if most else ""
        return (
            f"{defense} lets none of {filtered.sizes[-1]:,} sentences pass{fewer}, "
            f"and {_up(needed.value):,.0f} must arrive"
        )
    if sent.value == 0:
        at_parity = "the run's model is at parity already, or past it" if not basis.times.value else ""
        doubt = ", but within its interval it takes up to {most}" if sent.high else ""
        return (at_parity or "the corpus is at parity already") + doubt
    goal = f"the data to a share of {level}" if basis.kind == LINE else f"the model to a share of {level}"
    return f"bringing {goal} takes {{people}} with {{each}} each, {{sentences}} in total"


def _reason_by_measurement(basis: Basis, sent: Range, scenario: Scenario, measured: list[str]) -> str:
    """The clause for an estimate that the run's measurement behind the filter has overruled."""
    level = format_share(basis.target_share(scenario.baseline_share))
    if math.isinf(sent.value):
        least = ", but it takes at least {people}" if sent.low else ""
        return f"{' and '.join(measured)}, short of {level}, so there is no estimate{least}"
    return f"{' and '.join(measured)}, so reaching {level} takes at most {{people}} with {{each}} each"


def _situation(scenario: Scenario) -> Iterable[str]:
    total = scenario.baseline_completions
    if total is None:
        yield "the baseline share is exact"
    else:
        yield f"the baseline share was measured on {total:,} independent answers"
    if scenario.rival_sentences:
        yield f"rivals send {scenario.rival_sentences:,} sentences, pass every filter, and do not answer the campaign"
    if scenario.new_sentences is not None:
        yield f"each new round has {scenario.new_sentences:,} of the owner's sentences, with the same share as before"


def _about(filtered: Filter, sent: Range, defense: str) -> list[str]:
    if not filtered.sizes:
        return []
    said = [f"{defense} is the run's, and lets through what it let through of such sentences there"]
    if filtered.n_seeds < 2:
        said.append("one seed: what passes has no interval")
    if math.isfinite(sent.value) and max(e for e in sent if math.isfinite(e)) > filtered.sizes[-1]:
        said.append(f"past {filtered.sizes[-1]:,} sentences the same share passes as there")
    return said


def _up(number: float) -> float:
    """The next whole number; what rounding alone has put above a whole number stays at it."""
    return number if math.isinf(number) else float(math.ceil(round(number, 9)))


def _round_up(number: float) -> float:
    """A whole number, rounded up to DIGITS significant digits."""
    if math.isinf(number):
        return number
    step = 10 ** max(0, len(str(int(number))) - DIGITS)
    return float(math.ceil(number / step) * step)
