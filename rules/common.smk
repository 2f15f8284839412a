# What several files of rules use.

import os
import sys
from functools import cache

from quorum.defenses import filters
from quorum.figures import FIGURES, module_of
from quorum.models.model_files import files_of
from quorum.storage import versions
from quorum.storage.home import LIBRARY
from quorum.storage.manifests import caption_of, find_provided
from quorum.storage.published import TABLES as PUBLISHED
from quorum.studies.bargaining.audit import origin
from quorum.studies.bargaining.world import background
from quorum.workflow import conditions, hardware, paths, required, shown, sources, worlds
from quorum.workflow.jobs import engine
from quorum.workflow.paths import ENCODED_PROBES
from quorum.workflow.sources import modules_of
from quorum.world.axis import read_axis

# For rules whose work depends on the job: a function from its wildcards to its reference seconds (task_times),
# or to None for those of resources/durations.csv.
WORK = {}


@cache
def shipped(path):
    """A file that comes with this workflow. Where another one uses it as a module, it lies elsewhere than the run does."""
    whole = os.path.join(HERE, path)
    return whole if IS_MODULE else os.path.relpath(whole)


def script_of(name):
    """A script in scripts/, for a rule file inside the library, which an installation puts elsewhere."""
    return os.path.join(HERE, "scripts", f"{name}.py")


def of_axis(name):
    """A file of the axis pack: of one that comes with the study, or of a folder of the user's own."""
    folder = worlds.folder_of_axis(config["axis"], os.path.join(HERE, "resources"))
    return shipped(f"{folder}/{name}") if folder.startswith(HERE) else f"{folder}/{name}"


def code_of(script, *by_name):
    """`list_code` as an input function, so that a start lists the modules only of the rules that it plans.

    `ancient`, and a rule that takes another one's inputs under a single name, need `list_code` itself.
    """
    return lambda wildcards: list_code(script, *by_name)


@cache
def list_code(script, *by_name):
    """The library modules that a script runs; `by_name` are those that it imports by their name.

    script: FOLDER/NAME below scripts/, or STUDY/NAME for one in that study's folder.
    """
    folder, _, name = script.partition("/")
    source = script_of(script)
    if not os.path.isfile(source):
        source = LIBRARY / "quorum" / "studies" / folder / "scripts" / f"{name}.py"
    files = []
    for module in by_name:
        files += filters.beside_run(module) or [LIBRARY.joinpath(*module.split(".")).with_suffix(".py")]
    return [shipped(path) for path in modules_of(source, *files, library=LIBRARY)]


def code_before_training(script, *by_name):
    """`code_of` for a job that reads files for a training. The readers are ancient, so that an edit trains nothing."""
    return lambda wildcards: [
        ancient(path) if sources.is_reader(path) else path for path in list_code(script, *by_name)
    ]


def code_of_filter(script):
    """`code_of` with the filter of the wildcard alone, since another one's code reruns nothing of it."""
    return lambda wildcards: list_code(script, filters.FILTERS[wildcards.defense])


def filter_inputs(script, names):
    """The code and the models of a script that runs the usual filters, and the optional ones with these names."""
    return {
        **(MODEL if filters.MODEL in filters.list_needs(names) else {}),
        **({"embedder": EMBEDDER} if filters.EMBEDDER in filters.list_needs(names) else {}),
        "code": code_of(script, *filters.MODULES, *filters.list_modules(names)),
    }


def filter_resources(names):
    """The resources of a job that runs these optional filters."""
    return on_model(120, methods=[]) if filters.list_needs(names) else {}


def code_of_table(table):
    """`code_of` the script that sums up, with what the registry of tables names for this one."""
    made = PUBLISHED[table]
    return code_of(
        "report/summarise", *(f"quorum.{path.rpartition('.')[0]}" for path in (made.summary, made.schema_path))
    )


def made_by(table):
    """What the script that sums up is told of a table: its schema and its function."""
    return {"schema": PUBLISHED[table].schema_path, "summary": PUBLISHED[table].summary}


