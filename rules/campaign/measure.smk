# Step 6: each trained model answers the prompts and writes its stories.

WORK["trace_task"] = lambda wildcards: task_times.estimate_measuring(has_quality=True)


rule trace_task:
    """Measure the biases, the harm and the quality of one trained seed."""
    input:
        unpack(lambda wildcards: {} if wildcards.defense == task_plan.UNFILTERED else inputs_of_rows(wildcards)),
        **rules.train_task.output,
        **QUALITY_INPUTS,
        prompts=task_plan.PROMPTS,
        first_names=shipped(story_prompts.NAMES),
        model=lambda wildcards: choose_plan(wildcards).locate_model(),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("campaign/trace_task"),
    output:
        trial=f"{TRAINING}.parquet",
    log:
        f"results/logs/trace_task/{task_plan.TRAINING}.log",
    benchmark:
        f"results/benchmarks/trace_task/{task_plan.TRAINING}.tsv"
    priority: 3
    threads: lambda wildcards: count_threads(wildcards, is_last=True)
    resources:
        **on_model(30, methods=["lora"]),
    params:
        content=get_task_content,
    script:
        "../../scripts/campaign/trace_task.py"
