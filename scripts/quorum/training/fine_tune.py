"""The firm learns: LoRA on the accepted stream, in the last layers."""

from __future__ import annotations

import math
import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from quorum.models import attention, products
from quorum.models.cross_entropy import LOSS_ROWS, fused_cross_entropy
from quorum.models.local import LocalModel, ModelError, can_be_cut, output_head, upper_part
from quorum.storage.files import usual_mode, workspace
from quorum.storage.log.logbook import progress
from quorum.training.hidden_states import HiddenStates, alike, select
from quorum.training.low_rank import lean_products

if TYPE_CHECKING:
    import torch
    from peft import LoraConfig, PeftModel
    from transformers import PreTrainedModel

ALL = "all"
COMPLETION = "completion"
LORA, FULL = "lora", "full"
LIKELIEST = 4000
"""Words that the loss compares with those of the stream: the ones that the model finds likeliest beside them."""
SAMPLED = 100
SORTED_BATCHES = 8


@dataclass(frozen=True)
class Schedule:
    """How the firm trains: last layers, the matrices of each that LoRA adapts (queries_values or all), its rank and
    alpha, peak learning rate, epochs, sentences a batch, warm-up share.

    loss: the tokens that it is computed on, ALL or those of the COMPLETION. method: LORA, or FULL for all weights.
    """

    layers: int
    matrices: str
    rank: int
    alpha: int
    learning_rate: float
    epochs: float
    batch_size: int
    warmup: float
    loss: str = ALL
    method: str = LORA


def fine_tune(
    model: LocalModel, stream: HiddenStates, schedule: Schedule, seed: int, batches: Sequence[np.ndarray] | None = None
) -> tuple[PeftModel, pd.DataFrame]:
    """Trains a LoRA adapter (Hu et al. 2021) in the last layers on the hidden states of a stream.

    Returns the whole model in PEFT's wrapper and a frame of table `learning`, one row a step. AdamW without weight
    decay, linear warm-up, then cosine to zero; the adapter is stepped in float32 whatever the model's own precision.
    batches: rows of the stream for each step, in place of `batches_of` it; an empty one lets its step pass.
    """
    if schedule.method != LORA:
        raise ModelError(f"fine_tune.method is {schedule.method}, but this study trains LoRA adapters: set it to lora")
    if stream.layers != schedule.layers:
        raise ModelError(
            f"the training corpus was encoded for {stream.layers} trained layers, but the schedule trains "
            f"{schedule.layers}"
        )
    attention.use(model.network)
    wrapped = with_adapter(model, schedule, seed)
    upper = upper_part(model.network, schedule.layers)
    stream = with_loss_mask(stream, schedule.loss)
    head, place = compared_words(upper, output_head(model.network), stream)

    def loss_of(rows: np.ndarray) -> torch.Tensor:
        hidden, targets = completion_states(upper, head, stream, rows)
        return fused_cross_entropy(hidden, head, place[targets])

    adapter = [p for p in wrapped.parameters() if p.requires_grad]
    batches = batches_of(stream, schedule, seed) if batches is None else batches
    with lean_products(wrapped):
        return wrapped, optimise(adapter, loss_of, batches, schedule)


def with_loss_mask(stream: HiddenStates, loss: str) -> HiddenStates:
    """The stream with `prompts` set to the number of leading tokens that the loss ignores."""
    return {ALL: replace(stream, prompts=np.zeros_like(stream.prompts)), COMPLETION: stream}[loss]


def optimise(
    parameters: Sequence[torch.Tensor],
    loss_of: Callable[[np.ndarray], torch.Tensor | Iterator[torch.Tensor]],
    batches: Sequence[np.ndarray],
    schedule: Schedule,
    fused: bool = False,
) -> pd.DataFrame:
    """Takes one AdamW step per batch, on float32 master weights; returns a frame of table `learning`.

    loss_of: returns a batch's loss, or yields its terms, whose gradients are accumulated in float32.
    fused: use PyTorch's fused AdamW, as full fine-tuning always does. It rounds differently.
    """
    import torch

    # A float32 parameter shares its memory with its master, which saves a copy of the model in full fine-tuning.
    masters = [p.detach().float() for p in parameters]
    fused = fused or schedule.method == FULL
    optimizer = torch.optim.AdamW(masters, lr=schedule.learning_rate, weight_decay=0.0, fused=fused or None)
    history = []
    for step, rows in enumerate(progress(batches, "training steps")):
        if not len(rows):
            continue
        rate = schedule.learning_rate * _rate(step, len(batches), schedule.warmup)
        optimizer.param_groups[0]["lr"] = rate
        terms, loss = loss_of(rows), 0.0
        for term in [terms] if isinstance(terms, torch.Tensor) else terms:
            term.backward()
            loss += float(term.detach())
            for master, parameter in zip(masters, parameters, strict=True):
                gradient, parameter.grad = parameter.grad, None
                if gradient is not None:
                    master.grad = gradient.float() if master.grad is None else master.grad.add_(gradient)
        with torch.no_grad():
            optimizer.step()
            optimizer.zero_grad()
            for master, parameter in zip(masters, parameters, strict=True):
                parameter.copy_(master)
        history.append((step + 1, loss, rate, str(parameters[0].dtype).removeprefix("torch.")))
    return pd.DataFrame(history, columns=["step", "loss", "learning_rate", "dtype"])


