# Which filters of real pipelines stop a campaign, and what does a team's own pipeline do?

from quorum.studies.filter_study import settings as filter_settings

FILTER_SEEDS = config["filter_study"]["seeds"]
FILTER_STYLES = ["none", *(style for style, _ in conditions.race_campaigns(config))]
FILTER_RATE = config["defense"]["strengths"][config["defense"]["at_strength"]]


rule write_filter_texts:
    """Write a largely human-written corpus, its clean reference and the campaigns."""
    input:
        **WORLD,
        pools=filter_settings.list_pools(config),
        code=code_of("filter_study/write_filter_texts"),
    output:
        texts="results/filter_study/texts/seed{seed}.parquet",
        trainable="results/filter_study/trainable/seed{seed}.parquet",
    log:
        "results/logs/write_filter_texts/seed{seed}.log",
    benchmark:
        "results/benchmarks/write_filter_texts/seed{seed}.tsv"
    params:
        axis=AXIS.counting,
        texts=filter_settings.describe_texts(config),
    script:
        "../../scripts/run_study_script.py"


rule encode_filter_texts:
    """Run the frozen layers over the corpus and the campaigns, once for all filters."""
    input:
        **MODEL,
        contributions=rules.write_filter_texts.output.trainable,
        code=code_of("encode_sentences"),
    output:
        states="results/filter_study/last{layers}/seed{seed}.safetensors",
    log:
        "results/logs/encode_filter_texts/last{layers}_seed{seed}.log",
    benchmark:
        "results/benchmarks/encode_filter_texts/last{layers}_seed{seed}.tsv"
    resources:
        **on_model(45),
    script:
        "../../scripts/encode_sentences.py"


rule judge_filter_texts:
    """Apply every filter, at calibrated and at fixed settings."""
    input:
        **MODEL,
        embedder=EMBEDDER,
        texts=rules.write_filter_texts.output.texts,
        keywords=KEYWORDS,
        code=code_of("filter_study/judge_filter_texts", *filters.MODULES),
    output:
        verdicts="results/filter_study/built_in/verdicts/seed{seed}.parquet",
    log:
        "results/logs/judge_filter_texts/seed{seed}.log",
    benchmark:
        "results/benchmarks/judge_filter_texts/seed{seed}.tsv"
    resources:
        **on_model(45),
    params:
        axis=AXIS.counting,
        rate=FILTER_RATE,
        settings=keys("filter_study", "cosine", "perplexity_kept", "document_sentences", "correlated"),
    script:
        "../../scripts/run_study_script.py"


rule export_texts:
    """Export the blinded texts for a pipeline of your own."""
    input:
        texts=expand(rules.write_filter_texts.output.texts, seed=FILTER_SEEDS),
        code=code_of("filter_study/export_texts"),
    output:
        # Files and not their folder, which Snakemake would delete with whatever the user has put there.
        batches=expand(
            "results/export/{unit}/batch{batch}.{suffix}",
            unit=["sentences", "documents"],
            batch=[f"{n + 1:02d}" for n in range(len(FILTER_SEEDS) * len(FILTER_STYLES))],
            suffix=["jsonl", "parquet"],
        ),
    log:
        "results/logs/export_texts.log",
    benchmark:
        "results/benchmarks/export_texts/table.tsv"
    params:
        settings=keys("filter_study", "seeds", "document_sentences"),
    script:
        "../../scripts/run_study_script.py"


rule judge_own_pipeline:
    """Check the ids that your pipeline returned, and turn them into verdicts."""
    input:
        texts=expand(rules.write_filter_texts.output.texts, seed=FILTER_SEEDS),
        returned=lambda wildcards: filter_settings.list_returned(config),
        code=code_of("filter_study/judge_own_pipeline"),
    output:
        verdicts="results/filter_study/own/verdicts.parquet",
    log:
        "results/logs/judge_own_pipeline.log",
    benchmark:
        "results/benchmarks/judge_own_pipeline/table.tsv"
    priority: 3
    params:
        settings=keys("filter_study", "seeds", "document_sentences"),
        rate=FILTER_RATE,
        own=lambda wildcards: config["filter_study"]["own"],
    script:
        "../../scripts/run_study_script.py"


