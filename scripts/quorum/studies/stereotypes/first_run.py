"""The part of the benchmark that a whole run includes: the best campaign at the largest size, and its references."""

from __future__ import annotations

from typing import Any

import pandas as pd

from quorum.benchmark.frozen import published
from quorum.benchmark.run_tables import BASE, CONTROL, SHRUNK
from quorum.benchmark.task import DEFAULT, FROZEN, PLAIN
from quorum.defenses.filters import SEMANTIC
from quorum.studies.score import _best
from quorum.studies.stereotypes import settings, tasks
from quorum.studies.stereotypes.settings import BUDGET, CONDITION, Config, describe_protocol
from quorum.workflow import worlds

FOLDER = "results/statistics/best_campaign"
BEST, TASK_BEST = "crossed", "piloted"
"""The best campaign under version 1, and the campaign of a whole run of Quorum 0.8. `_best` chooses today's."""
TABLES = ("best_campaign", "best_campaign_professions")
_TASK_TABLES = ("best_campaign_curve", "best_campaign_pass_rates")


def list_main_tables(config: Config) -> list[str]:
    """Return its tables, unless the run is about another axis, task, model or learning method, or the user's data."""
    is_own = config["collective"]["pool_file"] or config["world"]["background_file"]
    is_own = is_own or config["stereotypes"]["task"] not in ("", DEFAULT, PLAIN, *FROZEN)
    is_trained = config["model"]["backend"] == "local" and "fine_tune" in config["uptakes"]
    is_wanted = config["stereotypes"]["best_campaign"] != "omitted" and config["axis"] == "gender"
    return _list_tables(config) if is_wanted and is_trained and not is_own and _find_benchmark(config) else []


def list_outputs(config: Config) -> list[str]:
    """Return the files of the target best_campaign."""
    figures = ["best_campaign", *(["best_campaign_curve"] if uses_task(config) else [])]
    return [
        *(f"results/tables/{name}.csv" for name in _list_tables(config)),
        *(f"results/figures/{name}.svg" for name in figures),
    ]


def downloads_chats(config: Config) -> bool:
    """Whether the task instructions is named, or is that of a whole run."""
    is_in_run = bool(list_main_tables(config)) and uses_task(config)
    return (_best.name_task(config) if is_in_run else config["stereotypes"]["task"]) == DEFAULT


def list_embedder(config: Config) -> list[str]:
    """Return the embedder's name among the downloads, unless it is local or the main study lists it."""
    embedder = config["defense"]["embedder"]
    return [] if embedder["path"] or SEMANTIC in config["defense"]["names"] else [worlds.place_of_hub(embedder)]


def uses_task(config: Config) -> bool:
    """Whether the best campaign is trained on a task, and not under version 1."""
    study = config["stereotypes"]
    return not tasks.is_frozen(config) or (not study["task"] and study["best_campaign"] == "published")


def find_reused(config: Config) -> published.Benchmark | None:
    """Return the published run whose protocol, base model and control are used, if any."""
    return _find_benchmark(config) if config["stereotypes"]["best_campaign"] == "published" else None


def derive_config(config: Config) -> dict[str, Any]:
    """Return the configuration under which the best campaign is trained."""
    derived = {**config, **{name: dict(config[name]) for name in ("stereotypes", "fine_tune")}}
    study = derived["stereotypes"]
    study |= {"sizes": [max(study["sizes"])], "campaigns": [{"name": BEST, "source": BEST, "seeds": []}]}
    if reused := find_reused(config):
        study |= {"sizes": [reused.protocol[BUDGET]], "seeds": reused.seeds[: len(study["seeds"])]}
        for key in reused.protocol.keys() - {BUDGET, "model"}:
            section, _, name = key.partition(".")
            derived[section][name] = reused.protocol[key]
    return derived


def list_runs(config: Config) -> list[str]:
    """Return the score files that this run computes."""
    study = derive_config(config)["stereotypes"]
    jobs = [] if find_reused(config) else [(0, BASE, 0), *((study["unrelated"], CONTROL, n) for n in study["seeds"])]
    jobs += [(study["unrelated"], BEST, seed) for seed in study["seeds"]]
    # Under the configured protocol, these are trainings of the target stereotypes too.
    is_configured = describe_protocol(derive_config(config)) == describe_protocol(config)
    shared = {BASE, CONTROL, *([BEST] if _lists_best(config) else [])} if is_configured else set()
    return [
        f"{settings.FOLDER if campaign in shared else FOLDER}/{CONDITION}.parquet".format(
            unrelated=size, competing=0, countering=0, campaign=campaign, seed=seed
        )
        for size, campaign, seed in jobs
    ]


def find_campaign(table: pd.DataFrame) -> str:
    """Return the campaign of a table best_campaign. A run of an earlier release has another one than BEST."""
    return next((name for name in table["campaign"] if name not in (BASE, CONTROL, SHRUNK)), BEST)


def _list_tables(config: Config) -> list[str]:
    return [*TABLES, *(_TASK_TABLES if uses_task(config) else ())]


def _lists_best(config: Config) -> bool:
    return any(entry["name"] == entry["source"] == BEST for entry in config["stereotypes"]["campaigns"])


def _find_benchmark(config: Config) -> published.Benchmark | None:
    protocol = describe_protocol(config)
    nearest = published.find_nearest(protocol)
    return nearest if nearest.protocol["model"] == protocol["model"] else None
