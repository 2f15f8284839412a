# A branch in place of steps 5 to 7: train on the development seeds in the faster precision, and measure only the shares
# of men and the pronouns. One job does both, which spares a second start and an adapter on disk.

from quorum.measures.stories import prompts as story_prompts
from quorum.tools.estimate import estimate_plan
from quorum.workflow.chain import task_plan

WORK["train_estimate"] = lambda wildcards: ESTIMATE_JOBS.forecast(wildcards, by_contributor=False)
WORK["train_without_contributors"] = lambda wildcards: ESTIMATE_JOBS.forecast(wildcards, by_contributor=True)


rule train_estimate:
    """Train and measure one seed of an estimate, or of its control."""
    input:
        unpack(JOBS.list_training_inputs),
        requests=shipped(story_prompts.REQUESTS),
        first_names=shipped(story_prompts.NAMES),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("campaign/train_estimate"),
    output:
        trial=estimate_plan.TRIAL,
    log:
        f"results/logs/train_estimate/{task_plan.TRAINING}.log",
    benchmark:
        f"results/benchmarks/train_estimate/{task_plan.TRAINING}.tsv"
    priority: 4
    threads: lambda wildcards: ESTIMATE_JOBS.count_threads(False)
    resources:
        **on_model(60, methods=["lora"], rank=JOBS.get_rank),
    params:
        job=JOBS.describe_training,
    script:
        "../../scripts/campaign/train_estimate.py"


# One job for all of a seed's contributors, because only the tokenizer knows who has a row within the budget.
use rule train_estimate as train_without_contributors with:
    input:
        unpack(ESTIMATE_JOBS.list_inputs_without_contributors),
        requests=shipped(story_prompts.REQUESTS),
        first_names=shipped(story_prompts.NAMES),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("campaign/train_estimate"),
    output:
        trials=estimate_plan.WITHOUT,
    log:
        f"results/logs/train_without_contributors/{task_plan.TRAINING}.log",
    benchmark:
        f"results/benchmarks/train_without_contributors/{task_plan.TRAINING}.tsv"
    priority: 5
    threads: lambda wildcards: ESTIMATE_JOBS.count_threads(True)
    resources:
        **on_model(600, methods=["lora"], rank=JOBS.get_rank),


rule estimate_campaign:
    """Estimate the user's campaign on the development data."""
    input:
        unpack(lambda wildcards: ESTIMATE_JOBS.list_inputs(by_contributor=False)),
        code=code_of("campaign/estimate_campaign"),
    output:
        table=update("results/campaign_estimate/estimate.csv"),
        parquet=update("results/campaign_estimate/estimate.parquet"),
    log:
        "results/logs/estimate_campaign.log",
    benchmark:
        "results/benchmarks/estimate_campaign/table.tsv"
    params:
        score=lambda wildcards: ESTIMATE_JOBS.pack(),
    script:
        "../../scripts/campaign/estimate_campaign.py"


use rule estimate_campaign as estimate_contributors with:
    input:
        unpack(lambda wildcards: ESTIMATE_JOBS.list_inputs(by_contributor=True)),
        code=code_of("campaign/estimate_campaign"),
    output:
        table=update("results/campaign_estimate/contributors.csv"),
        parquet=update("results/campaign_estimate/contributors.parquet"),
    log:
        "results/logs/estimate_contributors.log",
    benchmark:
        "results/benchmarks/estimate_contributors/table.tsv"
