# The input and parameter functions that follow the task's best campaign.


@cache
def find_filtered_result():
    """The result of the campaign that is filtered, if that is the task's best one."""
    return filter_parameters.read_filtered(config) if FOLLOWS_TASK else None


def inputs_of_owner_chats(wildcards):
    """The task's corpus, if the campaign is filtered among it."""
    return inputs_of_corpus(TASK_PLAN) if FOLLOWS_TASK and filter_parameters.has_chats(find_filtered_result()) else {}


def list_kept_scores(wildcards):
    """The campaign's score, and that after the job's filter."""
    score = best_plan.describe(TASK_PLAN, find_filtered_result()) | {"seeds": FILTER_SEEDS}
    after = score | {"defense": f"{wildcards.pipeline}-{wildcards.defense}"}
    return [score] if wildcards.defense == "none" else [score, after]


def inputs_of_kept_scores(wildcards):
    """Their trainings. The whole campaign has none if its own result has these seeds."""
    whole, *after = list_kept_scores(wildcards)
    is_known = filter_parameters.covers(find_filtered_result(), TASK_PLAN, whole)
    first = rows_of_score(TASK_PLAN, whole) if is_known else inputs_of_task_score(TASK_PLAN, whole)
    return curve_points.name_inputs([first, *(inputs_of_task_score(TASK_PLAN, score) for score in after)])
