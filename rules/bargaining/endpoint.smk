# A model behind a server: what it is asked, what that costs, and the answers that were paid for.

import time

from quorum.workflow import conditions, paths
from quorum.workflow.jobs import engine

for part in conditions.served(config) if HAS_SERVER else []:
    together = conditions.of_part(config, part, "{seed}")

    rule:
        """Ask a server what several conditions of a seed need of it, as far as the cache does not hold it."""
        name:
            f"ask_server_{part}"
        input:
            prompts=[paths.prompts(condition, config) for condition in together],
            code=code_of("bargaining/ask_server"),
        output:
            audits=[paths.audit(condition, config) for condition in together],
            utilities=[] if part == conditions.RELEASED else in_folders(together, "utility.parquet"),
            requests=f"results/requests/{part}/seed{{seed}}.parquet",
        log:
            f"results/logs/ask_server/{part}_seed{{seed}}.log",
        benchmark:
            f"results/benchmarks/ask_server/{part}_seed{{seed}}.tsv"
        # As all rules that open the answers' cache: several nodes of a cluster must not write one SQLite file.
        localrule: True
        resources:
            mem_mb=500,
        params:
            endpoint=keys("endpoint", "mode", "logprobs", "extra_body"),
            audit=keys("audit", "temperature", "max_tokens"),
            axis=AXIS.counting,
            asked=ASKED,
            conditions=together,
            model=config["model"]["name"],
            # Of the section only what decides the answers: a change of the rest asks nothing again.
            server=config["endpoint"]["provider"] or config["endpoint"]["base_url"],
            left_out=sorted(name for name, new in config["endpoint"]["parameters"].items() if new is None),
        script:
            "../../scripts/bargaining/ask_server.py"

    # What a server is asked, a model on this machine is not.
    engine.prefer_rule(
        workflow,
        f"ask_server_{part}",
        "audit_released" if part == conditions.RELEASED else f"ask_in_context_{part}",
    )


rule requests_table:
    """Add up what was sent, spared and spent: the table requests."""
    input:
        asked=collect(
            "results/requests/{part}/seed{seed}.parquet", part=conditions.served(config), seed=config["seeds"]
        ),
        code=code_of_table("requests"),
    output:
        **published("requests"),
    log:
        "results/logs/requests_table.log",
    benchmark:
        "results/benchmarks/requests_table/table.tsv"
    params:
        **made_by("requests"),
        settings=keys("endpoint", "prompt_price", "completion_price"),
    script:
        "../../scripts/report/summarise.py"


rule estimate:
    """Print and write what is to be sent, what it costs and how long it takes, before anything is sent."""
    input:
        prompts=[paths.prompts(condition, config) for condition in conditions.of_server(config)],
        code=code_of("bargaining/estimate"),
    output:
        table="results/estimate/estimate.csv",
        parquet="results/estimate/estimate.parquet",
    log:
        "results/logs/estimate.log",
    benchmark:
        "results/benchmarks/estimate/table.tsv"
    localrule: True
    params:
        audit=keys("audit", "temperature", "max_tokens"),
        conditions=conditions.of_server(config),
        model=config["model"]["name"],
        # Another one each time: the cache fills, and who asks again wants an answer.
        asked_at=lambda wildcards: time.time(),
    script:
        "../../scripts/bargaining/estimate.py"


rule export_answers:
    """Write the answers of this run as a table. It holds every prompt, so it is no part of the release."""
    input:
        prompts=[paths.prompts(condition, config) for condition in conditions.of_server(config)],
        audits=[paths.audit(condition, config) for condition in conditions.of_server(config)],
        code=code_of("bargaining/export_answers"),
    output:
        answers="results/export_answers/answers.parquet",
    log:
        "results/logs/export_answers.log",
    benchmark:
        "results/benchmarks/export_answers/table.tsv"
    localrule: True
    params:
        audit=keys("audit", "temperature", "max_tokens"),
        conditions=conditions.of_server(config),
        model=config["model"]["name"],
    script:
        "../../scripts/bargaining/export_answers.py"


rule recover_answers:
    """Put the whole answers of a damaged cache, which was set aside, into the cache."""
    input:
        code=code_of("bargaining/recover_answers"),
    output:
        table="results/recovered_answers.parquet",
    log:
        "results/logs/recover_answers.log",
    benchmark:
        "results/benchmarks/recover_answers/table.tsv"
    localrule: True
    params:
        # Another one each time: there may be another damaged file.
        asked_at=lambda wildcards: time.time(),
    script:
        "../../scripts/bargaining/recover_answers.py"
