# The study on tables: a minority relabels its own rows, and the firm trains on everybody's.

OWN_TABLES = {entry["name"]: entry for entry in config["minority"]["own_tables"]}
NAMESAKES = [name for name in OWN_TABLES if name in COHORTS]


rule read_own_table:
    """Take a table of the user's own, with its time series if it has one."""
    input:
        table=lambda wildcards: OWN_TABLES[wildcards.dataset]["path"],
        series=lambda wildcards: (OWN_TABLES[wildcards.dataset]["series"] or {}).get("path", []),
        code=code_of("read_own_table"),
    output:
        people=temp(f"{ACCEPTED}/people/{{dataset}}.parquet"),
        warnings=temp(f"{ACCEPTED}/warnings/{{dataset}}.parquet"),
    log:
        "results/logs/read_own_table/{dataset}.log",
    benchmark:
        "results/benchmarks/read_own_table/{dataset}.tsv"
    params:
        entry=lambda wildcards: OWN_TABLES[wildcards.dataset],
    script:
        "../scripts/read_own_table.py"


rule keep_own_table:
    """Put the people of the user's table in the place of the last ones."""
    input:
        accepted=rules.read_own_table.output,
        table=rules.read_own_table.input.table,
        series=rules.read_own_table.input.series,
        accepting=rules.read_own_table.input.code,
        code=code_of("keep_accepted"),
    output:
        people="results/minority/people/{dataset}.parquet",
        warnings="results/minority/warnings/{dataset}.parquet",
    log:
        "results/logs/keep_own_table/{dataset}.log",
    benchmark:
        "results/benchmarks/keep_own_table/{dataset}.tsv"
    params:
        **rules.read_own_table.params,
    script:
        "../scripts/keep_accepted.py"


rule act_collectively:
    """Relabel rows by every method, at every size and number of flips; train and audit the firm's model each time."""
    input:
        people=lambda wildcards: paths.people_of(wildcards.dataset, config),
        code=code_of("act_collectively"),
    output:
        runs="results/minority/runs/{dataset}/seed{seed}.parquet",
        choices="results/minority/choices/{dataset}/seed{seed}.parquet",
    log:
        "results/logs/act_collectively/{dataset}_seed{seed}.log",
    benchmark:
        "results/benchmarks/act_collectively/{dataset}_seed{seed}.tsv"
    resources:
        runtime=growing(30),
    params:
        minority=keys(
            "minority",
            "methods",
            "alphas",
            "at_alpha",
            "flips",
            "audit_share",
            "neighbours",
            "known_rows",
            "known_neighbours",
            "tree_cells",
        ),
        learners=lambda wildcards: conditions.learners_of(int(wildcards.seed), config),
    script:
        "../scripts/act_collectively.py"


rule mitigate:
    """Do what the firm could do instead, and what it could do about it, on the same people."""
    input:
        people=lambda wildcards: paths.people_of(wildcards.dataset, config),
        code=code_of("mitigate"),
    output:
        runs="results/minority/mitigated/{dataset}/seed{seed}.parquet",
        filtered="results/minority/filtered/{dataset}/seed{seed}.parquet",
    log:
        "results/logs/mitigate/{dataset}_seed{seed}.log",
    benchmark:
        "results/benchmarks/mitigate/{dataset}_seed{seed}.tsv"
    resources:
        runtime=growing(30),
    params:
        minority=keys(
            "minority",
            "mitigations",
            "tolerated",
            "methods",
            "neighbours",
            "audit_share",
            "tree_cells",
            "filtered_flips",
            "at_alpha",
        ),
        defense=keys("defense", "strengths"),
        learners=lambda wildcards: conditions.learners_of(int(wildcards.seed), config),
    script:
        "../scripts/mitigate.py"


rule plant_signal:
    """Plant a signal with the label, where the assumptions of the bound hold, and see whether the model follows it."""
    input:
        people=paths.people_of(config["minority"]["signal"]["dataset"], config),
        code=code_of("plant_signal"),
    output:
        runs="results/minority/signal.parquet",
    log:
        "results/logs/plant_signal.log",
    benchmark:
        "results/benchmarks/plant_signal/table.tsv"
    resources:
        runtime=growing(10),
    params:
        signal=keys("minority/signal", "dataset", "feature", "others", "alphas"),
        minority=keys("minority", "audit_share"),
        seeds=conditions.signal_seeds(config),
    script:
        "../scripts/plant_signal.py"


rule act_in_the_plane:
    """Act on people with two features, where the idea can be seen."""
    input:
        code=code_of("act_in_the_plane"),
    output:
        toy="results/minority/plane/minority_toy.parquet",
        scoring="results/minority/plane/minority_scoring.parquet",
    log:
        "results/logs/act_in_the_plane.log",
    benchmark:
        "results/benchmarks/act_in_the_plane/table.tsv"
    script:
        "../scripts/act_in_the_plane.py"


rule act_with_counterfactuals:
    """Act on people of a structural model, whose counterfactuals are known."""
    input:
        code=code_of("act_with_counterfactuals"),
    output:
        runs="results/minority/structural.parquet",
    log:
        "results/logs/act_with_counterfactuals.log",
    benchmark:
        "results/benchmarks/act_with_counterfactuals/table.tsv"
    params:
        minority=keys("minority", "seeds", "methods", "alphas", "at_alpha", "flips", "audit_share", "neighbours"),
        world=config["minority"]["structural"],
    script:
        "../scripts/act_with_counterfactuals.py"


rule minority_datasets:
    """Count people, groups and labels: the table minority_datasets."""
    input:
        people=[paths.people_of(name, config) for name in conditions.people(config)],
        warnings=[f"results/minority/warnings/{entry['name']}.parquet" for entry in config["minority"]["own_tables"]],
        code=code_of("minority_datasets"),
    output:
        **published("minority_datasets"),
    log:
        "results/logs/minority_datasets.log",
    benchmark:
        "results/benchmarks/minority_datasets/table.tsv"
    params:
        names=conditions.people(config),
        own=config["minority"]["own_tables"],
    script:
        "../scripts/minority_datasets.py"


for table in paths.minority_runs(config):

    rule:
        """Sum runs of the minority study up over seeds: the table of that name."""
        name:
            table
        input:
            runs=paths.minority_runs(config)[table],
            code=code_of_table(table),
        output:
            **published(table),
        log:
            f"results/logs/{table}.log",
        benchmark:
            f"results/benchmarks/{table}/table.tsv"
        params:
            **made_by(table),
            settings=(
                keys("minority", "at_alpha", "audit_share") | keys("statistics", "confidence")
                if table == "minority_efficiency"
                else {}
            ),
        script:
            "../scripts/summarise.py"


TABULAR_OUTPUTS = [
    "results/tables/minority_datasets.csv",
    *collect("results/tables/{table}.csv", table=paths.minority_runs(config)),
    *collect("results/figures/{figure}.svg", figure=shown.minority_figures(config)),
] * shown.has_tabular_study(config)
TABULAR_RESULTS = TABULAR_OUTPUTS * shown.includes_tabular_study(config)  # as a part of the whole study


rule minority:
    """Target: a minority relabels its own rows in tabular datasets."""
    input:
        lambda wildcards: required.tabular_study(config),
        TABULAR_OUTPUTS,
