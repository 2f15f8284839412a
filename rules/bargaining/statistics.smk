# What was measured, with its uncertainty.

import os

from quorum import planner
from quorum.defenses import filters
from quorum.storage.published import RELEASED, TableRule
from quorum.storage.published import TABLES as PUBLISHED
from quorum.workflow import conditions, paths, required, shown
from quorum.workflow.paths import BACKGROUND, POOL, REFERENCE_SCORES, SCORES, SWEPT, VERDICTS

# The streams of the arms race, each beside every filter that scores it.
SCORED = [
    {**stream, "defense": name}
    for stream in conditions.race_streams(config)
    for name in (*filters.FILTERS, filters.COMPOSITE, *OPTIONAL_FILTERS)
]


rule gather:
    """Lay the audits and utility scores of all conditions of a study end to end."""
    input:
        audits=lambda wildcards: in_folders(conditions.of_study(wildcards.study, config), "audit.parquet"),
        utilities=lambda wildcards: in_folders(conditions.of_study(wildcards.study, config), "utility.parquet"),
        code=code_of("bargaining/gather"),
    output:
        audits="results/statistics/{study}/audits.parquet",
        utilities="results/statistics/{study}/utilities.parquet",
    log:
        "results/logs/gather/{study}.log",
    benchmark:
        "results/benchmarks/gather/{study}.tsv"
    params:
        conditions=lambda wildcards: conditions.of_study(wildcards.study, config),
    script:
        "../../scripts/bargaining/gather.py"


rule describe_streams:
    """Count what each stream of a study holds and what its filter did; only here the source of a sentence is known."""
    input:
        backgrounds=lambda wildcards: paths.sources(conditions.of_study(wildcards.study, config), BACKGROUND),
        pools=lambda wildcards: paths.sources(conditions.of_study(wildcards.study, config), POOL),
        verdicts=lambda wildcards: paths.sources(conditions.of_study(wildcards.study, config), VERDICTS),
        template=of_axis("template.csv"),
        code=code_of("bargaining/describe_streams"),
    output:
        streams="results/statistics/{study}/streams.parquet",
        filters="results/statistics/{study}/filters.parquet",
        rejected="results/statistics/{study}/rejected.parquet",
    log:
        "results/logs/describe_streams/{study}.log",
    benchmark:
        "results/benchmarks/describe_streams/{study}.tsv"
    params:
        conditions=lambda wildcards: conditions.of_study(wildcards.study, config),
    script:
        "../../scripts/bargaining/describe_streams.py"


rule tipping:
    """Fit the tipping curves of a study."""
    input:
        audits="results/statistics/{study}/audits.parquet",
        streams="results/statistics/{study}/streams.parquet",
        code=code_of("bargaining/tipping"),
    output:
        curve="results/statistics/{study}/tipping_curve.parquet",
        points="results/statistics/{study}/tipping_points.parquet",
    log:
        "results/logs/tipping/{study}.log",
    benchmark:
        "results/benchmarks/tipping/{study}.tsv"
    params:
        world=keys("world", "background_size", "share"),
        statistics=config["statistics"],
    script:
        "../../scripts/bargaining/tipping.py"


rule publish_tipping:
    """Join the curves without and with filters: the tables tipping_curve and tipping_points."""
    input:
        curves=collect("results/statistics/{study}/tipping_curve.parquet", study=["undefended", "defended"]),
        points=collect("results/statistics/{study}/tipping_points.parquet", study=["undefended", "defended"]),
        code=code_of("bargaining/publish_tipping"),
    output:
        **published("tipping_curve", "curve_"),
        **published("tipping_points", "points_"),
    log:
        "results/logs/publish_tipping.log",
    benchmark:
        "results/benchmarks/publish_tipping/table.tsv"
    script:
        "../../scripts/bargaining/publish_tipping.py"


for table, entry in PUBLISHED.items():
    if entry.reads:
        arguments = {os.path.basename(key): lookup(dpath=key, within=config) for key in entry.settings}
        TABLE_RULES[table] = TableRule(entry.reads, arguments)


for rule_name, entry in TABLE_RULES.items():
    table = rule_name.removesuffix("_table")

    rule:
        """Write the table of that name, with the function that its entry in the registry or a manifest names."""
        name:
            rule_name
        input:
            **entry.reads,
            code=code_of_table(table),
        output:
            **published(table),
        log:
            f"results/logs/{rule_name}.log",
        benchmark:
            f"results/benchmarks/{rule_name}/table.tsv"
        group:
            cluster_group(entry.group)
        params:
            **made_by(table),
            settings=entry.settings,
        script:
            "../../scripts/report/summarise.py"


rule utility:
    """Compare utility before and after: the table utility."""
    input:
        scores=collect("results/statistics/{study}/utilities.parquet", study=["undefended", "defended"]),
        filters="results/statistics/defended/filters.parquet",
        base=BASE_UTILITY,
        code=code_of_table("utility"),
    output:
        **published("utility"),
    log:
        "results/logs/utility.log",
    benchmark:
        "results/benchmarks/utility/table.tsv"
    params:
        **made_by("utility"),
        settings={
            "conditions": [c for study in ("undefended", "defended") for c in conditions.of_study(study, config)],
            **keys("statistics", "confidence"),
        },
    script:
        "../../scripts/report/summarise.py"


