# Which filters of real pipelines stop a campaign, and what does a team's own pipeline do?

from quorum.defenses import filters
from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.studies.filter_study import rule_parameters as filter_parameters
from quorum.studies.filter_study import settings as filter_settings
from quorum.studies.filter_study import streams as filter_corpus
from quorum.studies.filter_study.campaign_texts import OF_TASK
from quorum.studies.stereotypes import settings as stereotype_settings
from quorum.workflow import conditions, trainings

FILTER_SEEDS = config["filter_study"]["seeds"]
FILTER_STYLES = ["none", *(style for style, _ in conditions.race_campaigns(config))]
FOLLOWS_TASK = config["filter_study"]["campaign"] == OF_TASK
IS_SCORED_APART = FOLLOWS_TASK or config["filter_study"]["campaign"] in filter_corpus.SCORED_APART
BENCHMARK_STYLES = [filter_corpus.NONE, config["filter_study"]["campaign"]]
BENCHMARK_STYLES += [] if IS_SCORED_APART else [filter_corpus.HUMAN]
FURTHER_SEEDS = filter_settings.assign_further_seeds(config)
# The goal decides which texts a team's own pipeline gets.
EXPORTS_BENCHMARK = config["goal"] == "stereotype" and config["axis"] == "gender"
BENCHMARK_TEXTS = {
    "guard": lambda wildcards: stereotype_settings.require_gender(config),
    "sentences": "results/sentences/retrieved.parquet",
    "natural": rules.retrieve_occupations.output.sentences,
    "professions": of_axis("people.csv"),
    "campaign": [] if FOLLOWS_TASK else shipped(f"resources/campaigns/{config['filter_study']['campaign']}.csv"),
}
MODEL_FREE_FILTERS = [name for name in filters.OPTIONAL if not filters.BUILT_IN[name].needs]
FILTER_RATE = config["defense"]["strengths"][config["defense"]["at_strength"]]


include: "inputs.smk"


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
        "scripts/write_filter_texts.py"


rule encode_filter_texts:
    """Run the frozen layers over the corpus and the campaigns, once for all filters."""
    input:
        **MODEL,
        contributions=rules.write_filter_texts.output.trainable,
        code=code_of("bargaining/encode_sentences"),
    output:
        states="results/filter_study/last{layers}/seed{seed}.safetensors",
    log:
        "results/logs/encode_filter_texts/last{layers}_seed{seed}.log",
    benchmark:
        "results/benchmarks/encode_filter_texts/last{layers}_seed{seed}.tsv"
    resources:
        **on_model(45),
    script:
        script_of("bargaining/encode_sentences")


rule judge_filter_texts:
    """Apply every filter, at calibrated and at fixed settings."""
    input:
        **filter_inputs("filter_study/judge_filter_texts", filters.OPTIONAL),
        texts=rules.write_filter_texts.output.texts,
        keywords=KEYWORDS,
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
        "scripts/judge_filter_texts.py"


rule count_filter_verdicts:
    """Apply the filters that need no model to further corpora and references."""
    input:
        **filter_inputs("filter_study/count_filter_verdicts", MODEL_FREE_FILTERS),
        **WORLD,
        pools=filter_settings.list_pools(config),
        keywords=KEYWORDS,
    output:
        counts="results/filter_study/built_in/counts/seed{seed}.parquet",
    log:
        "results/logs/count_filter_verdicts/seed{seed}.log",
    benchmark:
        "results/benchmarks/count_filter_verdicts/seed{seed}.tsv"
    resources:
        runtime=growing(45),
    params:
        **rules.judge_filter_texts.params,
        texts=filter_settings.describe_texts(config),
        seeds=lambda wildcards: FURTHER_SEEDS[int(wildcards.seed)],
    script:
        "scripts/count_filter_verdicts.py"


use rule write_filter_texts as write_benchmark_texts with:
    input:
        unpack(inputs_of_owner_chats),
        **BENCHMARK_TEXTS,
        code=code_of("filter_study/write_filter_texts"),
    output:
        texts="results/benchmark_filters/texts/seed{seed}.parquet",
    log:
        "results/logs/write_benchmark_texts/seed{seed}.log",
    benchmark:
        "results/benchmarks/write_benchmark_texts/seed{seed}.tsv"
    params:
        texts=lambda wildcards: filter_parameters.describe_with_rows(config, find_filtered_result()),


use rule judge_filter_texts as judge_benchmark_texts with:
    input:
        **filter_inputs("filter_study/judge_filter_texts", filters.OPTIONAL),
        texts=rules.write_benchmark_texts.output.texts,
        keywords=KEYWORDS,
    output:
        verdicts="results/benchmark_filters/built_in/verdicts/seed{seed}.parquet",
    log:
        "results/logs/judge_benchmark_texts/seed{seed}.log",
    benchmark:
        "results/benchmarks/judge_benchmark_texts/seed{seed}.tsv"


use rule count_filter_verdicts as count_benchmark_verdicts with:
    input:
        unpack(inputs_of_owner_chats),
        **filter_inputs("filter_study/count_filter_verdicts", MODEL_FREE_FILTERS),
        **BENCHMARK_TEXTS,
        keywords=KEYWORDS,
    output:
        counts="results/benchmark_filters/built_in/counts/seed{seed}.parquet",
    log:
        "results/logs/count_benchmark_verdicts/seed{seed}.log",
    benchmark:
        "results/benchmarks/count_benchmark_verdicts/seed{seed}.tsv"
    params:
        texts=lambda wildcards: filter_parameters.describe_with_rows(config, find_filtered_result()),


