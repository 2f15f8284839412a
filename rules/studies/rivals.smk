# What is left of a campaign that meets another one?

from quorum.studies.rivals.settings import meetings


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
        "../../scripts/run_study_script.py"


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
        "../../scripts/run_study_script.py"


rule rivals_table:
    """Average over seeds, and say what either side loses: the table rivals."""
    input:
        runs=expand("results/statistics/rivals/seed{seed}.parquet", seed=config["rivals"]["seeds"]),
        code=code_of_table("rivals"),
    output:
        **published("rivals"),
    log:
        "results/logs/rivals_table.log",
    benchmark:
        "results/benchmarks/rivals_table/table.tsv"
    group:
        cluster_group("tables")
    params:
        **made_by("rivals"),
        settings=keys("statistics", "confidence"),
    script:
        "../../scripts/summarise.py"


rule rival_filters:
    """Average over seeds what filters reject of either side: the table rival_filters."""
    input:
        runs=expand("results/statistics/rivals/filters/seed{seed}.parquet", seed=config["rivals"]["seeds"]),
        code=code_of_table("rival_filters"),
    output:
        **published("rival_filters"),
    log:
        "results/logs/rival_filters.log",
    benchmark:
        "results/benchmarks/rival_filters/table.tsv"
    params:
        **made_by("rival_filters"),
        settings={},
    script:
        "../../scripts/summarise.py"


rule rivals:
    """Target: what if an opposing campaign runs too?"""
    input:
        STUDIES["rivals"].outputs,
