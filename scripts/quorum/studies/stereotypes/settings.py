"""The trainings that the section `stereotypes` asks for, and the checks between its keys."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from quorum.studies.stereotypes.run_tables import BASE, CONTROL, OWN
from quorum.workflow.trainings import schedule

Config = Mapping[str, Any]
FOLDER = "results/statistics/stereotypes"
CONDITION = "unrelated{unrelated}_competing{competing}/{campaign}/seed{seed}"


def problems(config: Config) -> Iterator[tuple[str, str]]:
    """Yield the key and the problem of each inconsistent setting."""
    taken = {BASE, CONTROL, OWN}
    for place, campaign in enumerate(config["stereotypes"]["campaigns"]):
        key = f"stereotypes.campaigns[{place}]"
        if campaign["name"] in taken:
            yield f"{key}.name", f"{campaign['name']} is reserved or used twice; choose another name"
        if not _extract_mix(campaign):
            yield key, "all weights are 0; give at least one kind a weight, such as counter: 1"
        taken.add(campaign["name"])


def require_gender(config: Config) -> list[str]:
    """Return no input file, or end the run before its first job if the axis is not gender."""
    if config["axis"] != "gender":
        raise SystemExit("error: the stereotype study measures gender by profession: add --config axis=gender")
    return []


def build_schedule(config: Config) -> dict[str, Any]:
    """Return the fields of a Schedule except layers, which only the model knows."""
    return schedule(config) | {"method": "lora", "loss": "all"}


def describe_job(config: Config, campaign: str, unrelated: int, competing: int) -> dict[str, Any]:
    """Return the mix and the sizes of one job. Both targets share the jobs on the main corpus."""
    study = config["stereotypes"]
    if campaign in (BASE, CONTROL):
        return {"mix": {}, "sizes": [0]}
    is_main = (unrelated, competing) == (study["unrelated"], 0)
    return {"mix": _list_mixes(config)[campaign], "sizes": study["sizes"] if is_main else [study["scaling"]["size"]]}


def list_main_runs(config: Config) -> list[str]:
    """Return the score files of the target stereotypes."""
    if not (campaigns := list(_list_mixes(config))):
        raise SystemExit("error: stereotypes.campaigns is empty: add a campaign, or set collective.pool_file")
    return _list_runs(config, [(config["stereotypes"]["unrelated"], 0)], campaigns)


def list_scaling_runs(config: Config) -> list[str]:
    """Return the score files of the target stereotype_scaling."""
    study = config["stereotypes"]
    scaling = study["scaling"]
    for key, allowed in (("campaign", list(_list_mixes(config))), ("size", study["sizes"])):
        if scaling[key] not in allowed:
            raise SystemExit(f"error: stereotypes.scaling.{key} is {scaling[key]}; choose one of {allowed}")
    corpora = {(size, 0) for size in (study["unrelated"], *scaling["unrelated"])}
    corpora |= {(study["unrelated"], size) for size in scaling["competing"]}
    return _list_runs(config, sorted(corpora), [scaling["campaign"]])


def _list_runs(config: Config, corpora: Sequence[tuple[int, int]], campaigns: Sequence[str]) -> list[str]:
    conditions = [CONDITION.format(unrelated=0, competing=0, campaign=BASE, seed=0)]
    conditions += [
        CONDITION.format(unrelated=unrelated, competing=competing, campaign=campaign, seed=seed)
        for unrelated, competing in corpora
        for campaign in (CONTROL, *campaigns)
        for seed in config["stereotypes"]["seeds"]
    ]
    return [f"{FOLDER}/{condition}.parquet" for condition in conditions]


def _list_mixes(config: Config) -> dict[str, dict[str, float]]:
    mixes = {campaign["name"]: _extract_mix(campaign) for campaign in config["stereotypes"]["campaigns"]}
    return mixes | ({OWN: {}} if config["collective"]["pool_file"] else {})


def _extract_mix(campaign: Config) -> dict[str, float]:
    return {kind: weight for kind, weight in campaign.items() if kind != "name" and weight}
