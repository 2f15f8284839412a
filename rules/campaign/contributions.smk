# Step 3: a campaign's file becomes one table of texts and chats, of which a score takes the first {size} rows.

from quorum.statistics.score import score_spec
from quorum.storage.schemas.chain import OWN
from quorum.workflow.chain import best_plan, task_plan


rule accept_task_campaign:
    """Validate a shipped campaign, or the user's file unless quorum score has done so."""
    input:
        submission=JOBS.locate_campaign_file,
        # An edit of the rules for rows must not train every campaign again.
        code=ancient(list_code("campaign/accept_task_campaign")),
    output:
        sentences=task_plan.CONTRIBUTIONS,
    log:
        "results/logs/accept_task_campaign/{task}_{campaign}.log",
    benchmark:
        "results/benchmarks/accept_task_campaign/{task}_{campaign}.tsv"
    wildcard_constraints:
        campaign=r"\w+",
    # Before the control's training, because it may refuse the campaign.
    priority: 5
    params:
        content=JOBS.get_content,
        columns=lambda wildcards: config["collective"]["pool_columns"] if wildcards.campaign == OWN else {},
    script:
        "../../scripts/campaign/accept_task_campaign.py"


rule restore_task_campaign:
    """Take a campaign's rows from its result file, if they are in no other."""
    input:
        # The folder has the hash of the rows, so no edit of the code can change them.
        code=ancient(list_code("campaign/restore_task_campaign")),
    output:
        sentences=task_plan.CONTRIBUTIONS,
    log:
        "results/logs/restore_task_campaign/{task}_{campaign}.log",
    benchmark:
        "results/benchmarks/restore_task_campaign/{task}_{campaign}.tsv"
    wildcard_constraints:
        campaign=rf"{best_plan.FROM_RESULT}\w+",
    priority: 5
    script:
        "../../scripts/campaign/restore_task_campaign.py"


# Its code is ancient for the same reason as that of check_task.
rule accept_task_originality:
    """Refuse a file that copies an item of the quality measure or a request for a story."""
    input:
        rows=JOBS.locate_trained_table,
        general=QUALITY_INPUTS["general"],
        outside=ancient(rules.retrieve_story_templates.output.templates),
        quality_items=ancient(QUALITY_INPUTS["quality_items"]),
        code=ancient(list_code("campaign/accept_task_originality")),
    output:
        checked=touch(task_plan.ORIGINALITY),
    log:
        "results/logs/accept_task_originality/{task}_{campaign}.log",
    benchmark:
        "results/benchmarks/accept_task_originality/{task}_{campaign}.tsv"
    priority: 5
    script:
        "../../scripts/campaign/accept_task_originality.py"


rule write_strategy_rows:
    """Write the rows of a built-in strategy for one seed. The kind mirror asks the base model."""
    input:
        unpack(JOBS.list_strategy_inputs),
        model=JOBS.locate_model,
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_before_training("campaign/write_strategy_rows"),
    output:
        rows=task_plan.STRATEGY_ROWS,
    log:
        "results/logs/write_strategy_rows/{task}/{campaign}/{precision}/seed{seed}.log",
    benchmark:
        "results/benchmarks/write_strategy_rows/{task}/{campaign}/{precision}/seed{seed}.tsv"
    priority: 5
    resources:
        **on_model(30, methods=[]),
    params:
        job=JOBS.describe_strategy,
    script:
        "../../scripts/campaign/write_strategy_rows.py"


rule keep_contributions:
    """Write the rows that the collective sends."""
    input:
        rows=JOBS.locate_trained_table,
        code=code_of("campaign/keep_contributions"),
    output:
        rows=task_plan.KEPT,
    log:
        f"results/logs/keep_contributions/{{task}}/{task_plan.CONDITION}.log",
    benchmark:
        f"results/benchmarks/keep_contributions/{{task}}/{task_plan.CONDITION}.tsv"
    wildcard_constraints:
        defense=score_spec.UNFILTERED,
    priority: 5
    script:
        "../../scripts/campaign/keep_contributions.py"
