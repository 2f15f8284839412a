"""The aggregation servers that the study federated compares, and the checks of its configuration."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any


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


def problems(config: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the key and the problem for each setting that leaves the study nothing to compare with."""
    hospitals, joined = config["federated"]["hospitals"], config["federated"]["joined"]
    if max(joined) >= hospitals:
        yield "federated.joined", f"found {joined}; each value must be less than federated.hospitals ({hospitals})"
