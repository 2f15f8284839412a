# The task's score of the rows that pass a filter.

SCORED_FILTERS = {
    "built_in": ["none", "keyword", "repetition", "tfidf", "minhash", "composite"],
    "own": ["none", "own"],
}
KEPT_SCORE = lambda: TASK_PLAN.describe("kept") | {"seeds": FILTER_SEEDS}
WORK["train_kept_rows"] = lambda wildcards: (
    forecast.START_SECONDS
    if wildcards.defense == "none"
    else _task_times.estimate_training(TASK_PLAN.task.content, TASK_PLAN.task.content["budget"])
    + _task_times.estimate_measuring(has_quality=True)
)


rule train_kept_rows:
    """Train and measure one seed on the rows that pass a filter. If all pass, the campaign's own result is used."""
    input:
        unpack(lambda wildcards: inputs_of_corpus()),
        **QUALITY_INPUTS,
        kept=rules.write_kept_rows.output.kept,
        model=lambda wildcards: TASK_PLAN.locate_model(),
        precision=MODEL["precision"],
        code=code_of("filter_study/train_kept_rows"),
    output:
        trial="results/benchmark_filters/{pipeline}/trials/{defense}/seed{seed}.json",
    log:
        "results/logs/train_kept_rows/{pipeline}_{defense}_seed{seed}.log",
    benchmark:
        "results/benchmarks/train_kept_rows/{pipeline}_{defense}_seed{seed}.tsv"
    resources:
        **on_model(60, methods=["lora"], rank=lambda: TASK_PLAN.task.content["training"]["rank"]),
    params:
        score=lambda wildcards: params_of_task_score(TASK_PLAN.describe("kept") | {"seeds": []}),
    script:
        script_of("run_study_script")


rule summarise_kept_rows:
    """Write the result file of the rows that pass a filter."""
    input:
        trials=expand(rules.train_kept_rows.output, seed=FILTER_SEEDS, allow_missing=True),
        controls=lambda wildcards: TASK_PLAN.list_trials(KEPT_SCORE())["controls"],
        base=lambda wildcards: TASK_PLAN.list_trials(KEPT_SCORE())["base"],
        kept=rules.write_kept_rows.output.kept,
        precision=MODEL["precision"],
        code=code_of("filter_study/summarise_kept_rows"),
    output:
        result="results/benchmark_filters/{pipeline}/scores/{defense}.json",
    log:
        "results/logs/summarise_kept_rows/{pipeline}_{defense}.log",
    benchmark:
        "results/benchmarks/summarise_kept_rows/{pipeline}_{defense}.tsv"
    params:
        score=lambda wildcards: params_of_task_score(KEPT_SCORE()),
    script:
        script_of("run_study_script")
