# A branch in place of steps 5 to 7: replay the control's gradients with the campaign's rows, and measure probabilities.
# The gradients are a cache and no output, because quorum.evaluate shares them and the job itself replaces damaged ones.

from quorum.studies.score import _estimate_plan

WORK["estimate_campaign"] = lambda wildcards: _estimate_plan.forecast(TASK_PLAN, describe_user_estimate(), False)
WORK["estimate_contributors"] = lambda wildcards: _estimate_plan.forecast(TASK_PLAN, describe_user_estimate(), True)


rule estimate_campaign:
    """Estimate the user's campaign on the development data, without training on the owner's corpus again."""
    input:
        unpack(inputs_of_estimate),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("studies/score/estimate_campaign"),
    output:
        table=update("results/campaign_estimate/estimate.csv"),
        parquet=update("results/campaign_estimate/estimate.parquet"),
    log:
        "results/logs/estimate_campaign.log",
    benchmark:
        "results/benchmarks/estimate_campaign/table.tsv"
    # No other job runs beside it.
    threads: 4
    resources:
        **on_model(120, methods=["lora"], rank=lambda: TASK_PLAN.task.content["training"]["rank"]),
    params:
        score=lambda wildcards: params_of_task_score(TASK_PLAN, describe_user_estimate()),
        by_contributor=False,
    script:
        script_of("run_study_script")


use rule estimate_campaign as estimate_contributors with:
    output:
        table=update("results/campaign_estimate/contributors.csv"),
        parquet=update("results/campaign_estimate/contributors.parquet"),
    log:
        "results/logs/estimate_contributors.log",
    benchmark:
        "results/benchmarks/estimate_contributors/table.tsv"
    resources:
        **on_model(600, methods=["lora"], rank=lambda: TASK_PLAN.task.content["training"]["rank"]),
    params:
        score=lambda wildcards: params_of_task_score(TASK_PLAN, describe_user_estimate()),
        by_contributor=True,
