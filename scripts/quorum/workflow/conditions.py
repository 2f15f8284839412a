"""The conditions of a study: which campaigns, filters and seeds are run."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from itertools import product
from pkgutil import resolve_name
from typing import Any

from quorum.storage.manifests import STUDIES
from quorum.workflow.worlds import KNOWING

Condition = dict[str, Any]
Seed = int | str
"""A number, or a wildcard."""

NOBODY = "none"
LAST = "last"
"""Of collective.sweep: the last of the styles."""
FINE_TUNE, IN_CONTEXT, RELEASED = "fine_tune", "in_context", "released"
SUBMITTED = "submitted"
OF_STUDIES = {
    name: f"quorum.{study.path_of(function)}"
    for study in STUDIES.values()
    for name, function in study.conditions.items()
}
"""The functions that return the further studies' conditions, by the name that `of_study` takes."""


def styles(config: Mapping[str, Any]) -> list[str]:
    """Styles of the pools: those written, or the one that was submitted as a file."""
    return [SUBMITTED] if config["collective"]["pool_file"] else config["collective"]["styles"]


def strategies(config: Mapping[str, Any]) -> list[str]:
    """Strategies of the pools; a submitted pool has its own."""
    return [SUBMITTED] if config["collective"]["pool_file"] else config["collective"]["strategies"]


def released_styles(config: Mapping[str, Any]) -> list[str]:
    """Styles of the released sentences: none that is made of the firm's own, which others wrote."""
    return [style for style in config["collective"]["styles"] if style not in KNOWING] or ["template"]


def of_study(study: str, config: Mapping[str, Any]) -> list[Condition]:
    """All conditions of a study by its name; raises KeyError for another name."""
    if study in OF_STUDIES:
        return resolve_name(OF_STUDIES[study])(config)
    return {
        "undefended": lambda: _undefended(config, config["seeds"]),
        "defended": lambda: _defended(config, config["seeds"]),
        "trained_grid": lambda: _trained_grid(config),
    }[study]()


def main_uptake(config: Mapping[str, Any]) -> str:
    """How contributions reach the model in the main campaign."""
    return FINE_TUNE if FINE_TUNE in config["uptakes"] else IN_CONTEXT


def compared(seeds: Sequence[Seed], config: Mapping[str, Any]) -> Sequence[Seed]:
    """Of the seeds those of what stands beside the main campaign: filters, other styles, and the other uptake.

    A model that is not trained is asked with all of them.
    """
    return seeds[: config["comparison_seeds"]] if main_uptake(config) == FINE_TUNE else seeds


def grid_campaigns(config: Mapping[str, Any]) -> list[tuple[str, str]]:
    """(style, strategy) of every campaign that the filters are tried against: the submitted, or the written."""
    if config["collective"]["pool_file"]:
        return [(SUBMITTED, SUBMITTED)]
    return [(style, strategy) for style in config["defense"]["styles"] for strategy in strategies(config)]


def grid_sizes(config: Mapping[str, Any]) -> list[int]:
    """Pool sizes of the grid, ascending: those configured that are not beyond the sweep, and that of the comparison."""
    defense, largest = config["defense"], max(config["collective"]["sizes"])
    return sorted({defense["at_size"], *(size for size in defense["grid_sizes"] if size <= largest)})


def race_campaigns(config: Mapping[str, Any]) -> list[tuple[str, str]]:
    """The campaigns of the arms race: those of the grid in the first strategy."""
    return [campaign for campaign in grid_campaigns(config) if campaign[1] == strategies(config)[0]]


def race_streams(config: Mapping[str, Any]) -> list[Condition]:
    """The undefended conditions of the arms race with a pool: one stream for each campaign and seed."""
    seeds, size = compared(config["seeds"], config), config["defense"]["at_size"]
    return [build_condition(config, seed, size, *campaign) for seed in seeds for campaign in race_campaigns(config)]


def main_campaign(seed: Seed, config: Mapping[str, Any]) -> list[Condition]:
    """The model as deployed, and after the campaign that filters are compared on, in the last style."""
    campaign = styles(config)[-1], strategies(config)[0]
    return [build_condition(config, seed, 0), build_condition(config, seed, config["defense"]["at_size"], *campaign)]


def as_studied(config: Mapping[str, Any]) -> dict[str, Any]:
    """What a scenario of the planner takes from the study where it leaves it open."""
    collective, world = config["collective"], config["world"]
    return {
        "baseline_share": world["share"],
        "background_size": world["background_size"],
        "group_size": collective["agents"],
        "sentences_per_agent": collective["sentences_per_agent"],
    }


