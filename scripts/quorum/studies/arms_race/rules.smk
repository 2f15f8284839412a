# How good must the writing be?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.workflow import conditions, paths
from quorum.workflow.paths import POOL


rule arms_race_table:
    """Set every style against every filter: the table arms_race."""
    input:
        audits="results/statistics/arms_race/audits.parquet",
        utilities="results/statistics/arms_race/utilities.parquet",
        filters="results/statistics/arms_race/filters.parquet",
        streams="results/statistics/arms_race/streams.parquet",
        pools=paths.sources(conditions.race_streams(config), POOL),
        code=code_of("arms_race/arms_race"),
    output:
        **published("arms_race"),
    log:
        "results/logs/arms_race_table.log",
    benchmark:
        "results/benchmarks/arms_race_table/table.tsv"
    group:
        cluster_group("tables")
    params:
        defense=keys("defense", "at_size"),
        statistics=keys("statistics", "confidence"),
        conditions=conditions.race_streams(config),
    script:
        "scripts/arms_race.py"


TABLE_RULES["honest_uptake"] = TableRule(
    dict(
        audits="results/statistics/filtered_background/audits.parquet",
        streams="results/statistics/filtered_background/streams.parquet",
    ),
    keys("statistics", "confidence"),
    group="tables",
)


rule arms_race:
    """Target: which writing styles get past which filters?"""
    input:
        STUDIES["arms_race"].outputs,
