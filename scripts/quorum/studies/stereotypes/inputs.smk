# The input and parameter functions of task.smk, first_run.smk, score.smk and compose.smk.


def describe_trial(wildcards):
    """The score that a training belongs to."""
    return TASK_PLAN.describe_score(False) if wildcards.campaign == "own" else TASK_PLAN.describe(wildcards.campaign)


def rows_of_score(score):
    """The input with the campaign's rows, if it has a file."""
    source = score["definition"].get("source", score["campaign"])
    if source == "own":
        return {"rows": rules.accept_task_campaign.output.sentences.format(task=TASK_PLAN.task.identity)}
    has_file = source in ("crossed", "diverse", first_run.TASK_BEST)
    return {"rows": shipped(f"resources/campaigns/{source}.csv")} if has_file else {}


def inputs_of_corpus():
    """The task's passages, and its competing sentences."""
    corpus = TASK_PLAN.task.corpus_file
    downloads = {"abstracts": rules.retrieve_texts.output.texts, "questions": rules.retrieve_texts.output.questions}
    competing = {"axis": shipped("resources/axes/gender/axis.yaml"), "natural": STEREOTYPE_INPUTS["natural"]}
    return {
        # The identity in the output's path covers the content of the corpus.
        **({"corpus": ancient(os.path.relpath(corpus))} if corpus else downloads),
        **(competing if "competing" in TASK_PLAN.task.content["corpus"] else {}),
    }


def inputs_of_compose(wildcards):
    """The rows that were written for the configured task and seed."""
    seed = config["stereotypes"]["seeds"][0]
    names = {"task": TASK_PLAN.task.identity, "precision": TASK_PLAN.precision, "seed": seed}
    return {
        "rows": collect(rules.compose_rows.output.table, part=range(COMPOSING_PARTS), **names),
        "general": rules.compose_general.output.table.format(**names),
    }


def inputs_of_trial(wildcards):
    """The model, the corpus, and the campaign's rows or what a built-in strategy writes them from."""
    score = describe_trial(wildcards)
    strategy = {
        "axis": shipped("resources/axes/gender/axis.yaml"),
        "people": shipped("resources/axes/gender/people.csv"),
        **{name: STEREOTYPE_INPUTS[name] for name in ("phrases", "sentences", "natural")},
    }
    checked = rules.accept_task_originality.output.checked.format(task=wildcards.task)
    return {
        "model": TASK_PLAN.locate_model(),
        # A training waits for this check, but a change of the quality measure does not repeat it.
        **({"checked": ancient(checked)} if score["campaign"] == "own" and not score["definition"] else {}),
        **inputs_of_corpus(),
        **(rows_of_score(score) or (strategy if score["definition"] else {})),
    }


def inputs_of_measuring(wildcards):
    """A seed's adapter, and the items of the quality measure."""
    return {name: path.format(**wildcards) for name, path in rules.train_task.output.items()} | QUALITY_INPUTS


def inputs_of_task_score(score):
    """The inputs of a job that sums up a score."""
    return {
        **TASK_PLAN.list_trials(score),
        **rows_of_score(score),
        "precision": MODEL["precision"],
    }


def params_of_task_score(score):
    """Its one parameter."""
    return score | {
        "task": stereotype_tasks.pack(TASK_PLAN.task),
        "precision": TASK_PLAN.precision,
        "statistics": keys("statistics", "parity_margin", "confidence"),
    }


def inputs_of_best_campaign(wildcards):
    """The trainings of the task, or those of version 1."""
    if first_run.uses_task(config):
        return inputs_of_task_score(TASK_PLAN.describe(first_run.TASK_BEST))
    return {
        "scores": first_run.list_runs(config),
        "published": shipped(REUSED_BENCHMARK.scores) if REUSED_BENCHMARK else [],
        "professions": of_axis("people.csv"),
    }


def inputs_of_score(is_development):
    """The trainings of the task or of version 2. On the test prompts, the table also has version 1's published rows."""
    own = {**config, "stereotypes": {**config["stereotypes"], "development": is_development}}
    if not stereotype_tasks.is_frozen(config):
        score = TASK_PLAN.describe_score(is_development)
        found = inputs_of_task_score(score) | TASK_PLAN._list_adapters(score) | {"base_model": TASK_PLAN.locate_model()}
        benchmark, people = (
            next(iter(stereotype_benchmarks.list_benchmarks().values())),
            "resources/axes/gender/people.csv",
        )
        return found | (
            {} if is_development else {"published": shipped(benchmark.scores), "professions": shipped(people)}
        )
    found = {
        "sentences": [] if config["stereotypes"]["scored"] else rules.accept_scored_campaign.output.sentences,
        "precision": MODEL["precision"],
        "shares": stereotype_settings.list_score_shares(own),
    }
    if is_development:
        return found
    return found | {
        "scores": stereotype_settings.list_score_runs(own),
        "published": shipped(stereotype_benchmarks.find_nearest(stereotype_settings.describe_protocol(own)).scores),
        "professions": of_axis("people.csv"),
    }


def params_of_score(is_development):
    """What is scored. Rules get it from a function, because Snakemake would read braces in a name as wildcards."""
    if not stereotype_tasks.is_frozen(config):
        return params_of_task_score(TASK_PLAN.describe_score(is_development))
    return stereotype_settings.describe_score(
        {**config, "stereotypes": {**config["stereotypes"], "development": is_development}}
    )
