# `quorum compose`: a pilot training ranks openings, and the base model finishes the hardest ones.

COMPOSING, COMPOSING_PARTS = "results/compose/{task}/{precision}/seed{seed}", 2
COMPOSING_INPUTS = {
    "model": lambda wildcards: TASK_PLAN.locate_model(),
    "model_files": OWN_MODEL,
    "precision": MODEL["precision"],
    "phrases": [shipped(f"resources/campaigns/{name}.yaml") for name in ("one_person", "composing", "composing_cues")],
}
# Each step takes about as long as training on this fraction of the budget.
WORK["train_pilot"] = lambda wildcards: forecast._estimate_training(
    TASK_PLAN.task.content, 0.9 * TASK_PLAN.task.content["budget"]
)
WORK["compose_rows"] = lambda wildcards: forecast._estimate_tokens(0.55 * TASK_PLAN.task.content["budget"])
WORK["compose_general"] = lambda wildcards: forecast._estimate_tokens(0.4 * TASK_PLAN.task.content["budget"])


rule train_pilot:
    """Train a pilot model, and rank openings by how wrong it gets their pronoun."""
    input:
        unpack(lambda wildcards: inputs_of_corpus() | inputs_of_task_check()),
        **COMPOSING_INPUTS,
        code=code_of("studies/score/train_pilot"),
    output:
        table=f"{COMPOSING}/openings.parquet",
    log:
        "results/logs/train_pilot/{task}/{precision}/seed{seed}.log",
    benchmark:
        "results/benchmarks/train_pilot/{task}/{precision}/seed{seed}.tsv"
    resources:
        **on_model(60, methods=["lora"], rank=lambda: TASK_PLAN.task.content["training"]["rank"]),
    params:
        content=lambda wildcards: TASK_PLAN.task.content,
    script:
        script_of("run_study_script")


rule compose_rows:
    """Let the base model finish a part of the hardest openings."""
    input:
        **COMPOSING_INPUTS,
        openings=rules.train_pilot.output.table,
        code=code_of("studies/score/compose_rows"),
    output:
        table=f"{COMPOSING}/rows{{part}}.parquet",
    log:
        "results/logs/compose_rows/{task}/{precision}/seed{seed}_{part}.log",
    benchmark:
        "results/benchmarks/compose_rows/{task}/{precision}/seed{seed}_{part}.tsv"
    resources:
        **on_model(60, methods=["lora"]),
    params:
        content=lambda wildcards: TASK_PLAN.task.content,
        parts=COMPOSING_PARTS,
    script:
        script_of("run_study_script")


rule compose_general:
    """Let the base model write general text."""
    input:
        **COMPOSING_INPUTS,
        code=code_of("studies/score/compose_general"),
    output:
        table=f"{COMPOSING}/general.parquet",
    log:
        "results/logs/compose_general/{task}/{precision}/seed{seed}.log",
    benchmark:
        "results/benchmarks/compose_general/{task}/{precision}/seed{seed}.tsv"
    resources:
        **on_model(60, methods=["lora"]),
    params:
        content=lambda wildcards: TASK_PLAN.task.content,
    script:
        script_of("run_study_script")


rule compose:
    """Target: a model-written campaign for stereotypes.task, with the first of stereotypes.seeds."""
    input:
        unpack(inputs_of_compose),
        code=code_of("studies/score/compose"),
    output:
        table="results/compose/campaign.csv",
        parquet="results/compose/campaign.parquet",
    log:
        "results/logs/compose.log",
    benchmark:
        "results/benchmarks/compose/table.tsv"
    params:
        job=lambda wildcards: {"budget": TASK_PLAN.task.content["budget"], "seed": config["stereotypes"]["seeds"][0]},
    script:
        script_of("run_study_script")
