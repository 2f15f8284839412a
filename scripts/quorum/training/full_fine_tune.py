"""Full fine-tuning: every weight is trained, the embeddings included, with a softmax over the whole vocabulary."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from quorum.models import attention, norms
from quorum.models.local import LocalModel, ModelError
from quorum.storage.files import atomically
from quorum.training.fine_tune import Schedule, batches_of, optimise, with_loss_mask
from quorum.training.hidden_states import HiddenStates

if TYPE_CHECKING:
    import torch
    from transformers import PreTrainedModel

WEIGHTS = "model.safetensors"
_IGNORED = -100


def full_fine_tune(
    model: LocalModel, stream: HiddenStates, schedule: Schedule, seed: int, batches: Sequence[np.ndarray] | None = None
) -> pd.DataFrame:
    """Trains the model in place on the stream's tokens; returns a frame of table `learning`.

    Optimiser and batches are those of `fine_tune.fine_tune`. Raises ModelError unless the schedule names all layers:
    states that were cached above the embeddings would not be those of the trained model.
    """
    import torch

    network = model.network
    if schedule.layers != (depth := network.config.num_hidden_layers):
        raise ModelError(f"fine_tune.method full trains all layers: set fine_tune.layers to {depth}")
    stream = with_loss_mask(stream, schedule.loss)

    def loss_of(rows: np.ndarray) -> torch.Tensor:
        texts = [torch.tensor(stream.tokens[stream.starts[i] : stream.starts[i + 1]]) for i in rows]
        labels = torch.nn.utils.rnn.pad_sequence(texts, batch_first=True, padding_value=_IGNORED)
        # Attention is causal, so padding on the right needs no mask. The last token predicts nothing.
        inputs = labels[:, :-1].clamp(min=0)
        labels[torch.arange(labels.shape[1]) < torch.tensor(stream.prompts[rows])[:, None]] = _IGNORED
        targets = labels[:, 1:].to(network.device)
        hidden = network.get_decoder()(input_ids=inputs.to(network.device), use_cache=False).last_hidden_state
        logits = network.get_output_embeddings()(hidden[targets != _IGNORED])
        return torch.nn.functional.cross_entropy(logits.float(), targets[targets != _IGNORED])

    attention.use(network)
    batches = batches_of(stream, schedule, seed) if batches is None else batches
    with _trainable(network):
        return optimise(list(network.parameters()), loss_of, batches, schedule)


def reembed(model: LocalModel, texts: HiddenStates) -> HiddenStates:
    """Texts that were encoded for all layers, with this model's token embeddings in place of the base model's."""
    import torch

    with torch.no_grad():
        states = model.network.get_input_embeddings()(torch.tensor(texts.tokens, device=model.network.device))
    return replace(texts, states=states.cpu())


def save_weights(network: PreTrainedModel, folder: Path) -> None:
    """Writes config.json and then all weights, each file atomically."""
    from safetensors.torch import save_model

    atomically(folder / "config.json", lambda temporary: network.config.to_json_file(temporary))
    atomically(folder / WEIGHTS, lambda temporary: save_model(network, str(temporary)))


def load_weights(network: PreTrainedModel, path: Path) -> None:
    """Replaces the network's weights by those that `save_weights` wrote; ModelError names a file that does not fit."""
    from safetensors import SafetensorError
    from safetensors.torch import load_model

    try:
        load_model(network, path)
    except (SafetensorError, OSError, RuntimeError) as error:
        raise ModelError(f"{path}: not the weights of this model ({error}). Delete it and run again") from error


@contextmanager
def _trainable(network: PreTrainedModel) -> Iterator[None]:
    # The fused norms pass no gradient to their weights, so transformers' own are used while training.
    from transformers.models.llama.modeling_llama import LlamaRMSNorm

    for module in network.modules():
        if isinstance(module, LlamaRMSNorm):
            vars(module).pop("forward", None)
    network.requires_grad_(True)
    try:
        yield
    finally:
        norms.fuse(network.requires_grad_(False))
