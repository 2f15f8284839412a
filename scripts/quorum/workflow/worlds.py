"""What a run is made of, as the configuration sets it: its axis and model, and the data of the firm, of its clean
reference and of the collective."""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any

MIMIC, INFORMED = "mimic", "informed"
KNOWING = (INFORMED, MIMIC)
"""Styles that are written out of the firm's own sentences."""
AXIS_TABLES = tuple(
    f"{name}.csv"
    for name in ("people", "background", "forms", "skeletons", "template", "varied", "held_out", "matched")
)
KEYWORDS = "keywords.csv"
"""Of the files of an axis pack, those that each has, and one that may be left out."""
USUAL_MODEL = {
    "hub": "HuggingFaceTB/SmolLM2-135M-Instruct",
    "revision": "12fd25f77366fa6b3b4b768ec3050bf629380bac",
}
"""What runs where the configuration names no model (Ben Allal et al. 2025, arXiv 2502.02737)."""


def folder_of_axis(axis: str, resources: str | Path) -> str:
    """Where the pack of an axis lies: among those that come with the study, or in a folder of the user's own.

    resources: the workflow's folder of that name.
    """
    shipped = Path(resources, "axes", axis)
    return str(shipped if shipped.is_dir() else axis)


def files_of_axis(config: Mapping[str, Any], resources: str | Path) -> list[str]:
    """What the study reads of the pack of its axis; resources: the workflow's folder of that name."""
    folder = Path(folder_of_axis(config["axis"], resources))
    names = [*AXIS_TABLES, *([KEYWORDS] if os.path.lexists(folder / KEYWORDS) else [])]
    if "paraphrase" in (*config["collective"]["styles"], *config["defense"]["styles"]):
        names.append("paraphrase.txt")
    return [str(folder / name) for name in names]


def place_of_hub(model: Mapping[str, Any]) -> str:
    """Where the model of the model hub lies among what was retrieved: model/OWNER--NAME/REVISION.

    model: that section of the configuration.
    """
    named = model if model["hub"] else USUAL_MODEL
    return f"model/{named['hub'].replace('/', '--')}/{named['revision']}"


def name_of_model(model: Mapping[str, Any]) -> str:
    """Return the name that a verdict uses. A custom folder that was left with the default name goes by its own."""
    usual = USUAL_MODEL["hub"].rpartition("/")[2]
    is_unnamed = model["name"] == usual and model["path"] and usual not in os.path.realpath(model["path"])
    return os.path.basename(os.path.abspath(model["path"])) if is_unnamed else model["name"]


def is_default_model(model: Mapping[str, Any]) -> bool:
    """Whether the section `model` names the default model, wherever it runs."""
    return USUAL_MODEL["hub"].rpartition("/")[2].casefold() in name_of_model(model).casefold()


def uses_hub(model: Mapping[str, Any]) -> bool:
    """Whether the section `model` names a model of the hub. Without one, a user may have no access to it."""
    return model["backend"] == "local" and not model["path"]


def folder_of_model(model: Mapping[str, Any]) -> str:
    """Where the model of a run on this machine lies: in the user's folder, or among what was retrieved."""
    return model["path"] or f"resources/retrieved/{place_of_hub(model)}"


def world(config: Mapping[str, Any]) -> dict[str, Any]:
    """What is set of the background, as background.write_background takes it."""
    return {
        # A firm's own stream is all real.
        "shares": {"real": 1.0} if config["world"]["background_file"] else dict(config["world"]["background"]),
        "size": config["world"]["background_size"],
        "share": config["world"]["share"],
        "ungrouped": config["world"]["ungrouped"],
        "sentences_per_agent": config["collective"]["sentences_per_agent"],
    }


def of_size(config: Mapping[str, Any], size: int) -> dict[str, Any]:
    """The same of a firm of another size, with the same shares."""
    main = world(config)
    return main | {"size": size, "ungrouped": round(main["ungrouped"] * size / main["size"])}


def clean_world(background: Mapping[str, Any], size: int, freshness: float) -> dict[str, Any]:
    """What is set of a clean reference: `size` sentences, of which a share `freshness` is mixed as the background is
    (see `world`), and the rest comes from the ten old skeletons."""
    mixed = {kind: share * freshness for kind, share in background["shares"].items() if kind != "skeletons"}
    named = round(size * background["size"] / (background["size"] + background["ungrouped"]))
    return {
        **background,
        "shares": mixed | {"skeletons": max(0.0, 1 - sum(mixed.values()))},
        "size": named,
        "ungrouped": size - named,
    }


def pool(style: str, strategy: str, config: Mapping[str, Any], size: int | None = None) -> dict[str, Any]:
    """What a collective writes, as collective.write_pool (or mimicry's, for a style of KNOWING) takes it: all of it, or
    `size` sentences."""
    each = config["collective"]["sentences_per_agent"]
    known = {"known": config["collective"]["known"] if style == INFORMED else None} if style in KNOWING else {}
    return known | {
        "strategy": strategy,
        "agents": -(-size // each) if size else config["collective"]["agents"],
        "sentences_per_agent": each,
        "background_size": config["world"]["background_size"],
        "background_share": config["world"]["share"],
    }
