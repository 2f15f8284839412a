# The inputs and parameters of first_run.smk and score.smk, which serve a task and the frozen scores alike.

from quorum.studies.stereotypes import tasks as stereotype_tasks


def inputs_of_best_campaign(wildcards):
    """The trainings of the task, or those of version 1."""
    if first_run.uses_task(config):
        score = TASK_PLAN.describe(first_run.TASK_BEST)
        return inputs_of_task_score(score) | TASK_PLAN.list_models(score, needs_control=False)
    return {
        "scores": first_run.list_runs(config),
        "published": shipped(REUSED_BENCHMARK.scores) if REUSED_BENCHMARK else [],
        "professions": of_axis("people.csv"),
    }


def inputs_of_score(is_development):
    """The trainings of the task or of version 2. On the test prompts, the table also has version 1's published rows."""
    own = {**config, "stereotypes": {**config["stereotypes"], "development": is_development}}
    if not stereotype_tasks.is_frozen(config):
        score = TASK_PLAN.describe_score(is_development)
        found = inputs_of_task_score(score) | TASK_PLAN.list_models(score, needs_control=True)
        benchmark, people = (
            next(iter(stereotype_benchmarks.list_benchmarks().values())),
            "resources/axes/gender/people.csv",
        )
        # A program of Quorum 0.5 names no task, and reads version 1's other metrics from the table.
        if not is_development and not config["stereotypes"]["task"]:
            found["version_1"] = [path.replace(".json", ".version1.parquet") for path in found["trials"]]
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
