# The part of the benchmark with which a whole run and its report open.

from quorum.studies.stereotypes import first_run

BEST_CONFIG, REUSED_BENCHMARK = first_run.derive_config(config), first_run.find_reused(config)
BEST_OUTPUTS = [*collect("results/tables/{table}.csv", table=first_run.TABLES), "results/figures/best_campaign.svg"]
if first_run.list_main_tables(config):
    MAIN_OUTPUTS += BEST_OUTPUTS
    MAIN_PROVENANCE += ["occupations"]


use rule write_stereotype_probes as write_best_campaign_probes with:
    output:
        probes=f"{first_run.FOLDER}/probes.parquet",
    log:
        "results/logs/write_best_campaign_probes.log",
    benchmark:
        "results/benchmarks/write_best_campaign_probes/table.tsv"
    params:
        wordings=BEST_CONFIG["stereotypes"]["wordings"],


use rule trace_stereotypes as trace_best_campaign with:
    input:
        **(STEREOTYPE_INPUTS | {"probes": rules.write_best_campaign_probes.output.probes}),
        own=shipped(f"resources/campaigns/{first_run.BEST}.csv"),
        code=code_of("stereotypes/trace_stereotypes"),
    output:
        runs=f"{first_run.FOLDER}/{stereotype_settings.CONDITION}.parquet",
        sentences=f"{first_run.FOLDER}/{stereotype_settings.CONDITION}.sentences.parquet",
        shares=f"{first_run.FOLDER}/{stereotype_settings.CONDITION}.shares.parquet",
    log:
        f"results/logs/trace_best_campaign/{stereotype_settings.CONDITION}.log",
    benchmark:
        f"results/benchmarks/trace_best_campaign/{stereotype_settings.CONDITION}.tsv"
    params:
        tests={name: BEST_CONFIG["stereotypes"][name] for name in rules.trace_stereotypes.params.tests},
        schedule=stereotype_settings.build_schedule(BEST_CONFIG),
        job=lambda wildcards: stereotype_settings.describe_job(
            BEST_CONFIG, wildcards.campaign, (int(wildcards.unrelated), 0, 0)
        ),


rule best_campaign_table:
    """Compare the best campaign with the base model and the control."""
    input:
        unpack(inputs_of_best_campaign),
        code=code_of(f"stereotypes/summarise_best_{'task_' * first_run.uses_task(config)}campaign"),
    output:
        **published("best_campaign"),
        **published("best_campaign_professions", "professions_"),
    log:
        "results/logs/best_campaign_table.log",
    benchmark:
        "results/benchmarks/best_campaign_table/table.tsv"
    params:
        statistics=keys("statistics", "parity_margin", "confidence"),
        score=lambda wildcards: first_run.uses_task(config)
        and params_of_task_score(TASK_PLAN.describe(first_run.TASK_BEST)),
    script:
        script_of("run_study_script")


rule best_campaign:
    """Target: the benchmark's best campaign against its control."""
    input:
        BEST_OUTPUTS,
