# The first paper's own campaign, at the paper's sizes.

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.workflow import required

TABLE_RULES["paper_campaign_table"] = TableRule(
    dict(
        curve=lambda wildcards: required.large_pool(
            "paper_campaign.sizes",
            max(config["paper_campaign"]["sizes"]),
            config,
            "results/statistics/paper_campaign/tipping_curve.parquet",
        )
    ),
    group="tables",
)


rule paper_campaign:
    """Target: what does the first paper's own gender-balanced campaign achieve?"""
    input:
        STUDIES["paper_campaign"].outputs,
