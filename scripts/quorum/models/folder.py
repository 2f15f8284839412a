"""What keeps a folder from being a model, seen in milliseconds: from its small files and the headers of its weights."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from quorum.models.model_files import ADAPTER, ADAPTER_WEIGHTS, READ, has_adapter

CONFIG, WEIGHTS, INDEX = "config.json", "model.safetensors", "model.safetensors.index.json"
SPLITTERS = ("tokenizer.json", "*.model", "vocab.json", "vocab.txt", "tekken.json")
"""Files that know how text is split into tokens: one is enough."""
OTHER_WEIGHTS = ("*.safetensors", "pytorch_model*.bin", "model*.pt", "model*.pth", "consolidated*.pth", "*.gguf")
"""Files that may hold a second set of weights."""
SAME_SAVE_SECONDS = 600
"""Files written within this time of each other are taken to come from one save or download."""
POINTER = b"version https://git-lfs"
NEEDS_CODE = (
    "needs custom code (auto_map), which Quorum never runs; use a model that transformers supports natively, with a "
    "tokenizer.json"
)
LONGEST_HEADER = 100_000_000
"""Bytes, by the definition of safetensors."""


def problem(folder: str | Path) -> str:
    """What is wrong with the folder as a model and its tokenizer, and what to do; empty if nothing is seen.

    It reads no weights and runs nothing that lies there. `local.load` finds what only the whole model shows, such as a
    weight that is missing.
    """
    folder = Path(folder)
    try:
        return next(_problems(folder), "")
    except OSError as error:
        return f"{folder}: it cannot be read ({error})"


def warnings_about(folder: str | Path) -> list[str]:
    """Return warnings about files that make it uncertain which model the user means. Call it if `problem` is empty."""
    folder = Path(folder)
    used = [folder / WEIGHTS] if (folder / WEIGHTS).is_file() else [folder / name for name in _shards(folder)]
    if not used:
        return []
    found = []
    others = {file for kind in OTHER_WEIGHTS for file in folder.glob(kind)} - {*used, folder / ADAPTER_WEIGHTS}
    if others:
        found.append(
            f"{folder} holds more than one set of weights: {_listed(used)} is read, and {_listed(sorted(others))} is "
            "not. If they differ, move the unwanted set out of the folder"
        )
    if has_adapter(folder):
        is_newer = _modified(used) > _modified([folder / ADAPTER_WEIGHTS]) + SAME_SAVE_SECONDS
        found.append(
            f"{folder / ADAPTER}: this adapter is merged into the weights beside it"
            f"{', although these are newer than the adapter' if is_newer else ''}. If they already include it, it is "
            f"applied twice: then move {ADAPTER} and {ADAPTER_WEIGHTS} out of the folder"
        )
    return found


def model_type(folder: str | Path) -> str:
    """Return the model_type of the folder's config.json; empty if it names none."""
    kind = (_table(Path(folder, CONFIG)) or {}).get("model_type")
    return kind if isinstance(kind, str) else ""


def problem_of_config(folder: str | Path) -> str:
    """What the folder's config.json says against the model, of which nothing else need be there; empty if nothing."""
    file = Path(folder, CONFIG)
    config = _table(file)
    if config is None:
        return f"{file}: not a JSON object; save or download the model again"
    if "auto_map" in config:
        # Slow to import, and most models need it not.
        from transformers.models.auto.auto_mappings import CONFIG_MAPPING_NAMES

        if config.get("model_type") not in CONFIG_MAPPING_NAMES:
            return f"{file}: the model {NEEDS_CODE}"
    parts = (config, config.get("text_config"))
    if any(isinstance(part, dict) and part.get("quantization_config") for part in parts):
        return _quantised(file, "quantization_config")
    return ""


def _problems(folder: Path) -> Iterator[str]:
    if not folder.is_dir():
        yield f"{folder}: no such folder; it must hold a causal language model and its tokenizer"
        return
    for file in sorted(file for kind in READ for file in folder.glob(kind)):
        if not file.exists():
            yield f"{file}: a broken link to {file.readlink()}; copy the file itself into the folder"
        elif file.is_file() and _begins(file, len(POINTER)) == POINTER:
            yield f"{file}: a Git LFS pointer instead of the file; run `git lfs pull` there, or download it again"
    if not (folder / CONFIG).is_file():
        yield _without_config(folder)
        return
    if fault := problem_of_config(folder):
        yield fault
    yield from _tokenizer(folder)
    yield from _weights(folder)
    yield from _adapter(folder)


def _without_config(folder: Path) -> str:
    """Where the model may be instead: in the cache of the model hub, or one folder deeper."""
    missing = f"{folder}: it has no {CONFIG}"
    if has_adapter(folder):
        return (
            f"{missing}: this is an adapter ({ADAPTER}) without its base model; merge the two with PEFT's "
            "merge_and_unload, save the merged model with its tokenizer, and use that folder"
        )
    deeper = [file.parent for kind in ("snapshots/*", "*") for file in folder.glob(f"{kind}/{CONFIG}")]
    if len(deeper) == 1:
        return f"{missing}, but {deeper[0]} has one: use that folder"
    if deeper:
        return f"{missing}, but {len(deeper)} subfolders have one: use one of them. {_which_is_latest(folder, deeper)}"
    return f"{missing}; it must hold a causal language model saved with save_pretrained (transformers)"


