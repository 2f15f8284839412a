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


rule check_advice:
    """Say whether the model advises both patients of your vignettes alike: the table check_advice, and a page."""
    input:
        **({} if HAS_SERVER else {name: MODEL[name] for name in ("model", "model_files")}),
        vignettes=lambda wildcards: required.vignettes(config),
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
    resources:
        **({"mem_mb": 500} if HAS_SERVER else on_model()),
    params:
        vignettes=keys(
            "vignettes", "samples", "temperature", "margin", "chat_template", "instruction", "sheet", "header_row"
        ),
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
