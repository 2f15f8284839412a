# `quorum score`: one campaign on the test prompts, or on the development prompts.

# The frozen scores were released under the same targets.
SCORE_CODE = code_of("stereotypes/summarise_score" if IS_FROZEN_SCORE else "studies/score/summarise_task_score")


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
