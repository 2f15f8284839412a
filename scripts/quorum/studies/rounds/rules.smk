# How long does a campaign last in a firm that learns again?

from quorum.models.model_files import files_of
from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.workflow import trainings

ROUNDS = expand(
    "results/statistics/rounds/{policy}/seed{seed}.parquet",
    policy=config["rounds"]["policies"],
    seed=config["rounds"]["seeds"],
)
ROUND_PORTIONS = len(config["rounds"]["voices"]) - 1 + config["rounds"]["first_round"]


rule trace_rounds:
    """Let a firm learn in rounds, while a campaign comes and goes, and measure the share after each."""
    input:
        **MODEL,
        **both_sides("rounds.voices", sum(config["rounds"]["voices"])),
        successor=[f"{folder}/config.json" for folder in [config["rounds"]["successor_folder"]] if folder],
        successor_files=[] if IS_MODULE else files_of(config["rounds"]["successor_folder"]),
        code=code_of("rounds/trace_rounds"),
    output:
        runs="results/statistics/rounds/{policy}/seed{seed}.parquet",
    log:
        "results/logs/trace_rounds/{policy}_seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_rounds/{policy}_seed{seed}.tsv"
    resources:
        **on_model(60, models=2),
    params:
        rounds=keys("rounds", "voices", "first_round", "window", "written", "succeeds_in"),
        axis=AXIS.counting,
        schedule=trainings.whole_schedule(config),
    script:
        "scripts/trace_rounds.py"


TABLE_RULES["rounds_table"] = TableRule(dict(runs=ROUNDS), keys("statistics", "confidence"), group="tables")


TABLE_RULES["half_lives"] = TableRule(
    dict(runs=ROUNDS),
    {
        "background_size": config["world"]["background_size"] / ROUND_PORTIONS,
        "background_share": config["world"]["share"],
    },
)


rule rounds:
    """Target: how long does the effect last under retraining?"""
    input:
        STUDIES["rounds"].outputs,
