# How much of a filter's success is the world's?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.studies.world_study.settings import tried
from quorum.workflow import conditions, worlds
from quorum.workflow.paths import POOL


rule sweep_worlds:
    """Try every filter against one style in worlds of other make: how much is real, how large, how well known."""
    input:
        **WORLD,
        **filter_inputs("world_study/sweep_worlds", OPTIONAL_FILTERS),
        pool=branch(lambda wildcards: wildcards.style in worlds.KNOWING, then=[], otherwise=POOL),
        keywords=KEYWORDS,
    output:
        cells="results/defense/worlds/{style}/{strategy}/seed{seed}.parquet",
    log:
        "results/logs/sweep_worlds/{style}_{strategy}_seed{seed}.log",
    benchmark:
        "results/benchmarks/sweep_worlds/{style}_{strategy}_seed{seed}.tsv"
    resources:
        **filter_resources(OPTIONAL_FILTERS),
    params:
        world=keys("world", "overlap"),
        defense=keys("defense", "names", "strengths"),
        axis=AXIS.counting,
        worlds=tried(config, people_write=AXIS.given["real"] > 0),
        size=config["defense"]["at_size"],
        pool=lambda wildcards: worlds.pool(wildcards.style, wildcards.strategy, config, config["defense"]["at_size"]),
    script:
        "scripts/sweep_worlds.py"


TABLE_RULES["world_study_table"] = TableRule(
    dict(
        world_cells=[
            f"results/defense/worlds/{style}/{strategy}/seed{seed}.parquet"
            for style, strategy in conditions.race_campaigns(config)
            for seed in config["world_study"]["seeds"]
        ]
    ),
    keys("defense", "strengths"),
)


rule world_study:
    """Target: how much do the filters depend on the simulated corpus?"""
    input:
        STUDIES["world_study"].outputs,
