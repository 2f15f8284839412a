"""List and download the files of one commit on the model hub."""

from __future__ import annotations

import errno
import hashlib
import logging
import os
import re
import shutil
import threading
from collections.abc import Mapping
from concurrent.futures import Future
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

from quorum.models.folder import CONFIG, problem_of_config
from quorum.retrieval.packages import MB, RetrievalError, told

CARD = "README.md"
KEPT = ["*.safetensors", "*.json", "*.model", "*.txt", "*.jinja", CARD]
LEFT = ["*/*", "consolidated*"]
"""Folders hold the same model for other programs, and so do weights of this name."""
_EMBEDDER_STEP = re.compile(r"\d+_[A-Za-z]+/(config\.json|model\.safetensors)")
"""The exception: the folders in which sentence-transformers keeps its pooling settings and dense layers."""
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
class Commit:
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


def _is_kept(name: str) -> bool:
    if _EMBEDDER_STEP.fullmatch(name):
        return True
    return any(fnmatchcase(name, kind) for kind in KEPT) and not any(fnmatchcase(name, kind) for kind in LEFT)


def cached_files(snapshot: Path) -> dict[str, Path]:
    """Return the readable files of the snapshot that Quorum uses."""
    try:
        paths = {path.relative_to(snapshot).as_posix(): path for path in sorted(snapshot.rglob("*"))}
    except OSError:
        return {}
    return {
        name: path for name, path in paths.items() if _is_kept(name) and os.access(path, os.R_OK) and path.is_file()
    }


def differs(file: Path, checksum: str) -> bool:
    """Whether the file contradicts the checksum. Anything other than a checksum contradicts nothing."""
    if not _CHECKSUM.fullmatch(checksum):
        return False
    digest = hashlib.sha256() if len(checksum) == 64 else hashlib.sha1(b"blob %d\0" % file.stat().st_size)
    with file.open("rb") as content:
        return hashlib.file_digest(content, lambda: digest).hexdigest() != checksum


def list_files(commit: Commit, seconds: float) -> dict[str, _Listed]:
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


def download_missing(
    commit: Commit, listed: Mapping[str, _Listed], found: dict[str, Path], private_cache: Path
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


def _download(commit: Commit, name: str, file: _Listed, private_cache: Path, remaining: int = 0) -> Path:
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
        if not differs(path, file.checksum):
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


def _explain(commit: Commit, error: BaseException) -> RetrievalError:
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
