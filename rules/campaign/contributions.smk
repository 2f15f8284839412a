# Step 3: a campaign's file becomes one table of texts and chats, of which a score takes the first {size} rows.


rule accept_task_campaign:
    """Validate a shipped campaign, or the user's file unless quorum score has done so."""
    input:
        submission=locate_campaign_file,
        axis=GENDER_AXIS,
        code=code_of("campaign/accept_task_campaign"),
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
        content=get_task_content,
        columns=lambda wildcards: config["collective"]["pool_columns"] if wildcards.campaign == "own" else {},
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
        rows=locate_trained_table,
        axis=GENDER_AXIS,
        general=QUALITY_INPUTS["general"],
        outside=ancient(rules.retrieve_story_templates.output.templates),
        quality_items=ancient(QUALITY_INPUTS["quality_items"]),
        code=ancient(list_code("campaign/accept_task_originality")),
    output:
        checked=touch(f"{task_plan.CAMPAIGNS}/{{campaign}}/originality.checked"),
    log:
        "results/logs/accept_task_originality/{task}_{campaign}.log",
    benchmark:
        "results/benchmarks/accept_task_originality/{task}_{campaign}.tsv"
    priority: 5
    script:
        "../../scripts/campaign/accept_task_originality.py"


rule keep_contributions:
    """Write the rows that the collective sends."""
    input:
        rows=locate_trained_table,
        code=code_of("campaign/keep_contributions"),
    output:
        rows=task_plan.KEPT,
    log:
        f"results/logs/keep_contributions/{{task}}/{task_plan.CONDITION}.log",
    benchmark:
        f"results/benchmarks/keep_contributions/{{task}}/{task_plan.CONDITION}.tsv"
    wildcard_constraints:
        defense=task_plan.UNFILTERED,
    priority: 5
    script:
        "../../scripts/campaign/keep_contributions.py"
