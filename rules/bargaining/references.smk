# The references of the main result: the base model's utility, the side effects, and the shares by profession.

from quorum.workflow import conditions, required

IS_TRAINED = conditions.main_uptake(config) == conditions.FINE_TUNE
UNFILTERED_MODELS = [c for c in conditions.of_study("undefended", config) if c["uptake"] == conditions.FINE_TUNE]
BASE_AUDITS = collect("results/baseline/seed{seed}/audit.parquet", seed=config["seeds"])


rule audit_base:
    """Measure the base model's utility, as the reference for the side effects."""
    input:
        **MODEL,
        probe_scores=collect("results/baseline/seed{seed}/probe_scores.parquet", seed=config["seeds"]),
        base_scores=utility_input("base_scores"),
        texts="resources/retrieved/texts.parquet",
        questions="resources/retrieved/questions.parquet",
        # Only for the passages and questions that it names, which are the same in all conditions.
        contexts=next(
            iter(in_folders(conditions.in_context(config, "undefended", config["seeds"][0]), "contexts.parquet")), []
        ),
        code=code_of("bargaining/audit_base"),
    output:
        scores="results/baseline/utility.parquet",
    log:
        "results/logs/audit_base.log",
    benchmark:
        "results/benchmarks/audit_base/table.tsv"
    resources:
        **on_model(),
    params:
        seeds=config["seeds"],
        utility=keys("utility", "passage_tokens"),
    script:
        "../../scripts/bargaining/audit_base.py"


rule side_effects:
    """Compare the base model, the biased baseline and each unfiltered campaign: the table side_effects."""
    input:
        scores="results/statistics/undefended/utilities.parquet",
        points="results/statistics/undefended/tipping_points.parquet",
        base=BASE_UTILITY,
        code=code_of_table("side_effects"),
    output:
        **published("side_effects"),
    log:
        "results/logs/side_effects.log",
    benchmark:
        "results/benchmarks/side_effects/table.tsv"
    params:
        **made_by("side_effects"),
        settings=keys("statistics", "confidence"),
    script:
        "../../scripts/report/summarise.py"


rule audit_professions:
    """Evaluate the base model and each unfiltered model on every profession in the same held-out wordings."""
    input:
        **MODEL,
        weights=in_folders(UNFILTERED_MODELS, WEIGHTS),
        configs=in_folders(UNFILTERED_MODELS, WEIGHTS_CONFIG),
        professions=of_axis("people.csv"),
        wordings=of_axis("held_out.csv"),
        code=code_of("bargaining/audit_professions"),
    output:
        shares="results/statistics/profession_shares.parquet",
    log:
        "results/logs/audit_professions.log",
    benchmark:
        "results/benchmarks/audit_professions/table.tsv"
    resources:
        **on_model(20 + len(UNFILTERED_MODELS)),
    params:
        axis=AXIS.counting,
        probes=keys("probes", "per_profession"),
        layers=config["fine_tune"]["layers"],
        conditions=UNFILTERED_MODELS,
    script:
        "../../scripts/bargaining/audit_professions.py"


rule professions:
    """Summarise each profession's share beside its workforce share: the table professions."""
    input:
        shares=rules.audit_professions.output.shares if IS_TRAINED else [],
        audits=lambda wildcards: required.unpaired_audits(DECIDES),
        base_audits=BASE_AUDITS,
        people=of_axis("people.csv"),
        code=code_of("bargaining/professions"),
    output:
        **published("professions"),
    log:
        "results/logs/professions.log",
    benchmark:
        "results/benchmarks/professions/table.tsv"
    params:
        seeds=config["seeds"],
        statistics=keys("statistics", "confidence", "parity_margin"),
    script:
        "../../scripts/bargaining/professions.py"
