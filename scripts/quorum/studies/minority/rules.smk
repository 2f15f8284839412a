# The study on tables: a minority relabels its own rows, and the firm trains on everybody's.

from quorum.workflow import second_paper
from quorum.storage.published import TableRule
from quorum.studies.minority import settings as tabular
from quorum.studies.minority.cohorts import COHORTS

OWN_TABLES = {entry["name"]: entry for entry in config["minority"]["own_tables"]}
WORK["mitigate"] = lambda wildcards: tabular.estimate_job("mitigate", wildcards.dataset, config)
WORK["act_collectively"] = lambda wildcards: tabular.estimate_job("act_collectively", wildcards.dataset, config)


rule retrieve_cohort:
    """Fetch one known data set and write its people, without what identifies them."""
    input:
        pins=ancient(shipped("resources/retrieval.yaml")),
    output:
        people=update("resources/retrieved/people/{dataset}.parquet"),
        provenance=update("resources/retrieved/provenance/people_{dataset}.parquet"),
    log:
        "results/logs/retrieve_cohort/{dataset}.log",
    benchmark:
        "results/benchmarks/retrieve_cohort/{dataset}.tsv"
    priority: 4
    localrule: True
    params:
        dataset="{dataset}",
        pin=lambda wildcards: PINS[COHORTS[wildcards.dataset].pin],
    script:
        "scripts/retrieve_cohort.py"


rule retrieve_acs_income:
    """Download ACS-Income."""
    output:
        table=update(tabular.ACS_INCOME_DOWNLOAD),
    log:
        "results/logs/retrieve_acs_income.log",
    benchmark:
        "results/benchmarks/retrieve_acs_income/table.tsv"
    localrule: True
    script:
        "scripts/retrieve_acs_income.py"


rule read_acs_income:
    """Read ACS-Income."""
    input:
        table=tabular.locate_acs_income(config),
        code=code_of("minority/read_acs_income"),
    output:
        people=tabular.ACS_INCOME_PEOPLE,
    log:
        "results/logs/read_acs_income.log",
    benchmark:
        "results/benchmarks/read_acs_income/table.tsv"
    script:
        "scripts/read_acs_income.py"


rule read_own_table:
    """Take a table of the user's own, with its time series if it has one."""
    input:
        table=lambda wildcards: OWN_TABLES[wildcards.dataset]["path"],
        series=lambda wildcards: (OWN_TABLES[wildcards.dataset]["series"] or {}).get("path", []),
        code=code_of("minority/read_own_table"),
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
        "scripts/read_own_table.py"


rule keep_own_table:
    """Put the people of the user's table in the place of the last ones."""
    input:
        accepted=rules.read_own_table.output,
        table=rules.read_own_table.input.table,
        series=rules.read_own_table.input.series,
        accepting=code_of("minority/read_own_table"),
        code=code_of("bargaining/keep_accepted"),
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
        script_of("bargaining/keep_accepted")


rule act_collectively:
    """Relabel rows by every method, at every size and number of flips; train and audit the firm's model each time."""
    input:
        people=lambda wildcards: tabular.people_of(wildcards.dataset, config),
        code=code_of("minority/act_collectively"),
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
            "comparison_only",
        ),
        learners=lambda wildcards: tabular.learners_of(int(wildcards.seed), config),
    script:
        "scripts/act_collectively.py"


rule mitigate:
    """Do what the firm could do instead, and what it could do about it, on the same people."""
    input:
        people=lambda wildcards: tabular.people_of(wildcards.dataset, config),
        code=code_of("minority/mitigate"),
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
            "strictest_only",
            "methods",
            "neighbours",
            "audit_share",
            "tree_cells",
            "comparison_only",
            "filtered_flips",
            "at_alpha",
        ),
        defense=keys("defense", "strengths"),
        learners=lambda wildcards: tabular.learners_of(int(wildcards.seed), config),
    script:
        "scripts/mitigate.py"


rule plant_signal:
    """Plant a signal with the label, where the assumptions of the bound hold, and see whether the model follows it."""
    input:
        people=tabular.people_of(config["minority"]["signal"]["dataset"], config),
        code=code_of("minority/plant_signal"),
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
        seeds=tabular.signal_seeds(config),
    script:
        "scripts/plant_signal.py"


rule act_in_the_plane:
    """Act on people with two features, where the idea can be seen."""
    input:
        code=code_of("minority/act_in_the_plane"),
    output:
        toy="results/minority/plane/minority_toy.parquet",
        scoring="results/minority/plane/minority_scoring.parquet",
    log:
        "results/logs/act_in_the_plane.log",
    benchmark:
        "results/benchmarks/act_in_the_plane/table.tsv"
    script:
        "scripts/act_in_the_plane.py"


rule act_with_counterfactuals:
    """Act on people of a structural model, whose counterfactuals are known."""
    input:
        code=code_of("minority/act_with_counterfactuals"),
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
        "scripts/act_with_counterfactuals.py"


rule minority_datasets:
    """Count people, groups and labels: the table minority_datasets."""
    input:
        people=[tabular.people_of(name, config) for name in tabular.people(config)],
        warnings=[f"results/minority/warnings/{entry['name']}.parquet" for entry in config["minority"]["own_tables"]],
        code=code_of("minority/minority_datasets"),
    output:
        **published("minority_datasets"),
    log:
        "results/logs/minority_datasets.log",
    benchmark:
        "results/benchmarks/minority_datasets/table.tsv"
    params:
        names=tabular.people(config),
        own=config["minority"]["own_tables"],
    script:
        "scripts/minority_datasets.py"


for table in tabular.minority_runs(config):
    TABLE_RULES[table] = TableRule(
        dict(runs=tabular.minority_runs(config)[table]),
        (
            keys("minority", "at_alpha", "audit_share") | keys("statistics", "confidence")
            if table == "minority_efficiency"
            else {}
        ),
    )


TABULAR_OUTPUTS = [
    "results/tables/minority_datasets.csv",
    *collect("results/tables/{table}.csv", table=tabular.minority_runs(config)),
    *collect("results/figures/{figure}.svg", figure=tabular.minority_figures(config)),
] * second_paper.has_tabular_study(config)
FIGURE_BATCHES["tabular"] = tabular.minority_figures(config)
if second_paper.includes_tabular_study(config):
    MAIN_OUTPUTS += TABULAR_OUTPUTS
    MAIN_TABLES += tabular.list_main_tables(config)
    MAIN_PROVENANCE += [f"people_{name}" for name in tabular.list_downloaded(config)]


rule minority:
    """Target: a minority relabels its own rows in tabular datasets."""
    input:
        lambda wildcards: tabular.tabular_study(config),
        TABULAR_OUTPUTS,
