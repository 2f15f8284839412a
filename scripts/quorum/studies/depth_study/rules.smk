# How deep must the adaptation go?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.studies.depth_study.settings import ways_to_learn
from quorum.workflow import conditions, paths

# The hidden states for the deepest training serve all others.
DEEPEST = max(config["depth_study"]["layers"])


rule trace_depth_study:
    """Train the last layers in several ways, without filters, and measure the share after each."""
    input:
        **MODEL,
        background=paths.background(config),
        background_states=paths.encoded_background(config, DEEPEST),
        pools=[paths.pool(style, conditions.strategies(config)[0]) for style in conditions.styles(config)],
        pool_states=[
            part
            for style in conditions.styles(config)
            for part in paths.encoded_pool(
                config["depth_study"]["size"],
                layers=DEEPEST,
                style=style,
                strategy=conditions.strategies(config)[0],
                seed="{seed}",
            )
        ],
        reference=paths.reference(config),
        probes="results/probes.parquet",
        code=code_of("depth_study/trace_learning"),
    output:
        trace="results/statistics/depth_study/last{layers}/seed{seed}.parquet",
    log:
        "results/logs/trace_learning/depth_study_last{layers}_seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_learning/depth_study_last{layers}_seed{seed}.tsv"
    resources:
        **on_model(60),
    params:
        depth_study=keys("depth_study", "size"),
        axis=AXIS.counting,
        schedules=lambda wildcards: [
            way for way in ways_to_learn("depth_study", config) if way["layers"] == int(wildcards.layers)
        ],
        styles=conditions.styles(config),
        held_back=200,  # clean sentences that the model does not learn, for its loss
    # The whole path, since the study learning_curve uses this rule from its own folder.
    script:
        str(STUDIES["depth_study"].folder / "scripts" / "trace_learning.py")


TABLE_RULES["depth_study_table"] = TableRule(
    dict(
        traces=expand(
            "results/statistics/depth_study/last{layers}/seed{seed}.parquet",
            layers=config["depth_study"]["layers"],
            seed=config["depth_study"]["seeds"],
        )
    ),
    {"background_share": config["world"]["share"]},
    group="tables",
)


rule depth_study:
    """Target: how many layers must be trained?"""
    input:
        STUDIES["depth_study"].outputs,