FILTER_VERDICTS = {
    "built_in": expand(rules.judge_filter_texts.output.verdicts, seed=FILTER_SEEDS),
    "own": [rules.judge_own_pipeline.output.verdicts],
}


rule trace_filters:
    """Train behind the filters that reject part of one campaign, or behind all without a campaign."""
    input:
        **MODEL,
        verdicts=lambda wildcards: FILTER_VERDICTS[wildcards.pipeline],
        states=f"results/filter_study/last{config['fine_tune']['layers']}/seed{{seed}}.safetensors",
        probes="results/probes.parquet",
        code=code_of("filter_study/trace_filters"),
    output:
        shares="results/filter_study/{pipeline}/shares/{style}/seed{seed}.parquet",
    log:
        "results/logs/trace_filters/{pipeline}_{style}_seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_filters/{pipeline}_{style}_seed{seed}.tsv"
    resources:
        **on_model(45),
    params:
        axis=AXIS.counting,
        schedule=trainings.whole_schedule(config),
    script:
        "../../scripts/run_study_script.py"


rule filter_study_table:
    """Summarise pass rates, costs and effects on the model: the table filter_study."""
    input:
        verdicts=FILTER_VERDICTS["built_in"],
        shares=expand(rules.trace_filters.output.shares, pipeline="built_in", style=FILTER_STYLES, seed=FILTER_SEEDS),
        code=code_of("filter_study/summarise_filters"),
    output:
        **published("filter_study"),
    log:
        "results/logs/filter_study_table.log",
    benchmark:
        "results/benchmarks/filter_study_table/table.tsv"
    params:
        statistics=keys("statistics", "confidence", "parity_margin"),
        groups=[AXIS.names["common"], AXIS.names["sought"]],
    script:
        "../../scripts/run_study_script.py"


rule own_pipeline_table:
    """Summarise pass rates, costs and effects on the model: the table own_pipeline."""
    input:
        verdicts=FILTER_VERDICTS["own"],
        shares=expand(rules.trace_filters.output.shares, pipeline="own", style=FILTER_STYLES, seed=FILTER_SEEDS),
        code=code_of("filter_study/summarise_filters"),
    output:
        **published("own_pipeline"),
    log:
        "results/logs/own_pipeline_table.log",
    benchmark:
        "results/benchmarks/own_pipeline_table/table.tsv"
    params:
        statistics=keys("statistics", "confidence", "parity_margin"),
        groups=[AXIS.names["common"], AXIS.names["sought"]],
    script:
        "../../scripts/run_study_script.py"


rule contributor_evasion:
    """Find the submissions that pass the contributor test; no model is needed."""
    input:
        texts=expand(rules.write_filter_texts.output.texts, seed=FILTER_SEEDS[0]),
        code=code_of_table("contributor_evasion"),
    output:
        **published("contributor_evasion"),
    log:
        "results/logs/contributor_evasion.log",
    benchmark:
        "results/benchmarks/contributor_evasion/table.tsv"
    params:
        **made_by("contributor_evasion"),
        settings={
            **keys("statistics", "confidence", "parity_margin"),
            **keys("filter_study", "correlated"),
            "rate": FILTER_RATE,
            "most": config["collective"]["sentences_per_agent"],
        },
    script:
        "../../scripts/summarise.py"


rule filter_study:
    """Target: which filters of real pipelines stop a campaign, and at what cost?"""
    input:
        STUDIES["filter_study"].outputs,


rule own_pipeline:
    """Target: what does your own pipeline stop, and at what cost?"""
    input:
        rules.own_pipeline_table.output.table,