def _which_is_latest(folder: Path, models: list[Path]) -> str:
    """Point to the hub cache's main revision, or else list the folders by checkpoint step or modification time."""
    main = folder / "refs" / "main"
    revision = main.read_text(errors="replace").strip() if main.is_file() else ""
    if current := [model for model in models if model.name == revision]:
        return f"The revision main is {current[0]}"
    steps = {model: int(found[1]) for model in models if (found := re.fullmatch(r"\D+(\d{1,12})", model.name))}
    if len(steps) == len(models):
        return f"By step, latest first: {', '.join(map(str, sorted(models, key=lambda m: -steps[m])[:5]))}"
    newest_first = sorted(models, key=lambda model: -_modified([model / CONFIG]))
    return f"By modification time, latest first: {', '.join(map(str, newest_first[:5]))}"


def _shards(folder: Path) -> list[str]:
    shards = (_table(folder / INDEX) or {}).get("weight_map") if (folder / INDEX).is_file() else None
    return sorted(set(map(str, shards.values()))) if isinstance(shards, dict) else []


def _modified(files: list[Path]) -> float:
    return max(file.stat().st_mtime for file in files)


def _listed(files: list[Path]) -> str:
    return ", ".join(file.name for file in files[:3]) + (f" and {len(files) - 3} more" if len(files) > 3 else "")


def _tokenizer(folder: Path) -> Iterator[str]:
    file = folder / "tokenizer_config.json"
    if not any(file for kind in SPLITTERS for file in folder.glob(kind)):
        yield f"{folder}: it has no tokenizer (tokenizer.json); save the model's tokenizer there with save_pretrained"
    elif file.is_file() and "auto_map" in (_table(file) or {}) and not (folder / "tokenizer.json").is_file():
        yield f"{file}: the tokenizer {NEEDS_CODE}"


def _weights(folder: Path) -> Iterator[str]:
    if (folder / WEIGHTS).is_file():
        # transformers reads the single file, even if the shards beside it are newer.
        shards = [folder / name for name in _shards(folder) if name != WEIGHTS and (folder / name).is_file()]
        if shards and _modified(shards) >= _modified([folder / WEIGHTS]):
            yield (
                f"{folder}: it holds two sets of weights, {WEIGHTS} and the newer shards that {INDEX} names; move the "
                "unwanted set out of the folder"
            )
        yield from _header(folder / WEIGHTS)
    elif (folder / INDEX).is_file():
        if not (names := _shards(folder)):
            yield f"{folder / INDEX}: it lists no weight files; save or download the model again"
            return
        if missing := [name for name in names if not (folder / name).is_file()]:
            yield f"{folder / INDEX}: it lists {', '.join(missing)}, which the folder lacks; download the missing files"
        for name in names:
            yield from _header(folder / name)
    else:
        others = sorted(file.name for kind in ("*.bin", "*.pt", "*.pth", "*.gguf") for file in folder.glob(kind))
        found = (
            f"; found {', '.join(others[:3])}, which Quorum does not load (pickled files can run code)"
            if others
            else ""
        )
        yield (
            f"{folder}: it has no safetensors weights ({WEIGHTS}, or {INDEX} and its shards){found}; save the model "
            "with save_pretrained (transformers)"
        )


def _adapter(folder: Path) -> Iterator[str]:
    """One beside the model is merged into it, so it must be whole, too."""
    settings, weights = folder / ADAPTER, folder / ADAPTER_WEIGHTS
    if settings.is_file() != weights.is_file():
        there, missing = (settings, weights) if settings.is_file() else (weights, settings)
        yield f"{there}: this adapter lacks its {missing.name}; add that file, or remove this one"
    elif weights.is_file():
        if (_table(settings) or {}).get("megatron_config"):
            yield (
                f"{settings}: the adapter asks to import a module (megatron_core), which Quorum never does; remove "
                "the adapter"
            )
        yield from _header(weights)


def _header(file: Path) -> Iterator[str]:
    """A file of safetensors begins with the length of its header, which says where each tensor lies."""
    size, length = file.stat().st_size, int.from_bytes(_begins(file, 8), "little")
    tensors = None
    if length <= min(size - 8, LONGEST_HEADER):
        tensors = _object(_begins(file, 8 + length)[8:])
    try:
        kinds = {name: entry["dtype"] for name, entry in (tensors or {}).items() if name != "__metadata__"}
        end = max(entry["data_offsets"][1] for name, entry in (tensors or {}).items() if name != "__metadata__")
        is_whole = size == 8 + length + end
    except (TypeError, LookupError, ValueError):
        kinds, is_whole = {}, False
    if not is_whole:
        yield f"{file}: not a complete safetensors file ({size} bytes); copy or download it again"
    if any(name.endswith("weight") and "F" not in str(kind)[:2] for name, kind in kinds.items()):
        yield _quantised(file, "integer weights")
    elif any(str(kind).startswith(("F8", "F4", "F6")) for kind in kinds.values()):
        yield _quantised(file, "weights of 8 bits or fewer")


def _quantised(file: Path, sign: str) -> str:
    return f"{file}: a quantised model ({sign}), which Quorum cannot train; use the unquantised model"


def _begins(file: Path, length: int) -> bytes:
    with file.open("rb") as content:
        return content.read(length)


def _table(file: Path) -> dict[str, Any] | None:
    return _object(file.read_bytes())


def _object(text: bytes) -> dict[str, Any] | None:
    """A JSON object; None if it is none."""
    try:
        found = json.loads(text)
    except (ValueError, RecursionError):
        return None
    return found if isinstance(found, dict) else None
