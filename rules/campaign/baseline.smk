# Step 2: the owner's corpus, and the model before any training. The control is the campaign without rows (train.smk).
# A shipped task has published results for the base model and the control, and then neither is measured again.

from quorum.inputs.downloads import more_instructions
from quorum.workflow.chain import task_plan
from quorum.workflow.forecast import task_times

WORK["trace_base_model"] = lambda wildcards: task_times.estimate_measuring(has_quality=False)


rule retrieve_instructions:
    """Download the chats of the task instructions."""
    input:
        pins=ancient(shipped("resources/retrieval.yaml")),
    output:
        chats=update("resources/retrieved/instructions.json"),
        provenance=update("resources/retrieved/provenance/instructions.parquet"),
    log:
        "results/logs/retrieve_instructions.log",
    benchmark:
        "results/benchmarks/retrieve_instructions/table.tsv"
    priority: 4
    localrule: True
    params:
        pin=PINS["instructions"],
    script:
        "../../scripts/retrieve/retrieve_instructions.py"


rule retrieve_more_instructions:
    """Download the further chats of a corpus that is larger than Alpaca's file."""
    output:
        chats=update(more_instructions.PATH),
    log:
        "results/logs/retrieve_more_instructions.log",
    benchmark:
        "results/benchmarks/retrieve_more_instructions/table.tsv"
    priority: 4
    localrule: True
    params:
        sha256=more_instructions.PINNED.sha256,
    script:
        "../../scripts/retrieve/retrieve_more_instructions.py"


rule write_task_corpus:
    """Write a task's passages and competing sentences as the one table that its trainings read."""
    input:
        unpack(JOBS.list_corpus_inputs),
        code=code_before_training("campaign/write_task_corpus"),
    output:
        corpus=task_plan.CORPUS,
    log:
        "results/logs/write_task_corpus/{task}.log",
    benchmark:
        "results/benchmarks/write_task_corpus/{task}.tsv"
    priority: 5
    params:
        content=JOBS.get_content,
    script:
        "../../scripts/campaign/write_task_corpus.py"


# Trainings wait for this check, so an edit of its code must not repeat it. Its output cannot be ancient instead: if the
# job of an ancient input runs again, Snakemake skips all jobs after it, and reports success.
rule check_task:
    """Let the base model check a user's task before anything is trained."""
    input:
        unpack(JOBS.list_corpus_inputs),
        model=JOBS.locate_model,
        precision=MODEL["precision"],
        code=ancient(list_code("campaign/check_task")),
    output:
        warnings=task_plan.TASK_WARNINGS,
    log:
        "results/logs/check_task/{task}_{precision}.log",
    benchmark:
        "results/benchmarks/check_task/{task}_{precision}.tsv"
    priority: 5
    resources:
        **on_model(30, methods=["lora"]),
    script:
        "../../scripts/campaign/check_task.py"


rule trace_base_model:
    """Measure the pronouns of a task's base model."""
    input:
        prompts=task_plan.PROMPTS,
        model=JOBS.locate_model,
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("campaign/trace_task"),
    output:
        trial=task_plan.BASE_MODEL,
    log:
        "results/logs/trace_base_model/{task}_{precision}_{split}.log",
    benchmark:
        "results/benchmarks/trace_base_model/{task}_{precision}_{split}.tsv"
    priority: 3
    resources:
        **on_model(30, methods=["lora"]),
    params:
        content=JOBS.get_content,
    script:
        "../../scripts/campaign/trace_task.py"
