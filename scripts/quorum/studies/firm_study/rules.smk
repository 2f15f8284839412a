# Does a larger firm, or a larger model, take a larger campaign?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.studies.bargaining.audit import origin
from quorum.studies.firm_study.settings import firms
from quorum.workflow import paths, trainings, worlds

SECOND_MODEL = config["firm_study"]["second_model"]
FIRM_RUNS = [
    *expand("results/statistics/firm_study/first/seed{seed}.parquet", seed=config["firm_study"]["seeds"]),
    *expand(
        "results/statistics/firm_study/second/seed{seed}.parquet",
        seed=SECOND_MODEL["seeds"] if SECOND_MODEL["sizes"] else [],
    ),
]
LARGEST_FIRM = max(*config["firm_study"]["sizes"], *SECOND_MODEL["sizes"])


rule write_firm:
    """Write the background of a firm of another size, with the shares of the main one."""
    input:
        **WORLD,
        code=code_of("bargaining/write_background"),
    output:
        contributions=paths.FIRM,
    log:
        "results/logs/write_firm/overlap{overlap}_n{size}_seed{seed}.log",
    benchmark:
        "results/benchmarks/write_firm/overlap{overlap}_n{size}_seed{seed}.tsv"
    group:
        cluster_group("streams")
    params:
        axis=AXIS.counting,
        purpose="background",
        world=lambda wildcards: worlds.of_size(config, int(wildcards.size)),
    script:
        script_of("bargaining/write_background")


rule trace_firm_sizes:
    """Train firms of several sizes, each on campaigns that grow until its model is at parity."""
    input:
        **MODEL,
        **trials("firm_study", LARGEST_FIRM),
        code=code_of("firm_study/trace_firm_sizes"),
    output:
        runs="results/statistics/firm_study/first/seed{seed}.parquet",
    log:
        "results/logs/trace_firm_sizes/seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_firm_sizes/seed{seed}.tsv"
    resources:
        **on_model(120),
    params:
        axis=AXIS.counting,
        name=ASKED[origin.MODEL],
        firms=firms(config),
        schedule=trainings.whole_schedule(config),
    script:
        "scripts/trace_firm_sizes.py"


use rule trace_firm_sizes as trace_second_model with:
    input:
        **trials("firm_study", LARGEST_FIRM),
        model=f"resources/retrieved/{worlds.place_of_hub(SECOND_MODEL)}/config.json",
        precision=MODEL["precision"],
        code=code_of("firm_study/trace_firm_sizes"),
    output:
        runs="results/statistics/firm_study/second/seed{seed}.parquet",
    log:
        "results/logs/trace_second_model/seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_second_model/seed{seed}.tsv"
    params:
        axis=AXIS.counting,
        name=SECOND_MODEL["hub"],
        firms=firms(config) | {"sizes": SECOND_MODEL["sizes"], "trainings": config["firm_study"]["trainings"][:1]},
        schedule=trainings.whole_schedule(config),


for table in ("firm_study", "firm_scaling"):
    TABLE_RULES[f"{table}_table"] = TableRule(
        dict(runs=FIRM_RUNS),
        keys("statistics", "parity_margin", "confidence")
        | (keys("fine_tune", "loss") if table == "firm_scaling" else {}),
    )


rule firm_study:
    """Target: does a larger corpus or model need a larger campaign?"""
    input:
        STUDIES["firm_study"].outputs,