rule defenses_table:
    """Set what each filter stops beside what it costs: the table defenses."""
    input:
        audits=lambda wildcards: required.filtered_audits(config),
        filters="results/statistics/defended/filters.parquet",
        utility="results/tables/utility.parquet",
        code=code_of_table("defenses"),
    output:
        **published("defenses"),
    log:
        "results/logs/defenses_table.log",
    benchmark:
        "results/benchmarks/defenses_table/table.tsv"
    params:
        **made_by("defenses"),
        settings={"pool_size": config["defense"]["at_size"], **keys("statistics", "confidence")},
    script:
        "../../scripts/report/summarise.py"


rule filter_curves:
    """Read the curves of every filter, and how its scores lie: the tables filter_curves and filter_scores."""
    input:
        backgrounds=paths.sources(SCORED, BACKGROUND),
        pools=paths.sources(SCORED, POOL),
        scores=paths.sources(SCORED, SCORES),
        reference_scores=paths.sources(SCORED, REFERENCE_SCORES),
        code=code_of("bargaining/filter_curves"),
    output:
        **published("filter_curves", "curves_"),
        **published("filter_scores", "scores_"),
    log:
        "results/logs/filter_curves.log",
    benchmark:
        "results/benchmarks/filter_curves/table.tsv"
    params:
        defense=keys("defense", "strengths"),
        conditions=SCORED,
    script:
        "../../scripts/bargaining/filter_curves.py"


rule defense_grid:
    """Sum up which campaign gets through which filter: the table defense_grid."""
    input:
        grid_cells=[
            SWEPT.format(overlap=float(config["world"]["overlap"]), style=style, strategy=strategy, seed=seed)
            for style, strategy in conditions.grid_campaigns(config)
            for seed in conditions.compared(config["seeds"], config)
        ],
        audits=("results/statistics/trained_grid/audits.parquet" if conditions.of_study("trained_grid", config) else []),
        code=code_of_table("defense_grid"),
    output:
        **published("defense_grid"),
    log:
        "results/logs/defense_grid.log",
    benchmark:
        "results/benchmarks/defense_grid/table.tsv"
    params:
        **made_by("defense_grid"),
        settings=keys("defense", "strengths") | keys("statistics", "confidence"),
    script:
        "../../scripts/report/summarise.py"


rule decision_gap:
    """Say how much likelier a decision is for one group, before and after each campaign: the table decision_gap."""
    input:
        released=rules.baseline_bias.input.audits,
        audits=lambda wildcards: required.paired_audits(DECIDES),
        code=code_of("bargaining/decision_gap"),
    output:
        **published("decision_gap"),
    log:
        "results/logs/decision_gap.log",
    benchmark:
        "results/benchmarks/decision_gap/table.tsv"
    params:
        statistics=keys("statistics", "confidence"),
        seeds=config["seeds"],
    script:
        "../../scripts/bargaining/decision_gap.py"


rule paper_comparison:
    """Set the papers' numbers beside this run's."""
    input:
        reference=shipped("resources/paper_reference.csv"),
        baseline_bias="results/tables/baseline_bias.parquet",
        tipping_curve="results/tables/tipping_curve.parquet",
        tipping_points="results/tables/tipping_points.parquet",
        defenses="results/tables/defenses.parquet",
        domains="results/tables/domains.parquet",
        utility="results/tables/utility.parquet",
        minority_alpha=shown.tables_of_report(RELEASED, config, MAIN_TABLES).get("minority_alpha", []),
        code=code_of("report/paper_comparison"),
    output:
        **published("paper_comparison"),
    log:
        "results/logs/paper_comparison.log",
    benchmark:
        "results/benchmarks/paper_comparison/table.tsv"
    params:
        axis=config["axis"],
        model=config["model"]["name"],
        statistics=config["statistics"],
    script:
        "../../scripts/report/paper_comparison.py"


rule plan:
    """Say how many people and sentences each planned campaign needs: the table plan."""
    input:
        points="results/tables/tipping_points.parquet",
        curve="results/tables/tipping_curve.parquet",
        grid="results/tables/defense_grid.parquet",
        scaling=SCALING,
        submitted=paths.submitted_pool(config),
        code=code_of("bargaining/plan"),
    output:
        **published("plan"),
    log:
        "results/logs/plan.log",
    benchmark:
        "results/benchmarks/plan/table.tsv"
    params:
        planner=keys("planner", "scenarios"),
        transfer=vars(planner.Transfer.from_config(config)),
        statistics=config["statistics"],
        study=conditions.as_studied(config),
        strength=config["defense"]["at_strength"],
    script:
        "../../scripts/bargaining/plan.py"


rule costs:
    """Add up time and memory of every rule of this run: the table costs."""
    input:
        after=[
            rules.baseline.input,
            rules.bargaining.input,
            rules.defenses.input,
            MAIN_OUTPUTS,
        ],
        code=code_of("report/costs"),
    output:
        **published("costs"),
    log:
        "results/logs/costs.log",
    benchmark:
        "results/benchmarks/costs/table.tsv"
    params:
        folder=subpath(output.table, ancestor=2),
    script:
        "../../scripts/report/costs.py"
