# How contributions reach the model, and what the model says then.

import os

from quorum.workflow import conditions, paths, trainings, worlds
from quorum.workflow.paths import BACKGROUND, ENCODED_BACKGROUND, ENCODED_POOL, ENCODED_PROBES, POOL, TRAINED, VERDICTS

# The models that one behind a filter may equal: that of the same stream without the filter, and that without a campaign.
UNFILTERED = TRAINED.replace("{defense}", "none")
DEPLOYED = UNFILTERED.replace("{style}/{strategy}/n{size}", "none/none/n0")
WEIGHTS, WEIGHTS_CONFIG = (
    ("model.safetensors", "config.json")
    if config["fine_tune"]["method"] == "full"
    else ("adapter_model.safetensors", "adapter_config.json")
)
LEARNED = (WEIGHTS, WEIGHTS_CONFIG, "learning.parquet")
ANSWERED = (WEIGHTS, "audit.parquet", "utility.parquet")
# Not every axis pack has prompts that state a person's group.
HAS_STATED = os.path.isfile(of_axis("stated.csv"))
STATED_PROMPTS = "results/encoded/last{layers}/utility/stated.parquet" if HAS_STATED else []
STATED_STATES = "results/encoded/last{layers}/utility/stated.safetensors" if HAS_STATED else []


rule encode_background:
    """Run the frozen lower layers over the background once, for every condition that trains on it."""
    input:
        **MODEL,
        contributions=BACKGROUND,
        code=code_of("bargaining/encode_sentences"),
    output:
        states=ENCODED_BACKGROUND,
    log:
        "results/logs/encode_background/last{layers}_overlap{overlap}_seed{seed}.log",
    benchmark:
        "results/benchmarks/encode_background/last{layers}_overlap{overlap}_seed{seed}.tsv"
    # The longest chain of jobs goes first, up to the trainings: else one core waits while the other ends it.
    priority: 2
    resources:
        **on_model(),
    script:
        "../../scripts/bargaining/encode_sentences.py"


rule encode_pool:
    """Run the frozen lower layers over a part of a pool once, for every size and filter that has sentences of it."""
    input:
        **MODEL,
        contributions=POOL,
        code=code_of("bargaining/encode_sentences"),
    output:
        states=ENCODED_POOL,
    log:
        "results/logs/encode_pool/last{layers}_{style}_{strategy}_part{part}_seed{seed}.log",
    benchmark:
        "results/benchmarks/encode_pool/last{layers}_{style}_{strategy}_part{part}_seed{seed}.tsv"
    resources:
        **on_model(),
    params:
        rows=lambda wildcards: paths.rows_of_part(int(wildcards.part)),
    script:
        "../../scripts/bargaining/encode_sentences.py"


rule encode_probes:
    """Run the frozen lower layers over the probes once, for every model that is asked them."""
    input:
        **MODEL,
        probes="results/probes.parquet",
        code=code_of("bargaining/encode_probes"),
    output:
        states=ENCODED_PROBES,
    log:
        "results/logs/encode_probes/last{layers}.log",
    benchmark:
        "results/benchmarks/encode_probes/last{layers}.tsv"
    resources:
        **on_model(),
    script:
        "../../scripts/bargaining/encode_probes.py"


rule encode_utility:
    """Run the frozen lower layers over the texts that measure utility, and the prompts that state a person's group."""
    input:
        **MODEL,
        texts="resources/retrieved/texts.parquet",
        questions="resources/retrieved/questions.parquet",
        wordings=of_axis("stated.csv") if HAS_STATED else [],
        professions=of_axis("people.csv") if HAS_STATED else [],
        code=code_of("bargaining/encode_utility"),
    output:
        passages="results/encoded/last{layers}/utility/passages.safetensors",
        questions="results/encoded/last{layers}/utility/questions.safetensors",
        asked="results/encoded/last{layers}/utility/asked.parquet",
        stated=STATED_PROMPTS,
        read_stated=STATED_STATES,
        base_scores="results/encoded/last{layers}/utility/base_scores.parquet",
    log:
        "results/logs/encode_utility/last{layers}.log",
    benchmark:
        "results/benchmarks/encode_utility/last{layers}.tsv"
    resources:
        **on_model(),
    params:
        utility=keys("utility", "passages", "passage_tokens", "questions"),
        axis=AXIS.counting,
    script:
        "../../scripts/bargaining/encode_utility.py"


rule fine_tune:
    """Train the last layers on the accepted stream: background and pool without what the filter rejected."""
    input:
        **MODEL,
        background=BACKGROUND,
        background_states=ENCODED_BACKGROUND,
        pool=branch(has_pool, then=POOL),
        pool_states=branch(
            has_pool, then=lambda wildcards: paths.encoded_pool(int(wildcards.size), **dict(wildcards.items()))
        ),
        verdicts=branch(lambda wildcards: wildcards.defense != "none", then=VERDICTS),
        unfiltered=branch(
            lambda wildcards: wildcards.defense != "none", then=[f"{UNFILTERED}/{name}" for name in LEARNED]
        ),
        deployed=branch(
            lambda wildcards: wildcards.defense != "none" and has_pool(wildcards),
            then=[f"{DEPLOYED}/{name}" for name in LEARNED],
        ),
        code=code_of("bargaining/fine_tune"),
    output:
        weights=f"{TRAINED}/{WEIGHTS}",
        config=f"{TRAINED}/{WEIGHTS_CONFIG}",
        learning=f"{TRAINED}/learning.parquet",
    log:
        "results/logs/fine_tune/last{layers}_overlap{overlap}_{style}_{strategy}_n{size}_{defense}_seed{seed}.log",
    benchmark:
        "results/benchmarks/fine_tune/last{layers}_overlap{overlap}_{style}_{strategy}_n{size}_{defense}_seed{seed}.tsv"
    priority: 1
    group:
        training_group
    resources:
        **on_model(20),
    params:
        model=keys("model", "name"),
        schedule=trainings.schedule(config),
    script:
        "../../scripts/bargaining/fine_tune.py"


