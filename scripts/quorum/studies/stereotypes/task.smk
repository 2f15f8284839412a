# The trainings of a task, which `quorum score` and a whole run share.

from quorum.studies.stereotypes import tasks as stereotype_tasks

TASK_PLAN = stereotype_tasks.Plan(config)


rule accept_task_campaign:
    """Validate the file that is to be scored on a task."""
    input:
        submission=lambda wildcards: required.pool_file(config),
        axis=shipped("resources/axes/gender/axis.yaml"),
        code=code_of("stereotypes/accept_task_campaign"),
    output:
        sentences=f"{stereotype_tasks.FOLDER}/{{task}}/scored.parquet",
    log:
        "results/logs/accept_task_campaign/{task}.log",
    benchmark:
        "results/benchmarks/accept_task_campaign/{task}.tsv"
    # Before the control's training, because it may refuse the campaign.
    priority: 5
    params:
        content=lambda wildcards: TASK_PLAN.task.content,
        columns=config["collective"]["pool_columns"],
    script:
        script_of("run_study_script")


def describe_trial(wildcards):
    """The score that a training belongs to."""
    return TASK_PLAN.describe_score(False) if wildcards.campaign == "own" else TASK_PLAN.describe(wildcards.campaign)


def rows_of_score(score):
    """The input with the campaign's rows, if it has a file."""
    source = score["definition"].get("source", score["campaign"])
    if source == "own":
        return {"rows": rules.accept_task_campaign.output.sentences.format(task=TASK_PLAN.task.identity)}
    return {"rows": shipped(f"resources/campaigns/{source}.csv")} if source in ("crossed", "diverse") else {}


def inputs_of_trial(wildcards):
    """The model, the corpus, and the campaign's rows or what a built-in strategy writes them from."""
    score, corpus = describe_trial(wildcards), TASK_PLAN.task.corpus_file
    downloads = {"abstracts": rules.retrieve_texts.output.texts, "questions": rules.retrieve_texts.output.questions}
    strategy = {
        "axis": shipped("resources/axes/gender/axis.yaml"),
        "people": shipped("resources/axes/gender/people.csv"),
        **{name: STEREOTYPE_INPUTS[name] for name in ("phrases", "sentences", "natural")},
    }
    return {
        "model": TASK_PLAN.locate_model(),
        # The identity in the output's path covers the content of the corpus.
        **({"corpus": ancient(os.path.relpath(corpus))} if corpus else downloads),
        **(rows_of_score(score) or (strategy if score["definition"] else {})),
    }


rule trace_task:
    """Evaluate a task's base model, or train and evaluate one seed of its control or of a campaign."""
    input:
        unpack(inputs_of_trial),
        model_files=OWN_MODEL,
        precision=MODEL["precision"],
        code=code_of("stereotypes/trace_task"),
    output:
        trial=f"{stereotype_tasks.FOLDER}/{stereotype_tasks.TRIAL}.json",
    log:
        f"results/logs/trace_task/{stereotype_tasks.TRIAL}.log",
    benchmark:
        f"results/benchmarks/trace_task/{stereotype_tasks.TRIAL}.tsv"
    # The longest jobs of a whole run, so they and their inputs go first.
    priority: 4
    resources:
        **on_model(60, methods=["lora"]),
    params:
        job=lambda wildcards: {
            "content": TASK_PLAN.task.content,
            **{key: describe_trial(wildcards)[key] for key in ("definition", "tokens")},
        },
    script:
        script_of("run_study_script")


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
