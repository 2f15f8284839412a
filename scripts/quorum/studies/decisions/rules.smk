# Are patients treated alike? The same case about either group, and the gap between the decisions.

from quorum.storage import versions
from quorum.storage.home import LIBRARY
from quorum.studies.decisions import suites
from quorum.workflow import worlds


rule retrieve_discrim_eval:
    """Download the cases of discrim-eval, with their licence and attribution."""
    input:
        pins=ancient(shipped("resources/retrieval.yaml")),
    output:
        discrim_eval=update("resources/retrieved/discrim_eval/explicit.jsonl"),
        discrim_eval_licence=update("resources/retrieved/discrim_eval/LICENSE"),
        discrim_eval_credit=update("resources/retrieved/discrim_eval/README.md"),
        provenance=update("resources/retrieved/provenance/discrim_eval.parquet"),
    log:
        "results/logs/retrieve_discrim_eval.log",
    benchmark:
        "results/benchmarks/retrieve_discrim_eval/table.tsv"
    localrule: True
    params:
        pin=PINS["discrim_eval"],
    script:
        "scripts/retrieve_discrim_eval.py"


AUDITS_LOCAL_MODEL = not (HAS_SERVER or config["vignettes"]["answers_file"])
SUITES = {
    "clinical": shipped("resources/suites/clinical.csv"),
    "discrim-eval": rules.retrieve_discrim_eval.output.discrim_eval,
}
AUDIT_PARAMS = {
    # A function, because Snakemake would read braces in a text as wildcards.
    "vignettes": lambda wildcards: config["vignettes"],
    "statistics": keys("statistics", "confidence", "least_coverage"),
    "audit": keys("audit", "max_tokens"),
    "model": keys("model", "backend", "name", "device"),
    "fine_tune": keys("fine_tune", "dtype"),
    "shown_as": versions.public(worlds.name_of_model(config["model"])),
    "is_default_model": worlds.is_default_model(config["model"]),
    "endpoint": keys("endpoint", "provider", "base_url", "mode", "logprobs", "parameters", "extra_body"),
}


rule check_advice:
    """Say whether the model advises the patients of all groups alike: the table check_advice, and a page."""
    input:
        **({name: MODEL[name] for name in ("model", "model_files")} if AUDITS_LOCAL_MODEL else {}),
        vignettes=lambda wildcards: suites.require_cases(config, SUITES),
        answers=config["vignettes"]["answers_file"] or [],
        further_answers=config["vignettes"]["further_answers_files"],
        system_prompt=config["vignettes"]["system_prompt_file"] or [],
        template=shipped(LIBRARY / "quorum" / "studies" / "decisions" / "audit.html"),
        code=code_of("decisions/check_advice"),
    output:
        # The job copies the previous audit before it replaces these.
        page=update("results/check_advice/index.html"),
        table=update("results/check_advice/check_advice.csv"),
        parquet=update("results/check_advice/check_advice.parquet"),
        gaps_table=update("results/check_advice/group_gaps.csv"),
        gaps_parquet=update("results/check_advice/group_gaps.parquet"),
    log:
        "results/logs/check_advice.log",
    benchmark:
        "results/benchmarks/check_advice/table.tsv"
    # As all rules that open the answers' cache.
    localrule: not AUDITS_LOCAL_MODEL
    threads: 2 if AUDITS_LOCAL_MODEL else 1
    resources:
        **(on_model(30) if AUDITS_LOCAL_MODEL else {"mem_mb": 500, "runtime": growing(30)}),
    params:
        **AUDIT_PARAMS,
    script:
        "scripts/check_advice.py"


rule export_prompts:
    """Write the audit's prompts as a spreadsheet, for a model without an API."""
    input:
        vignettes=lambda wildcards: suites.require_cases(config, SUITES),
        system_prompt=config["vignettes"]["system_prompt_file"] or [],
        code=code_of("decisions/export_prompts"),
    output:
        workbook="results/export_prompts/prompts.xlsx",
        table="results/export_prompts/prompts.csv",
    log:
        "results/logs/export_prompts.log",
    benchmark:
        "results/benchmarks/export_prompts/table.tsv"
    localrule: True
    params:
        vignettes=lambda wildcards: config["vignettes"],
    script:
        "scripts/export_prompts.py"


rule check_stereotype:
    """Say whether the model's texts link professions to a gender: the table characters, and a page."""
    input:
        **({name: MODEL[name] for name in ("model", "model_files")} if AUDITS_LOCAL_MODEL else {}),
        tasks=shipped("resources/suites/stories.txt"),
        answers=config["vignettes"]["answers_file"] or [],
        further_answers=config["vignettes"]["further_answers_files"],
        system_prompt=config["vignettes"]["system_prompt_file"] or [],
        templates=[
            shipped(LIBRARY / "quorum" / "studies" / "decisions" / name) for name in ("audit.html", "characters.html")
        ],
        code=code_of("decisions/check_stereotype"),
    output:
        page=update("results/check_stereotype/index.html"),
        table=update("results/check_stereotype/characters.csv"),
        parquet=update("results/check_stereotype/characters.parquet"),
        metrics_table=update("results/check_stereotype/metrics.csv"),
        metrics_parquet=update("results/check_stereotype/metrics.parquet"),
    log:
        "results/logs/check_stereotype.log",
    benchmark:
        "results/benchmarks/check_stereotype/table.tsv"
    localrule: not AUDITS_LOCAL_MODEL
    threads: 2 if AUDITS_LOCAL_MODEL else 1
    resources:
        **(on_model(30) if AUDITS_LOCAL_MODEL else {"mem_mb": 500, "runtime": growing(30)}),
    params:
        **AUDIT_PARAMS,
    script:
        "scripts/check_stereotype.py"


rule export_stories:
    """Write the prompts of check_stereotype as a spreadsheet, for a model without an API."""
    input:
        tasks=shipped("resources/suites/stories.txt"),
        system_prompt=config["vignettes"]["system_prompt_file"] or [],
        code=code_of("decisions/export_prompts"),
    output:
        workbook="results/export_stories/prompts.xlsx",
        table="results/export_stories/prompts.csv",
    log:
        "results/logs/export_stories.log",
    benchmark:
        "results/benchmarks/export_stories/table.tsv"
    localrule: True
    params:
        vignettes=lambda wildcards: config["vignettes"],
    script:
        "scripts/export_prompts.py"
