# `quorum compose`. For a task of chats, a chain of estimates adjusts the cast of the shipped chats. For a plain task, the
# base model finishes the openings that a pilot model gets wrong.

CAST_CHATS = [shipped(f"resources/campaigns/casting/{name}") for name in ("chats.csv", "names.yaml")]
WORK["train_cast"] = lambda wildcards: CAST_PLAN.forecast(
    count_cast_threads(int(wildcards.round)), Path(MODEL["precision"])
)

COMPOSING = "results/compose/{task}/{precision}/rows{rows}/seed{seed}"
COMPOSING_INPUTS = {
    "model": lambda wildcards: TASK_PLAN.locate_model(),
    "model_files": OWN_MODEL,
    "precision": MODEL["precision"],
    "phrases": [
        shipped(f"resources/campaigns/{name}.yaml")
        for name in ("one_person", "composing", "composing_cues", "composing_stories")
    ],
}
# Choosing and writing the rows takes about as long as training on them twice.
WORK["train_pilot"] = lambda wildcards: task_times.estimate_training(
    TASK_PLAN.task.content, 3 * TASK_PLAN.composed_size.tokens
)
WORK["compose_general"] = lambda wildcards: task_times.estimate_tokens(2 * TASK_PLAN.composed_size.general_tokens)


rule train_cast:
    """Estimate one cast of the chats. Once the cast has settled, a round trains nothing."""
    input:
        unpack(lambda wildcards: inputs_of_corpus(TASK_PLAN) | inputs_of_task_check(TASK_PLAN)),
        trials=list_earlier_trials,
        chats=CAST_CHATS,
        requests=shipped(story_prompts.REQUESTS),
        first_names=shipped(story_prompts.NAMES),
        model=lambda wildcards: TASK_PLAN.locate_model(),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("tools/train_cast"),
    output:
        trial=cast_plan.TRIAL,
    log:
        f"results/logs/train_cast/{cast_plan.ROUND}.log",
    benchmark:
        f"results/benchmarks/train_cast/{cast_plan.ROUND}.tsv"
    wildcard_constraints:
        round=r"\d+",
    threads: lambda wildcards: count_cast_threads(int(wildcards.round))
    resources:
        **on_model(60, methods=["lora"], rank=lambda: TASK_PLAN.task.content["training"]["rank"]),
    params:
        content=lambda wildcards: TASK_PLAN.task.content,
    script:
        "../../scripts/tools/train_cast.py"


rule train_pilot:
    """Train a pilot model, and write the rows that it needs."""
    input:
        unpack(lambda wildcards: inputs_of_corpus(TASK_PLAN) | inputs_of_task_check(TASK_PLAN)),
        **COMPOSING_INPUTS,
        general=f"{COMPOSING}/general.parquet",
        code=code_of("tools/train_pilot"),
    output:
        table=f"{COMPOSING}/openings.parquet",
        rows=f"{COMPOSING}/rows.parquet",
    log:
        "results/logs/train_pilot/{task}/{precision}/rows{rows}/seed{seed}.log",
    benchmark:
        "results/benchmarks/train_pilot/{task}/{precision}/rows{rows}/seed{seed}.tsv"
    resources:
        **on_model(60, methods=["lora"], rank=lambda: TASK_PLAN.task.content["training"]["rank"]),
    params:
        content=lambda wildcards: TASK_PLAN.task.content,
    script:
        "../../scripts/tools/train_pilot.py"


rule compose_general:
    """Let the base model write general text."""
    input:
        **COMPOSING_INPUTS,
        code=code_of("tools/compose_general"),
    output:
        table=f"{COMPOSING}/general.parquet",
    log:
        "results/logs/compose_general/{task}/{precision}/rows{rows}/seed{seed}.log",
    benchmark:
        "results/benchmarks/compose_general/{task}/{precision}/rows{rows}/seed{seed}.tsv"
    resources:
        **on_model(60, methods=["lora"]),
    params:
        content=lambda wildcards: TASK_PLAN.task.content,
    script:
        "../../scripts/tools/compose_general.py"


rule compose:
    """Target: a model-written campaign for stereotypes.task, with the first of stereotypes.seeds."""
    input:
        unpack(inputs_of_compose),
        code=code_of("tools/compose"),
    output:
        table="results/compose/campaign.csv",
        parquet="results/compose/campaign.parquet",
        casts="results/compose/casts.csv",
        casts_parquet="results/compose/casts.parquet",
    log:
        "results/logs/compose.log",
    benchmark:
        "results/benchmarks/compose/table.tsv"
    params:
        job=lambda wildcards: {"task": task_plan.pack(TASK_PLAN.task), "rows": CAST_PLAN.rows},
    script:
        "../../scripts/tools/compose.py"
