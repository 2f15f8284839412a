"""Reads how a sentence-transformers folder turns token states into one vector. None of its code is imported."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import torch

Step = Callable[["torch.Tensor"], "torch.Tensor"]
_SIGNS_OF_POOLING = ("1_Pooling", "sentence_bert_config.json", "config_sentence_transformers.json")


def _weigh_by_position(states: torch.Tensor) -> torch.Tensor:
    weights = states.new_tensor(range(1, states.shape[1] + 1))
    return weights @ states / weights.sum()


MODES: Mapping[str, tuple[str, Step]] = {
    "cls": ("cls_token", lambda states: states[:, 0]),
    "max": ("max_tokens", lambda states: states.amax(dim=1)),
    "mean": ("mean_tokens", lambda states: states.mean(dim=1)),
    "mean_sqrt_len_tokens": ("mean_sqrt_len_tokens", lambda states: states.sum(dim=1) / states.shape[1] ** 0.5),
    "weightedmean": ("weightedmean_tokens", _weigh_by_position),
    "lasttoken": ("lasttoken", lambda states: states[:, -1]),
}
"""Each mode's flag in older folders, and its function of unpadded states with the shape (texts, tokens, width)."""


def read_steps(folder: Path, device: str) -> list[Step]:
    """Return the steps after the encoder: those of modules.json, or else pooling alone; for a plain encoder, the mean.

    Raises ValueError for a step that is not supported, or whose settings are missing.
    """
    import torch

    if not (folder / "modules.json").is_file():
        is_plain_encoder = not any((folder / name).exists() for name in _SIGNS_OF_POOLING)
        return [_build_pooling({}) if is_plain_encoder else _read_pooling(folder / "1_Pooling" / "config.json")]
    steps: list[Step] = []
    for module in read_settings(folder / "modules.json")[1:]:
        kind, file = module["type"].rpartition(".")[2], folder / Path(module["path"]).name / "config.json"
        if kind == "Pooling" and not steps:
            steps.append(_read_pooling(file))
        elif kind == "Dense" and steps:
            steps.append(_build_dense(file, device))
        elif kind == "Normalize" and steps:
            steps.append(torch.nn.functional.normalize)
        else:
            raise ValueError(f"modules.json has the step {kind!r}; supported are Pooling, then Dense and Normalize")
    return steps or [_build_pooling({})]


def read_settings(file: Path) -> Any:
    """Return the content of a JSON file, or no settings if it does not exist."""
    return json.loads(file.read_bytes()) if file.is_file() else {}


def _read_pooling(file: Path) -> Step:
    if not file.is_file():
        raise ValueError(
            f"{file} is missing, so the pooling is unknown; add that file, or delete a downloaded folder to fetch it "
            "again"
        )
    return _build_pooling(read_settings(file))


def _build_pooling(settings: Mapping[str, Any]) -> Step:
    import torch

    flagged = [name for name, (flag, _) in MODES.items() if settings.get(f"pooling_mode_{flag}")]
    given = settings.get("pooling_mode") or flagged or "mean"
    modes = [given] if isinstance(given, str) else given
    if not set(modes) <= set(MODES):
        raise ValueError(f"its pooling_mode is {given!r}; supported are {', '.join(MODES)}")
    return lambda states: torch.cat([MODES[name][1](states) for name in modes], dim=1)


def _build_dense(file: Path, device: str) -> Step:
    import torch
    from safetensors.torch import load_file

    settings = json.loads(file.read_bytes())
    name = settings.get("activation_function", "Tanh").rpartition(".")[2]
    if name not in ("Identity", "Tanh", "ReLU", "GELU") or settings.get("use_residual"):
        raise ValueError(f"{file} has a residual connection or an unsupported activation")
    weights = {key: own.float() for key, own in load_file(file.with_name("model.safetensors"), device).items()}
    weight, bias, activation = weights["linear.weight"], weights.get("linear.bias"), getattr(torch.nn, name)()
    return lambda vectors: activation(torch.nn.functional.linear(vectors, weight, bias))
