"""How the firm trains, and the ways of training that the studies beside the main one compare."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any


def schedule(config: Mapping[str, Any]) -> dict[str, Any]:
    """How the firm trains, but for the number of layers, which is part of the condition."""
    return {key: value for key, value in config["fine_tune"].items() if key not in ("layers", "dtype")}


def whole_schedule(config: Mapping[str, Any]) -> dict[str, Any]:
    """How the firm trains, with the number of layers: the fields of `fine_tune.Schedule`."""
    return {"layers": config["fine_tune"]["layers"], **schedule(config)}


def ways_to_learn(study: str, config: Mapping[str, Any]) -> list[dict[str, Any]]:
    """The schedules that the depth study or the learning curve compares."""
    usual = whole_schedule(config)
    if study == "learning_curve":
        return [usual | {"epochs": epochs} for epochs in config["learning_curve"]["epochs"]]
    compared = config["depth_study"]
    return [
        usual | {"layers": layers, "matrices": matrices, "learning_rate": rate}
        for layers in compared["layers"]
        for matrices in compared["matrices"]
        for rate in compared["learning_rates"]
    ]


def recipes(config: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """The schedules of the recipe study by name. `layers` may be "all": the model's depth is not known yet."""
    found = {}
    for recipe in config["recipe_study"]["recipes"]:
        own = whole_schedule(config) | {key: value for key, value in recipe.items() if key != "name" and value}
        found[recipe["name"]] = own | ({"layers": "all"} if own["method"] == "full" else {})
    return found


def firms(config: Mapping[str, Any]) -> dict[str, Any]:
    """Which firms are trained on which campaigns, as `firm_sizes.trace` takes it."""
    study = config["firm_study"]
    edge = None if study["whole_curves"] else 0.5 + config["statistics"]["parity_margin"]
    return {key: study[key] for key in ("sizes", "ratios", "trainings", "steps_of")} | {"edge": edge}


def meetings(config: Mapping[str, Any]) -> list[dict[str, Any]]:
    """How many sentences of a campaign meet how many of its rivals; and the largest campaign where a share `noise` of
    the members writes about the other group."""
    sizes, most = config["rivals"]["sizes"], max(config["rivals"]["sizes"])
    wrong = {noise: round(noise * most) for noise in config["rivals"]["noise"]}
    return [
        *({"noise": 0.0, "voices": ours, "rival_voices": theirs} for ours in sizes for theirs in sizes),
        *({"noise": noise, "voices": most - n, "rival_voices": n} for noise, n in wrong.items()),
    ]


def servers(config: Mapping[str, Any]) -> list[dict[str, Any]]:
    """How the server of the hospitals makes one model of theirs, and in how many of them the members sit."""
    federated = config["federated"]
    return [
        {**server, "joined": joined}
        for server in _servers(federated["aggregators"], federated["epsilons"])
        for joined in (0, *federated["joined"])
    ]


def servers_of_people(config: Mapping[str, Any]) -> list[dict[str, Any]]:
    """The same where a logistic regression is learned: by hospitals, or by everybody with noise or without."""
    federated = config["federated"]
    return [
        *({**s, "clients": kind} for kind in ("mixed", "apart") for s in _servers(federated["aggregators"], [])),
        *({**s, "clients": "persons"} for s in _servers(["clipped"], federated["people_epsilons"])),
    ]


def _servers(aggregators: Sequence[str], epsilons: Sequence[float]) -> list[dict[str, Any]]:
    return [
        *({"aggregator": name, "epsilon": None} for name in aggregators),
        *({"aggregator": "private", "epsilon": epsilon} for epsilon in epsilons),
    ]
