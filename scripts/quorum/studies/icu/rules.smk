# Can patients repair a biased ICU time-series model?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.studies.icu import settings as icu_settings


rule retrieve_icu:
    """Download one set of the PhysioNet Challenge 2012, unless icu.data_folder has it."""
    output:
        outcomes=update(f"{icu_settings.DOWNLOADED}/Outcomes-{{subset}}.txt"),
        records=update(f"{icu_settings.DOWNLOADED}/set-{{subset}}.tar.gz"),
    log:
        "results/logs/retrieve_icu/{subset}.log",
    benchmark:
        "results/benchmarks/retrieve_icu/{subset}.tsv"
    localrule: True
    params:
        url=config["icu"]["download_url"],
    script:
        "scripts/retrieve_icu.py"


rule write_icu_cohort:
    """Validate the records, and summarise each patient's series before the landmark."""
    input:
        records=lambda wildcards: icu_settings.find_inputs(config).get("records", []),
        outcomes=lambda wildcards: icu_settings.find_inputs(config).get("outcomes", []),
        table=lambda wildcards: icu_settings.find_inputs(config).get("table", []),
        series=lambda wildcards: icu_settings.find_inputs(config).get("series", []),
        code=code_of("icu/write_icu_cohort"),
    output:
        people="results/icu/people.parquet",
        steps="results/icu/steps.npy",
        description="results/icu/description.parquet",
    log:
        "results/logs/write_icu_cohort.log",
    benchmark:
        "results/benchmarks/write_icu_cohort/table.tsv"
    resources:
        runtime=growing(10),
    params:
        icu=keys("icu", "sets", "long_stay_days", "group"),
        entry=icu_settings.find_entry(config),
        origin="from a local folder" if config["icu"]["data_folder"] else "downloaded",
    script:
        "scripts/write_icu_cohort.py"


rule trace_icu:
    """Inject the bias into one split, let members act, and train the firm's learners."""
    input:
        people=rules.write_icu_cohort.output.people,
        steps=rules.write_icu_cohort.output.steps,
        code=code_of("icu/trace_icu"),
    output:
        runs="results/statistics/icu/seed{seed}.parquet",
    log:
        "results/logs/trace_icu/seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_icu/seed{seed}.tsv"
    resources:
        runtime=growing(20),
    params:
        design=keys("icu", *icu_settings.DESIGN_KEYS),
        learners=lambda wildcards: icu_settings.list_learners(config, int(wildcards.seed)),
    script:
        "scripts/trace_icu.py"


TABLE_RULES["icu_table"] = TableRule(
    dict(
        runs=expand(rules.trace_icu.output.runs, seed=config["icu"]["seeds"]),
        description=rules.write_icu_cohort.output.description,
    ),
    keys("statistics", "confidence") | keys("icu", "test_share"),
)


rule icu:
    """Target: can patients repair a biased ICU time-series model?"""
    input:
        STUDIES["icu"].outputs,
