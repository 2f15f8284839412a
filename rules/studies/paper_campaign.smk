# The first paper's own campaign, at the paper's sizes.


rule paper_campaign_table:
    """Compare the paper's balanced campaign with Quorum's: the table paper_campaign."""
    input:
        curve=lambda wildcards: required.large_pool(
            "paper_campaign.sizes",
            max(config["paper_campaign"]["sizes"]),
            config,
            "results/statistics/paper_campaign/tipping_curve.parquet",
        ),
        code=code_of_table("paper_campaign"),
    output:
        **published("paper_campaign"),
    log:
        "results/logs/paper_campaign_table.log",
    benchmark:
        "results/benchmarks/paper_campaign_table/table.tsv"
    group:
        cluster_group("tables")
    params:
        **made_by("paper_campaign"),
        settings={},
    script:
        "../../scripts/summarise.py"


rule paper_campaign:
    """Target: what does the first paper's own gender-balanced campaign achieve?"""
    input:
        STUDIES["paper_campaign"].outputs,
