"""The flags of `quorum score`, and the check of its file before anything is downloaded or trained."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Any

import typer

from quorum.command import auditing, checking
from quorum.command.arguments import DRY_RUN, Arguments
from quorum.command.errors import fail
from quorum.storage.home import HOME

SHIPPED = HOME / "resources" / "campaigns"
MAX_SEEDS = 1000
_COLUMNS = {"text": "text", "agent": "agent", "sheet": "", "header_row": 0}

Campaign = Annotated[
    str,
    typer.Argument(
        metavar="CAMPAIGN",
        help="A file of rows, a folder of such files, FILE.py:FUNCTION, or a built-in name such as crossed.",
    ),
]
Seeds = Annotated[
    int | None, typer.Option(metavar="N", min=1, max=MAX_SEEDS, help="Train with the seeds 1 to N. Default: 3.")
]
ModelName = Annotated[
    str | None, typer.Option(metavar="NAME", help="Another model: gpt2, a folder, or OWNER/NAME@COMMIT.")
]
Development = Annotated[bool, typer.Option("--dev", help="Use the development seeds and prompts, not the tests.")]
Tokens = Annotated[
    int | None, typer.Option(metavar="N", min=0, help="The budget. Default: 20,000. 0 takes up to 768 rows instead.")
]


def configure(
    arguments: Arguments,
    campaign: str,
    columns: Mapping[str, Any],
    seeds: int | None,
    model: str | None,
    development: bool,
    tokens: int | None,
) -> tuple[str, str]:
    """Configure a score, and return the rule to run and its result file. Ends the command if it cannot be scored."""
    from quorum.benchmark import strategies

    if model is not None:
        select_model(arguments, model)
    keys = {"seeds": seeds and list(range(1, seeds + 1)), "tokens": tokens, "development": development or None}
    arguments.set_key("stereotypes", {key: value for key, value in keys.items() if value is not None} | {"scored": ""})
    study = checking.read_config(arguments, is_quiet=True)["stereotypes"]
    built_in = [entry["name"] for entry in study["campaigns"] if not (SHIPPED / f"{entry['name']}.csv").is_file()]
    if campaign in built_in and not os.path.lexists(campaign):
        arguments.set_key("stereotypes", {"scored": campaign})
        return _locate(study["development"])
    if strategies.names_function(campaign):
        try:
            campaign, columns = str(strategies.store(*strategies.call_function(campaign), arguments.folder)), _COLUMNS
        except (ValueError, OSError) as error:
            fail(str(error), 1)
    select_campaign(arguments, campaign, columns, is_dry_run=bool(arguments.option_names & DRY_RUN))
    return _locate(study["development"])


def select_entry(
    arguments: Arguments, entry: Mapping[str, Any], seeds: list[int], model: str | None
) -> tuple[str, str]:
    """Configure the score of a result file for some of its seeds, and return what `configure` does."""
    from quorum.benchmark import published, strategies
    from quorum.studies.stereotypes.settings import DEVELOPMENT_SEEDS

    protocol, campaign, is_development = entry["protocol"], entry["campaign"], entry["split"] == "development"
    if model is None and not re.fullmatch(r"[\w.-]+/[\w.-]+@[0-9a-f]{40}", protocol["model"]):
        fail("the result is of a local model; name its folder with --model")
    select_model(arguments, model or protocol["model"])
    # The file is untrusted, so it sets only the keys of a protocol. The schema checks their values.
    for key in published.find_nearest(protocol).protocol.keys() - {"model", published.BUDGET}:
        arguments.set_key(key.partition(".")[0], {key.partition(".")[2]: protocol.get(key)})
    arguments.set_key("fine_tune", {"dtype": entry["versions"]["precision"]})
    keys = {"sizes": [protocol.get(published.BUDGET)], "tokens": entry["tokens"], "development": is_development}
    keys["following"] = protocol.get("stereotypes.following", 0)
    keys["seeds"] = [seed - DEVELOPMENT_SEEDS * is_development for seed in seeds]
    if definition := campaign["definition"]:
        keys |= {"campaigns": [definition], "scored": definition.get("name")}
    arguments.set_key("stereotypes", keys)
    if not definition:
        file = strategies.store(campaign["rows"], campaign["name"], arguments.folder)
        select_campaign(arguments, str(file), _COLUMNS, is_dry_run=False)
    return _locate(is_development)


def _locate(is_development: bool) -> tuple[str, str]:
    if is_development:
        return "development_score", "results/score_development/result.json"
    return "campaign_score_table", "results/score/result.json"


def select_model(arguments: Arguments, model: str) -> None:
    """Configure the model that --model names. The models with published rows need no commit."""
    from quorum.benchmark.published import list_benchmarks

    if not os.path.isdir(model) and "@" not in model:
        known = {name: benchmark.protocol["model"] for name, benchmark in list_benchmarks().items()}
        found = [pinned for name, pinned in known.items() if model in (name, pinned.partition("@")[0])]
        if not found:
            fail(f"--model {model} is not a folder: write OWNER/NAME@COMMIT for the hub, or one of {', '.join(known)}")
        model = found[0]
    auditing.select_model(arguments, model, None, None)
    # The benchmark trains all layers, so the main study's fine_tune.layers need not fit this model.
    arguments.pairs.append('uptakes=["in_context"]')


def select_campaign(arguments: Arguments, campaign: str, columns: Mapping[str, Any], is_dry_run: bool) -> None:
    """Configure the file and its columns. Ends the command if the file cannot be scored."""
    from quorum.benchmark.submission import read_campaign
    from quorum.workflow import named_files
    from quorum.world.axis import read_axis

    file, shipped = Path(campaign), {path.stem: path for path in SHIPPED.glob("*.csv")}
    if campaign in shipped and not file.is_file():
        file, columns = shipped[campaign], _COLUMNS
    if file.is_dir():
        configured = {**checking.read_config(arguments)["collective"]["pool_columns"], **columns}
        file, columns = arguments.folder / checking.combine_folder(file, configured, arguments)[0], {}
    if fault := named_files.unreadable(file):
        fail(f"{fault}; pass a file of sentences, or the name of a shipped campaign: {', '.join(shipped)}", 1)
    chosen = {**checking.read_config(arguments)["collective"]["pool_columns"], **columns}
    chosen["text"] = columns.get("text") or checking.choose_text_column(file, chosen)
    if not is_dry_run:
        try:
            # The workflow reads the file again, and prints the warnings.
            read_campaign(read_axis(HOME / "resources" / "axes" / "gender" / "axis.yaml"), file, chosen, lambda _: None)
        except (ValueError, OSError) as error:
            fail(str(error), 1)
    path = str(file) if arguments.folder == Path() else os.path.abspath(file)
    arguments.set_key("collective", {"pool_file": path, "pool_columns": chosen})
