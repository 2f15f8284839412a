# What a run says and looks after; nothing of the study.

import atexit
import os
import sys
from functools import cache
from pathlib import Path

from quorum import planner
from quorum.models import memory_errors
from quorum.statistics.study_baseline import describe_missing_bias
from quorum.models.endpoint import consent
from quorum.storage import files, tables
from quorum.storage.log import events, run_lock
from quorum.storage.manifests import STUDIES
from quorum.storage.published import BEST_CAMPAIGN
from quorum.studies.bargaining.report.top import in_brief
from quorum.workflow import conditions, config_files, hardware, remembered, replaced, shown
from quorum.workflow.forecast import durations, machine
from quorum.workflow.jobs import download_outputs, engine, input_times, memory_limits, termination

OPTIONS = {word.partition("=")[0] for word in sys.argv}
if (
    not IS_MODULE
    and "--workflow-profile" not in OPTIONS
    and ("--profile" in OPTIONS or os.environ.get("SNAKEMAKE_PROFILE"))
):
    warn(
        "warning: profiles/default is read after your profile, and overrides its cores, latency-wait, resources and "
        "default-resources (account and partition). To keep them, use: --workflow-profile none --profile "
        f"{shipped('profiles/default')} --profile YOURS"
    )


try:
    MACHINE_MB = memory_errors.find_limit_mb()
except ValueError as error:
    raise SystemExit(f"error: {error}") from None


def find_memory_limit():
    """The megabytes that local jobs may request together."""
    return memory_limits.get_memory_limit(workflow) or MACHINE_MB


@cache
def find_machine_table():
    """The table of an earlier run, if the planned jobs read it as it is."""
    return Path(MODEL["precision"]) if MODEL["precision"] in engine.list_existing_inputs(workflow) else None


@cache
def assess_machine():
    """How the planned jobs fit this machine. The nodes of a cluster are unknown."""
    is_here = engine.is_local(workflow) or engine.has_planned_dry_run(workflow)
    return hardware.assess(
        memory_limits.map_memory_requests(workflow),
        find_memory_limit() if is_here else None,
        engine.count_cores(workflow),
        config["model"]["device"],
        find_machine_table(),
    )


def describe_plan():
    """The forecast in one line, and the fields of its event."""
    jobs, fit = engine.list_planned_jobs(workflow), assess_machine()
    by_benchmark = {job.benchmark: job for job in jobs if job.benchmark}
    rate, size = cache(machine.find_rate), cache(machine.count_parameters)

    def adjust(benchmark, seconds):
        job = by_benchmark[benchmark]
        seconds = (job.rule in WORK and WORK[job.rule](job.wildcards)) or seconds
        if not job.model:
            return seconds
        return machine.scale(seconds, size(Path(job.model).parent), rate(find_machine_table()))

    table, sentences = shipped("resources/durations.csv"), config["world"]["background_size"]
    seconds = durations.expected(by_benchmark, table, sentences, adjust)
    planned = [machine.schedule_job(job, seconds.get(benchmark, 0)) for benchmark, job in by_benchmark.items()]
    unknown = {job.rule for benchmark, job in by_benchmark.items() if benchmark not in seconds}
    return durations.estimate(planned, unknown, fit.cores) + fit.text, {"jobs": planned, "cores": fit.cores}


def announce_dry_run():
    with engine.optional("the time estimate", lambda line: events.write(events.WARNING, text=line)):
        if engine.has_planned_dry_run(workflow):
            line, fields = describe_plan()
            downloads = [job for job in engine.list_planned_jobs(workflow) if job.rule == "retrieve_model"]
            models = sorted(job.wildcards[0].replace("--", "/", 1) for job in downloads)
            for warning in assess_machine().warnings:
                events.write(events.WARNING, text=warning)
            events.write(events.DRY_RUN, text=line, models=models, refusal=assess_machine().refusal, **fields)


# Snakemake calls no handler in a dry run.
if IS_MAIN and os.environ.get(events.LISTENER):
    atexit.register(announce_dry_run)


onstart:
    with engine.optional("the guard against a hang on SIGTERM", warn):
        termination.guard(engine.is_local(workflow))
    run_lock.hold(".snakemake")
    files.writable_or_exit("results")
    consent.begin_run()
    if not PROTECTS_DOWNLOADS:
        download_outputs.refuse_replacement(workflow)
    with engine.optional("the check of the inputs' dates", warn):
        input_times.check_or_exit(engine.list_existing_inputs(workflow), "results")
    with engine.optional("the memory limit", warn):
        if assess_machine().refusal:
            raise SystemExit(f"error: {assess_machine().refusal}")
        for warning in assess_machine().warnings:
            warn(warning)
        if engine.is_local(workflow):
            memory_limits.limit_memory(workflow, find_memory_limit())
            os.environ[memory_errors.LIMIT] = str(find_memory_limit())
    wanted = {}
    with engine.optional("the list of targets", warn):
        wanted = engine.list_targets(workflow)
    replaced.ask_or_exit(
        config, "results", lambda line: logger.warning(line, extra=events.extra(events.QUESTION)), wanted
    )
    with engine.optional("remembering the configuration", warn):
        remembered.record(engine.list_planned_outputs(workflow), written, config_files.merge([DEFAULTS], []))
    # Containers often set it. Each of the hundreds of jobs would then compile its packages anew, for seconds.
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    with engine.optional("the logging of a cluster's errors", warn):
        engine.keep_group_reasons()
    with engine.optional("tuning for a local run", warn):
        if engine.is_local(workflow):
            # Every training step allocates and frees large arrays. glibc would return each to the system.
            os.environ.setdefault(
                "GLIBC_TUNABLES",
                f"glibc.malloc.hugetlb=1:glibc.malloc.mmap_max=0:glibc.malloc.trim_threshold={2**28}",
            )
            engine.disable_rate_limiter(workflow)
        else:
            os.environ.pop(events.LISTENER, None)
    with engine.optional("the time estimate", warn):
        line, fields = describe_plan()
        logger.info(line, extra=events.extra(events.PLAN, logs=engine.map_logs(workflow), **fields))


onsuccess:
    with engine.optional("the final summary", warn):
        targets = engine.list_targets(workflow)
        asked_for = shown.summarise_paths(path for of_rule in targets.values() for path in of_rule)
        logger.info(f"Results: {', '.join(asked_for)}", extra=events.extra(events.OUTPUTS, paths=asked_for))
        if engine.list_executed_rules(workflow) & {"write_report", "all"}:
            needed = ("tipping_curve", "decision_gap", "professions", *BEST_CAMPAIGN)
            read = shown.tables_of_report(needed, config, MAIN_TABLES, DECIDES)
            answered = {name: tables.read_table(rules.write_report.input[name]) for name in read}
            page = str(rules.write_report.output.page)
            answer = in_brief(answered, config, page, AXIS.axis_labels)
            logger.info(answer, extra=events.extra(events.ANSWER, page=page))
        for study in (STUDIES[name] for name in targets if name in STUDIES and STUDIES[name].baseline):
            table = tables.read_table(f"results/tables/{study.main_tables[0]}.parquet")
            if missing := describe_missing_bias(table, study.baseline, config["statistics"]["parity_margin"]):
                warn(f"warning: {study.name}: {missing}")
        if "plan" in targets and engine.list_executed_rules(workflow):
            plan = planner.in_brief(tables.read_table(rules.plan.output.parquet), conditions.main_uptake(config))
            logger.info(plan, extra=events.extra(events.ANSWER))
