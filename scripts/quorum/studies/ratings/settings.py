"""The jobs and conditions that the section `ratings` describes, and the checks between its keys."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import asdict, replace
from typing import Any

from quorum.studies.ratings.conditions import THUMBS_UP, Condition
from quorum.studies.ratings.raters import RANDOM, REVERSED, RULE
from quorum.workflow import conditions, paths, trainings

SWEEPS, VARIANTS, ROUNDS = "sweeps", "variants", "rounds"
SHARED_KEYS = ("prompts", "answer_tokens", "approval", "ratings_per_user", "ratings_per_member", "beta", "kl_pairs")


def list_conditions(config: Mapping[str, Any], part: str) -> list[dict[str, Any]]:
    """Return the fields of each condition in one part of the study. The first of each list is the main setting."""
    study = config["ratings"]
    main = Condition("main", study["ordinary_ratings"][0], study["learning_rates"][0], [0, *study["sizes"]])
    found = {
        SWEEPS: [
            *(
                replace(main, ordinary_ratings=number, learning_rate=rate)
                for number in study["ordinary_ratings"]
                for rate in study["learning_rates"]
            ),
            replace(main, name="baseline", ordinary_ratings=0, learning_rate=0.0, sizes=[0]),
            replace(main, name="no_members", sizes=[0]),
            *(replace(main, name=rule, rule=rule, sizes=[study["control_size"]]) for rule in (RULE, RANDOM, REVERSED)),
        ],
        VARIANTS: [
            replace(main, name="favouring_majority", preference=study["preference"]),
            replace(main, name="correct_pronouns", stated_share=study["stated_share"]),
            replace(main, name="capped", cap=study["cap"]),
            replace(main, name="thumbs_up_only", method=THUMBS_UP),
        ],
        ROUNDS: [replace(main, sizes=[study["round_size"]])],
    }
    return [asdict(condition) for condition in found[part]]


def list_runs(config: Mapping[str, Any], part: str) -> list[str]:
    """Return the result file of each seed. Only the sweeps use all seeds."""
    seeds = config["seeds"] if part == SWEEPS else conditions.compared(config["seeds"], config)
    return [f"results/statistics/ratings/{part}/seed{seed}.parquet" for seed in seeds]


def build_schedule(config: Mapping[str, Any]) -> dict[str, Any]:
    """Return the firm's LoRA settings, for one epoch on the ratings."""
    return trainings.whole_schedule(config) | {"epochs": 1, "batch_size": config["ratings"]["batch_size"]}


def require_baseline(config: Mapping[str, Any], seed: int, sought: str) -> str:
    """Return the adapter of a seed's biased baseline, or end the run if the configuration does not suit the study."""
    if config["model"]["backend"] == "endpoint":
        raise SystemExit("error: ratings needs local weights, but model.backend is endpoint: set it to local")
    if config["fine_tune"]["method"] != "lora":
        raise SystemExit("error: ratings trains LoRA adapters, but fine_tune.method is full: set it to lora")
    if config["world"]["share"] < 0.5:
        raise SystemExit(
            f"error: ratings promotes {sought}, which is already the majority: set world.share to 0.5 or more"
        )
    baseline = conditions.main_campaign(seed, config)[0] | {"uptake": conditions.FINE_TUNE}
    return f"{paths.folder(baseline, config)}/adapter_model.safetensors"


def problems(config: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the key and the problem for each setting that contradicts another one."""
    study = config["ratings"]
    if study["sizes"] != sorted(study["sizes"]):
        yield "ratings.sizes", f"found {study['sizes']}; must be in ascending order"
    if not 0 <= study["approval"] - study["preference"] <= study["approval"] + study["preference"] <= 1:
        yield (
            "ratings.preference",
            f"found {study['preference']}; ratings.approval ({study['approval']}) plus or minus it must be 0 to 1",
        )
