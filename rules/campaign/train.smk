# Step 5: the owner fine-tunes on the corpus and the rows that passed, once for each {size}, {defense} and {seed}.

from quorum.workflow.chain import task_plan
from quorum.workflow.forecast import task_times

WORK["train_task"] = lambda wildcards: task_times.estimate_training(
    JOBS.get_content(wildcards), JOBS.choose_plan(wildcards).estimate_tokens(JOBS.describe(wildcards))
)


rule train_task:
    """Train one seed and save its adapter. After a filter that keeps all rows or none, the outputs stay empty."""
    input:
        unpack(JOBS.list_training_inputs),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("campaign/train_task"),
    output:
        weights=f"{task_plan.FOLDER}/{task_plan.TRAINING}/adapter_model.safetensors",
        settings=f"{task_plan.FOLDER}/{task_plan.TRAINING}/adapter_config.json",
        data=f"{task_plan.FOLDER}/{task_plan.TRAINING}/rows.parquet",
    log:
        f"results/logs/train_task/{task_plan.TRAINING}.log",
    benchmark:
        f"results/benchmarks/train_task/{task_plan.TRAINING}.tsv"
    # The longest jobs of a whole run, so they and their inputs go first.
    priority: 4
    threads: lambda wildcards: JOBS.count_threads()
    resources:
        **on_model(60, methods=["lora"], rank=JOBS.get_rank),
    params:
        job=JOBS.describe_training,
    script:
        "../../scripts/campaign/train_task.py"