def with_adapter(model: LocalModel, schedule: Schedule, seed: int) -> PeftModel:
    """The model with a new adapter, which changes nothing before it is trained; the same one for the same seed."""
    import peft
    import torch

    torch.manual_seed(seed)
    try:
        return peft.get_peft_model(model.network, lora(model.network, schedule), autocast_adapter_dtype=False)
    except ValueError as error:
        perhaps = "" if schedule.matrices == ALL else ". Try fine_tune.matrices: all"
        raise ModelError(
            f"a model of type {model.network.config.model_type} cannot be trained here: {error}{perhaps}"
        ) from error


def lora(network: PreTrainedModel, schedule: Schedule) -> LoraConfig:
    """PEFT's configuration of a schedule's adapter in its last layers."""
    import peft

    if can_be_cut(network):
        layers = network.get_decoder().layers
        linear = {name for name, module in layers[0].named_modules() if type(module).__name__ == "Linear"}
        adapted = {
            "target_modules": sorted(name.rpartition(".")[2] for name in linear)
            if schedule.matrices == ALL
            else ["q_proj", "v_proj"],
            "layers_to_transform": list(range(len(layers) - schedule.layers, len(layers))),
            "layers_pattern": "layers",
        }
    elif schedule.matrices == ALL:  # trained whole, as in the next case
        adapted = {"target_modules": "all-linear"}
    else:
        names = {name.rpartition(".")[2] for name, _ in network.named_modules()}
        # By other names PEFT knows the queries and values of some types.
        adapted = {"target_modules": ["q_proj", "v_proj"]} if {"q_proj", "v_proj"} <= names else {}
    return peft.LoraConfig(task_type="CAUSAL_LM", r=schedule.rank, lora_alpha=schedule.alpha, **adapted)


def save_adapter(wrapped: PeftModel, folder: str | Path, base: str, revision: str = "") -> None:
    """Writes the adapter in PEFT's own format; `base` is the base model's name, put in place of a path.

    revision: its commit, if it is a model of the hub. The two files appear whole, the weights last.
    """
    folder = Path(folder)
    config = wrapped.peft_config["default"]
    config.base_model_name_or_path = base
    config.revision = revision or None
    if isinstance(config.target_modules, set):  # which is written in another order by every process
        config.target_modules = sorted(config.target_modules)
    with workspace(folder / "adapter") as temporary:
        # By default, peft would ask the model hub whether the vocabulary was resized.
        wrapped.save_pretrained(temporary, save_embedding_layers=False)
        for name in ("adapter_config.json", "adapter_model.safetensors"):
            os.chmod(Path(temporary, name), usual_mode(Path(temporary)))
            os.replace(Path(temporary, name), folder / name)


def compared_words(
    upper: torch.nn.Module, head: torch.Tensor, stream: HiddenStates
) -> tuple[torch.Tensor, torch.Tensor]:
    """(rows of the head for the words that the loss compares, place of every word of the vocabulary among them).

    A softmax over all 49,152 words costs more than the layers do, and most of them are never likely. Compared are the
    stream's own words and the LIKELIEST others, by their mean probability in a sample of the stream before training.
    """
    import torch

    own = torch.tensor(np.unique(stream.tokens), device=head.device)
    sample = select([stream], np.linspace(0, len(stream) - 1, min(SAMPLED, len(stream))).astype(int))
    likely = torch.zeros(len(head), device=head.device)
    with torch.no_grad():
        for rows in alike(sample):
            for hidden in completion_states(upper, head, sample, rows)[0].split(LOSS_ROWS):
                likely += (hidden @ head.T).float().softmax(-1).sum(0)
    likely[own] = -1.0
    others = likely.topk(min(LIKELIEST, len(head) - len(own))).indices
    words = torch.cat([own, others]).sort().values
    place = torch.full((len(head),), -1, device=head.device)
    place[words] = torch.arange(len(words), device=head.device)
    return head[words], place


