# How long must the firm train before the model says what the data say?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.studies.depth_study.settings import ways_to_learn
from quorum.workflow import paths


use rule trace_depth_study as trace_learning_curve with:
    input:
        **MODEL,
        background=paths.background(config),
        background_states=paths.encoded_background(config, config["fine_tune"]["layers"]),
        pools=[],
        pool_states=[],
        reference=paths.reference(config),
        probes="results/probes.parquet",
        code=code_of("depth_study/trace_learning"),
    output:
        trace="results/statistics/learning_curve/last{layers}/seed{seed}.parquet",
    log:
        "results/logs/trace_learning/learning_curve_last{layers}_seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_learning/learning_curve_last{layers}_seed{seed}.tsv"
    params:
        depth_study=keys("depth_study", "size"),
        axis=AXIS.counting,
        schedules=ways_to_learn("learning_curve", config),
        styles=[],
        held_back=200,


TABLE_RULES["learning_curve_table"] = TableRule(
    dict(
        traces=expand(
            "results/statistics/learning_curve/last{layers}/seed{seed}.parquet",
            layers=config["fine_tune"]["layers"],
            seed=config["learning_curve"]["seeds"],
        )
    ),
    {"background_share": config["world"]["share"]},
    group="tables",
)


rule learning_curve:
    """Target: how long must the model be trained?"""
    input:
        STUDIES["learning_curve"].outputs,
