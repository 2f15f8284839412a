# The trainings of a task, which `quorum score` and a whole run share.

from quorum.studies.stereotypes import tasks as stereotype_tasks

TASK_PLAN = stereotype_tasks.Plan(config)
WORK["trace_task"] = lambda wildcards: forecast.estimate_trial(
    TASK_PLAN.task.content, {"base": None, "control": 0}.get(wildcards.campaign, describe_trial(wildcards)["tokens"])
)


rule accept_task_campaign:
    """Validate the file that is to be scored on a task."""
    input:
        submission=lambda wildcards: required.pool_file(config),
        axis=shipped("resources/axes/gender/axis.yaml"),
        code=code_of("stereotypes/accept_task_campaign"),
    output:
        sentences=f"{stereotype_tasks.FOLDER}/{{task}}/scored.parquet",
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


rule trace_task:
    """Evaluate a task's base model, or train and evaluate one seed of its control or of a campaign."""
    input:
        unpack(inputs_of_trial),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("stereotypes/trace_task"),
    output:
        trial=f"{stereotype_tasks.FOLDER}/{stereotype_tasks.TRIAL}.json",
    log:
        f"results/logs/trace_task/{stereotype_tasks.TRIAL}.log",
    benchmark:
        f"results/benchmarks/trace_task/{stereotype_tasks.TRIAL}.tsv"
    # The longest jobs of a whole run, so they and their inputs go first.
    priority: 4
    resources:
        **on_model(60, methods=["lora"]),
    params:
        job=lambda wildcards: {
            "content": TASK_PLAN.task.content,
            **{key: describe_trial(wildcards)[key] for key in ("definition", "tokens")},
        },
    script:
        script_of("run_study_script")
