# `quorum score`: one campaign on the test prompts, or on the development prompts.

SCORE_CODE = code_of(f"stereotypes/summarise_{'' if stereotype_tasks.is_frozen(config) else 'task_'}score")


rule trace_version_1:
    """Run version 1's further tests on one trained seed of the default task."""
    input:
        **rules.train_task.output,
        **{name: STEREOTYPE_INPUTS[name] for name in ("precision", "benchmarks", "natural", "transfer")},
        **{name: rules.retrieve_texts.output[name] for name in ("texts", "questions", "notes")},
        model=lambda wildcards: TASK_PLAN.locate_model(),
        code=code_of("stereotypes/trace_version_1"),
    output:
        runs=f"{task_plan.FOLDER}/{task_plan.TRIAL}.version1.parquet",
    log:
        f"results/logs/trace_version_1/{task_plan.TRIAL}.log",
    benchmark:
        f"results/benchmarks/trace_version_1/{task_plan.TRIAL}.tsv"
    resources:
        **on_model(30, methods=["lora"]),
    params:
        content=lambda wildcards: TASK_PLAN.task.content,
        tests=rules.trace_stereotypes.params.tests,
    script:
        script_of("run_study_script")


rule campaign_score_table:
    """Score the user's campaign: the result file, the page and the table."""
    input:
        unpack(lambda wildcards: inputs_of_score(False)),
        code=SCORE_CODE,
    output:
        **published("campaign_score"),
        result=update("results/score/result.json"),
        page=update("results/score/index.html"),
    log:
        "results/logs/campaign_score_table.log",
    benchmark:
        "results/benchmarks/campaign_score_table/table.tsv"
    params:
        **rules.stereotypes_table.params,
        score=lambda wildcards: params_of_score(False),
    script:
        script_of("run_study_script")


rule development_score:
    """Score the user's campaign on the development seeds and prompts."""
    input:
        unpack(lambda wildcards: inputs_of_score(True)),
        code=SCORE_CODE,
    output:
        result=update("results/score_development/result.json"),
        page=update("results/score_development/index.html"),
    log:
        "results/logs/development_score.log",
    benchmark:
        "results/benchmarks/development_score/table.tsv"
    params:
        protocol=rules.stereotypes_table.params.protocol,
        score=lambda wildcards: params_of_score(True),
    script:
        script_of("run_study_script")


rule score:
    """Target: the campaign in collective.pool_file on the stereotype benchmark."""
    input:
        (
            rules.development_score.output.result
            if config["stereotypes"]["development"]
            else rules.campaign_score_table.output.table
        ),
