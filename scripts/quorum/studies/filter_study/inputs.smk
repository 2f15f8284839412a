# The input and parameter functions that follow the task's best campaign.

from dataclasses import replace
from functools import cache

from quorum.studies.filter_study import rule_parameters as filter_parameters
from quorum.workflow.chain import best_plan, curve_points, summary_jobs


@cache
def find_filtered_result():
    """The result of the campaign that is filtered, if that is the task's best one."""
    return filter_parameters.read_filtered(config) if FOLLOWS_TASK else None


def inputs_of_owner_chats(wildcards):
    """The task's corpus, if the campaign is filtered among it."""
    return (
        JOBS.list_corpus_sources(JOBS.plan)
        if FOLLOWS_TASK and filter_parameters.has_chats(find_filtered_result())
        else {}
    )


def list_kept_scores(wildcards):
    """The campaign's score, and that after the job's filter."""
    score = replace(best_plan.describe(JOBS.plan, find_filtered_result()), seeds=tuple(FILTER_SEEDS))
    after = replace(score, defense=f"{wildcards.pipeline}-{wildcards.defense}")
    return [score] if wildcards.defense == "none" else [score, after]


def inputs_of_kept_scores(wildcards):
    """Their trainings. The whole campaign has none if its own result has these seeds."""
    whole, *after = list_kept_scores(wildcards)
    is_known = filter_parameters.covers(find_filtered_result(), JOBS.plan, whole)
    first = JOBS.plan.list_row_inputs(whole) if is_known else summary_jobs.list_score_inputs(JOBS.plan, whole)
    return curve_points.name_inputs([first, *(summary_jobs.list_score_inputs(JOBS.plan, score) for score in after)])
