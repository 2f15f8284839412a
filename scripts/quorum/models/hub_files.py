"""Download the files of one commit on the model hub into the Hugging Face cache."""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Sequence
from dataclasses import dataclass
from http import HTTPStatus
from pathlib import Path

from quorum.inputs.downloads.packages import MB, RetrievalError, told
from quorum.storage.files import FullDiskError, told_if_full

CARD = "README.md"
WEIGHTS = "*.safetensors"
SMALL_FILES = ["*.json", "*.model", "*.txt", "*.jinja"]
_IGNORED = ["consolidated*", "*/*/*", "[!0-9]*/*", "[0-9][!0-9_]*/*", "[0-9][0-9][!_]*/*"]
"""Copies of the model for other programs. Only folders such as 1_Pooling count: they are the steps of an embedder."""
_CHECKSUM = re.compile(r"[0-9a-f]{40}|[0-9a-f]{64}")
_LONGEST_TIMEOUT = 7 * 24 * 3600


class UnreachableError(RetrievalError):
    """The hub did not answer, so only the cache can help."""


@dataclass(frozen=True)
class Commit:
    repository: str
    revision: str
    key: str

    @property
    def snapshot(self) -> Path:
        """The commit's folder in the cache's documented layout, which all clients share. It may not exist."""
        configure_client()
        from huggingface_hub import constants

        cache = Path(constants.HF_HUB_CACHE).expanduser().absolute()
        return cache / f"models--{self.repository.replace('/', '--')}" / "snapshots" / self.revision

    @property
    def has_path(self) -> bool:
        """Whether the model's section of the configuration can name a local folder instead."""
        return self.key in ("model", "defense.embedder")


def configure_client() -> None:
    """Switch the hub client's telemetry off, and limit its timeouts. Call it before any other import of the client."""
    os.environ["HF_HUB_DISABLE_TELEMETRY"] = "1"
    from huggingface_hub import constants

    # Users of a slow mirror set years to mean "no limit", which overflows in httpcore2 2.19 and fails every request.
    constants.HF_HUB_ETAG_TIMEOUT = min(constants.HF_HUB_ETAG_TIMEOUT, _LONGEST_TIMEOUT)
    constants.HF_HUB_DOWNLOAD_TIMEOUT = min(constants.HF_HUB_DOWNLOAD_TIMEOUT, _LONGEST_TIMEOUT)


def download(commit: Commit, patterns: Sequence[str]) -> None:
    """Add the commit's files that match the patterns to its snapshot. Raises RetrievalError however that fails."""
    blobs = commit.snapshot.parents[1] / "blobs"
    from huggingface_hub import snapshot_download
    from huggingface_hub.utils import disable_progress_bars, logging

    disable_progress_bars()
    logging.set_verbosity_error()  # It warns of each attempt; the error below has the cause of the last one.
    try:
        with told_if_full(blobs), told(blobs, commit.repository, _count_missing(commit, patterns), {*blobs.glob("*")}):
            snapshot_download(
                commit.repository,
                revision=commit.revision,
                allow_patterns=list(patterns),
                ignore_patterns=_IGNORED,
                token=False,
            )
    except Exception as error:  # The client passes on the errors of several libraries.
        raise _explain(commit, error) from error


def _count_missing(commit: Commit, patterns: Sequence[str]) -> int:
    """Return the bytes to download for the progress lines, or 0 if they are few or the commit is not listed yet."""
    from huggingface_hub import errors, get_cached_repo_tree
    from huggingface_hub.utils import filter_repo_objects

    try:
        sizes = {file.path: file.size for file in get_cached_repo_tree(commit.repository, revision=commit.revision)}
    except errors.CachedRepoTreeNotFoundError:
        return 0
    names = filter_repo_objects(sizes, allow_patterns=list(patterns), ignore_patterns=_IGNORED)
    size = sum(sizes[name] for name in names if not (commit.snapshot / name).exists())
    return size if size >= MB else 0


def list_files(folder: Path) -> dict[str, Path]:
    """Return the files of a snapshot, or of its copy, that Quorum uses."""
    from huggingface_hub.utils import filter_repo_objects

    paths = {path.relative_to(folder).as_posix(): path for path in sorted(folder.rglob("*")) if path.is_file()}
    names = filter_repo_objects(paths, allow_patterns=[WEIGHTS, *SMALL_FILES, CARD], ignore_patterns=_IGNORED)
    return {name: paths[name] for name in names}


