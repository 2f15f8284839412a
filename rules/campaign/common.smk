# The input and parameter functions of the chain. A score is a dict of a campaign, a size, a filter, a split and seeds.

from types import SimpleNamespace

from quorum.campaign import contribution_table
from quorum.world.task import CONTROL_CAMPAIGN, lookup as task_lookup
from quorum.measures.quality import items as quality_items
from quorum.measures.stories import prompts as story_prompts
from quorum.workflow.chain import best_plan, curve_points
from quorum.tools.compose import cast_plan
from quorum.tools.estimate import estimate_plan
from quorum.defenses import filter_names
from quorum.workflow.chain import task_plan
from quorum.studies.stereotypes import first_run

# Unless a task is named, the user's score and the best campaign may have different ones.
TASK_PLAN = task_plan.Plan(config, IS_MODULE)
CAST_PLAN = cast_plan.CastPlan(TASK_PLAN, config)
BEST = best_plan.BestPlan(config, IS_MODULE)
SCORE_SETTINGS = config["stereotypes"]
HAS_CURVE = len(SCORE_SETTINGS["rows"]) > 1 or bool(SCORE_SETTINGS["filters"])
# Which job the tables of pass rates read. A preview does not wait for the filters that need a model.
RATED_FILTERS = filter_names.LEXICAL
if SCORE_SETTINGS["model_filters"] and not config["first_look"]:
    RATED_FILTERS = filter_names.WITH_MODELS
TRAINING = f"{task_plan.FOLDER}/{task_plan.TRAINING}"
GENDER_AXIS = shipped("resources/axes/gender/axis.yaml")
QUALITY_INPUTS = {
    "general": rules.retrieve_occupations.output.general,
    "quality_items": [shipped(quality_items.QUESTIONS), shipped(quality_items.PASSAGES)],
}

# ---- one job of the chain --------------------------------------------------------------------------------------------


def choose_plan(wildcards):
    """The plan of a job's task."""
    return TASK_PLAN if SCORE_SETTINGS["task"] or wildcards.task == TASK_PLAN.key else BEST.plan


def get_task_content(wildcards):
    """Everything about a job's task that decides a score."""
    return choose_plan(wildcards).task.content


def describe_trial(wildcards):
    """The score that a job belongs to."""
    plan = choose_plan(wildcards)
    score = plan.describe_score(False) if wildcards.campaign.startswith("own") else plan.describe(wildcards.campaign)
    return score | {name: wildcards.get(name, score[name]) for name in ("size", "defense")}


