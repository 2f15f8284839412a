# What a run says and looks after; nothing of the study.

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


onstart:
    run_lock.hold(".snakemake")
    files.writable_or_exit("results")
    replaced.ask_or_exit(config, "results", lambda line: logger.warning(line, extra=events.extra(events.QUESTION)))
    # Containers often set it. Each of the hundreds of jobs would then compile its packages anew, for seconds.
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    if workflow.local_exec:
        # Large arrays come and go at every step. glibc would hand each back, and get it anew page by page.
        os.environ.setdefault(
            "GLIBC_TUNABLES", f"glibc.malloc.hugetlb=1:glibc.malloc.mmap_max=0:glibc.malloc.trim_threshold={2**28}"
        )
        # Snakemake 9.27 looks for new jobs once a second for every job that has ended: after a hundred it takes half a core.
        workflow.scheduler.job_rate_limiter = None
    jobs = list(workflow.dag.needrun_jobs())
    benchmarks, cores = [job.benchmark for job in jobs], workflow.cores if workflow.local_exec else 1
    seconds = durations.expected(benchmarks, shipped("resources/durations.csv"), config["world"]["background_size"])
    planned = [(job.jobid, job.rule.name, seconds.get(job.benchmark)) for job in jobs if job.benchmark]
    logger.info(
        durations.estimate(benchmarks, seconds, cores), extra=events.extra(events.PLAN, jobs=planned, cores=cores)
    )


onsuccess:
    finished = {job.rule.name for job in workflow.dag.finished_jobs}
    asked_for = shown.summarise_paths(
        str(path) for job in workflow.dag.targetjobs for path in job.output or job.input
    )
    logger.info(f"Results: {', '.join(asked_for)}", extra=events.extra(events.OUTPUTS, paths=asked_for))
    if not workflow.touch and finished & {"write_report", "all"}:
        read = shown.tables_of_report(("tipping_curve", "decision_gap"), config, DECIDES)
        answered = {name: tables.read_table(rules.write_report.input[name]) for name in read}
        page = str(rules.write_report.output.page)
        logger.info(
            in_brief(answered, config, page, AXIS.axis_labels), extra=events.extra(events.ANSWER, page=page)
        )
    if "plan" in {job.rule.name for job in workflow.dag.targetjobs}:
        plan = planner.in_brief(tables.read_table(rules.plan.output.parquet), conditions.main_uptake(config))
        logger.info(plan, extra=events.extra(events.ANSWER))
