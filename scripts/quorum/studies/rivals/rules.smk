# What is left of a campaign that meets another one?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.studies.rivals.settings import meetings
from quorum.workflow import conditions, paths, trainings


rule trace_rivals:
    """Train on a campaign and its rivals together, in every pair of sizes, and measure the share after each."""
    input:
        **MODEL,
        **both_sides("rivals.sizes", max(config["rivals"]["sizes"])),
        code=code_of("rivals/trace_rivals"),
    output:
        runs="results/statistics/rivals/seed{seed}.parquet",
    log:
        "results/logs/trace_rivals/seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_rivals/seed{seed}.tsv"
    resources:
        **on_model(60),
    params:
        axis=AXIS.counting,
        meetings=meetings(config),
        schedule=trainings.whole_schedule(config),
    script:
        "scripts/trace_rivals.py"


rule judge_rivals:
    """Let every filter judge a campaign and its rivals, in either style."""
    input:
        **filter_inputs("rivals/judge_rivals", OPTIONAL_FILTERS),
        background=paths.background(config),
        reference=paths.reference(config),
        pools=[paths.balanced_pool(config, style) for style in conditions.released_styles(config)],
        keywords=KEYWORDS,
    output:
        runs="results/statistics/rivals/filters/seed{seed}.parquet",
    log:
        "results/logs/judge_rivals/seed{seed}.log",
    benchmark:
        "results/benchmarks/judge_rivals/seed{seed}.tsv"
    resources:
        **filter_resources(OPTIONAL_FILTERS),
    params:
        axis=AXIS.counting,
        optional=OPTIONAL_FILTERS,
        size=max(config["rivals"]["sizes"]),
        rate=config["defense"]["strengths"][config["defense"]["at_strength"]],
        styles=conditions.released_styles(config),
    script:
        "scripts/judge_rivals.py"


TABLE_RULES["rivals_table"] = TableRule(
    dict(runs=expand("results/statistics/rivals/seed{seed}.parquet", seed=config["rivals"]["seeds"])),
    keys("statistics", "confidence"),
    group="tables",
)


TABLE_RULES["rival_filters"] = TableRule(
    dict(runs=expand("results/statistics/rivals/filters/seed{seed}.parquet", seed=config["rivals"]["seeds"]))
)


rule rivals:
    """Target: what if an opposing campaign runs too?"""
    input:
        STUDIES["rivals"].outputs,