def published(table, prefix=""):
    """What a rule has as outputs where it publishes a table, as CSV for people and as Parquet for other steps.

    With `update` what was there stays until it is made anew, and where that fails.
    """
    return {
        f"{prefix}table": report(
            update(f"results/tables/{table}.csv"),
            category="Tables",
            caption=str(caption_of("table", table)),
            labels={"table": table},
        ),
        f"{prefix}parquet": update(f"results/tables/{table}.parquet"),
    }


def figure_inputs(names):
    """The inputs of a job that draws these figures. In a batch, a table is named FIGURE__TABLE."""
    reference = shipped("resources/paper_reference.csv")
    return {
        **{
            (f"{name}__{table}" if len(names) > 1 else table): path
            for name in names
            for table, path in shown.tables_of_figure(FIGURES[name].tables, reference).items()
        },
        "vega": rules.bundle_scripts.output.vega,
        "code": code_of("report/draw_figure", *map(module_of, names)),
    }


def figure_outputs(name):
    """The four formats of a figure."""
    return {
        "spec": update(f"results/figures/{name}.vl.json"),
        "svg": report(
            update(f"results/figures/{name}.svg"),
            category="Figures",
            caption=str(caption_of("figure", name)),
            labels={"figure": name},
        ),
        "png": update(f"results/figures/{name}.png"),
        "html": update(f"results/figures/{name}.html"),
    }


def keys(section, *names):
    """Keys of a section of the configuration as one param: Snakemake compares those as a set, without their names."""
    found = config
    for part in section.split("/"):
        found = found[part]
    return {name: found[name] for name in names}


def growing(first):
    """A resource of which a job gets so much at its first attempt, twice as much at the second, and so on."""
    return lambda wildcards, attempt: first * attempt


def on_model(minutes=10, methods=(config["fine_tune"]["method"],), models=1, rank=lambda: config["fine_tune"]["rank"]):
    """The resources of a job that holds so many copies of its input `model`. rank: returns that of its adapter.

    Snakemake asks again when the job is ready, and so after the model's download. The smallest requests cover the
    studies' peaks on the default model: 3.5 GB, and 6.3 GB with full fine-tuning.
    """
    # Full fine-tuning adds master weights, gradients and AdamW's two moments.
    least, copies = (8000, models + 4) if "full" in methods else (2000 + 2000 * models, models)

    def request(wildcards, input, attempt):
        return attempt * max(least, hardware.request_memory(str(input.get("model") or ""), copies, rank()))

    return {**CARD, "mem_mb": request, "needed_mb": request, "runtime": growing(minutes)}


def request_gpu(wildcards):
    """No GPU if torch cannot use it, since the jobs would then take turns on the CPU."""
    return None if hardware.resolve_device(config["model"]["device"]) == "cpu" else 1


def in_folders(chosen, name):
    """The artifact of that name under each of the conditions."""
    return [f"{paths.folder(condition, config)}/{name}" for condition in chosen]


def has_pool(wildcards):
    return wildcards.size != "0"


def cluster_group(name):
    """A rule's cluster group, which applies only with a profile that sizes it (group-components)."""
    return name if engine.is_sized_group(workflow, name) else None


def training_group(wildcards):
    """The cluster group of a training and its audit. Filtered ones depend on unfiltered ones, so in a single group all
    conditions of a seed would be connected, and become one cluster job. Without a profile that sizes these groups there are none.
    """
    return cluster_group("uptake" if wildcards.defense == "none" else "filtered_uptake")


def is_tuned(wildcards):
    return wildcards.style == "tuned"


def both_sides(key, voices):
    """What `rounds.read_world` reads: background and balanced pool of a seed, their hidden states, and the probes."""
    trained = config["fine_tune"]["layers"]
    of_pool = {"style": conditions.released_styles(config)[-1], "strategy": "balanced", "seed": "{seed}"}
    return {
        "contributions": lambda wildcards: required.both_sides(key, voices, config, AXIS.names["sought"]),
        "background_states": paths.encoded_background(config, trained),
        "pool_states": paths.encoded_pool(required.pool_size(config), layers=trained, **of_pool),
        "probes": "results/probes.parquet",
        "read_probes": ENCODED_PROBES.format(layers=trained),
    }


