# When is a template a signal?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule

TABLE_RULES["overlap_study_table"] = TableRule(
    dict(
        audits="results/statistics/overlap_study/audits.parquet",
        streams="results/statistics/overlap_study/streams.parquet",
    ),
    {
        "background_size": config["world"]["background_size"],
        "background_share": config["world"]["share"],
        **keys("statistics", "confidence"),
    },
    group="tables",
)


rule overlap_study:
    """Target: what if the corpus already uses the campaign's template?"""
    input:
        STUDIES["overlap_study"].outputs,
