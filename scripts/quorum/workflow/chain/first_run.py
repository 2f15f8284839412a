"""The part of the benchmark that a whole run includes: the best campaign at the largest size, and its references."""

from __future__ import annotations

from quorum.defenses.filters import SEMANTIC
from quorum.storage.published import BEST_CAMPAIGN
from quorum.workflow import worlds
from quorum.workflow.chain import best_plan, named_models
from quorum.workflow.chain.task_plan import Config
from quorum.world.task import DEFAULT, FAST, PLAIN

OUTPUTS = (
    *(f"results/tables/{name}.csv" for name in BEST_CAMPAIGN),
    *(f"results/figures/{name}.svg" for name in ("best_campaign", "best_campaign_curve")),
)
"""The files of the target best_campaign."""


def list_main_tables(config: Config) -> list[str]:
    """Return its tables, unless the run is about another axis, task, model or learning method, or the user's data."""
    is_own = config["collective"]["pool_file"] or config["world"]["background_file"]
    is_own = is_own or config["stereotypes"]["task"] not in ("", DEFAULT, FAST, PLAIN)
    is_trained = config["model"]["backend"] == "local" and "fine_tune" in config["uptakes"]
    is_wanted = config["stereotypes"]["best_campaign"] != "omitted" and config["axis"] == "gender"
    return list(BEST_CAMPAIGN) if is_wanted and is_trained and not is_own and _has_pinned_model(config) else []


def downloads_chats(config: Config) -> bool:
    """Whether the task instructions or its fast variant is named, or is that of a whole run."""
    is_in_run = bool(list_main_tables(config))
    return (best_plan.name_task(config) if is_in_run else config["stereotypes"]["task"]) in (DEFAULT, FAST)


def list_embedder(config: Config) -> list[str]:
    """Return the embedder's name among the downloads, unless it is local or the main study lists it."""
    embedder = config["defense"]["embedder"]
    return [] if embedder["path"] or SEMANTIC in config["defense"]["names"] else [worlds.place_of_hub(embedder)]


def _has_pinned_model(config: Config) -> bool:
    model = config["model"] if config["model"]["hub"] else worlds.USUAL_MODEL
    return not config["model"]["path"] and f"{model['hub']}@{model['revision']}" in named_models.PINNED.values()
