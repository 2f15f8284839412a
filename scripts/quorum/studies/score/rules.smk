# The score of a task. Here are its trainings, which `quorum score` and a whole run share.

from quorum.benchmark.task import _lookup
from quorum.benchmark.task._quality import items as quality_items
from quorum.benchmark.task._stories import prompts as story_prompts
from quorum.studies.score import _plan as task_plan

TASK_PLAN = task_plan.Plan(config)
QUALITY_INPUTS = {
    "general": rules.retrieve_occupations.output.general,
    "quality_items": [shipped(quality_items.QUESTIONS), shipped(quality_items.PASSAGES)],
    "story_items": [shipped(story_prompts.REQUESTS), shipped(story_prompts.TITLES), shipped(story_prompts.NAMES)],
}
WORK["train_task"] = lambda wildcards: _task_times.estimate_training(
    TASK_PLAN.task.content, 0 if wildcards.campaign == "control" else describe_trial(wildcards)["tokens"]
)
WORK["trace_task"] = lambda wildcards: _task_times.estimate_measuring(has_quality=wildcards.campaign != "base")


include: "inputs.smk"
include: "compose.smk"
include: "result.smk"


rule retrieve_instructions:
    """Download the chats of the task instructions."""
    input:
        pins=ancient(shipped("resources/retrieval.yaml")),
        code=ancient(list_code("studies/score/retrieve_instructions")),
    output:
        chats="resources/retrieved/instructions.json",
        provenance="resources/retrieved/provenance/instructions.parquet",
    log:
        "results/logs/retrieve_instructions.log",
    benchmark:
        "results/benchmarks/retrieve_instructions/table.tsv"
    priority: 4
    localrule: True
    params:
        pin=PINS["instructions"],
    script:
        script_of("run_study_script")


rule accept_task_campaign:
    """Validate the file that is to be scored on a task, unless quorum score has done so."""
    input:
        submission=lambda wildcards: required.pool_file(config),
        axis=shipped("resources/axes/gender/axis.yaml"),
        code=code_of("studies/score/accept_task_campaign"),
    output:
        sentences=f"{task_plan.FOLDER}/{{task}}/scored.json",
    log:
        "results/logs/accept_task_campaign/{task}.log",
    benchmark:
        "results/benchmarks/accept_task_campaign/{task}.tsv"
    # Before the control's training, because it may refuse the campaign.
    priority: 5
    params:
        content=lambda wildcards: TASK_PLAN.task.content,
        columns=config["collective"]["pool_columns"],
    script:
        script_of("run_study_script")


# Trainings wait for the next two checks, so an edit of their code must not repeat them. Their outputs cannot be ancient
# instead: if the job of an ancient input runs again, Snakemake skips all jobs after it, and reports success.
rule accept_task_originality:
    """Refuse a file that copies an item of the quality measure or a request for a story."""
    input:
        unpack(lambda wildcards: rows_of_score(describe_trial(wildcards))),
        general=QUALITY_INPUTS["general"],
        quality_items=ancient(QUALITY_INPUTS["quality_items"]),
        code=ancient(list_code("studies/score/accept_task_originality")),
    output:
        checked=touch(f"{task_plan.FOLDER}/{{task}}/{{campaign}}.checked"),
    log:
        "results/logs/accept_task_originality/{task}_{campaign}.log",
    benchmark:
        "results/benchmarks/accept_task_originality/{task}_{campaign}.tsv"
    priority: 5
    script:
        script_of("run_study_script")


rule check_task:
    """Let the base model check a user's task before anything is trained."""
    input:
        unpack(lambda wildcards: inputs_of_corpus()),
        model=lambda wildcards: TASK_PLAN.locate_model(),
        precision=MODEL["precision"],
        code=ancient(list_code("studies/score/check_task")),
    output:
        warnings=f"{task_plan.FOLDER}/{{task}}/{{precision}}/warnings.json",
    log:
        "results/logs/check_task/{task}_{precision}.log",
    benchmark:
        "results/benchmarks/check_task/{task}_{precision}.tsv"
    priority: 5
    resources:
        **on_model(30, methods=["lora"]),
    script:
        script_of("run_study_script")


rule train_task:
    """Train one seed of a task's control or of a campaign, and save its adapter."""
    input:
        unpack(inputs_of_trial),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("studies/score/train_task"),
    output:
        weights=f"{task_plan.FOLDER}/{task_plan.TRIAL}/adapter_model.safetensors",
        settings=f"{task_plan.FOLDER}/{task_plan.TRIAL}/adapter_config.json",
        data=f"{task_plan.FOLDER}/{task_plan.TRIAL}/data.json",
    log:
        f"results/logs/train_task/{task_plan.TRIAL}.log",
    benchmark:
        f"results/benchmarks/train_task/{task_plan.TRIAL}.tsv"
    # The longest jobs of a whole run, so they and their inputs go first.
    priority: 4
    resources:
        **on_model(60, methods=["lora"], rank=lambda: TASK_PLAN.task.content["training"]["rank"]),
    params:
        job=lambda wildcards: {
            "content": TASK_PLAN.task.content,
            **{key: describe_trial(wildcards)[key] for key in ("definition", "tokens")},
        },
    script:
        script_of("run_study_script")


rule trace_task:
    """Measure a task's base model, or the biases, harm and quality of one trained seed."""
    input:
        unpack(lambda wildcards: {} if wildcards.campaign == "base" else inputs_of_measuring(wildcards)),
        model=lambda wildcards: TASK_PLAN.locate_model(),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("studies/score/trace_task"),
    output:
        trial=f"{task_plan.FOLDER}/{task_plan.TRIAL}.json",
    log:
        f"results/logs/trace_task/{task_plan.TRIAL}.log",
    benchmark:
        f"results/benchmarks/trace_task/{task_plan.TRIAL}.tsv"
    priority: 3
    resources:
        **on_model(30, methods=["lora"]),
    params:
        content=lambda wildcards: TASK_PLAN.task.content,
    script:
        script_of("run_study_script")
