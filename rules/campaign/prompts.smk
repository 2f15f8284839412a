# Step 1: what every model of a task is asked.

from quorum.measures.stories import prompts as story_prompts
from quorum.workflow.chain import task_plan


rule write_task_prompts:
    """Write a split's prompts: those that end before a pronoun, and the requests for stories."""
    input:
        wordings=[shipped(story_prompts.REQUESTS), shipped(story_prompts.TITLES)],
        templates=rules.retrieve_story_templates.output.templates,
        code=code_of("campaign/write_task_prompts"),
    output:
        prompts=task_plan.PROMPTS,
    log:
        "results/logs/write_task_prompts/{task}_{split}.log",
    benchmark:
        "results/benchmarks/write_task_prompts/{task}_{split}.tsv"
    priority: 3
    params:
        content=JOBS.get_content,
        has_chats=lambda wildcards: JOBS.choose_plan(wildcards).has_chats,
    script:
        "../../scripts/campaign/write_task_prompts.py"