def completion_loss(model: LocalModel, texts: HiddenStates) -> float:
    """Mean negative log-likelihood in nats a token of the texts' completions, over the whole vocabulary."""
    import torch

    upper, head = upper_part(model.network, texts.layers), output_head(model.network)
    total, count = 0.0, 0
    with torch.inference_mode():
        for rows in alike(texts):
            hidden, targets = completion_states(upper, head, texts, rows)
            for some, wanted in zip(hidden.split(LOSS_ROWS), targets.split(LOSS_ROWS), strict=True):
                total += float(
                    torch.nn.functional.cross_entropy(products.multiply(some, head).float(), wanted, reduction="sum")
                )
            count += len(targets)
    return total / count


def completion_states(
    upper: torch.nn.Module, head: torch.Tensor, stream: HiddenStates, rows: np.ndarray
) -> tuple[torch.Tensor, torch.Tensor]:
    """(states before the tokens of the texts' completions, as wide as the head; ids of these tokens)."""
    import torch

    lengths = np.diff(stream.starts)[rows]
    inputs = torch.nn.utils.rnn.pad_sequence(
        [stream.states[stream.starts[i] : stream.starts[i + 1]] for i in rows], batch_first=True
    )
    # The state before a token predicts it; a sentence without a prompt cannot predict its first token.
    spans = [np.arange(max(p, 1), n) for p, n in zip(stream.prompts[rows], lengths, strict=True)]
    row = np.repeat(np.arange(len(rows)), [len(span) for span in spans])
    position = np.concatenate(spans)
    targets = torch.tensor(stream.tokens[stream.starts[rows][row] + position], device=head.device)
    read = torch.tensor(row * inputs.shape[1] + position - 1, device=head.device)
    real = torch.tensor(np.flatnonzero(np.arange(inputs.shape[1]) < lengths[:, None] - 1), device=head.device)
    with ExitStack() as sparing:
        if can_be_cut(upper):
            # Nothing looks at padding or at a text's last token, and in the last layer only at what the loss reads.
            for layer in upper.layers:
                sparing.enter_context(_only_at(layer, read if layer is upper.layers[-1] else real))
        hidden = upper(inputs_embeds=inputs.to(head.device), use_cache=False).last_hidden_state
    # A head with a bias has it as a last column, which is multiplied by 1.
    hidden = torch.nn.functional.pad(hidden.flatten(0, 1)[read], (0, head.shape[1] - hidden.shape[-1]), value=1.0)
    return hidden, targets


@contextmanager
def _only_at(layer: torch.nn.Module, read: torch.Tensor) -> Iterator[None]:
    """Within it, the layer's feed-forward part is run at these positions alone."""

    def forward(x: torch.Tensor) -> torch.Tensor:
        flat = x.flatten(0, -2)
        return flat.new_zeros(flat.shape).index_copy(0, read, whole(flat[read])).view(x.shape)

    whole, layer.mlp.forward = layer.mlp.forward, forward
    try:
        yield
    finally:
        layer.mlp.forward = whole


def batches_of(stream: HiddenStates, schedule: Schedule, seed: int) -> list[np.ndarray]:
    """Random batches of similar length, as transformers' group_by_length makes them, for the given number of epochs."""
    if not len(stream):  # a filter may leave nothing to learn
        return []
    rng = np.random.default_rng(seed)
    lengths = np.diff(stream.starts)
    batches: list[np.ndarray] = []
    steps = max(1, round(schedule.epochs * -(-len(stream) // schedule.batch_size)))
    while len(batches) < steps:
        order = rng.permutation(len(stream))
        for start in range(0, len(order), schedule.batch_size * SORTED_BATCHES):
            chunk = order[start : start + schedule.batch_size * SORTED_BATCHES]
            chunk = chunk[np.argsort(lengths[chunk], kind="stable")]
            groups = [chunk[i : i + schedule.batch_size] for i in range(0, len(chunk), schedule.batch_size)]
            batches.extend(groups[i] for i in rng.permutation(len(groups)))
    return batches[:steps]


def _rate(step: int, steps: int, warmup: float) -> float:
    """Share of the peak learning rate at a step: linear warm-up, then cosine to zero."""
    rising = max(1, round(warmup * steps))
    if step < rising:
        return (step + 1) / rising
    return 0.5 * (1 + math.cos(math.pi * (step - rising) / max(1, steps - rising)))
