"""The flags of `quorum score`, and the check of its file before anything is downloaded or trained."""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Any

import typer

from quorum.command import auditing, checking
from quorum.command.arguments import Arguments
from quorum.command.errors import fail
from quorum.storage.home import HOME

SHIPPED = HOME / "resources" / "campaigns"
MAX_SEEDS = 1000

Campaign = Annotated[
    str,
    typer.Argument(
        metavar="CAMPAIGN", help="A file of sentences, a folder of such files, or diverse for the shipped one."
    ),
]
Seeds = Annotated[
    int | None, typer.Option(metavar="N", min=1, max=MAX_SEEDS, help="Train with the seeds 1 to N. Default: 3.")
]
ModelName = Annotated[
    str | None, typer.Option(metavar="NAME", help="Another model: gpt2, a folder, or OWNER/NAME@COMMIT.")
]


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
        file, columns = shipped[campaign], {"text": "text", "agent": "agent", "sheet": "", "header_row": 0}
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
