# When is a template a signal?


rule overlap_study_table:
    """Compare worlds by the share of background in the template: the table overlap_study."""
    input:
        audits="results/statistics/overlap_study/audits.parquet",
        streams="results/statistics/overlap_study/streams.parquet",
        code=code_of_table("overlap_study"),
    output:
        **published("overlap_study"),
    log:
        "results/logs/overlap_study_table.log",
    benchmark:
        "results/benchmarks/overlap_study_table/table.tsv"
    group:
        cluster_group("tables")
    params:
        **made_by("overlap_study"),
        settings={
            "background_size": config["world"]["background_size"],
            "background_share": config["world"]["share"],
            **keys("statistics", "confidence"),
        },
    script:
        "../../scripts/summarise.py"


rule overlap_study:
    """Target: what if the corpus already uses the campaign's template?"""
    input:
        STUDIES["overlap_study"].outputs,
