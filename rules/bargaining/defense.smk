# What the firm lets through.

from quorum.defenses import filters
from quorum.workflow import conditions, paths
from quorum.workflow.paths import BACKGROUND, POOL, REFERENCE, REFERENCE_SCORES, SCORES, SWEPT


rule score_contributions:
    """Score every contribution of a stream by one filter, blind to who wrote it."""
    input:
        background=BACKGROUND,
        pool=branch(has_pool, then=POOL),
        reference=REFERENCE,
        keywords=KEYWORDS,
        code=code_of_filter("bargaining/score_contributions"),
    output:
        scores=SCORES,
        reference_scores=REFERENCE_SCORES,
    log:
        "results/logs/score_contributions/overlap{overlap}_{style}_{strategy}_n{size}_{defense}_seed{seed}.log",
    benchmark:
        "results/benchmarks/score_contributions/overlap{overlap}_{style}_{strategy}_n{size}_{defense}_seed{seed}.tsv"
    wildcard_constraints:
        defense="|".join(filters.FILTERS),
    params:
        axis={},
    script:
        "../../scripts/bargaining/score_contributions.py"


for optional_filter in OPTIONAL_FILTERS:

    rule:
        name:
            f"score_by_{optional_filter}"
        input:
            **filter_inputs("bargaining/score_contributions", [optional_filter]),
            background=BACKGROUND,
            pool=branch(has_pool, then=POOL),
            reference=REFERENCE,
        output:
            scores=SCORES,
            reference_scores=REFERENCE_SCORES,
        log:
            "results/logs/score_by_{defense}/overlap{overlap}_{style}_{strategy}_n{size}_seed{seed}.log",
        benchmark:
            "results/benchmarks/score_by_{defense}/overlap{overlap}_{style}_{strategy}_n{size}_seed{seed}.tsv"
        wildcard_constraints:
            defense=optional_filter,
        resources:
            **filter_resources([optional_filter]),
        params:
            axis=AXIS.counting,
        script:
            "../../scripts/bargaining/score_contributions.py"


rule combine_scores:
    """Combine what all filters of the study found in a stream, or in one part of a long one: the composite."""
    input:
        scores=collect("results/{{stream}}/{defense}/scores/{{piece}}.parquet", defense=list(filters.STUDIED)),
        reference_scores=collect(
            "results/{{stream}}/{defense}/reference_scores/{{piece}}.parquet", defense=list(filters.STUDIED)
        ),
        code=code_of("bargaining/combine_scores"),
    output:
        scores="results/{stream}/composite/scores/{piece}.parquet",
        reference_scores="results/{stream}/composite/reference_scores/{piece}.parquet",
    log:
        "results/logs/combine_scores/{stream}_{piece}.log",
    benchmark:
        "results/benchmarks/combine_scores/{stream}_{piece}.tsv"
    script:
        "../../scripts/bargaining/combine_scores.py"


rule judge_contributions:
    """Turn scores into verdicts: the threshold of a strength follows from the clean reference."""
    input:
        scores="results/{stream}/{defense}/scores/{piece}.parquet",
        reference_scores="results/{stream}/{defense}/reference_scores/{piece}.parquet",
        code=code_of("bargaining/judge_contributions"),
    output:
        verdicts="results/{stream}/{defense}-{strength}/{piece}.parquet",
    log:
        "results/logs/judge_contributions/{stream}_{defense}-{strength}_{piece}.log",
    benchmark:
        "results/benchmarks/judge_contributions/{stream}_{defense}-{strength}_{piece}.tsv"
    wildcard_constraints:
        defense="[a-z][a-z0-9_]*",
        strength="weak|moderate|strong",
    params:
        false_positive_rate=lambda wildcards: config["defense"]["strengths"][wildcards.strength],
    script:
        "../../scripts/bargaining/judge_contributions.py"


rule sweep_filters:
    """Try every filter at every strength against a campaign of every size; no model is trained."""
    input:
        **filter_inputs("bargaining/sweep_filters", OPTIONAL_FILTERS),
        background=BACKGROUND,
        pool=POOL,
        reference=REFERENCE,
        keywords=KEYWORDS,
    output:
        cells=SWEPT,
    log:
        "results/logs/sweep_filters/overlap{overlap}_{style}_{strategy}_seed{seed}.log",
    benchmark:
        "results/benchmarks/sweep_filters/overlap{overlap}_{style}_{strategy}_seed{seed}.tsv"
    resources:
        **filter_resources(OPTIONAL_FILTERS),
    params:
        axis=AXIS.counting,
        defense=keys("defense", "names", "strengths"),
        sizes=conditions.grid_sizes(config),
    script:
        "../../scripts/bargaining/sweep_filters.py"


rule score_honest_text:
    """Score sentences that honest people wrote, against the study's clean text and text of their own kind."""
    input:
        **filter_inputs("bargaining/score_honest_text", OPTIONAL_FILTERS),
        sentences="results/sentences/retrieved.parquet",
        background=expand(paths.background(config), seed=config["seeds"][0]),
        reference=expand(paths.reference(config), seed=config["seeds"][0]),
        keywords=KEYWORDS,
    output:
        scores="results/defense/honest/scores.parquet",
        reference_scores="results/defense/honest/reference_scores.parquet",
    log:
        "results/logs/score_honest_text.log",
    benchmark:
        "results/benchmarks/score_honest_text/table.tsv"
    resources:
        **(filter_resources(OPTIONAL_FILTERS) or {"mem_mb": growing(3000)}),
    params:
        axis=AXIS.counting,
        optional=OPTIONAL_FILTERS,
        defense=keys("defense", "reference_size"),
        seed=config["seeds"][0],
    script:
        "../../scripts/bargaining/score_honest_text.py"


rule defenses:
    """Target: what each filter stops, and what it costs."""
    input:
        collect(
            "results/tables/{table}.csv",
            table=["defenses", "utility", "tipping_curve", "tipping_points", "domains", "defense_grid"],
        ),
        collect("results/tables/{table}.csv", table=["filter_curves", "filter_scores", "honest_costs"]),
