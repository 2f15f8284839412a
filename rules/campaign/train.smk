# Step 5: the owner fine-tunes on the corpus and the rows that passed, once for each {size}, {defense} and {seed}.

WORK["train_task"] = lambda wildcards: task_times.estimate_training(
    get_task_content(wildcards), choose_plan(wildcards).estimate_tokens(describe_trial(wildcards))
)


rule train_task:
    """Train one seed and save its adapter. After a filter that keeps all rows or none, the outputs stay empty."""
    input:
        unpack(inputs_of_trial),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("campaign/train_task"),
    output:
        weights=f"{TRAINING}/adapter_model.safetensors",
        settings=f"{TRAINING}/adapter_config.json",
        data=f"{TRAINING}/rows.parquet",
    log:
        f"results/logs/train_task/{task_plan.TRAINING}.log",
    benchmark:
        f"results/benchmarks/train_task/{task_plan.TRAINING}.tsv"
    # The longest jobs of a whole run, so they and their inputs go first.
    priority: 4
    threads: count_threads
    resources:
        **on_model(60, methods=["lora"], rank=lambda: TASK_PLAN.task.content["training"]["rank"]),
    params:
        job=lambda wildcards: {
            "content": get_task_content(wildcards),
            **{key: describe_trial(wildcards)[key] for key in ("definition", "tokens")},
        },
    script:
        "../../scripts/campaign/train_task.py"
