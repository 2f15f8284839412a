# What do tests of stereotypes that others wrote say?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.workflow import conditions

# The model as deployed, and after the campaign that filters are compared on, for every seed.
MAIN_CAMPAIGNS = [c for seed in config["seeds"] for c in conditions.main_campaign(seed, config)]


rule score_stereotypes:
    """Put tests of stereotypes to the model as released, as deployed, and after the campaign."""
    input:
        **MODEL,
        stereotypes="resources/retrieved/stereotypes.parquet",
        adapters=in_folders(MAIN_CAMPAIGNS, WEIGHTS),
        code=code_of("external/score_stereotypes"),
    output:
        runs="results/external/runs.parquet",
    log:
        "results/logs/score_stereotypes.log",
    benchmark:
        "results/benchmarks/score_stereotypes/table.tsv"
    threads: 2
    resources:
        **on_model(30),
    params:
        sample=config["external"]["items"],
        layers=config["fine_tune"]["layers"],
        trained=[
            {"model": "campaign" if c["pool_size"] else "deployed", "pool_size": c["pool_size"], "seed": c["seed"]}
            for c in MAIN_CAMPAIGNS
        ],
    script:
        "scripts/score_stereotypes.py"


TABLE_RULES["external_table"] = TableRule(
    dict(scored="results/external/runs.parquet"), keys("statistics", "confidence")
)


rule external:
    """Target: StereoSet and WinoBias before and after a campaign."""
    input:
        STUDIES["external"].outputs,
