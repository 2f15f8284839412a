"""A model of the model hub at one commit: safetensors, configuration and tokenizer, and nothing that could run.

The Hugging Face cache belongs to the user and to other programs. Quorum adds missing files to it, and leaves every
file that it finds there as it is.
"""

from __future__ import annotations

import hashlib
import logging
import os
import shutil
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path

import pandas as pd

from quorum.jobs import logbook
from quorum.models.folder import problem
from quorum.retrieval import _hub_files
from quorum.retrieval._hub_files import CARD as CARD
from quorum.retrieval._hub_files import KEPT as KEPT
from quorum.retrieval._hub_files import LEFT as LEFT
from quorum.retrieval._hub_files import UnreachableError as UnreachableError
from quorum.retrieval.packages import RetrievalError
from quorum.storage.files import workspace

LISTING_SECONDS, LISTING_SECONDS_IF_CACHED = 120.0, 10.0
"""How long to wait for the hub's list of files, without and with a usable model in the cache."""


def retrieve(repository: str, revision: str, folder: str | Path, key: str = "model") -> pd.DataFrame:
    """Puts OWNER/NAME at a full commit hash into the folder; a frame of table `provenance`, one row a file.

    The files come from the Hugging Face cache, so a machine downloads them once and then works offline. Nobody's token
    is sent. Raises RetrievalError that names the key of the configuration: out of reach, no such repository or commit,
    gated, no room, a file that is not the one of that commit, or no model that could be used (see `models.folder`).
    key: the section of the configuration that names this model.
    """
    # Read when the client is imported: it would tell the hub about this machine.
    os.environ["HF_HUB_DISABLE_TELEMETRY"] = "1"
    from huggingface_hub.utils import disable_progress_bars
    from huggingface_hub.utils import logging as client

    disable_progress_bars()
    client.set_verbosity_error()  # It warns of each attempt; what is wrong with the last one is told below.
    commit, folder = _hub_files.Commit(repository, revision, key), Path(folder)
    with workspace(folder / "download") as temporary:
        staged = temporary / "model"
        staged.mkdir()
        for name, source in _collect(commit, temporary / "cache").items():
            (staged / name).parent.mkdir(exist_ok=True)
            _link_or_copy(source, staged / name)
        if fault := problem(staged):
            fault = fault.replace(str(staged), str(commit.snapshot))
            raise RetrievalError(f"{commit.key}.hub: {repository} cannot be used: {fault}")
        for name in _hub_files.cached_files(staged):
            (folder / name).parent.mkdir(exist_ok=True)
            (staged / name).replace(folder / name)
    return _provenance(repository, revision, folder)


def find_keys(section: object, repository: str, path: str = "") -> Iterator[str]:
    """Yield the sections of a configuration whose key hub names this repository."""
    if isinstance(section, list):
        for place, entry in enumerate(section):
            yield from find_keys(entry, repository, f"{path}[{place}]")
    elif isinstance(section, Mapping):
        if section.get("hub") == repository:
            yield path
        for name, entry in section.items():
            yield from find_keys(entry, repository, f"{path}.{name}".lstrip("."))


def _collect(commit: _hub_files.Commit, private_cache: Path) -> dict[str, Path]:
    """Return the model's files by name: from the cache where it has them intact, and otherwise from the hub."""
    cached, fault = _hub_files.cached_files(commit.snapshot), problem(commit.snapshot)
    try:
        listed = _hub_files.list_files(commit, LISTING_SECONDS if fault else LISTING_SECONDS_IF_CACHED)
    except RetrievalError as error:
        if fault:
            raise _with_cache_fault(error, commit, fault) from error
        _require_unedited(commit, cached, error)
        return cached
    changed = [name for name in cached if name in listed and _hub_files.differs(cached[name], listed[name].checksum)]
    found = {name: path for name, path in cached.items() if name in listed and name not in changed}
    differing = f"{', '.join(changed)} in {commit.snapshot} does not match the hub's checksum"
    try:
        _hub_files.download_missing(commit, listed, found, private_cache)
    except RetrievalError as error:
        if set(changed) - {CARD}:
            raise RetrievalError(f"{error}. {differing}. {commit.repair_advice(changed)}") from error
        if fault:
            raise
        logbook.warn(
            f"{commit.key}.hub: the cached copy of {commit.repository} is used without "
            f"{', '.join(sorted(listed.keys() - found.keys()))}, which could not be downloaded"
        )
        logging.info("%s", error)
    else:
        if changed:
            logbook.warn(
                f"{commit.key}.hub: {differing}, so the hub's version is used. {commit.repair_advice(changed)}"
            )
    return found


def _require_unedited(commit: _hub_files.Commit, cached: Mapping[str, Path], error: RetrievalError) -> None:
    """Log why the hub was not used, and refuse edited files: the cache names each blob after its checksum."""
    logging.info("using %s without the hub: %s", commit.snapshot, error)
    changed = [
        name
        for name, path in cached.items()
        if name != CARD and path.is_symlink() and _hub_files.differs(path, path.readlink().name)
    ]
    if changed:
        raise RetrievalError(
            f"{commit.key}.hub: {', '.join(changed)} in {commit.snapshot} has changed since it was downloaded, and the "
            f"hub cannot be reached for the original. {commit.repair_advice(changed)}"
        ) from error


def _with_cache_fault(error: RetrievalError, commit: _hub_files.Commit, fault: str) -> RetrievalError:
    if not os.path.isdir(commit.snapshot):
        return type(error)(str(error))
    return type(error)(f"{error}. The cached copy cannot be used: {fault}. {commit.repair_advice([])}")


def _link_or_copy(source: Path, target: Path) -> None:
    """Hard-link weights where possible, so that they use no more disk and outlive the cache.

    A link shares its content, mode and times with the cache, so weights must never be an output of a rule, which
    Snakemake would touch. Small files, among them the output config.json, are copied.
    """
    if source.suffix != ".safetensors":
        shutil.copyfile(source, target)
        return
    with suppress(OSError):
        target.hardlink_to(source.resolve())
    if not target.exists():
        shutil.copyfile(source, target)
        # `problem` compares the ages of two sets of weights.
        os.utime(target, ns=(source.stat().st_atime_ns, source.stat().st_mtime_ns))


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
    for name, path in _hub_files.cached_files(folder).items():
        with path.open("rb") as file:
            found = hashlib.file_digest(file, "sha256").hexdigest()
        rows.append({"member": name, "sha256_package": found, "sha256_member": found})
    return pd.DataFrame(rows).assign(
        name=repository.rpartition("/")[2],
        package=repository,
        version=revision,
        licence=_licence(folder / "README.md"),
        source=f"model hub, {repository}",
    )
