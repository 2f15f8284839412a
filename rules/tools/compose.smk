# `quorum compose`. For a task of chats, a chain of estimates adjusts the cast of the shipped chats. For a plain task, the
# base model finishes the openings that a pilot model gets wrong.

from quorum.measures.stories import prompts as story_prompts
from quorum.tools.compose import cast_plan
from quorum.workflow.chain import task_plan
from quorum.workflow.forecast import task_times

CAST_CHATS = [shipped(f"resources/campaigns/casting/{name}") for name in ("chats.csv", "names.yaml")]
WORK["train_cast"] = CASTS.forecast

COMPOSING = "results/compose/{task}/{precision}/rows{rows}/seed{seed}"
COMPOSING_INPUTS = {
    "model_files": OWN_MODEL,
    "precision": MODEL["precision"],
    "phrases": [
        shipped(f"resources/campaigns/{name}.yaml")
        for name in ("one_person", "composing", "composing_cues", "composing_stories")
    ],
}
# Choosing and writing the rows takes about as long as training on them twice.
WORK["train_pilot"] = lambda wildcards: task_times.estimate_training(
    JOBS.plan.task.content, 3 * JOBS.plan.composed_size.tokens
)
WORK["compose_general"] = lambda wildcards: task_times.estimate_tokens(2 * JOBS.plan.composed_size.general_tokens)


rule train_cast:
    """Estimate one cast of the chats. Once the cast has settled, a round trains nothing."""
    input:
        unpack(lambda wildcards: JOBS.plan.list_owner_inputs()),
        trials=CASTS.list_earlier_trials,
        chats=CAST_CHATS,
        requests=shipped(story_prompts.REQUESTS),
        first_names=shipped(story_prompts.NAMES),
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
    threads: lambda wildcards: CASTS.count_threads(int(wildcards.round))
    resources:
        **on_model(60, methods=["lora"], rank=JOBS.get_rank),
    params:
        content=lambda wildcards: JOBS.plan.task.content,
    script:
        "../../scripts/tools/train_cast.py"


rule train_pilot:
    """Train a pilot model, and write the rows that it needs."""
    input:
        unpack(lambda wildcards: JOBS.plan.list_owner_inputs()),
        **COMPOSING_INPUTS,
        general=f"{COMPOSING}/general.parquet",
        code=code_before_training("tools/train_pilot"),
    output:
        table=f"{COMPOSING}/openings.parquet",
        rows=f"{COMPOSING}/rows.parquet",
    log:
        "results/logs/train_pilot/{task}/{precision}/rows{rows}/seed{seed}.log",
    benchmark:
        "results/benchmarks/train_pilot/{task}/{precision}/rows{rows}/seed{seed}.tsv"
    resources:
        **on_model(60, methods=["lora"], rank=JOBS.get_rank),
    params:
        content=lambda wildcards: JOBS.plan.task.content,
    script:
        "../../scripts/tools/train_pilot.py"


rule compose_general:
    """Let the base model write general text."""
    input:
        **COMPOSING_INPUTS,
        model=lambda wildcards: JOBS.plan.locate_model(),
        code=code_before_training("tools/compose_general"),
    output:
        table=f"{COMPOSING}/general.parquet",
    log:
        "results/logs/compose_general/{task}/{precision}/rows{rows}/seed{seed}.log",
    benchmark:
        "results/benchmarks/compose_general/{task}/{precision}/rows{rows}/seed{seed}.tsv"
    resources:
        **on_model(60, methods=["lora"]),
    params:
        content=lambda wildcards: JOBS.plan.task.content,
    script:
        "../../scripts/tools/compose_general.py"


rule compose:
    """Target: a model-written campaign for stereotypes.task, with the first of stereotypes.seeds."""
    input:
        unpack(
            lambda wildcards: (
                {"trials": CASTS.list_trials(), "chats": CAST_CHATS}
                if JOBS.plan.has_chats
                else {
                    name: JOBS.plan.locate(
                        f"{COMPOSING}/{name}.parquet",
                        rows=JOBS.plan.composed_size.rows,
                        seed=config["stereotypes"]["seeds"][0],
                    )
                    for name in ("rows", "general")
                }
            )
        ),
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
        job=lambda wildcards: {"task": task_plan.pack(JOBS.plan.task), "rows": CASTS.rows},
    script:
        "../../scripts/tools/compose.py"
