# A campaign while it goes on.

import time

from quorum.defenses import filters
from quorum.workflow import conditions, paths


rule monitor:
    """Follow a campaign as its files arrive: what the firm accepts, what that does, and what it still takes."""
    input:
        **filter_inputs("bargaining/monitor", filters.select_optional([config["monitor"]["defense"]])),
        background=expand(paths.background(config), seed=config["seeds"][0]),
        reference=expand(paths.reference(config), seed=config["seeds"][0]),
        pool=branch(config["monitor"]["simulate"], then=paths.simulated_pool(config)),
        professions=of_axis("people.csv"),
        keywords=KEYWORDS,
        health=shipped("resources/lexicons/health.csv"),
        findings=FINDINGS,
    output:
        page=update(f"{paths.monitored(config)}/index.html"),
        table=update(f"{paths.monitored(config)}/standings.csv"),
        parquet=update(f"{paths.monitored(config)}/standings.parquet"),
    log:
        "results/logs/monitor.log",
    benchmark:
        "results/benchmarks/monitor/table.tsv"
    localrule: True
    params:
        statistics=config["statistics"],
        axis=AXIS.counting,
        watch=config["monitor"],
        goal=config["goal"],
        # Simulated files have the study's own names.
        columns={} if config["monitor"]["simulate"] else config["collective"]["pool_columns"],
        firm=conditions.monitored_firm(config),
        results=subpath(output.page, ancestor=2),
        # Another one each time: there may be another file.
        asked_at=lambda wildcards: time.time(),
    script:
        "../../scripts/bargaining/monitor.py"
