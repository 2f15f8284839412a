"""The checks between the keys of the section `stereotypes`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from quorum.campaign import contribution_table
from quorum.defenses import filter_names
from quorum.storage.schemas.chain import BASE, CONTROL, OWN
from quorum.world.task import CONTROL_CAMPAIGN

Config = Mapping[str, Any]


def problems(config: Config) -> Iterator[tuple[str, str]]:
    """Yield the key and the problem of each inconsistent setting."""
    taken = {BASE, CONTROL, OWN}
    for place, campaign in enumerate(config["stereotypes"]["campaigns"]):
        key = f"stereotypes.campaigns[{place}]"
        if campaign["name"] in taken:
            yield f"{key}.name", f"{campaign['name']} is reserved or used twice; choose another name"
        if not _extract_mix(campaign) and not campaign["source"]:
            yield key, "all weights are 0; give at least one kind a weight, such as counter: 1"
        if _extract_mix(campaign) and campaign["source"]:
            yield key, "has both a source and weights; remove one of them"
        taken.add(campaign["name"])
    if (scored := config["stereotypes"]["scored"]) and scored not in {CONTROL_CAMPAIGN, *taken} - {BASE, CONTROL, OWN}:
        yield "stereotypes.scored", f"found {scored}; name one of stereotypes.campaigns, or leave it empty"
    for name in config["stereotypes"]["filters"]:
        if name not in filter_names.list_all():
            yield "stereotypes.filters", f"found {name}; choose from {', '.join(filter_names.list_all())}"
    if (name := config["stereotypes"]["campaign"]) and name not in (shipped := contribution_table.list_shipped()):
        yield "stereotypes.campaign", f"found {name}; choose one of {', '.join(shipped)}, or leave it empty"


def _extract_mix(campaign: Config) -> dict[str, float]:
    return {kind: weight for kind, weight in campaign.items() if kind not in ("name", "source") and weight}