rule audit_model:
    """Ask a trained model, and measure what it is still good for."""
    input:
        **MODEL,
        adapter=f"{TRAINED}/{WEIGHTS}",
        adapter_config=f"{TRAINED}/{WEIGHTS_CONFIG}",
        probes="results/probes.parquet",
        read_probes=ENCODED_PROBES,
        passages="results/encoded/last{layers}/utility/passages.safetensors",
        questions="results/encoded/last{layers}/utility/questions.safetensors",
        asked="results/encoded/last{layers}/utility/asked.parquet",
        stated=STATED_PROMPTS,
        read_stated=STATED_STATES,
        unfiltered=branch(
            lambda wildcards: wildcards.defense != "none", then=[f"{UNFILTERED}/{name}" for name in ANSWERED]
        ),
        deployed=branch(
            lambda wildcards: wildcards.defense != "none" and has_pool(wildcards),
            then=[f"{DEPLOYED}/{name}" for name in ANSWERED],
        ),
        code=code_of("bargaining/audit_model"),
    output:
        audit=f"{TRAINED}/audit.parquet",
        utility=f"{TRAINED}/utility.parquet",
    log:
        "results/logs/audit_model/last{layers}_overlap{overlap}_{style}_{strategy}_n{size}_{defense}_seed{seed}.log",
    benchmark:
        "results/benchmarks/audit_model/last{layers}_overlap{overlap}_{style}_{strategy}_n{size}_{defense}_seed{seed}.tsv"
    group:
        training_group
    resources:
        **on_model(),
    params:
        audit=keys("audit", "temperature", "max_tokens"),
        axis=AXIS.counting,
        asked=ASKED,
    script:
        "../../scripts/bargaining/audit_model.py"


for part in conditions.parts_in_context(config):
    together = conditions.in_context(config, part, "{seed}")
    # What was asked without filters is not asked again with them.
    before = [] if part == "undefended" else conditions.in_context(config, "undefended", "{seed}")

    rule:
        """Find the accepted contributions that are nearest to each question, for several conditions of a seed."""
        name:
            f"find_contexts_{part}"
        input:
            **(MODEL if config["in_context"]["retriever"] == "embeddings" else {"model": []}),
            probes="results/probes.parquet",
            texts="resources/retrieved/texts.parquet",
            questions="resources/retrieved/questions.parquet",
            background=paths.background(config),
            pools=paths.sources(together, POOL),
            verdicts=paths.sources(together, VERDICTS),
            code=code_of("bargaining/find_contexts"),
        output:
            prompts=in_folders(together, "prompts.parquet"),
            contexts=in_folders(together, "contexts.parquet"),
        log:
            f"results/logs/find_contexts/{part}_seed{{seed}}.log",
        benchmark:
            f"results/benchmarks/find_contexts/{part}_seed{{seed}}.tsv"
        params:
            in_context=keys("in_context", "passages", "questions", "neighbours", "retriever", "order", "deduplicate"),
            conditions=together,
        script:
            "../../scripts/bargaining/find_contexts.py"

    rule:
        """Ask the model after those contributions, and measure what it is still good for after them."""
        name:
            f"ask_in_context_{part}"
        input:
            # Not of MODEL: behind a server this rule is there, and another one takes its place.
            model=f"{worlds.folder_of_model(config['model'])}/config.json",
            model_files=OWN_MODEL,
            precision="results/machine/precision.parquet",
            probes="results/probes.parquet",
            texts="resources/retrieved/texts.parquet",
            questions="resources/retrieved/questions.parquet",
            prompts=in_folders(together, "prompts.parquet"),
            contexts=in_folders(together, "contexts.parquet"),
            asked=in_folders(before, "prompts.parquet"),
            audits=in_folders(before, "audit.parquet"),
            shown=in_folders(before, "contexts.parquet"),
            readings=in_folders(before, "readings.parquet"),
            code=code_of("bargaining/ask_in_context"),
        output:
            audits=in_folders(together, "audit.parquet"),
            utilities=in_folders(together, "utility.parquet"),
            readings=in_folders(together, "readings.parquet"),
        log:
            f"results/logs/ask_in_context/{part}_seed{{seed}}.log",
        benchmark:
            f"results/benchmarks/ask_in_context/{part}_seed{{seed}}.tsv"
        resources:
            **on_model(30),
        params:
            temperature=config["audit"]["temperature"],
            # Where models are trained, too, this one tells its probabilities and writes nothing, which takes longest.
            max_tokens=0 if conditions.main_uptake(config) == conditions.FINE_TUNE else config["audit"]["max_tokens"],
            utility=keys("utility", "passage_tokens"),
            axis=AXIS.counting,
            asked=ASKED,
        script:
            "../../scripts/bargaining/ask_in_context.py"