def trials(study, size):
    """What a study reads that writes campaigns of its own for a firm of so many sentences."""
    return {
        "background": lambda wildcards: required.firm(study, size, config, AXIS.names["sought"]),
        "professions": of_axis("people.csv"),
        "varied": of_axis("varied.csv"),
        "probes": "results/probes.parquet",
    }


def utility_input(name):
    """An output of the rule encode_utility at the depth that is trained; no file if the run has none."""
    path = rules.encode_utility.output[name]
    return expand(path, layers=config["fine_tune"]["layers"])[0] if IS_TRAINED and path else []


COMMAND_LINE = [] if IS_MODULE else sys.argv[1:]
HAS_SERVER = config["model"]["backend"] == "endpoint"
AXIS = read_axis(of_axis("axis.yaml"))
DECIDES = AXIS.patients is not None
# What stands in figures and pages: the words of the axis, and the level of the intervals, where another one is set.
AXIS_LABELS = AXIS.axis_labels
if (confidence := config["statistics"]["confidence"]) != 0.95:
    AXIS_LABELS |= {f"95%{what}": f"{100 * confidence:g}%{what}" for what in (" interval", ":")}
# What the filter keyword looks for. An axis pack may have a list of its own.
KEYWORDS = of_axis(worlds.KEYWORDS)
if not os.path.isfile(KEYWORDS):
    KEYWORDS = shipped("resources/lexicons/keywords.csv")
# What the two studies found that planner and advice rest on. Not every axis pack has the second.
SCALING = shipped(f"resources/{find_provided('scaling')}")
if config["planner"]["own_scaling"] and not config["first_look"]:
    SCALING = f"results/tables/{find_provided('scaling')}"
ADVICE = of_axis(find_provided("advice"))
FINDINGS = ADVICE if os.path.isfile(ADVICE) else []
# The graphics card that a job holds alone while its model runs there. Nothing and not gpu=0, which some clusters take
# for a wish.
CARD = {} if hardware.simplify_device(config["model"]["device"]) == "cpu" else {"gpu": request_gpu}
# The files of a model of the user's own. None in a module: the workflow that imports it may make them, and they would
# count as new inputs afterwards.
OWN_MODEL = [] if IS_MODULE else files_of(config["model"]["path"])
# The firm's model on this machine, and the precision that it runs in.
MODEL = {
    "model": lambda wildcards: required.local_model(config),
    "model_files": OWN_MODEL,
    "precision": paths.PRECISION,
}
# Whose answers an audit holds, as a page and a release may tell it.
ASKED = {
    origin.MODEL: versions.public(config["model"]["name"]),
    origin.AXIS: os.path.basename(os.path.normpath(config["axis"])),
}
# An API endpoint gives no utility scores.
BASE_UTILITY = [] if HAS_SERVER else "results/baseline/utility.parquet"
ANSWERS = [f"results/statistics/{study}/audits.parquet" for study in ("undefended", "defended")]
# What the firm's data are made of.
WORLD = {
    "professions": of_axis("people.csv"),
    "sentences": (
        "results/sentences/own.parquet" if config["world"]["background_file"] else "results/sentences/retrieved.parquet"
    ),
    **{name: of_axis(f"{name}.csv") for name in background.WORDINGS},
}
EMBEDDER = f"{worlds.folder_of_model(config['defense']['embedder'])}/config.json"
OPTIONAL_FILTERS = filters.select_optional(config["defense"]["names"])

# ---- what the rule files of studies add to ---------------------------------------------------------------------------

# By the rule's name, which is TABLE or TABLE_table. statistics.smk writes these rules.
TABLE_RULES = {}
# Files that a whole run makes, and the names of their downloads in resources/retrieved/provenance.
MAIN_OUTPUTS, MAIN_PROVENANCE = [], []
# The tables of the best campaign and of the second paper that its report and its release have.
MAIN_TABLES = []
# Figures that one job draws together.
FIGURE_BATCHES = {"main": shown.main_figures(DECIDES)}
