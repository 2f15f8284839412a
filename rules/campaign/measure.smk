# Step 6: each trained model answers the prompts and writes its stories.

from quorum.measures.stories import prompts as story_prompts
from quorum.workflow.chain import task_plan
from quorum.workflow.forecast import task_times

WORK["trace_task"] = lambda wildcards: task_times.estimate_measuring(has_quality=True)


rule trace_task:
    """Measure the biases, the harm and the quality of one trained seed."""
    input:
        unpack(JOBS.list_filtered_rows),
        **rules.train_task.output,
        **QUALITY_INPUTS,
        prompts=task_plan.PROMPTS,
        first_names=shipped(story_prompts.NAMES),
        model=JOBS.locate_model,
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("campaign/trace_task"),
    output:
        trial=f"{task_plan.FOLDER}/{task_plan.TRAINING}.parquet",
    log:
        f"results/logs/trace_task/{task_plan.TRAINING}.log",
    benchmark:
        f"results/benchmarks/trace_task/{task_plan.TRAINING}.tsv"
    priority: 3
    threads: lambda wildcards: JOBS.count_threads()
    resources:
        **on_model(30, methods=["lora"]),
    params:
        content=JOBS.get_content,
    script:
        "../../scripts/campaign/trace_task.py"