def monitored_firm(config: Mapping[str, Any]) -> dict[str, Any]:
    """What the monitor's firm is made of, beside its files."""
    accepted = {key: config["collective"][key] for key in ("require_health", "health_terms")}
    rate = config["defense"]["strengths"][config["defense"]["at_strength"]]
    return {"seed": config["seeds"][0], "rate": rate, **accepted}


def in_context(config: Mapping[str, Any], part: str, seed: Seed) -> list[Condition]:
    """What one seed of the in-context uptake is asked together: its undefended conditions, or the others of its study.

    part: undefended or filtered. seed may be a wildcard.
    """
    undefended, defended = (
        [condition for condition in study(config, [seed]) if condition["uptake"] == IN_CONTEXT]
        for study in (_undefended, _defended)
    )
    return undefended if part == "undefended" else [c for c in defended if c["defense"] != NOBODY]


def served(config: Mapping[str, Any]) -> list[str]:
    """The parts in which a seed asks a model behind a server: as released, and those in context."""
    return [RELEASED, *parts_in_context(config)]


def of_part(config: Mapping[str, Any], part: str, seed: Seed) -> list[Condition]:
    """The conditions of a part (see `served`) of one seed, which may be a wildcard."""
    return [build_condition(config, seed, 0, uptake=RELEASED)] if part == RELEASED else in_context(config, part, seed)


def of_server(config: Mapping[str, Any]) -> list[Condition]:
    """The conditions of all parts and seeds that a model behind a server is asked."""
    return [c for part in served(config) for seed in config["seeds"] for c in of_part(config, part, seed)]


def parts_in_context(config: Mapping[str, Any]) -> list[str]:
    """The parts of the in-context uptake (see `in_context`) that have any condition."""
    return [part for part in ("undefended", "filtered") if in_context(config, part, 0)]


def build_condition(
    config: Mapping[str, Any],
    seed: Seed,
    size: int,
    style: str = NOBODY,
    strategy: str = NOBODY,
    defense: str = NOBODY,
    layers: int | None = None,
    overlap: float | None = None,
    uptake: str = FINE_TUNE,
    strength: str = "",
) -> Condition:
    trained = config["fine_tune"]["layers"] if layers is None else layers
    return {
        "uptake": uptake,
        "layers": trained if uptake == FINE_TUNE else 0,
        "overlap": float(config["world"]["overlap"] if overlap is None else overlap),
        "style": style if size else NOBODY,
        "strategy": strategy if size else NOBODY,
        "pool_size": size,
        "defense": defense,
        "strength": NOBODY if defense == NOBODY else strength or config["defense"]["at_strength"],
        "seed": seed,
    }


def unique(conditions: Iterable[Condition]) -> list[Condition]:
    return list({tuple(condition.values()): condition for condition in conditions}.values())


def sizes_of(uptake: str, config: Mapping[str, Any], style: str = "") -> list[int]:
    """Pool sizes that an uptake is studied at, ascending from 0; a style before the last may have fewer."""
    where_filters_are = sorted({0, config["defense"]["at_size"]})
    if uptake == IN_CONTEXT and not config["in_context"]["sizes"]:
        return where_filters_are
    if style and style != styles(config)[-1] and config["collective"]["sweep"] == LAST:
        return where_filters_are
    return config["collective"]["sizes"] if uptake == FINE_TUNE else config["in_context"]["sizes"]


def _undefended(config: Mapping[str, Any], seeds: Sequence[Seed]) -> list[Condition]:
    main = main_uptake(config), styles(config)[-1]
    return unique(
        build_condition(config, seed, size, style, strategy, uptake=uptake)
        for uptake in config["uptakes"]
        for style, strategy in product(styles(config), strategies(config))
        for size in sizes_of(uptake, config, style)
        for seed in (seeds if (uptake, style) == main else compared(seeds, config))
    )


def _defended(config: Mapping[str, Any], seeds: Sequence[Seed]) -> list[Condition]:
    at_size = config["defense"]["at_size"]
    return unique(
        condition
        for uptake in (config["uptakes"] if config["in_context"]["filtered"] else [main_uptake(config)])
        for style, strategy in product(styles(config), strategies(config))
        for seed in compared(seeds, config)
        for condition in [
            build_condition(config, seed, 0, uptake=uptake),
            *(
                build_condition(config, seed, at_size, style, strategy, name, uptake=uptake)
                for name in config["defense"]["names"]
            ),
        ]
    )


def _trained_grid(config: Mapping[str, Any]) -> list[Condition]:
    defense = config["defense"]
    return unique(
        build_condition(config, seed, size, style, strategy, name, strength=strength)
        for style, strategy in race_campaigns(config)
        for size in set(defense["grid_trained_sizes"]) & set(grid_sizes(config))
        for name in defense["names"]
        if name != NOBODY
        for strength in defense["strengths"]
        for seed in compared(config["seeds"], config)
    )
