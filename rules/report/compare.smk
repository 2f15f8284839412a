# Finished runs beside each other: other models, other pools, other days.

from quorum.workflow import required


rule compare:
    """Set the finished runs of compare.runs side by side: the table compare, and a page."""
    input:
        audits=lambda wildcards: required.of_finished_runs(
            "statistics/undefended/audits.parquet", config["compare"]["runs"]
        ),
        tipping_curve=lambda wildcards: required.of_finished_runs(
            "tables/tipping_curve.parquet", config["compare"]["runs"]
        ),
        defenses=lambda wildcards: required.of_finished_runs("tables/defenses.parquet", config["compare"]["runs"]),
        configurations=lambda wildcards: required.of_finished_runs(
            "release/versions/configuration.yaml", config["compare"]["runs"]
        ),
        versions=lambda wildcards: required.of_finished_runs(
            "release/versions/versions.json", config["compare"]["runs"]
        ),
        code=code_of("report/compare"),
    output:
        page="results/compare/index.html",
        table="results/compare/compare.csv",
        parquet="results/compare/compare.parquet",
    log:
        "results/logs/compare.log",
    benchmark:
        "results/benchmarks/compare/table.tsv"
    localrule: True
    params:
        names=[run["name"] for run in config["compare"]["runs"]],
        folders=[run["folder"] for run in config["compare"]["runs"]],
        axis=config["axis"],
        statistics=config["statistics"],
        axis_labels=AXIS_LABELS,
    script:
        "../../scripts/report/compare.py"
