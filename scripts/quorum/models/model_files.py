"""The files that make up a model. Their hash identifies the model in the results."""

from __future__ import annotations

from pathlib import Path

ADAPTER, ADAPTER_WEIGHTS = "adapter_config.json", "adapter_model.safetensors"
READ = ("*.safetensors", "*.json", "*.model", "*.txt", "*.jinja")
"""Kinds of files that a model and its tokenizer are read from."""
UNCHECKED = "UNCHECKED"
"""In a download's folder, the list of cached files for which the hub gave no checksum. It is no part of the hash."""
NOT_CHECKED = "not checked against the hub's checksums"


def files_of(folder: str | Path) -> list[str]:
    """What a model and its tokenizer are read from; nothing without a folder.

    The config.json alone stays the same where new weights are saved over old ones.
    """
    return sorted(str(path) for kind in READ for path in Path(folder).glob(kind)) if folder else []


def has_adapter(folder: str | Path) -> bool:
    """Whether an adapter lies beside the model."""
    return Path(folder, ADAPTER).is_file()


def is_unchecked(folder: str | Path) -> bool:
    """Whether a downloaded model may differ from its commit, because a file's checksum could not be had."""
    return Path(folder, UNCHECKED).is_file()
