"""Load a task's tokenizer and config.json for a dry run, also before the model's weights are downloaded."""

from __future__ import annotations

import os
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

from quorum.benchmark.task._review.templates import Template
from quorum.benchmark.task.definition import LOCAL_MODEL, Task
from quorum.models import _tokenising
from quorum.models.folder import CONFIG, problem
from quorum.readers.foreign import shown
from quorum.retrieval import _downloads, _hub_files, hub
from quorum.retrieval.packages import RetrievalError


def load(task: Task, local_folder: str, note: Callable[[str], None]) -> Template | None:
    """Return the template of the task's model, or note why there is none yet. local_folder: model.path."""
    try:
        with tempfile.TemporaryDirectory() as scratch:
            model = task.content["model"]
            return _read(Path(local_folder) if model == LOCAL_MODEL else _locate(model, Path(scratch)))
    except Exception as error:  # A damaged file can raise anything, and the run reports it in full.
        cause = "the hub cannot be reached" if isinstance(error, hub.UnreachableError) else shown(str(error), 300)
        note(f"The model's tokenizer is not available ({cause}). The run checks the chats against it before it trains.")
        return None


def _locate(model: str, scratch: Path) -> Path:
    """Return a folder with the small files of OWNER/NAME@COMMIT, and download those that this machine lacks."""
    os.environ["HF_HUB_DISABLE_TELEMETRY"] = "1"  # The client reads this when it is imported.
    from huggingface_hub.utils import disable_progress_bars, logging

    repository, _, revision = model.partition("@")
    commit = _hub_files.Commit(repository, revision, "model")
    for folder in (Path(_downloads.FOLDER, "model", repository.replace("/", "--"), revision), commit.snapshot):
        if not problem(folder):
            return folder
    disable_progress_bars()
    logging.set_verbosity_error()
    try:
        listed = _hub_files.list_files(commit, hub.LISTING_SECONDS_IF_CACHED)
    except RetrievalError:
        if (commit.snapshot / "tokenizer_config.json").is_file():  # An earlier dry run has downloaded them.
            return commit.snapshot
        raise
    small = {name: file for name, file in listed.items() if ".safetensors" not in name and "/" not in name}
    found = _hub_files.cached_files(commit.snapshot)
    _hub_files.download_missing(commit, small, found, scratch / "cache")
    for name in small:
        shutil.copyfile(found[name], scratch / name)
    return scratch


def _read(folder: Path) -> Template:
    if not (folder / CONFIG).is_file():  # transformers would look for a repository of this name.
        raise ValueError(f"{folder / CONFIG} does not exist")
    from transformers import AutoConfig, AutoTokenizer

    options = {"trust_remote_code": False, "local_files_only": True}
    tokenizer = AutoTokenizer.from_pretrained(folder, fix_mistral_regex=True, **options)
    _tokenising.put_no_second_space(tokenizer)
    # Otherwise transformers warns of a long chat too, without its row.
    tokenizer.model_max_length = 10**30
    return Template(tokenizer, AutoConfig.from_pretrained(folder, **options))
