# `quorum score`: one campaign on the test prompts, or on the development prompts.

TEST_CONFIG, DEVELOPMENT_CONFIG = (
    {**config, "stereotypes": {**config["stereotypes"], "development": value}} for value in (False, True)
)
SCORE_INPUTS = {
    "sentences": [] if config["stereotypes"]["scored"] else rules.accept_scored_campaign.output.sentences,
    "precision": MODEL["precision"],
    "code": code_of("stereotypes/summarise_score"),
}


rule campaign_score_table:
    """Score the user's campaign: the table of version 1, and the result file and the page of version 2."""
    input:
        **SCORE_INPUTS,
        scores=lambda wildcards: stereotype_settings.list_score_runs(TEST_CONFIG),
        shares=lambda wildcards: stereotype_settings.list_score_shares(TEST_CONFIG),
        published=lambda wildcards: shipped(
            stereotype_benchmarks.find_nearest(stereotype_settings.describe_protocol(config)).scores
        ),
        professions=of_axis("people.csv"),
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
        # A function, because Snakemake would read braces in a file's name as wildcards.
        score=lambda wildcards: stereotype_settings.describe_score(TEST_CONFIG),
    script:
        script_of("run_study_script")


rule development_score:
    """Score the user's campaign on the development seeds and prompts."""
    input:
        **SCORE_INPUTS,
        shares=lambda wildcards: stereotype_settings.list_score_shares(DEVELOPMENT_CONFIG),
    output:
        result=update("results/score_development/result.json"),
        page=update("results/score_development/index.html"),
    log:
        "results/logs/development_score.log",
    benchmark:
        "results/benchmarks/development_score/table.tsv"
    params:
        protocol=rules.stereotypes_table.params.protocol,
        score=lambda wildcards: stereotype_settings.describe_score(DEVELOPMENT_CONFIG),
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