def require_unedited(commit: Commit) -> list[str]:
    """Raise RetrievalError if a cached file is not the commit's. Return the files whose checksum cannot be had.

    The client returns any cached file unchecked, so an edited model would pass for the pinned one in silence. Its own
    check needs the network, whereas the cache links each file to a blob that is named after its checksum.
    """
    files = {name: path for name, path in list_files(commit.snapshot).items() if name != CARD}
    checksums = {name: path.readlink().name for name, path in files.items() if path.is_symlink()}
    checksums = {name: checksum for name, checksum in checksums.items() if _CHECKSUM.fullmatch(checksum)}
    if files.keys() - checksums.keys():
        checksums = _fetch_checksums(commit, files.keys() - checksums.keys()) | checksums
    changed = {name for name, checksum in checksums.items() if _differs(files[name], checksum)}
    if changed:
        names = sorted(changed)
        edited = f"To use an edited model, set {commit.key}.path to {commit.snapshot}. " if commit.has_path else ""
        raise RetrievalError(
            f"{commit.key}.hub: {', '.join(names)} in {commit.snapshot} does not match the hub's checksum: it has "
            f"changed or is damaged. Quorum left the cache unchanged. {edited}To restore the hub's version, run: "
            f"hf download {commit.repository} {' '.join(names)} --revision {commit.revision} --force-download"
        )
    return sorted(files.keys() - checksums.keys())


def _fetch_checksums(commit: Commit, names: set[str]) -> dict[str, str]:
    """Return the hub's checksums of these files, or none if it is unreachable. Raises RetrievalError otherwise."""
    from huggingface_hub import HfApi, RepoFile

    remedy = f"set {commit.key}.path to {commit.snapshot}" if commit.has_path else "download the model again"
    try:
        entries = HfApi(token=False).list_repo_tree(commit.repository, revision=commit.revision, recursive=True)
        listed = {
            file.path: file.lfs.sha256 if file.lfs else file.blob_id for file in entries if isinstance(file, RepoFile)
        }
    except Exception as error:  # The client passes on the errors of several libraries.
        if _is_unreachable(error):
            return {}
        raise RetrievalError(
            f"{commit.key}.hub: the cached files of {commit.repository} cannot be checked against the hub "
            f"({error!s:.200}). To use them unchecked, set HF_HUB_OFFLINE=1, or {remedy}"
        ) from error
    if added := sorted(names - listed.keys()):
        raise RetrievalError(
            f"{commit.key}.hub: {commit.snapshot} has files that are not in this commit: {', '.join(added)}. Move "
            f"them out of that folder, or {remedy}"
        )
    # A gated repository shows asterisks in place of a checksum.
    return {name: listed[name] for name in names if _CHECKSUM.fullmatch(listed[name])}


def _is_unreachable(error: Exception) -> bool:
    """Whether the hub is offline, down or overloaded. A refusal is an answer."""
    import httpx2
    from huggingface_hub import errors

    if isinstance(error, errors.HfHubHTTPError):
        return error.response.is_server_error or error.response.status_code == HTTPStatus.TOO_MANY_REQUESTS
    return isinstance(error, errors.OfflineModeIsEnabled | httpx2.TransportError)


def _differs(file: Path, checksum: str) -> bool:
    """Whether the file contradicts its SHA-256 or Git's SHA-1."""
    digest = hashlib.sha256() if len(checksum) == 64 else hashlib.sha1(b"blob %d\0" % file.stat().st_size)
    with file.open("rb") as content:
        return hashlib.file_digest(content, lambda: digest).hexdigest() != checksum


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
    if isinstance(error, FullDiskError):
        return RetrievalError(f"{commit.key}.hub: {error}, or move the cache with HF_HOME")
    if isinstance(error, OSError) and error.filename:
        return RetrievalError(
            f"{commit.key}.hub: the cache lacks files of {commit.repository}, and {error.filename} cannot be written "
            f"({error.strerror}). Set HF_HUB_CACHE to a writable folder, or download the model elsewhere and {remedy}"
        )
    return UnreachableError(
        f"{commit.key}.hub: {commit.repository} could not be downloaded ({error.__cause__ or error}). If this machine "
        f"cannot reach the hub, set HF_HUB_OFFLINE=1 to use a cached copy, or download the model elsewhere and {remedy}"
    )
