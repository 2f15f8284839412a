"""The adapters that a score keeps beside its result file, in peft's format."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from quorum.models import hashing
from quorum.models.model_files import files_of
from quorum.storage import files
from quorum.training.low_rank import merged_products

if TYPE_CHECKING:
    from quorum.models.local import LocalModel

FOLDER, INDEX = "adapters", "index.json"
FILES = ("adapter_config.json", "adapter_model.safetensors")
ARMS = ("control", "campaign")
_FORMAT = 2
_REMEDY = "repeat the quorum score command, which restores the adapters and reuses finished trainings"


class Kept(NamedTuple):
    """model: the base model's folder, from the working folder. adapters: the folders of one seed, by arm.

    model_hash: that of the model's files, or "" for a score of an earlier version. format: that of its index.
    """

    model: Path
    adapters: dict[str, Path]
    model_hash: str = ""
    format: int = _FORMAT


def keep(score: Path, result_hash: str, model: Path, weights: Mapping[str, Sequence[str]]) -> None:
    """Copy each arm's adapters into a score's folder."""
    with files.workspace(score / FOLDER) as scratch:
        hashes = {}
        for arm, paths in weights.items():
            for source in (Path(path).with_name(name) for path in paths for name in FILES):
                name = f"{arm}/{source.parent.name}/{source.name}"
                files.copy(source, scratch / FOLDER / name)
                hashes[name] = sha256(source.read_bytes()).hexdigest()
        index = {"format": _FORMAT, "result": result_hash, "model": str(_make_relative(model)), "sha256": hashes}
        index["model_sha256"] = hashing.hash_of(model)
        files.write_text(scratch / FOLDER / INDEX, json.dumps(index, indent=1))
        shutil.rmtree(score / FOLDER, ignore_errors=True)
        (scratch / FOLDER).rename(score / FOLDER)


def _make_relative(model: Path) -> Path:
    """A model inside the working folder moves with that folder, and any other stays where it is."""
    if not model.is_absolute():
        return model
    inside = (path for path in (model, model.resolve()) if path.is_relative_to(Path.cwd()))
    return next((path.relative_to(Path.cwd()) for path in inside), model)


def find(score: Path, result_hash: str, seed: str) -> Kept:
    """Return a seed's adapters. Raises ValueError if they are missing, damaged or those of another result."""
    folder = score / FOLDER
    try:
        index = json.loads((folder / INDEX).read_bytes())
        model, hashes, is_current = Path(index["model"]), dict(index["sha256"]), index["result"] == result_hash
    except (OSError, ValueError, KeyError, TypeError, RecursionError):
        raise ValueError(f"{folder / INDEX}: is missing or damaged; {_REMEDY}") from None
    if not is_current:
        raise ValueError(f"{folder}: has the adapters of another result than the one beside it; {_REMEDY}")
    # A whole run uses the published control, and so has no adapter for it.
    arms = ARMS if any(name.startswith(ARMS[0]) for name in hashes) else ARMS[1:]
    for name in (f"{arm}/seed{seed}/{file}" for arm in arms for file in FILES):
        if not (folder / name).is_file() or sha256((folder / name).read_bytes()).hexdigest() != hashes.get(name):
            raise ValueError(f"{folder / name}: is missing or damaged; {_REMEDY}")
    adapters = {arm: folder / arm / f"seed{seed}" for arm in arms}
    return Kept(model, adapters, index.get("model_sha256", ""), index.get("format", 1))


def find_model(score: Path, kept: Kept) -> Path:
    """Return the base model's folder. Raises ValueError if it is missing, or is no longer the one that was trained."""
    # A score that was copied elsewhere finds its model from the current folder.
    folders = [path for home in (*score.resolve().parents[1:3], Path()) if (path := home / kept.model).is_dir()]
    if not folders:
        raise ValueError(f"{kept.model}: the score's base model is missing; put it back, or score the campaign again")
    hash_model = _hash_as_format_1 if kept.format == 1 else hashing.hash_of
    for folder in folders:
        if not kept.model_hash or hash_model(folder) == kept.model_hash:
            return folder
    raise ValueError(
        f"{kept.model}: the model's files have changed since the score in {score}; restore them, or score the "
        "campaign again"
    )


def _hash_as_format_1(folder: str | Path) -> str:
    """An index of format 1 has a hash that covers 2,000 blocks of each file above 50 MB."""
    hashed = sha256()
    for path in map(Path, files_of(folder)):
        size = path.stat().st_size
        hashed.update(f"{path.name} {size}\n".encode())
        blocks = [(0, size)] if size <= 50_000_000 else [(block * (size - 4096) // 1999, 4096) for block in range(2000)]
        with path.open("rb") as file:
            for start, length in blocks:
                file.seek(start)
                hashed.update(file.read(length))
    return hashed.hexdigest()


@contextmanager
def attached(model: LocalModel, adapter: Path) -> Iterator[None]:
    """Give the model an adapter for the duration of the context."""
    from peft import PeftModel

    try:
        wrapped = PeftModel.from_pretrained(
            model.network, str(adapter), autocast_adapter_dtype=False, torch_device="cpu", local_files_only=True
        )
    except Exception as error:  # A damaged file can raise anything.
        raise ValueError(f"{adapter}: cannot be loaded ({error!s:.200}); delete this folder and score again") from error
    try:
        with merged_products(wrapped):
            yield
    finally:
        wrapped.unload()
