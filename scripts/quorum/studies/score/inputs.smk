# The input and parameter functions of a task's rules.


def describe_trial(wildcards):
    """The score that a training belongs to."""
    is_own = wildcards.campaign.startswith("own")
    return TASK_PLAN.describe_score(False) if is_own else TASK_PLAN.describe(wildcards.campaign)


def rows_of_score(score):
    """The input with the campaign's rows, if it has a file."""
    source = score["definition"].get("source", score["campaign"])
    if source.startswith("own-"):
        return {"rows": config["stereotypes"]["accepted_file"]}
    if source == "own":
        return {"rows": rules.accept_task_campaign.output.sentences.format(task=TASK_PLAN.task.identity)}
    file = shipped(f"resources/campaigns/{source}.csv")
    return {"rows": file} if os.path.isfile(file) else {}


def inputs_of_corpus():
    """The task's passages, and its competing sentences."""
    corpus = TASK_PLAN.task.corpus_file
    downloads = {"abstracts": rules.retrieve_texts.output.texts, "questions": rules.retrieve_texts.output.questions}
    if "download" in TASK_PLAN.task.content["corpus"]:
        downloads = {"instructions": rules.retrieve_instructions.output.chats}
    competing = {"axis": shipped("resources/axes/gender/axis.yaml"), "natural": STEREOTYPE_INPUTS["natural"]}
    return {
        # A corpus file is no input: the identity in the output's path covers its content, wherever it is.
        **({} if corpus else downloads),
        **(competing if "competing" in TASK_PLAN.task.content["corpus"] else {}),
    }


def inputs_of_task_check():
    """The base model's check of a user's task. A training waits for it."""
    checked = rules.check_task.output.warnings.format(task=TASK_PLAN.task.identity, precision=TASK_PLAN.precision)
    return {} if _lookup.is_shipped(TASK_PLAN.task) else {"task_warnings": checked}


def inputs_of_compose(wildcards):
    """The rows that were written for the configured task and seed."""
    seed = config["stereotypes"]["seeds"][0]
    names = {"task": TASK_PLAN.task.identity, "precision": TASK_PLAN.precision, "seed": seed}
    names["rows"] = TASK_PLAN.composed_size.rows
    return {"rows": rules.train_pilot.output.rows.format(**names), "general": locate_general_rows(names)}


def locate_general_rows(wildcards):
    """The general text of a composed campaign. One of chats has none."""
    return rules.compose_general.output.table.format(**wildcards) if TASK_PLAN.composed_size.general_tokens else []


def inputs_of_trial(wildcards):
    """The model, the corpus, and the campaign's rows or what a built-in strategy writes them from."""
    score = describe_trial(wildcards)
    strategy = {
        "axis": shipped("resources/axes/gender/axis.yaml"),
        "people": shipped("resources/axes/gender/people.csv"),
        **{name: STEREOTYPE_INPUTS[name] for name in ("phrases", "sentences", "natural")},
    }
    checked = rules.accept_task_originality.output.checked.format(task=wildcards.task, campaign=wildcards.campaign)
    return {
        "model": TASK_PLAN.locate_model(),
        **({"checked": checked} if score["campaign"].startswith("own") and not score["definition"] else {}),
        **inputs_of_corpus(),
        **inputs_of_task_check(),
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
        **inputs_of_task_check(),
        "precision": MODEL["precision"],
    }


def params_of_task_score(score):
    """Its one parameter."""
    return score | {
        "task": task_plan.pack(TASK_PLAN.task),
        "precision": TASK_PLAN.precision,
        "statistics": keys("statistics", "parity_margin", "confidence"),
    }


def inputs_of_score(is_development):
    """The inputs of the job that publishes the user's score."""
    if IS_FROZEN_SCORE:
        return inputs_of_frozen_score(is_development)
    score = TASK_PLAN.describe_score(is_development)
    models = TASK_PLAN.list_models(score, needs_control=True)
    return inputs_of_task_score(score) | models | locate_released_score(is_development)


def params_of_score(is_development):
    """What is scored. Rules get it from a function, because Snakemake would read braces in a name as wildcards."""
    if IS_FROZEN_SCORE:
        return params_of_frozen_score(is_development)
    return params_of_task_score(TASK_PLAN.describe_score(is_development))
