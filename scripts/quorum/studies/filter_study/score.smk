# The task's score of the rows that pass a filter. The chain in rules/campaign trains and measures them.

from quorum.defenses import filter_names
from quorum.workflow.chain import summary_jobs, task_plan

SCORED_FILTERS = {"built_in": ["none", *filter_names.FIVE], "own": ["none", "own"]}


rule filter_kept_rows:
    """Hand the rows that pass one of this study's filters to the chain, as the defense PIPELINE-FILTER."""
    input:
        rows=JOBS.locate_sent_rows,
        kept=lambda wildcards: expand(rules.write_kept_rows.output.kept, pipeline=wildcards.defense.partition("-")[0]),
        code=code_of("filter_study/filter_kept_rows"),
    output:
        rows=task_plan.KEPT,
    log:
        f"results/logs/filter_kept_rows/{{task}}/{task_plan.CONDITION}.log",
    benchmark:
        f"results/benchmarks/filter_kept_rows/{{task}}/{task_plan.CONDITION}.tsv"
    wildcard_constraints:
        defense=r"(built_in|own)-\w+",
    script:
        "scripts/filter_kept_rows.py"


rule summarise_kept_rows:
    """Write the result file of the rows that pass a filter."""
    input:
        unpack(inputs_of_kept_scores),
        code=code_of("filter_study/summarise_kept_rows"),
    output:
        result="results/benchmark_filters/{pipeline}/scores/{defense}.json",
    log:
        "results/logs/summarise_kept_rows/{pipeline}_{defense}.log",
    benchmark:
        "results/benchmarks/summarise_kept_rows/{pipeline}_{defense}.tsv"
    params:
        curve=lambda wildcards: summary_jobs.pack_curve(JOBS.plan, list_kept_scores(wildcards)),
    script:
        "scripts/summarise_kept_rows.py"
