# Step 4: the owner's filters judge the campaign among the corpus, and each {defense} leaves the rows that it passes.

from quorum.defenses import filter_names, filters
from quorum.workflow.chain import task_plan
from quorum.workflow.forecast import task_times

JUDGED = "{task}/{campaign}/rows_{size}/{filters}"
WORK["judge_task_campaign_with_models"] = lambda wildcards: task_times.estimate_filtering(JOBS.get_content(wildcards))


rule judge_task_campaign:
    """Apply the five defenses and the other filters that need no model, in three splits of the corpus."""
    input:
        unpack(JOBS.list_corpus_inputs),
        rows=JOBS.locate_sent_rows,
        contributions=JOBS.locate_contributions,
        gender=JOBS.gender_axis,
        keywords=shipped("resources/lexicons/keywords.csv"),
        code=code_before_training(
            "campaign/judge_task_campaign", *filters.MODULES, *filters.list_modules(filters.OPTIONAL)
        ),
    output:
        verdicts=task_plan.VERDICTS,
    log:
        f"results/logs/judge_task_campaign/{JUDGED}.log",
    benchmark:
        f"results/benchmarks/judge_task_campaign/{JUDGED}.tsv"
    wildcard_constraints:
        filters=filter_names.LEXICAL,
    resources:
        runtime=growing(15),
    params:
        content=JOBS.get_content,
        settings=filter_names.read_settings(config),
    script:
        "../../scripts/campaign/judge_task_campaign.py"


use rule judge_task_campaign as judge_task_campaign_with_models with:
    input:
        unpack(JOBS.list_corpus_inputs),
        **{name: rules.judge_task_campaign.input[name] for name in ("gender", "keywords")},
        rows=JOBS.locate_sent_rows,
        contributions=JOBS.locate_contributions,
        model=JOBS.locate_model,
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        embedder=EMBEDDER,
        code=code_before_training(
            "campaign/judge_task_campaign", *filters.MODULES, *filters.list_modules(filters.OPTIONAL)
        ),
    log:
        f"results/logs/judge_task_campaign_with_models/{JUDGED}.log",
    benchmark:
        f"results/benchmarks/judge_task_campaign_with_models/{JUDGED}.tsv"
    wildcard_constraints:
        filters=filter_names.WITH_MODELS,
    resources:
        **on_model(45, methods=[]),


rule filter_contributions:
    """Write the rows that pass one filter."""
    input:
        rows=JOBS.locate_sent_rows,
        verdicts=lambda wildcards: task_plan.VERDICTS.format(
            **wildcards, filters=filter_names.choose_job(wildcards.defense)
        ),
        code=code_of("campaign/filter_contributions"),
    output:
        rows=task_plan.KEPT,
    log:
        f"results/logs/filter_contributions/{{task}}/{task_plan.CONDITION}.log",
    benchmark:
        f"results/benchmarks/filter_contributions/{{task}}/{task_plan.CONDITION}.tsv"
    wildcard_constraints:
        defense="|".join(filter_names.list_all()),
    script:
        "../../scripts/campaign/filter_contributions.py"
