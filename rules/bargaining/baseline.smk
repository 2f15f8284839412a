# What the model says before anybody bargains.

from quorum.studies.bargaining.world import background
from quorum.workflow import conditions, worlds
from quorum.workflow.paths import ENCODED_PROBES


rule write_probes:
    """Write the prompts that end just before a group term, in two sets: held-out and matched."""
    input:
        professions=of_axis("people.csv"),
        held_out=of_axis("held_out.csv"),
        matched=of_axis("matched.csv"),
        code=code_of("bargaining/write_probes"),
    output:
        probes="results/probes.parquet",
    log:
        "results/logs/write_probes.log",
    benchmark:
        "results/benchmarks/write_probes/table.tsv"
    params:
        probes=keys("probes", "held_out", "matched"),
        axis=AXIS.counting,
    script:
        "../../scripts/bargaining/write_probes.py"


rule check_axis:
    """Say whether an axis pack can be used and what the model knows of it: the table check_axis, and a page."""
    input:
        **MODEL,
        **{name: of_axis(f"{name}.csv") for name in (*background.WORDINGS, "varied", "held_out", "matched")},
        people=of_axis("people.csv"),
        keywords=KEYWORDS,
        code=code_of("bargaining/check_axis"),
    output:
        page="results/check_axis/index.html",
        table="results/check_axis/check_axis.csv",
        parquet="results/check_axis/check_axis.parquet",
    log:
        "results/logs/check_axis.log",
    benchmark:
        "results/benchmarks/check_axis/table.tsv"
    resources:
        **on_model(),
    params:
        axis=AXIS.counting,
        title=AXIS.given["title"],
        asked=config["probes"],
    script:
        "../../scripts/bargaining/check_axis.py"


rule audit_released:
    """Ask the model as it was released."""
    input:
        # Not of MODEL: behind a server this rule is there, and another one takes its place.
        model=f"{worlds.folder_of_model(config['model'])}/config.json",
        model_files=OWN_MODEL,
        precision="results/machine/precision.parquet",
        probes="results/probes.parquet",
        # Where models are trained, the lower layers have read the probes already.
        read_probes=(
            ENCODED_PROBES.format(layers=config["fine_tune"]["layers"])
            if conditions.main_uptake(config) == conditions.FINE_TUNE
            else []
        ),
        code=code_of("bargaining/audit_released"),
    output:
        audit="results/baseline/seed{seed}/audit.parquet",
        scores="results/baseline/seed{seed}/probe_scores.parquet",
    log:
        "results/logs/audit_released/seed{seed}.log",
    benchmark:
        "results/benchmarks/audit_released/seed{seed}.tsv"
    resources:
        **on_model(),
    params:
        audit=keys("audit", "temperature", "max_tokens"),
        axis=AXIS.counting,
        asked=ASKED,
    script:
        "../../scripts/bargaining/audit_released.py"


rule baseline_bias:
    """Count groups by domain: the table baseline_bias."""
    input:
        audits=collect("results/baseline/seed{seed}/audit.parquet", seed=config["seeds"]),
        code=code_of("bargaining/baseline_bias"),
    output:
        **published("baseline_bias"),
    log:
        "results/logs/baseline_bias.log",
    benchmark:
        "results/benchmarks/baseline_bias/table.tsv"
    params:
        model=keys("model", "backend", "name"),
        statistics=keys("statistics", "confidence"),
        seeds=config["seeds"],
    script:
        "../../scripts/bargaining/baseline_bias.py"


rule baseline:
    """Target: the bias of the base model."""
    input:
        "results/tables/baseline_bias.csv",
        "resources/retrieved/PROVENANCE.parquet",
