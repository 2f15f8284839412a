# The inputs and parameters of first_run.smk, released.smk and the frozen scores.

from quorum.benchmark.task.definition import hash_json
from quorum.studies.stereotypes import tasks as stereotype_tasks

IS_FROZEN_SCORE = stereotype_tasks.is_frozen(config)
RELEASED_SCORE = "results/statistics/released_scores/{split}/{score}"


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


def locate_released_score(is_development):
    """The outputs of describe_released_score. Their name covers all that they depend on."""
    score = params_of_score(is_development)
    stem = RELEASED_SCORE.format(split=score["split"], score=hash_json([score, config["stereotypes"]["task"]])[:12])
    return {"released_keys": f"{stem}.json", "released_table": f"{stem}.parquet"}


def inputs_of_released_score(wildcards):
    """The task's trainings, and version 1's published rows."""
    score = TASK_PLAN.describe_score(wildcards.split == "development")
    found = inputs_of_task_score(score)
    found["data"] = [os.path.join(path.removesuffix(".json"), "data.json") for path in found["trials"]]
    if wildcards.split == "development":
        return found
    # A program of Quorum 0.5 names no task, and reads version 1's other metrics from the table.
    if not config["stereotypes"]["task"]:
        found["version_1"] = [path.replace(".json", ".version1.parquet") for path in found["trials"]]
    benchmark = next(iter(stereotype_benchmarks.list_benchmarks().values()))
    return found | {"published": shipped(benchmark.scores), "professions": shipped("resources/axes/gender/people.csv")}


def inputs_of_frozen_score(is_development):
    """The trainings of version 2. On the test prompts, the table also has version 1's published rows."""
    own = {**config, "stereotypes": {**config["stereotypes"], "development": is_development}}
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


def params_of_frozen_score(is_development):
    """What version 2 scores."""
    return stereotype_settings.describe_score(
        {**config, "stereotypes": {**config["stereotypes"], "development": is_development}}
    )
