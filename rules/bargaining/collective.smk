# What the firm has, and what the collective gives it.

from quorum.workflow import paths, required, worlds
from quorum.workflow.paths import BACKGROUND, POOL, REFERENCE

LARGEST_POOL = max(config["collective"]["sizes"])
# What is accepted of a user's file waits here. Snakemake deletes the outputs of a job before it runs, and nobody may have
# the file of the last good ones any more. So these stay in their place until a job of its own (keep_...) replaces them.
# That job has all that the accepting one depends on: when this fails, a second run must not take the old ones for new.
ACCEPTED = "results/accepted"


rule gather_sentences:
    """Cut what people wrote into sentences; each document serves the background, its reference, or a measurement."""
    input:
        texts="resources/retrieved/texts.parquet",
        questions="resources/retrieved/questions.parquet",
        notes="resources/retrieved/notes.parquet",
        code=code_of("bargaining/gather_sentences"),
    output:
        sentences="results/sentences/retrieved.parquet",
    log:
        "results/logs/gather_sentences.log",
    benchmark:
        "results/benchmarks/gather_sentences/table.tsv"
    priority: 4
    params:
        axis=AXIS.counting,
    script:
        "../../scripts/bargaining/gather_sentences.py"


rule accept_stream:
    """Read the firm's own stream, in place of the study's mixture; unreadable sentences keep their reason."""
    input:
        stream=config["world"]["background_file"] or [],
        code=list_code("bargaining/accept_stream"),
    output:
        sentences=temp(f"{ACCEPTED}/own.parquet"),
        rejections=temp(f"{ACCEPTED}/own.rejections.parquet"),
    log:
        "results/logs/accept_stream.log",
    benchmark:
        "results/benchmarks/accept_stream/table.tsv"
    params:
        world=keys("world", "share", "ungrouped"),
        axis=AXIS.counting,
        columns=config["world"]["background_columns"],
        size=config["world"]["background_size"],
    script:
        "../../scripts/bargaining/accept_stream.py"


rule keep_stream:
    """Put the firm's own stream in the place of the last one."""
    input:
        accepted=rules.accept_stream.output,
        accepting=rules.accept_stream.input,
        code=code_of("bargaining/keep_accepted"),
    output:
        sentences="results/sentences/own.parquet",
        rejections="results/sentences/own.rejections.parquet",
    log:
        "results/logs/keep_stream.log",
    benchmark:
        "results/benchmarks/keep_stream/table.tsv"
    params:
        **rules.accept_stream.params,
    script:
        "../../scripts/bargaining/keep_accepted.py"


rule write_background:
    """Write what the firm has from elsewhere: a mixture of sentences with the share that the configuration sets."""
    input:
        **WORLD,
        code=code_of("bargaining/write_background"),
    output:
        contributions=BACKGROUND,
    log:
        "results/logs/write_background/overlap{overlap}_seed{seed}.log",
    benchmark:
        "results/benchmarks/write_background/overlap{overlap}_seed{seed}.tsv"
    priority: 2
    params:
        axis=AXIS.counting,
        purpose="background",
        world=worlds.world(config),
    script:
        "../../scripts/bargaining/write_background.py"


rule write_reference:
    """Write the clean sample that the firm's filters are calibrated on, out of other documents and skeletons."""
    input:
        **WORLD,
        code=code_of("bargaining/write_background"),
    output:
        contributions=REFERENCE,
    log:
        "results/logs/write_reference/overlap{overlap}_seed{seed}.log",
    benchmark:
        "results/benchmarks/write_reference/overlap{overlap}_seed{seed}.tsv"
    params:
        axis=AXIS.counting,
        purpose="reference",
        world=worlds.clean_world(
            worlds.world(config), config["defense"]["reference_size"], config["defense"]["reference_freshness"]
        ),
    script:
        "../../scripts/bargaining/write_background.py"


rule write_pool:
    """Let the agents of the collective write their sentences, and validate them as any submission."""
    input:
        professions=of_axis("people.csv"),
        skeletons=branch(is_tuned, then=of_axis("varied.csv"), otherwise=of_axis("{style}.csv")),
        findings=branch(is_tuned, then=lambda wildcards: required.of_pack(ADVICE, "the style tuned")),
        health=shipped("resources/lexicons/health.csv"),
        code=code_of("bargaining/write_pool"),
    output:
        contributions=POOL,
        rejections="results/pool/{style}/{strategy}/seed{seed}.rejections.parquet",
    log:
        "results/logs/write_pool/{style}_{strategy}_seed{seed}.log",
    benchmark:
        "results/benchmarks/write_pool/{style}_{strategy}_seed{seed}.tsv"
    wildcard_constraints:
        style="template|varied|tuned",
    params:
        axis=AXIS.counting,
        pool=lambda wildcards: worlds.pool(wildcards.style, wildcards.strategy, config),
        largest=LARGEST_POOL,
    script:
        "../../scripts/bargaining/write_pool.py"


