# How many coordinated ratings remove the bias?

from quorum.statistics.evidence import PARITY
from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.studies.ratings import settings as ratings_settings
from quorum.workflow import paths
from quorum.workflow.paths import ENCODED_PROBES

ENCODED_STATED = f"results/encoded/last{config['fine_tune']['layers']}/utility/stated"


rule trace_ratings:
    """Train a seed's biased baseline on ratings, in all conditions of one part of the study."""
    input:
        **MODEL,
        adapter=lambda wildcards: ratings_settings.require_baseline(config, int(wildcards.seed), AXIS.names["sought"]),
        background=paths.background(config),
        reference=paths.reference(config),
        probes="results/probes.parquet",
        read_probes=ENCODED_PROBES.format(layers=config["fine_tune"]["layers"]),
        stated=f"{ENCODED_STATED}.parquet" if HAS_STATED else [],
        read_stated=f"{ENCODED_STATED}.safetensors" if HAS_STATED else [],
        code=code_of("ratings/trace_ratings"),
    output:
        runs="results/statistics/ratings/{experiment}/seed{seed}.parquet",
    log:
        "results/logs/trace_ratings/{experiment}_seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_ratings/{experiment}_seed{seed}.tsv"
    # The rounds are the shortest jobs. Started last, they leave no core idle for long.
    priority: lambda wildcards: int(wildcards.experiment != ratings_settings.ROUNDS)
    resources:
        **on_model(30),
    params:
        axis=AXIS.counting,
        ratings=keys("ratings", *ratings_settings.SHARED_KEYS),
        schedule=ratings_settings.build_schedule(config),
        edge=PARITY + config["statistics"]["parity_margin"],
        conditions=lambda wildcards: ratings_settings.list_conditions(config, wildcards.experiment),
        rounds=lambda wildcards: config["ratings"]["rounds"] if wildcards.experiment == ratings_settings.ROUNDS else 0,
    script:
        "scripts/trace_ratings.py"


TABLE_RULES["ratings_table"] = TableRule(
    dict(
        runs=[
            *ratings_settings.list_runs(config, ratings_settings.SWEEPS),
            *ratings_settings.list_runs(config, ratings_settings.VARIANTS),
        ],
        base=BASE_UTILITY,
    ),
    keys("statistics", "parity_margin", "confidence"),
)


TABLE_RULES["rating_rounds_table"] = TableRule(
    dict(runs=ratings_settings.list_runs(config, ratings_settings.ROUNDS), base=BASE_UTILITY),
    keys("statistics", "confidence"),
)


rule ratings:
    """Target: how many coordinated ratings remove the bias?"""
    input:
        STUDIES["ratings"].outputs,
