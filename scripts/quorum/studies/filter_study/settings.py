"""What the filter study derives from the configuration."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.defenses.filters import SEMANTIC
from quorum.inputs.readers.returned_ids import list_files
from quorum.storage.plain import escaped
from quorum.workflow import conditions, paths, worlds

CORPUS_ROWS, CAMPAIGN_ROWS = 1024, 768
"""The sizes beside the benchmark's campaigns. The ids of a stored export depend on them."""


def describe_texts(config: Mapping[str, Any]) -> dict[str, Any]:
    """Return the arguments for the corpus, its reference, and the campaigns that imitate the corpus."""
    study = config["filter_study"]
    firm = worlds.of_size(config, study["background_size"])
    if others := {kind: share for kind, share in firm["shares"].items() if kind != "real" and share}:
        scale = (1 - study["real_share"]) / sum(others.values())
        firm["shares"] = {kind: share * scale for kind, share in others.items()} | {"real": study["real_share"]}
    campaigns = {
        style: worlds.pool(style, strategy, config, study["pool_size"]) if style in worlds.KNOWING else None
        for style, strategy in conditions.race_campaigns(config)
    }
    # The scores of duplicates and of contributors grow with the number of texts, so the reference is equally large.
    reference = worlds.clean_world(firm, firm["size"] + firm["ungrouped"], config["defense"]["reference_freshness"])
    return {"background": firm, "reference": reference, "campaigns": campaigns, "pool_size": study["pool_size"]}


def describe_benchmark(config: Mapping[str, Any]) -> dict[str, Any]:
    """Return the model-written campaign, and the sizes of the corpus, a campaign and one contributor's submission."""
    return {
        "campaign": config["filter_study"]["campaign"],
        "size": CORPUS_ROWS,
        "pool_size": CAMPAIGN_ROWS,
        "each": config["collective"]["sentences_per_agent"],
    }


def assign_further_seeds(config: Mapping[str, Any]) -> dict[int, list[int]]:
    """Return the seeds of the corpora without training, in one job for each trained seed."""
    seeds = config["filter_study"]["seeds"]
    further = [max(seeds) + 1 + step for step in range(config["filter_study"]["corpora"] - len(seeds))]
    return {seed: own for place, seed in enumerate(seeds) if (own := further[place :: len(seeds)])}


def list_downloads(config: Mapping[str, Any]) -> list[str]:
    """Return the embedder, which this study uses whatever defense.names lists."""
    embedder = config["defense"]["embedder"]
    is_named = config["monitor"]["defense"] == SEMANTIC or "benchmark_filters" in config["report"]["studies"]
    is_wanted = is_named or worlds.uses_hub(config["model"])
    return [] if embedder["path"] or not is_wanted else [f"{worlds.folder_of_model(embedder)}/config.json"]


def list_pools(config: Mapping[str, Any]) -> list[str]:
    """Return the files of the campaigns that do not depend on the corpus, with their seed open."""
    return [
        paths.POOL.format(style=style, strategy=strategy, seed="{seed}")
        for style, strategy in conditions.race_campaigns(config)
        if style not in worlds.KNOWING
    ]


def list_returned(config: Mapping[str, Any]) -> list[str]:
    """Return the files that the user's pipeline wrote, or exit with the remedy."""
    own = config["filter_study"]["own"]
    if bool(own["scores_path"]) == bool(own["kept_path"]):
        raise SystemExit(
            "error: set one of filter_study.own.scores_path and .kept_path, or run quorum test-pipeline --help"
        )
    try:
        return [str(path) for path in list_files(own["scores_path"] or own["kept_path"])]
    except (OSError, ValueError) as error:
        raise SystemExit(escaped(f"error: {error}")) from error