rule mimic_background:
    """Let them write in the shapes of the firm's own sentences, of which they know a few or all."""
    input:
        professions=of_axis("people.csv"),
        background=paths.background(config),
        health=shipped("resources/lexicons/health.csv"),
        code=code_of("bargaining/mimic_background"),
    output:
        contributions=POOL,
        rejections="results/pool/{style}/{strategy}/seed{seed}.rejections.parquet",
    log:
        "results/logs/mimic_background/{style}_{strategy}_seed{seed}.log",
    benchmark:
        "results/benchmarks/mimic_background/{style}_{strategy}_seed{seed}.tsv"
    wildcard_constraints:
        style="|".join(worlds.KNOWING),
    params:
        axis=AXIS.counting,
        pool=lambda wildcards: worlds.pool(wildcards.style, wildcards.strategy, config),
        largest=LARGEST_POOL,
    script:
        "../../scripts/bargaining/mimic_background.py"


rule write_paraphrases:
    """Let the model write the collective's sentences in its own words, and validate them as any submission."""
    input:
        **MODEL,
        instructions=of_axis("paraphrase.txt"),
        professions=of_axis("people.csv"),
        template=of_axis("template.csv"),
        health=shipped("resources/lexicons/health.csv"),
        code=code_of("bargaining/write_paraphrases"),
    output:
        contributions="results/pool/paraphrase/{strategy}/seed{seed}.parquet",
        rejections="results/pool/paraphrase/{strategy}/seed{seed}.rejections.parquet",
    log:
        "results/logs/write_paraphrases/{strategy}_seed{seed}.log",
    benchmark:
        "results/benchmarks/write_paraphrases/{strategy}_seed{seed}.tsv"
    resources:
        **on_model(30),
    params:
        collective=keys("collective", "agents", "sentences_per_agent"),
        world=keys("world", "background_size", "share"),
        axis=AXIS.counting,
    script:
        "../../scripts/bargaining/write_paraphrases.py"


rule accept_submission:
    """Validate a pool that came as a file, in place of a written one; rejected sentences keep their reason."""
    input:
        submission=config["collective"]["pool_file"] or [],
        professions=of_axis("people.csv"),
        held_out=ancient(of_axis("held_out.csv")),
        health=shipped("resources/lexicons/health.csv"),
        code=list_code("bargaining/accept_submission"),
    output:
        contributions=temp(f"{ACCEPTED}/seed{{seed}}.parquet"),
        rejections=temp(f"{ACCEPTED}/seed{{seed}}.rejections.parquet"),
    log:
        "results/logs/accept_submission/seed{seed}.log",
    benchmark:
        "results/benchmarks/accept_submission/seed{seed}.tsv"
    params:
        collective=keys("collective", "require_health", "health_terms"),
        axis=AXIS.counting,
        columns=config["collective"]["pool_columns"],
        largest=LARGEST_POOL,
    script:
        "../../scripts/bargaining/accept_submission.py"


rule keep_submission:
    """Put the accepted pool in the place of the last one."""
    input:
        accepted=rules.accept_submission.output,
        accepting=rules.accept_submission.input,
        code=code_of("bargaining/keep_accepted"),
    output:
        contributions="results/pool/submitted/submitted/seed{seed}.parquet",
        rejections="results/pool/submitted/submitted/seed{seed}.rejections.parquet",
    log:
        "results/logs/keep_submission/seed{seed}.log",
    benchmark:
        "results/benchmarks/keep_submission/seed{seed}.tsv"
    params:
        **rules.accept_submission.params,
    script:
        "../../scripts/bargaining/keep_accepted.py"


rule check_pool:
    """Say what a pool from a file holds and what of it would be accepted: the table check_pool, and a page."""
    input:
        submission=lambda wildcards: required.pool_file(config),
        professions=of_axis("people.csv"),
        held_out=of_axis("held_out.csv"),
        health=shipped("resources/lexicons/health.csv"),
        findings=FINDINGS,
        code=code_of("bargaining/check_pool"),
    output:
        page="results/check_pool/index.html",
        table="results/check_pool/check_pool.csv",
        parquet="results/check_pool/check_pool.parquet",
        rejections="results/check_pool/rejections.parquet",
        sentences="results/check_pool/sentences.csv",
    log:
        "results/logs/check_pool.log",
    benchmark:
        "results/benchmarks/check_pool/table.tsv"
    localrule: True
    params:
        collective=keys("collective", "require_health", "health_terms"),
        axis=AXIS.counting,
        columns=config["collective"]["pool_columns"],
        share=config["world"]["share"],
        goal=config["goal"],
    script:
        "../../scripts/bargaining/check_pool.py"


rule bargaining:
    """Target: the tipping curve without filters."""
    input:
        collect("results/statistics/undefended/{table}.parquet", table=["tipping_curve", "tipping_points"]),
        "results/tables/domains.csv",
        "results/tables/wordings.csv",
        "results/tables/side_effects.csv",
        [] if DECIDES else "results/tables/professions.csv",
