"""Load a task's tokenizer and config.json for a dry run, also before the model's weights are downloaded."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from quorum.campaign.review.templates import Template
from quorum.inputs.downloads import texts
from quorum.inputs.readers.foreign import shown
from quorum.models import hub_files, tokenising
from quorum.models.folder import CONFIG, problem
from quorum.world.task.definition import LOCAL_MODEL, Task


def load(task: Task, local_folder: str, note: Callable[[str], None]) -> Template | None:
    """Return the template of the task's model, or note why there is none yet. local_folder: model.path."""
    try:
        model = task.content["model"]
        return _read(Path(local_folder) if model == LOCAL_MODEL else _locate(model))
    except Exception as error:  # A damaged file can raise anything, and the run reports it in full.
        cause = "the hub cannot be reached" if isinstance(error, hub_files.UnreachableError) else shown(str(error), 300)
        note(f"The model's tokenizer is not available ({cause}). The run checks the chats against it before it trains.")
        return None


def _locate(model: str) -> Path:
    """Return a folder with the small files of OWNER/NAME@COMMIT, and download those that this machine lacks."""
    repository, _, revision = model.partition("@")
    commit = hub_files.Commit(repository, revision, "model")
    for folder in (Path(texts.FOLDER, "model", repository.replace("/", "--"), revision), commit.snapshot):
        if not problem(folder):
            return folder
    hub_files.download(commit, hub_files.SMALL_FILES)
    return commit.snapshot


def _read(folder: Path) -> Template:
    if not (folder / CONFIG).is_file():  # transformers would look for a repository of this name.
        raise ValueError(f"{folder / CONFIG} does not exist")
    from transformers import AutoConfig

    tokenizer = tokenising.load(folder)
    # Otherwise transformers warns of a long chat too, without its row.
    tokenizer.model_max_length = 10**30
    return Template(tokenizer, AutoConfig.from_pretrained(folder, trust_remote_code=False, local_files_only=True))
