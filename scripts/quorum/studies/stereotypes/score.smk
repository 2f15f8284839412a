# `quorum score`: one campaign on the test prompts, or on the development prompts.


def configure_score(development):
    return {**config, "stereotypes": {**config["stereotypes"], "development": development}}


def list_score_inputs(development):
    runs = lambda wildcards: stereotype_settings.list_score_runs(configure_score(development))
    return {
        "scores": runs,
        "shares": lambda wildcards: [path.replace(".parquet", ".shares.parquet") for path in runs(wildcards)],
        "published": lambda wildcards: shipped(
            stereotype_benchmarks.find_nearest(stereotype_settings.describe_protocol(config)).scores
        ),
        "sentences": [] if config["stereotypes"]["scored"] else rules.accept_scored_campaign.output.sentences,
        "precision": MODEL["precision"],
        "professions": of_axis("people.csv"),
        "code": code_of("stereotypes/summarise_score"),
    }


rule campaign_score_table:
    """Score the user's campaign: the table of version 1, and the result file and the page of version 2."""
    input:
        **list_score_inputs(development=False),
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
        score=lambda wildcards: stereotype_settings.describe_score(configure_score(development=False)),
    script:
        script_of("run_study_script")


rule development_score:
    """Score the user's campaign on the development seeds and prompts."""
    input:
        **list_score_inputs(development=True),
    output:
        result=update("results/score_development/result.json"),
        page=update("results/score_development/index.html"),
    log:
        "results/logs/development_score.log",
    benchmark:
        "results/benchmarks/development_score/table.tsv"
    params:
        protocol=rules.stereotypes_table.params.protocol,
        score=lambda wildcards: stereotype_settings.describe_score(configure_score(development=True)),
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
