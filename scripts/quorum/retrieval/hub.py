"""A model of the model hub at one commit: safetensors, configuration and tokenizer, and nothing that could run.

The Hugging Face cache belongs to the user and to other programs. Quorum adds missing files to it, and leaves every
file that it finds there as it is.
"""

from __future__ import annotations

import errno
import hashlib
import logging
import os
import re
import shutil
import threading
from collections.abc import Iterator, Mapping
from concurrent.futures import Future
from contextlib import suppress
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

import pandas as pd

from quorum.jobs import logbook
from quorum.models.folder import CONFIG, problem, problem_of_config
from quorum.retrieval.packages import MB, RetrievalError, told
from quorum.storage.files import workspace

CARD = "README.md"
KEPT = ["*.safetensors", "*.json", "*.model", "*.txt", "*.jinja", CARD]
LEFT = ["*/*", "consolidated*"]
"""Folders hold the same model for other programs, and so do weights of this name."""
_EMBEDDER_STEP = re.compile(r"\d+_[A-Za-z]+/(config\.json|model\.safetensors)")
"""The exception: the folders in which sentence-transformers keeps its pooling settings and dense layers."""
LISTING_SECONDS, LISTING_SECONDS_IF_CACHED = 120.0, 10.0
"""How long to wait for the hub's list of files, without and with a usable model in the cache."""
_CHECKSUM = re.compile(r"[0-9a-f]{40}|[0-9a-f]{64}")
_READ_ONLY = {errno.EACCES, errno.EPERM, errno.EROFS}


class UnreachableError(RetrievalError):
    """The hub did not answer, so only the cache can help."""


@dataclass(frozen=True)
class _Listed:
    """A file of the commit. The checksum is SHA-256 or Git's SHA-1; a gated repository shows asterisks instead."""

    size: int
    checksum: str


@dataclass(frozen=True)
class _Commit:
    repository: str
    revision: str
    key: str

    @property
    def snapshot(self) -> Path:
        """The commit's folder in the cache's documented layout, which all clients share. It may not exist."""
        from huggingface_hub import constants

        cache = Path(constants.HF_HUB_CACHE).expanduser().absolute()
        return cache / f"models--{self.repository.replace('/', '--')}" / "snapshots" / self.revision

    @property
    def has_path(self) -> bool:
        """Whether the model's section of the configuration can name a local folder instead."""
        return self.key in ("model", "defense.embedder")

    def repair_advice(self, names: list[str]) -> str:
        """Return the advice for cached files that are damaged or edited; no names means all files."""
        command = " ".join(["hf download", self.repository, *names, "--revision", self.revision, "--force-download"])
        edited = f"To use an edited model, set {self.key}.path to {self.snapshot}. " if self.has_path else ""
        return f"Quorum left the cache unchanged. {edited}To restore the hub's version, run: {command}"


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
    commit, folder = _Commit(repository, revision, key), Path(folder)
    with workspace(folder / "download") as temporary:
        staged = temporary / "model"
        staged.mkdir()
        for name, source in _collect(commit, temporary / "cache").items():
            (staged / name).parent.mkdir(exist_ok=True)
            _link_or_copy(source, staged / name)
        if fault := problem(staged):
            fault = fault.replace(str(staged), str(commit.snapshot))
            raise RetrievalError(f"{commit.key}.hub: {repository} cannot be used: {fault}")
        for name in _cached_files(staged):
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


def _collect(commit: _Commit, private_cache: Path) -> dict[str, Path]:
    """Return the model's files by name: from the cache where it has them intact, and otherwise from the hub."""
    cached, fault = _cached_files(commit.snapshot), problem(commit.snapshot)
    try:
        listed = _list_files(commit, LISTING_SECONDS if fault else LISTING_SECONDS_IF_CACHED)
    except RetrievalError as error:
        if fault:
            raise _with_cache_fault(error, commit, fault) from error
        _report_unverified(commit, cached, error)
        return cached
    changed = [name for name in cached if name in listed and _differs(cached[name], listed[name].checksum)]
    found = {name: path for name, path in cached.items() if name in listed and name not in changed}
    differing = f"{', '.join(changed)} in {commit.snapshot} does not match the hub's checksum"
    try:
        _download_missing(commit, listed, found, private_cache)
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


def _is_kept(name: str) -> bool:
    if _EMBEDDER_STEP.fullmatch(name):
        return True
    return any(fnmatchcase(name, kind) for kind in KEPT) and not any(fnmatchcase(name, kind) for kind in LEFT)


def _cached_files(snapshot: Path) -> dict[str, Path]:
    """Return the readable files of the snapshot that Quorum uses."""
    try:
        paths = {path.relative_to(snapshot).as_posix(): path for path in sorted(snapshot.rglob("*"))}
    except OSError:
        return {}
    return {
        name: path for name, path in paths.items() if _is_kept(name) and os.access(path, os.R_OK) and path.is_file()
    }


def _differs(file: Path, checksum: str) -> bool:
    """Whether the file contradicts the checksum. Anything other than a checksum contradicts nothing."""
    if not _CHECKSUM.fullmatch(checksum):
        return False
    digest = hashlib.sha256() if len(checksum) == 64 else hashlib.sha1(b"blob %d\0" % file.stat().st_size)
    with file.open("rb") as content:
        return hashlib.file_digest(content, lambda: digest).hexdigest() != checksum


def _report_unverified(commit: _Commit, cached: Mapping[str, Path], error: RetrievalError) -> None:
    """Log why the hub was not used, and warn of edited files: the cache names each blob after its checksum."""
    logging.info("using %s without the hub: %s", commit.snapshot, error)
    if changed := [name for name, path in cached.items() if path.is_symlink() and _differs(path, path.readlink().name)]:
        logbook.warn(
            f"{commit.key}.hub: {', '.join(changed)} in {commit.snapshot} has changed since it was downloaded. "
            f"It is used as it is, because the hub cannot be reached. {commit.repair_advice(changed)}"
        )


