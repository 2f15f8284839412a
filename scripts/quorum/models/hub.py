"""A model of the model hub at one commit: safetensors, configuration and tokenizer, and nothing that could run.

The Hugging Face cache belongs to the user and to other programs. Quorum adds missing files to it, and leaves every
file that it finds there as it is.
"""

from __future__ import annotations

import hashlib
import logging
import os
import shutil
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

import pandas as pd

from quorum.inputs.downloads.packages import RetrievalError
from quorum.models import hub_files
from quorum.models.folder import CONFIG, problem, problem_of_config
from quorum.models.model_files import NOT_CHECKED, UNCHECKED
from quorum.storage.files import workspace, write_text


def retrieve(repository: str, revision: str, folder: str | Path, key: str = "model") -> pd.DataFrame:
    """Puts OWNER/NAME at a full commit hash into the folder; a frame of table `provenance`, one row a file.

    The files come from the Hugging Face cache, so a machine downloads them once and then works offline. Nobody's token
    is sent. Raises RetrievalError that names the key of the configuration: out of reach, no such repository or commit,
    gated, no room, a file that is not the one of that commit, or no model that could be used (see `models.folder`).
    key: the section of the configuration that names this model.
    """
    commit, folder = hub_files.Commit(repository, revision, key), Path(folder)
    _fill_cache(commit)
    unchecked = hub_files.require_unedited(commit)
    with workspace(folder / "download") as staged:
        files = hub_files.list_files(commit.snapshot)
        for name, source in files.items():
            (staged / name).parent.mkdir(exist_ok=True)
            _link_or_copy(source, staged / name)
        if fault := problem(staged):
            raise _refuse(commit, fault.replace(str(staged), str(commit.snapshot)))
        _mark_unchecked(folder, unchecked)
        for name in files:
            (folder / name).parent.mkdir(exist_ok=True)
            (staged / name).replace(folder / name)
    return _provenance(repository, revision, folder, unchecked)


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


def _fill_cache(commit: hub_files.Commit) -> None:
    """Download what the cache lacks. config.json comes first, since it may show that gigabytes would be of no use."""
    hub_files.download(commit, [CONFIG])
    has_config = (commit.snapshot / CONFIG).is_file()
    if fault := problem_of_config(commit.snapshot) if has_config else f"it has no {CONFIG}":
        raise _refuse(commit, fault)
    hub_files.download(commit, [hub_files.WEIGHTS, *hub_files.SMALL_FILES])
    with suppress(RetrievalError):  # The card only names the licence, and `_licence` logs that it is missing.
        hub_files.download(commit, [hub_files.CARD])


def _mark_unchecked(folder: Path, names: Sequence[str]) -> None:
    """Leave the names beside the model, where every later result of it finds them."""
    if names:
        logging.warning("%s: %s: %s", folder, NOT_CHECKED, ", ".join(names))
        write_text(folder / UNCHECKED, "".join(f"{name}\n" for name in names))
    else:
        (folder / UNCHECKED).unlink(missing_ok=True)


def _refuse(commit: hub_files.Commit, fault: str) -> RetrievalError:
    return RetrievalError(
        f"{commit.key}.hub: {commit.repository} cannot be used: {fault}. If only the cached copy has this fault, run: "
        f"hf download {commit.repository} --revision {commit.revision} --force-download"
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


def _provenance(repository: str, revision: str, folder: Path, unchecked: Sequence[str]) -> pd.DataFrame:
    rows = []
    for name, path in hub_files.list_files(folder).items():
        with path.open("rb") as file:
            found = hashlib.file_digest(file, "sha256").hexdigest()
        rows.append({"member": name, "sha256_package": found, "sha256_member": found})
    return pd.DataFrame(rows).assign(
        name=repository.rpartition("/")[2],
        package=repository,
        version=revision,
        licence=_licence(folder / "README.md"),
        source=[
            f"model hub, {repository}" + (f" ({NOT_CHECKED})" if row["member"] in unchecked else "") for row in rows
        ],
    )