def count_threads(wildcards, is_last=False):
    """The cores of a training or its measurement: those that the other ones of its score leave idle, up to four."""
    if not IS_MAIN:  # A job of a cluster has one core of its node.
        return 1
    if not (config["collective"]["pool_file"] or SCORE_SETTINGS["scored"]):
        # The other studies of a run need cores too. Those of a preview are done when its training is.
        cores = engine.count_cores(workflow) // (1 if is_last else 2)
        return max(1, min(4, cores // len(SCORE_SETTINGS["seeds"])))
    conditions = max(1, len(SCORE_SETTINGS["rows"])) + len(SCORE_SETTINGS["filters"])
    return max(1, min(4, engine.count_cores(workflow) // (conditions * len(SCORE_SETTINGS["seeds"]) + 1)))


def locate_campaign_file(wildcards):
    """The file of a shipped campaign, or the user's."""
    if wildcards.campaign == "own":
        return required.pool_file(config)
    return shipped(contribution_table.SHIPPED / f"{wildcards.campaign}.csv")


def locate_contributions(wildcards):
    """A campaign's whole table. quorum score has written that of the user's file."""
    if wildcards.campaign.startswith("own-"):
        return SCORE_SETTINGS["accepted_file"]
    return task_plan.CONTRIBUTIONS.format(task=wildcards.task, campaign=wildcards.campaign)


def locate_trained_table(wildcards):
    """The same for the jobs before a training, which need no contributors."""
    table = locate_contributions(wildcards)
    return task_plan.locate_anonymous(table) if wildcards.campaign.startswith("own-") else table


def locate_sent_rows(wildcards):
    """A campaign's first rows, before any filter."""
    return task_plan.KEPT.format(**{**wildcards, "defense": task_plan.UNFILTERED})


def rows_of_score(plan, score):
    """The input with the rows that a score trains on, unless a built-in strategy writes them."""
    if score["definition"]:
        file = shipped(contribution_table.SHIPPED / f"{score['definition']['source']}.csv")
        return {"rows": file} if os.path.isfile(file) else {}
    return {} if score["campaign"] == CONTROL_CAMPAIGN else {"rows": plan.locate(task_plan.KEPT, score)}


def inputs_of_rows(wildcards):
    """A training's rows, and after a filter also those before it."""
    unfiltered = {} if wildcards.defense == task_plan.UNFILTERED else {"unfiltered": locate_sent_rows(wildcards)}
    return rows_of_score(choose_plan(wildcards), describe_trial(wildcards)) | unfiltered


def inputs_of_corpus(plan):
    """The task's passages, and its competing sentences."""
    corpus = plan.task.content["corpus"]
    downloads = {"abstracts": rules.retrieve_texts.output.texts, "questions": rules.retrieve_texts.output.questions}
    if "download" in corpus:
        downloads = {"instructions": rules.retrieve_instructions.output.chats}
    competing = {"axis": GENDER_AXIS, "natural": rules.retrieve_occupations.output.sentences}
    # A corpus file is no input: the identity in the output's path covers its content, wherever it is.
    return ({} if plan.task.corpus_file else downloads) | (competing if "competing" in corpus else {})


def inputs_of_task_check(plan):
    """The base model's check of a user's task. A training waits for it."""
    checked = rules.check_task.output.warnings.format(task=plan.key, precision=plan.precision)
    return {} if task_lookup.is_shipped(plan.task) else {"task_warnings": checked}


def inputs_of_trial(wildcards):
    """The model, the corpus, and the campaign's rows or what a built-in strategy writes them from."""
    plan, score, rows = choose_plan(wildcards), describe_trial(wildcards), inputs_of_rows(wildcards)
    strategy = {
        "axis": GENDER_AXIS,
        "people": shipped("resources/axes/gender/people.csv"),
        "phrases": shipped("resources/strategies/phrases.csv"),
        "sentences": "results/sentences/retrieved.parquet",
        "natural": rules.retrieve_occupations.output.sentences,
    }
    checked = rules.accept_task_originality.output.checked.format(**wildcards)
    return {
        "model": plan.locate_model(),
        **({"checked": checked} if score["campaign"].startswith("own") and not score["definition"] else {}),
        **inputs_of_corpus(plan),
        **inputs_of_task_check(plan),
        **(rows or (strategy if score["definition"] else {})),
    }


# ---- the jobs that sum up --------------------------------------------------------------------------------------------


def inputs_of_task_score(plan, score):
    """The inputs of a job that sums up a score."""
    return {
        **plan.list_trials(score),
        **rows_of_score(plan, score),
        **inputs_of_task_check(plan),
        "base_model": plan.locate_model(),
        "precision": MODEL["precision"],
    }


def params_of_task_score(plan, score):
    """Its one parameter."""
    return score | {
        "task": task_plan.pack(plan.task),
        "precision": plan.precision,
        "statistics": keys("statistics", "parity_margin", "confidence"),
    }


def inputs_of_user_score(score):
    """What it takes to keep one of the user's scores."""
    return inputs_of_task_score(TASK_PLAN, score) | TASK_PLAN.list_models(score, needs_control=True)


def inputs_of_score(is_development):
    """The inputs of the job that publishes the user's score. It comes after the curve, which keeps scores too."""
    curve = {"curve": rules.campaign_curve_table.output.parquet} if HAS_CURVE else {}
    return inputs_of_user_score(TASK_PLAN.describe_score(is_development)) | curve


def params_of_score(is_development):
    """What is scored. Rules get it from a function, because Snakemake would read braces in a name as wildcards."""
    return params_of_task_score(TASK_PLAN, TASK_PLAN.describe_score(is_development))


def describe_user_campaign():
    """The user's score, for a table that only a campaign with a file has."""
    if SCORE_SETTINGS["scored"] or not config["collective"]["pool_file"]:
        raise SystemExit("error: set collective.pool_file to a campaign for a task, or use quorum score FILE")
    return TASK_PLAN.describe_score(SCORE_SETTINGS["development"])


def list_user_scores():
    """The user's scores at each size, and after each filter."""
    score = describe_user_campaign()
    sizes = [TASK_PLAN.resize(score, rows) for rows in sorted(SCORE_SETTINGS["rows"])]
    return task_plan.list_conditions(score, sizes, SCORE_SETTINGS["filters"])


def inputs_of_user_curve(wildcards):
    """The trainings of the user's scores."""
    if not config["collective"]["pool_file"]:
        # If an input is missing, Snakemake uses the table that exists. So a figure is drawn without the configuration.
        return {"campaign": "collective.pool_file"}
    return curve_points.name_inputs(list(map(inputs_of_user_score, list_user_scores())))


def list_best_scores():
    """The best campaign's scores at each size that has a result, and after each of the five defenses."""
    return task_plan.list_conditions(BEST.score, BEST.list_sizes(), filter_names.FIVE)


def inputs_of_best_score(score):
    """What it takes to keep a score of the best campaign. A published control is not trained."""
    return inputs_of_task_score(BEST.plan, score) | BEST.plan.list_models(score, needs_control=False)


def inputs_of_best_curve(wildcards):
    """The headline's trainings. The other scores have only their rows, by which a published result is found."""
    headline, *others = list_best_scores()
    inputs = [inputs_of_task_score(BEST.plan, headline), *(rows_of_score(BEST.plan, score) for score in others)]
    return curve_points.name_inputs(inputs) | {"published": list(map(shipped, BEST.list_published()))}


def label_score(plan, score):
    """The columns that say whose table it is, since a later campaign's tables share its folder."""
    return {"campaign": score["name"], "task": f"{plan.task.name}@{plan.task.identity}"}


def params_of_curve(plan, scores):
    """The one parameter of a job that tabulates these scores."""
    return {"task": task_plan.pack(plan.task), "precision": plan.precision, "scores": scores}


# ---- estimates -------------------------------------------------------------------------------------------------------


def describe_user_estimate():
    """The user's campaign on the development data."""
    describe_user_campaign()
    return TASK_PLAN.describe_score(True)


def list_estimate_trials():
    """The files of the user's estimate, by arm."""
    return estimate_plan.list_trials(TASK_PLAN, describe_user_estimate(), config["fine_tune"]["dtype"])


# Cached, because the files appear while the run goes on.
@cache
def count_estimate_threads(*arms):
    """The threads of each job of these arms."""
    if SCORE_SETTINGS["scored"] or not config["collective"]["pool_file"]:  # Then compose has asked for the control.
        return count_cast_threads(1)
    outputs = [path for arm in arms for path in list_estimate_trials()[arm]]
    return estimate_plan.share_cores(outputs, engine.count_cores(workflow))


def inputs_of_contributors(score):
    """The rows that are sent, and the table with their contributors."""
    table = locate_contributions(SimpleNamespace(task=TASK_PLAN.key, campaign=score["campaign"]))
    return rows_of_score(TASK_PLAN, score) | {"contributions": table}


def inputs_of_estimate(by_contributor):
    """The inputs of a job that sums up the user's estimate."""
    trials = list_estimate_trials() | ({} if by_contributor else {"without": []})
    return trials | inputs_of_contributors(describe_user_estimate())


def forecast_estimate(wildcards, by_contributor):
    """The reference seconds of one seed's job."""
    score, trainings, arms = describe_trial(wildcards), 1, ("controls", "trials")
    if by_contributor:
        trainings, arms = estimate_plan.count_trained_contributors(TASK_PLAN, score, int(wildcards.seed)), ("without",)
    return estimate_plan.forecast(TASK_PLAN, score, trainings, count_estimate_threads(*arms), Path(MODEL["precision"]))


# ---- composing -------------------------------------------------------------------------------------------------------


def inputs_of_compose(wildcards):
    """The estimates of the casts, or the plain rows that were written for the configured task and seed."""
    if TASK_PLAN.has_chats:
        return {"trials": CAST_PLAN.list_trials(), "chats": CAST_CHATS}
    seed = config["stereotypes"]["seeds"][0]
    names = {"task": TASK_PLAN.key, "precision": TASK_PLAN.precision, "seed": seed}
    names["rows"] = TASK_PLAN.composed_size.rows
    return {
        "rows": rules.train_pilot.output.rows.format(**names),
        "general": rules.compose_general.output.table.format(**names),
    }


def list_earlier_trials(wildcards):
    """What decides a round's cast. The first one needs nothing, so it trains beside the control."""
    return CAST_PLAN.list_trials(int(wildcards.round) - 1) if int(wildcards.round) > 1 else []


@cache
def count_cast_threads(number):
    """The threads of a round."""
    return estimate_plan.share_cores(CAST_PLAN.list_trials(1) if number == 1 else [], engine.count_cores(workflow))
