# Step 8: the pages and the targets. rules/report/figures.smk draws results/figures/best_campaign*, as it does every figure.

from quorum.defenses import filter_names
from quorum.figures import module_of
from quorum.workflow.chain import first_run
from quorum.workflow.chain import published_scores
from quorum.workflow.chain import summary_jobs

if first_run.list_main_tables(config):
    MAIN_OUTPUTS += first_run.OUTPUTS
    MAIN_TABLES += first_run.list_main_tables(config)
    MAIN_PROVENANCE += ["occupations", "story_templates"]
    if summary_jobs.choose_rated_filters(config) == filter_names.WITH_MODELS:
        MAIN_PROVENANCE += first_run.list_embedder(config)
if first_run.downloads_chats(config):
    MAIN_PROVENANCE += ["instructions"]


rule write_curve_page:
    """Draw the user's campaign by size and after each filter, and write its page."""
    input:
        curve=rules.campaign_curve_table.output.parquet,
        code=code_of("campaign/write_curve_page"),
    output:
        figure=update("results/curve/curve.svg"),
        spec=update("results/curve/curve.vl.json"),
        page=update("results/curve/index.html"),
    log:
        "results/logs/write_curve_page.log",
    benchmark:
        "results/benchmarks/write_curve_page/table.tsv"
    script:
        "../../scripts/campaign/write_curve_page.py"


use rule write_curve_page as write_retrained_page with:
    input:
        curve=rules.retrained_curve_table.output.parquet,
        code=code_of("campaign/write_curve_page"),
    output:
        figure=update("results/retrained/curve.svg"),
        spec=update("results/retrained/curve.vl.json"),
        page=update("results/retrained/index.html"),
    log:
        "results/logs/write_retrained_page.log",
    benchmark:
        "results/benchmarks/write_retrained_page/table.tsv"


rule draw_published_figures:
    """Draw a shipped campaign's figures from its published results, without a model."""
    input:
        published=lambda wildcards: list(map(shipped, published_scores.list_files(wildcards.campaign))),
        code=code_of("campaign/draw_published_figures", *map(module_of, published_scores.FIGURES)),
    output:
        figures=[update(f"results/published/{{campaign}}/{name}.svg") for name in published_scores.FIGURES],
        specs=[update(f"results/published/{{campaign}}/{name}.vl.json") for name in published_scores.FIGURES],
    log:
        "results/logs/draw_published_figures/{campaign}.log",
    benchmark:
        "results/benchmarks/draw_published_figures/{campaign}.tsv"
    script:
        "../../scripts/campaign/draw_published_figures.py"


rule best_campaign:
    """Target: the best campaign against its control, and through the filters."""
    input:
        first_run.OUTPUTS,


rule retrain_best_campaign:
    """Target: train the best campaign at every published size, and after each of the five defenses."""
    input:
        rules.write_retrained_page.output,
        rules.best_campaign_pass_rates_table.output.table,


rule score:
    """Target: the campaign in collective.pool_file on the stereotype benchmark."""
    input:
        rules.development_score.output.result
        if config["stereotypes"]["development"]
        else rules.campaign_score_table.output.table,
        rules.write_curve_page.output if USER_SCORES.has_curve else [],
        rules.campaign_pass_rates_table.output.table if config["stereotypes"]["filters"] else [],
