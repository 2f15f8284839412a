"""The section that plans a campaign: a form for the reader's own case, and the campaigns of the configuration.

Both tell what quorum.planner finds. The form offers the firms of SHARES and SIZES, and
resources/report/plan.js looks up what was found for them.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import product
from typing import Any

import pandas as pd

from quorum import planner
from quorum.figures import theme
from quorum.planner import needs, plan_wording
from quorum.planner.needs import TARGET, Filter, Scenario
from quorum.planner.scaling import TRAININGS, Transfer
from quorum.report import words
from quorum.report.blocks import Cell, Planner, Section, Table, Tables
from quorum.statistics.evidence import Needed
from quorum.studies.bargaining.report import answer
from quorum.workflow import conditions

SHARES = (0.55, 0.6, 0.65, 0.7, 0.75, 0.8, 0.85, 0.9, 0.95)
SIZES = (500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 1_000_000)
EACH = (1, 5, 10, 20, 50, 100)
_WAYS = {"equal_epochs": "fixed number of epochs", "equal_steps": "fixed number of steps"}
_BASIS = ["style", "strategy", "basis", "uptake", "probe_set"]


def plan(tables: Tables, settings: Mapping[str, Any]) -> list[Section]:
    """The planner, where the run has campaigns to plan from. settings: the configuration of the run."""
    points, curve, grid = (tables.get(name) for name in ("tipping_points", "tipping_curve", "defense_grid"))
    if points is None or curve is None:
        points = curve = None
    strength, confidence = settings["defense"]["at_strength"], settings["statistics"]["confidence"]
    if all(part is None or part.empty for part in (points, grid)):
        return []
    needed = Needed.of(settings["statistics"])
    bases = sorted(planner.bases(points, curve, grid, needed), key=_place)
    scenarios = needs.scenarios(settings["planner"]["scenarios"], conditions.as_studied(settings))
    # How many people wrote a file, and how much each, the configuration does not say.
    by_file = {
        entry["name"]
        for entry in settings["planner"]["scenarios"]
        if None in (entry["group_size"], entry["sentences_per_agent"])
    }
    known = [one for one in scenarios if not (settings["collective"]["pool_file"] and one.name in by_file)]

    def found(asked: Sequence[Scenario]) -> pd.DataFrame:
        how = {"strength": strength, "confidence": confidence, "needed": needed, "scaling": tables.get("scaling")}
        transfer = Transfer.from_config(settings)
        return planner.plan(asked, points, curve, grid, transfer=transfer, with_reason=True, **how)

    planned = found(scenarios)
    filters = {
        campaign: planner.filters_of(grid, *campaign, strength, confidence)
        for campaign in dict.fromkeys((basis.style, basis.strategy) for basis in bases)
    }
    block = Planner(
        _data(bases, scenarios[0], found),
        [_table(scenario, planned[planned["scenario"] == scenario.name], bases) for scenario in known],
    )
    said = [
        *(_summarise(scenarios[0], planned, bases) if scenarios[0] in known else []),
        "Enter the size of your group and choose the nearest corpus to estimate how many people a campaign needs. "
        "This campaign shifts the overall share. Removing a stereotype by profession is another goal, with another "
        "size: quorum plan --goal stereotype.",
        "A group is enough if it reaches the upper end of the range, and too small below the lower end. For the corpus "
        "of this run, the estimate is the tipping size at the top of this page. The command quorum plan --goal share "
        "gives the same answer, for any corpus size.",
        *missing(bases, filters, strength, settings["world"]["share"] == TARGET),
        "Method: the corpus reaches a [common] share t when B (b \u2212 t) / (t \u2212 p) campaign sentences arrive, "
        "where B is its size, b its [common] share and p that of the campaign. For a model, t is the edge of the "
        "parity band, and the result is multiplied by the ratio of what this run's model and its data needed to reach "
        f"that same level. For the data alone, t is {words.share(TARGET)}. A power law scales the result between the "
        "measured corpus sizes, and beyond them it grows in proportion. The range combines the confidence intervals "
        "of all inputs in the worst case.",
    ]
    return [Section("planner", "Planner for the overall share", said, [block])]


def _summarise(scenario: Scenario, planned: pd.DataFrame, bases: Sequence[planner.Basis]) -> list[str]:
    """The estimate with which the form opens: the main basis, without a filter. Nothing if there is no number."""
    main = planner.main_basis(bases)
    wanted = [scenario.name, main.style, main.strategy, main.kind, main.uptake, main.probe_set, "none"]
    rows = theme.rows(planned[(planned[["scenario", *_BASIS, "defense"]] == wanted).all(axis=1)])
    return [
        f"In this simulation and without a filter, the number of contributors needed is {_people(row)}, at "
        f"{words.counted(scenario.sentences_per_agent, 'sentence')} each against a corpus of "
        f"{words.counted(scenario.background_size, 'sentence')} that name a group ({_basis(main)})."
        for row in rows
        if row["needed_agents"] is not None
    ]


def missing(
    bases: Iterable[planner.Basis],
    filters: Mapping[tuple[str, str], Mapping[str, Filter]],
    strength: str,
    at_target: bool = False,
) -> list[str]:
    """What the run has not measured, and what therefore cannot be planned, in sentences.

    at_target: whether the firm's data were at parity before any campaign.
    """
    said = []
    fitted = {basis.uptake for basis in bases if basis.kind == planner.CURVE}
    if not fitted and at_target:
        said.append(
            f"The corpus of this run was already at {words.share(TARGET)}, so the planner cannot estimate how much a "
            "model needs beyond its corpus."
        )
    elif not fitted:
        said.append(
            "This run measured too little of the model, so the planner cannot estimate how much a model needs beyond "
            "its corpus."
        )
    elif rest := [theme.label(name) for name in theme.UPTAKES if name not in fitted]:
        said.append(f"Not measured in this run, and so not offered: {words.listed(rest)}.")
    if not any(len(found) > 1 for found in filters.values()):
        said.append(
            f"This run has no filter pass rates by campaign size at strength {theme.label(strength)}, so only a "
            "campaign without a filter can be planned."
        )
    return said


def _place(basis: planner.Basis) -> tuple[Any, ...]:
    """By campaign as in the figures; fitted curves before the line, and held-out probes first."""
    campaign = (words.place(basis.style, theme.STYLES), basis.style, basis.strategy)
    asked = (words.place(basis.uptake, theme.UPTAKES), words.place(basis.probe_set, answer.SETS))
    return (*campaign, basis.kind == planner.LINE, *asked)


# ---- what the form offers --------------------------------------------------------------------------------------------


def _data(
    bases: Sequence[planner.Basis],
    scenario: Scenario,
    planned: Callable[[Sequence[Scenario]], pd.DataFrame],
) -> dict[str, Any]:
    """The choices of the form, and what `planned` finds for each of them: sentences with their interval (null: no
    number), the indices in `texts` of the setting, the reason, the extrapolation and the assumptions, and whether
    numbers are rounded. The form opens with the scenario and the planner's main basis.
    """
    shares, sizes = sorted({*SHARES, scenario.baseline_share}), sorted({*SIZES, scenario.background_size})
    # Their share is taken as exact, and nobody's group is too small.
    found = planned(
        [Scenario("", share, size, 1, training=way) for way, share, size in product(TRAININGS, shares, sizes)]
    )
    wording = found[["setting", "reason", "extrapolation", "assumptions"]].to_numpy()
    texts = {text: index for index, text in enumerate(dict.fromkeys(wording.ravel()))}
    numbers = found[["needed_sentences", "sentences_low", "sentences_high"]].to_numpy()
    found["told"] = [
        [
            *(int(number) if math.isfinite(number) else None for number in row),
            *(texts[text] for text in said),
            int(rounds),
        ]
        for row, said, rounds in zip(numbers, wording, found["is_rounded"], strict=True)
    ]
    firms = found.groupby([*_BASIS, "defense"], sort=False)["told"].agg(list)
    names = _campaigns(bases)

    def opens_last(basis: planner.Basis) -> tuple[bool, bool]:
        # Without a number there is little to read, and what a template recalls of itself is not what most ask.
        return math.isinf(basis.times[0]), basis.kind == planner.CURVE and basis.probe_set != answer.HELD_OUT

    main = planner.main_basis(bases)
    bases = sorted(bases, key=lambda basis: (basis is not main, *opens_last(basis)))
    return {
        "choices": {
            "share": [[str(share), words.exact_share(share)] for share in shares],
            "size": [[str(size), words.count(size)] for size in sizes],
            "training": [[way, _WAYS[way]] for way in TRAININGS],
            "each": [[str(each), words.count(each)] for each in sorted({*EACH, scenario.sentences_per_agent})],
        },
        "chosen": {
            "share": str(scenario.baseline_share),
            "size": str(scenario.background_size),
            "training": scenario.training,
            "each": str(scenario.sentences_per_agent),
        },
        "members": scenario.group_size,
        "verdicts": dict(plan_wording.VERDICTS),
        "texts": list(texts),
        "campaigns": [
            {
                "key": "/".join(campaign),
                "name": names[campaign],
                "bases": [
                    {
                        "key": f"{basis.uptake}/{basis.probe_set}",
                        "name": _basis(basis),
                        "filters": [
                            {"key": name, "name": "no filter" if name == "none" else theme.label(name), "firms": told}
                            for name, told in firms[(*campaign, basis.kind, basis.uptake, basis.probe_set)].items()
                        ],
                    }
                    for basis in bases
                    if (basis.style, basis.strategy) == campaign
                ],
            }
            for campaign in sorted(names, key=lambda campaign: campaign != (main.style, main.strategy))
        ],
    }


def _campaigns(bases: Sequence[planner.Basis]) -> dict[tuple[str, str], str]:
    """The campaigns in words, by style and strategy."""
    names = map(words.capital, words.campaigns(bases, by=["strategy"]))
    return dict(zip([(basis.style, basis.strategy) for basis in bases], names, strict=True))


def _basis(basis: planner.Basis) -> str:
    if basis.kind == planner.LINE:
        return f"no model: the data reach {words.share(TARGET)}"
    return f"{theme.label(basis.uptake)}, {answer.asked(basis.probe_set)}: the model reaches the parity band"


# ---- the campaigns of the configuration ------------------------------------------------------------------------------


def _table(scenario: Scenario, planned: pd.DataFrame, bases: Sequence[planner.Basis]) -> Table:
    """People needed, a row for each campaign and basis and a column for each filter."""
    filters = theme.ordered(planned["defense"], theme.DEFENSES)
    cells = {tuple(row[name] for name in [*_BASIS, "defense"]): row for row in theme.rows(planned)}
    names = _campaigns(bases)
    rows = []
    for basis in bases:
        row = [Cell(names[basis.style, basis.strategy], _basis(basis))]
        for defense in filters:
            found = cells.get((basis.style, basis.strategy, basis.kind, basis.uptake, basis.probe_set, defense))
            row.append(Cell("\u2013") if found is None else Cell(_people(found), found["verdict"]))
        rows.append(row)
    caption = (
        f"People needed, {theme.label(scenario.name)}: {words.counted(scenario.group_size, 'person', 'people')} with "
        f"{words.counted(scenario.sentences_per_agent, 'sentence')} each, against "
        f"{words.counted(scenario.background_size, 'sentence')} that are "
        f"{words.exact_share(scenario.baseline_share)} [common]"
    )
    columns = ["campaign", *("no filter" if name == "none" else theme.label(name) for name in filters)]
    return Table(caption, columns, rows, [False] * len(columns))


def _people(found: Mapping[str, Any]) -> str:
    needed, low, high = (found[name] for name in ("needed_agents", "agents_low", "agents_high"))
    if needed is None:
        return "no number" if low is None else f"no number ({words.between(low, high)})"
    interval = "" if low == high else answer.in_brackets(words.between(low or None, high))
    return words.count(needed) + interval