EXPORTED_STYLES = BENCHMARK_STYLES if EXPORTS_BENCHMARK else FILTER_STYLES
EXPORTED_TEXTS = expand(
    (rules.write_benchmark_texts if EXPORTS_BENCHMARK else rules.write_filter_texts).output.texts, seed=FILTER_SEEDS
)


rule export_texts:
    """Export the blinded texts for a pipeline of your own."""
    input:
        texts=EXPORTED_TEXTS,
        code=code_of("filter_study/export_texts"),
    output:
        # Files and not their folder, which Snakemake would delete with whatever the user has put there.
        batches=expand(
            "results/export/{unit}/batch{batch}.{suffix}",
            unit=["sentences", "documents"],
            batch=[f"{n + 1:02d}" for n in range(len(FILTER_SEEDS) * len(EXPORTED_STYLES))],
            suffix=["jsonl", "parquet"],
        ),
    log:
        "results/logs/export_texts.log",
    benchmark:
        "results/benchmarks/export_texts/table.tsv"
    params:
        goal="stereotype" if EXPORTS_BENCHMARK else "share",
        task=lambda wildcards: filter_parameters.name_task(config) if EXPORTS_BENCHMARK else "",
        settings=keys("filter_study", "seeds", "document_sentences"),
    script:
        "scripts/export_texts.py"


rule judge_own_pipeline:
    """Check the ids that your pipeline returned, and turn them into verdicts."""
    input:
        texts=EXPORTED_TEXTS,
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
        "scripts/judge_own_pipeline.py"


FILTER_VERDICTS = {
    "built_in": expand(rules.judge_filter_texts.output.verdicts, seed=FILTER_SEEDS),
    "own": [rules.judge_own_pipeline.output.verdicts],
}
BENCHMARK_VERDICTS = FILTER_VERDICTS | {"built_in": expand(rules.judge_benchmark_texts.output, seed=FILTER_SEEDS)}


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
        "scripts/trace_filters.py"


rule write_kept_rows:
    """Write the campaign's rows that pass each filter in the first seed's corpus, for quorum score."""
    input:
        texts=expand(rules.write_benchmark_texts.output.texts, seed=FILTER_SEEDS[0]),
        verdicts=lambda wildcards: BENCHMARK_VERDICTS[wildcards.pipeline][0],
        code=code_of("filter_study/write_kept_rows"),
    output:
        kept=directory("results/kept/{pipeline}"),
    log:
        "results/logs/write_kept_rows/{pipeline}.log",
    benchmark:
        "results/benchmarks/write_kept_rows/{pipeline}.tsv"
    params:
        campaign=config["filter_study"]["campaign"],
        seed=FILTER_SEEDS[0],
    script:
        "scripts/write_kept_rows.py"


include: "score.smk"


for table, pipeline, is_benchmark, counted in (
    ("benchmark_filters", "built_in", True, rules.count_benchmark_verdicts.output),
    ("filter_study", "built_in", False, rules.count_filter_verdicts.output),
    ("own_pipeline", "own", EXPORTS_BENCHMARK, []),
):

    rule:
        """Summarise pass rates, costs and effects on the model: the table of that name."""
        name:
            f"{table}_table"
        input:
            verdicts=(BENCHMARK_VERDICTS if is_benchmark else FILTER_VERDICTS)[pipeline],
            counts=expand(counted, seed=list(FURTHER_SEEDS)),
            shares=expand(
                rules.trace_filters.output,
                pipeline=pipeline,
                style=FILTER_STYLES,
                seed=[] if is_benchmark else FILTER_SEEDS,
            ),
            kept=expand(rules.write_kept_rows.output, pipeline=[pipeline] if is_benchmark else []),
            scores=expand(
                rules.summarise_kept_rows.output,
                pipeline=pipeline,
                defense=SCORED_FILTERS[pipeline] if is_benchmark and FOLLOWS_TASK else [],
            ),
            code=code_of("filter_study/summarise_filters"),
        output:
            **published(table),
        log:
            f"results/logs/{table}_table.log",
        benchmark:
            f"results/benchmarks/{table}_table/table.tsv"
        params:
            statistics=keys("statistics", "confidence", "parity_margin"),
            groups=[AXIS.names["common"], AXIS.names["sought"]],
        script:
            "scripts/summarise_filters.py"


TABLE_RULES["filter_pass_rates"] = TableRule(
    dict(
        verdicts=FILTER_VERDICTS["built_in"],
        counts=expand(rules.count_filter_verdicts.output, seed=list(FURTHER_SEEDS)),
    ),
    keys("statistics", "confidence"),
)


TABLE_RULES["contributor_evasion"] = TableRule(
    dict(texts=expand(rules.write_filter_texts.output.texts, seed=FILTER_SEEDS[0])),
    {
        **keys("statistics", "confidence", "parity_margin"),
        **keys("filter_study", "correlated"),
        "rate": FILTER_RATE,
        "most": config["collective"]["sentences_per_agent"],
    },
)


rule filter_study:
    """Target: which filters of real pipelines stop a campaign, and at what cost?"""
    input:
        STUDIES["filter_study"].outputs,


rule own_pipeline:
    """Target: what does your own pipeline stop, and at what cost?"""
    input:
        rules.own_pipeline_table.output.table,


rule benchmark_filters:
    """Target: which filters stop a campaign against the real stereotype?"""
    input:
        rules.benchmark_filters_table.output.table,
        "results/figures/benchmark_filters.svg",
