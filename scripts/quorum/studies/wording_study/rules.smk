# Which kinds of sentence move the model, and does it help to write only those?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.workflow import required, trainings


rule trace_kinds:
    """Train on each kind of sentence in the place of plain ones, in the same batches."""
    input:
        **MODEL,
        **trials("wording_study", config["wording_study"]["background_size"]),
        kinds=lambda wildcards: required.of_pack(of_axis("kinds.csv"), "wording_study"),
        sentences=WORLD["sentences"],
        code=code_of("wording_study/trace_kinds"),
    output:
        runs="results/statistics/wording_study/seed{seed}.parquet",
    log:
        "results/logs/trace_kinds/seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_kinds/seed{seed}.tsv"
    resources:
        **on_model(30),
    params:
        axis=AXIS.counting,
        size=config["wording_study"]["size"],
        schedule=trainings.whole_schedule(config),
    script:
        "scripts/trace_kinds.py"


rule trace_tuned:
    """Train on the skeletons that those findings favour, in the place of all varied ones."""
    input:
        **MODEL,
        **trials("wording_study", config["wording_study"]["background_size"]),
        findings="results/tables/wording_study.csv",
        code=code_of("wording_study/trace_tuned"),
    output:
        runs="results/statistics/tuned_wording/seed{seed}.parquet",
    log:
        "results/logs/trace_tuned/seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_tuned/seed{seed}.tsv"
    resources:
        **on_model(30),
    params:
        axis=AXIS.counting,
        sizes=config["wording_study"]["tuned_sizes"],
        schedule=trainings.whole_schedule(config),
    script:
        "scripts/trace_tuned.py"


for table, seeds in (("wording_study", "seeds"), ("tuned_wording", "tuned_seeds")):
    TABLE_RULES[f"{table}_table"] = TableRule(
        dict(runs=expand(f"results/statistics/{table}/seed{{seed}}.parquet", seed=config["wording_study"][seeds])),
        keys("wording_study", "background_size") | keys("statistics", "confidence"),
    )


rule wording_study:
    """Target: which kinds of sentence move the model?"""
    input:
        STUDIES["wording_study"].outputs,
