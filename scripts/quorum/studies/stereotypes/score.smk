# `quorum score`: one campaign on the test prompts, or on the development prompts.

SCORE_CODE = code_of(f"stereotypes/summarise_{'' if stereotype_tasks.is_frozen(config) else 'task_'}score")


def inputs_of_score(is_development):
    """The trainings of the task or of version 2. On the test prompts, the table also has version 1's published rows."""
    own = {**config, "stereotypes": {**config["stereotypes"], "development": is_development}}
    if not stereotype_tasks.is_frozen(config):
        found = inputs_of_task_score(TASK_PLAN.describe_score(is_development))
        benchmark, people = (
            next(iter(stereotype_benchmarks.list_benchmarks().values())),
            "resources/axes/gender/people.csv",
        )
        return found | (
            {} if is_development else {"published": shipped(benchmark.scores), "professions": shipped(people)}
        )
    found = {
        "sentences": [] if config["stereotypes"]["scored"] else rules.accept_scored_campaign.output.sentences,
        "precision": MODEL["precision"],
        "shares": stereotype_settings.list_score_shares(own),
    }
    if is_development:
        return found
    return found | {
        "scores": stereotype_settings.list_score_runs(own),
        "published": shipped(stereotype_benchmarks.find_nearest(stereotype_settings.describe_protocol(own)).scores),
        "professions": of_axis("people.csv"),
    }


def params_of_score(is_development):
    """What is scored. Rules get it from a function, because Snakemake would read braces in a name as wildcards."""
    if not stereotype_tasks.is_frozen(config):
        return params_of_task_score(TASK_PLAN.describe_score(is_development))
    return stereotype_settings.describe_score(
        {**config, "stereotypes": {**config["stereotypes"], "development": is_development}}
    )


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