def _with_cache_fault(error: RetrievalError, commit: _Commit, fault: str) -> RetrievalError:
    if not os.path.isdir(commit.snapshot):
        return type(error)(str(error))
    return type(error)(f"{error}. The cached copy cannot be used: {fault}. {commit.repair_advice([])}")


def _list_files(commit: _Commit, seconds: float) -> dict[str, _Listed]:
    """Return the commit's files that Quorum uses. Raises RetrievalError however the hub fails."""
    from huggingface_hub import HfApi, RepoFile

    listing: Future[dict[str, _Listed]] = Future()

    def request() -> None:
        try:
            entries = HfApi(token=False).list_repo_tree(commit.repository, revision=commit.revision, recursive=True)
            files = [entry for entry in entries if isinstance(entry, RepoFile) and _is_kept(entry.path)]
            listing.set_result({f.path: _Listed(int(f.size), str(f.lfs.sha256 if f.lfs else f.blob_id)) for f in files})
        except Exception as error:  # A proxy or a login page can answer with anything.
            listing.set_exception(error)

    # The client has no timeout for this request, and would wait for a silent hub forever.
    thread = threading.Thread(target=request, daemon=True)
    thread.start()
    thread.join(seconds)
    if error := listing.exception() if listing.done() else TimeoutError(f"no answer within {seconds:g} s"):
        raise _explain(commit, error) from error
    if CONFIG not in listing.result():
        raise RetrievalError(
            f"{commit.key}.hub: {commit.repository} has no {CONFIG}, so it is not a transformers model"
        )
    return listing.result()


def _download_missing(
    commit: _Commit, listed: Mapping[str, _Listed], found: dict[str, Path], private_cache: Path
) -> None:
    """Add the listed files that `found` lacks to it, until one fails with RetrievalError."""
    if CONFIG not in found:
        found[CONFIG] = _download(commit, CONFIG, listed[CONFIG], private_cache)
    if fault := problem_of_config(found[CONFIG].parent):
        raise RetrievalError(f"{commit.key}.hub: {commit.repository} cannot be used: {fault}")
    # Weights come last, so that an interrupted download never looks like a usable model.
    for name in sorted(listed.keys() - found.keys(), key=lambda name: (name.endswith(".safetensors"), name)):
        remaining = sum(file.size for other, file in listed.items() if other not in found)
        found[name] = _download(commit, name, listed[name], private_cache, remaining)


def _download(commit: _Commit, name: str, file: _Listed, private_cache: Path, remaining: int = 0) -> Path:
    """Download and verify one file. remaining: the bytes of this file and of those that follow it.

    It goes into the shared cache, unless that is read-only or already has something in the file's place.
    """
    from huggingface_hub import hf_hub_download

    def fetch(cache: Path) -> Path:
        blobs = cache / commit.snapshot.parents[1].name / "blobs"
        blobs.mkdir(parents=True, exist_ok=True)
        if remaining > (free := shutil.disk_usage(blobs).free):
            raise RetrievalError(
                f"{commit.key}.hub: {commit.repository} takes {remaining // MB + 1} MB, and {free // MB} MB are "
                f"free in {cache}; free some space, or move the cache with HF_HOME, and run again"
            )
        before = set(blobs.iterdir())
        with told(blobs, name, file.size if file.size >= MB else 0, ignored=before):
            path = Path(
                hf_hub_download(commit.repository, name, revision=commit.revision, cache_dir=cache, token=False)
            )
        if not _differs(path, file.checksum):
            return path
        # The link or file is new. The blob is new too, unless another commit shares it.
        blob = blobs / path.readlink().name if path.is_symlink() else None
        path.unlink()
        if blob in before:
            return fetch(private_cache)
        if blob:
            blob.unlink(missing_ok=True)
        raise RetrievalError(
            f"{commit.key}.hub: the download of {name} from {commit.repository} had the wrong checksum and was "
            "discarded; run again"
        )

    try:
        if not os.path.lexists(commit.snapshot / name):
            try:
                return fetch(commit.snapshot.parents[2])
            except OSError as error:
                if error.errno not in _READ_ONLY:
                    raise
                logging.info("downloading %s without the cache, which cannot be written (%s)", name, error)
        return fetch(private_cache)
    except RetrievalError:
        raise
    except Exception as error:  # The client passes on the errors of several libraries.
        raise _explain(commit, error) from error


def _explain(commit: _Commit, error: BaseException) -> RetrievalError:
    from huggingface_hub import errors

    remedy = f"set {commit.key}.path to its folder" if commit.has_path else "copy it into the Hugging Face cache"
    if isinstance(error, errors.GatedRepoError):
        return RetrievalError(
            f"{commit.key}.hub: {commit.repository} is gated, and Quorum sends no access token. Download it yourself "
            f"(hf download {commit.repository} --revision {commit.revision}), or {remedy}"
        )
    if isinstance(error, errors.RevisionNotFoundError):
        return RetrievalError(f"{commit.key}.revision: {commit.repository} has no commit {commit.revision}")
    if isinstance(error, errors.RepositoryNotFoundError):
        return RetrievalError(f"{commit.key}.hub: {commit.repository} does not exist, or is private")
    return UnreachableError(
        f"{commit.key}.hub: {commit.repository} could not be downloaded ({error.__cause__ or error}). If this machine "
        f"cannot reach the hub, download the model elsewhere, and {remedy}"
    )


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
    for name, path in _cached_files(folder).items():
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
