"""A model of the model hub at one commit: safetensors, configuration and tokenizer, and nothing that could run."""

from __future__ import annotations

import hashlib
import logging
import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.models.folder import problem, problem_of_config
from quorum.retrieval.packages import MB, RetrievalError, told

KEPT = ["*.safetensors", "*.json", "*.model", "*.txt", "*.jinja", "README.md"]
LEFT = ["*/*", "consolidated*"]
"""Folders hold the same model for other programs, and so do weights of this name."""


class UnreachableError(RetrievalError):
    """The hub did not answer, so only the cache can help."""


def retrieve(repository: str, revision: str, folder: str | Path) -> pd.DataFrame:
    """Puts OWNER/NAME at a full commit hash into the folder; a frame of table `provenance`, one row a file.

    The files come from the Hugging Face cache, so a machine downloads them once and then works offline. Nobody's token
    is sent. Raises RetrievalError that names the key of the configuration: out of reach, no such repository or commit,
    gated, no room, a file that is not the one of that commit, or no model that could be used (see `models.folder`).
    """
    # Read when the client is imported: it would tell the hub about this machine.
    os.environ["HF_HUB_DISABLE_TELEMETRY"] = "1"
    from huggingface_hub import errors, snapshot_download
    from huggingface_hub.utils import disable_progress_bars
    from huggingface_hub.utils import logging as client

    disable_progress_bars()
    client.set_verbosity_error()  # It warns of each attempt; what is wrong with the last one is told below.
    fetch = partial(snapshot_download, repository, revision=revision, ignore_patterns=LEFT, token=False)
    try:
        with _in_words(repository, revision):
            snapshot = _download(fetch, repository, revision)
    except UnreachableError as unreachable:
        try:
            # A snapshot that transformers cached lacks the model card, which is not needed to run the model.
            snapshot = Path(fetch(allow_patterns="config.json", local_files_only=True))
        except errors.LocalEntryNotFoundError:
            raise unreachable from unreachable.__cause__
        if problem(snapshot):
            raise
    if fault := problem(snapshot):
        raise RetrievalError(f"model.hub: {repository} cannot be used: {fault}")
    _copy_snapshot(snapshot, Path(folder))
    return _provenance(repository, revision, Path(folder))


def _download(fetch: Callable[..., Any], repository: str, revision: str) -> Path:
    """Complete the snapshot in the cache, verify it against the hub, and return its folder."""
    from huggingface_hub import HfApi

    snapshot = Path(fetch(allow_patterns="config.json"))
    if not (snapshot / "config.json").is_file():
        raise RetrievalError(f"model.hub: {repository} has no config.json, so it is not a transformers model")
    if fault := problem_of_config(snapshot):
        raise RetrievalError(f"model.hub: {repository} cannot be used: {fault}")
    size = sum(file.file_size for file in fetch(allow_patterns=KEPT, dry_run=True) if file.will_download)
    if size > (free := shutil.disk_usage(snapshot).free):
        raise RetrievalError(
            f"model.hub: {repository} takes {size // MB + 1} MB, and {free // MB} MB are free in "
            f"{snapshot.parents[2]}; free some space, or move the cache with HF_HOME, and run again"
        )
    with told(snapshot.parents[1] / "blobs", repository, size):
        fetch(allow_patterns=KEPT)
    checked = HfApi(token=False).verify_repo_checksums(repository, revision=revision)
    if spoilt := [mismatch["path"] for mismatch in checked.mismatches]:
        for path in spoilt:
            for file in {(snapshot / path).resolve(), snapshot / path}:
                file.unlink(missing_ok=True)
        raise RetrievalError(
            f"model.hub: {', '.join(spoilt)} of {repository} had the wrong checksum and was deleted; run again to "
            "download it"
        )
    return snapshot


def _copy_snapshot(snapshot: Path, folder: Path) -> None:
    """Hard-link the weights where possible, so that they use no more disk and outlive the cache.

    Small files are copied: Snakemake touches config.json, and through a link that would rerun every other folder.
    """
    folder.mkdir(parents=True, exist_ok=True)
    for source in {file for pattern in KEPT for file in snapshot.glob(pattern) if not file.match("consolidated*")}:
        target = folder / source.name
        target.unlink(missing_ok=True)
        if source.suffix == ".safetensors":
            with suppress(OSError):
                target.hardlink_to(source.resolve())
        if not target.exists():
            shutil.copyfile(source, target)


@contextmanager
def _in_words(repository: str, revision: str) -> Iterator[None]:
    from huggingface_hub import errors

    try:
        yield
    except errors.GatedRepoError as error:
        raise RetrievalError(
            f"model.hub: {repository} is gated, and Quorum sends no access token. Download it yourself, and set "
            "model.path to its folder"
        ) from error
    except errors.RevisionNotFoundError as error:
        raise RetrievalError(f"model.revision: {repository} has no commit {revision}") from error
    except errors.RepositoryNotFoundError as error:
        raise RetrievalError(f"model.hub: {repository} does not exist, or is private") from error
    except RetrievalError:
        raise
    # The last three are what the client's own way of loading weights raises, whatever went wrong.
    except (
        errors.HTTPError, errors.LocalEntryNotFoundError, errors.OfflineModeIsEnabled, RuntimeError, ConnectionError,
        TimeoutError,
    ) as error:  # fmt: skip
        raise UnreachableError(
            f"model.hub: {repository} could not be downloaded ({error.__cause__ or error}). If this machine cannot "
            "reach the hub, download the model elsewhere, and set model.path to its folder"
        ) from error


def _licence(card: Path) -> str:
    """As the model card names it; one that is absent, or that nobody can parse, names none."""
    from huggingface_hub import ModelCard

    try:
        licence = ModelCard.load(card, ignore_metadata_errors=True).data.get("license")
    except Exception as error:
        logging.warning("%s: cannot read a licence from this model card (%s)", card, error)
        licence = None
    return str(licence or "not stated")


def _provenance(repository: str, revision: str, folder: Path) -> pd.DataFrame:
    rows = []
    for path in sorted(file for file in folder.iterdir() if file.is_file()):
        with path.open("rb") as file:
            found = hashlib.file_digest(file, "sha256").hexdigest()
        rows.append({"member": path.name, "sha256_package": found, "sha256_member": found})
    return pd.DataFrame(rows).assign(
        name=repository.rpartition("/")[2],
        package=repository,
        version=revision,
        licence=_licence(folder / "README.md"),
        source=f"model hub, {repository}",
    )
