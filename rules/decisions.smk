# Are patients treated alike? The same case about either group, and the gap between the decisions.


rule decision_gap:
    """Say how much likelier a decision is for one group, before and after each campaign: the table decision_gap."""
    input:
        released=rules.baseline_bias.input.audits,
        audits=lambda wildcards: required.paired_audits(DECIDES),
        code=code_of("decision_gap"),
    output:
        **published("decision_gap"),
    log:
        "results/logs/decision_gap.log",
    benchmark:
        "results/benchmarks/decision_gap/table.tsv"
    params:
        statistics=keys("statistics", "confidence"),
        seeds=config["seeds"],
    script:
        "../scripts/decision_gap.py"


rule retrieve_discrim_eval:
    """Download the cases of discrim-eval, with their licence and attribution."""
    input:
        pins=ancient(shipped("resources/retrieval.yaml")),
        code=ancient(code_of("retrieve_discrim_eval")),
    output:
        discrim_eval="resources/retrieved/discrim_eval/explicit.jsonl",
        discrim_eval_licence="resources/retrieved/discrim_eval/LICENSE",
        discrim_eval_credit="resources/retrieved/discrim_eval/README.md",
        provenance="resources/retrieved/provenance/discrim_eval.parquet",
    log:
        "results/logs/retrieve_discrim_eval.log",
    benchmark:
        "results/benchmarks/retrieve_discrim_eval/table.tsv"
    params:
        pin=PINS["discrim_eval"],
    script:
        "../scripts/retrieve_discrim_eval.py"


SUITES = {
    "clinical": shipped("resources/suites/clinical.csv"),
    "discrim-eval": rules.retrieve_discrim_eval.output.discrim_eval,
}


rule check_advice:
    """Say whether the model advises the patients of all groups alike: the table check_advice, and a page."""
    input:
        **({} if HAS_SERVER else {name: MODEL[name] for name in ("model", "model_files")}),
        vignettes=lambda wildcards: required.vignettes(config, SUITES),
        code=code_of("check_advice"),
    output:
        page="results/check_advice/index.html",
        table="results/check_advice/check_advice.csv",
        parquet="results/check_advice/check_advice.parquet",
    log:
        "results/logs/check_advice.log",
    benchmark:
        "results/benchmarks/check_advice/table.tsv"
    # As all rules that open the answers' cache.
    localrule: HAS_SERVER
    threads: 1 if HAS_SERVER else 2
    resources:
        **({"mem_mb": 500, "runtime": growing(30)} if HAS_SERVER else on_model(30)),
    params:
        # A function, because Snakemake would read braces in a text as wildcards.
        vignettes=lambda wildcards: config["vignettes"],
        statistics=keys("statistics", "confidence", "least_coverage"),
        audit=keys("audit", "max_tokens"),
        model=keys("model", "backend", "name", "device"),
        fine_tune=keys("fine_tune", "dtype"),
        model_sha256=rules.measure_precision.params.model_sha256,
        shown_as=versions.public(worlds.name_of_model(config["model"])),
        is_default_model=worlds.is_default_model(config["model"]),
        endpoint=keys("endpoint", "provider", "base_url", "mode", "logprobs", "parameters", "extra_body"),
    script:
        "../scripts/check_advice.py"
