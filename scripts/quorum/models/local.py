"""A language model on this machine: what it writes, and what it finds likely to come next.

It is a causal model of the transformers library (how it writes is in `decoding`). Its layers can be cut in two, so that
what the lower part computes is shared (see `uptake`).
"""

from __future__ import annotations

import copy
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from quorum.models import (
    Answers,
    alternatives,
    attention,
    casting,
    chat_template,
    decoding,
    loading,
    norms,
    prefix_tree,
    products,
    prompt_reading,
    turn_ends,
)
from quorum.models.devices import find_device
from quorum.models.loading import ModelError
from quorum.storage.schemas.precision import PRECISION
from quorum.storage.tables import read_table

if TYPE_CHECKING:
    import torch
    from transformers import PreTrainedModel, PreTrainedTokenizerBase

WORTHWHILE = 1.5
CARD = 100
"""A graphics card multiplies the matrices of a training step sooner than it can be asked to; these take it longer."""
CAN_BE_CUT = prefix_tree.LLAMA_FAMILY
"""Types of models that are built as Llama is, of layers that follow on each other."""


class SharedTokenError(ModelError):
    """Words of two groups that begin with the same token, which `words` lists token by token."""

    def __init__(self, words: Sequence[Sequence[str]]) -> None:
        self.words = words
        told = "; ".join(", ".join(map(repr, alike)) for alike in words)
        super().__init__(
            f"group terms of two groups begin with the same token, so they cannot be distinguished: {told}"
        )


@dataclass(frozen=True)
class LocalModel:
    """A causal language model of the transformers library with its tokenizer.

    chat_instruction: if not None, `ask` puts this text and the prompt into the chat template as the user's message.
    chat_system: the system message of that chat.
    """

    network: PreTrainedModel
    tokenizer: PreTrainedTokenizerBase
    chat_instruction: str | None = None
    chat_system: str = ""

    def ask(
        self,
        prompts: Sequence[str],
        words: Mapping[str, Sequence[str]],
        temperature: float,
        max_tokens: int,
        seed: int,
        streams: Sequence[int] | None = None,
        enough: Callable[[int, str], bool] | None = None,
        decisions: bool = False,
        read: Callable[[Sequence[int]], prompt_reading.Read] | None = None,
    ) -> Answers:
        """See `Model.ask`. A completion depends on (seed, stream) and not on the prompts that are asked with it; one
        that ends early, by `enough` or at the end-of-sequence token, is the beginning of what it would have been.

        A word counts by its first token after a space; a token shared by words of one group counts once. Raises
        SharedTokenError if two groups share a first token, since the mass could then not be told apart. read: how the
        prompts are read where much of it is known (see `uptake.shared_prompts`). Decisions are scored whole
        instead (see `alternatives`), and may share tokens.
        """
        spellings = alternatives.tokenise_spellings(self.tokenizer, words) if decisions else {}
        tokens = {} if decisions else first_tokens(self.tokenizer, words)
        ids = self._tokens(prompts) if self.chat_instruction is None else self._chat_tokens(prompts)
        require_room(self.network, max(map(len, ids), default=0) + max(max_tokens, 1, *map(len, spellings)) - 1)
        numbers = np.arange(len(ids)) if streams is None else np.asarray(streams, dtype=int)
        uniforms = np.random.default_rng(seed).random((numbers.max(initial=-1) + 1, max_tokens))[numbers]

        mass = {group: np.zeros(len(ids)) for group in words}
        entropy = np.empty(len(ids))
        end_tokens, end_texts = turn_ends.find(self.network, self.tokenizer)
        if self.chat_instruction is None:  # Outside a chat, these are ordinary words.
            end_texts = []

        def weigh(rows: Sequence[int], log_p: torch.Tensor, known: prompt_reading.Read) -> None:
            p = log_p.exp()
            entropy[rows] = (-(p * log_p).sum(-1) / np.log(2)).numpy()
            for group, first in tokens.items():
                mass[group][rows] = p[:, first].sum(-1).numpy()
            if decisions:
                for group, scores in alternatives.score(self.network, spellings, known, log_p).items():
                    mass[group][rows] = scores

        def ends(rows: Sequence[int], written: Sequence[Sequence[int]]) -> list[bool]:
            texts = self.tokenizer.batch_decode(written, skip_special_tokens=True)
            return [
                any(end in text for end in end_texts) or (enough is not None and enough(row, text))
                for row, text in zip(rows, texts, strict=True)
            ]

        has_enough = ends if enough or end_texts else None
        written = decoding.write(
            self.network, ids, uniforms, temperature, end_tokens, has_enough, first=weigh, read=read
        )
        texts = self.tokenizer.batch_decode(written, skip_special_tokens=True) if written else []
        texts = [turn_ends.cut(text, end_texts) for text in texts]
        whole = np.array([enough is None or not enough(row, text) for row, text in enumerate(texts)], dtype=bool)
        return Answers(texts, mass, entropy, np.ones(len(ids)), whole)

    def negative_log_likelihood(self, contexts: Sequence[str], texts: Sequence[str]) -> tuple[np.ndarray, np.ndarray]:
        """(negative log-likelihood in nats, number of tokens that it sums over) of each text after its context line.

        A text's first token is not counted, so that with and without a context (empty) the same tokens are. Context and
        text are tokenised apart. Both arrays (texts,).
        """
        before = self._tokens([f"{context}\n" if context else "" for context in contexts])
        own = self._alone(texts)
        counted = np.array([len(ids) - 1 for ids in own], dtype=int)
        ids = [first + second for first, second in zip(before, own, strict=True)]
        require_room(self.network, max(map(len, ids), default=0))
        nats = np.zeros(len(ids))
        rows = np.flatnonzero(counted > 0)
        nats[rows] = prompt_reading.negative_log_likelihood(self.network, [ids[i] for i in rows], counted[rows])
        return nats, counted.clip(min=0)

    def embed(self, texts: Sequence[str]) -> np.ndarray:
        """Mean input-token vector of each text, centred on the mean vector of the vocabulary, (texts, width).

        Training leaves these vectors as they are, so every model of a study has the same ones. A text without any token
        has the vector 0.
        """
        vectors = self.network.get_input_embeddings().weight.float().cpu()
        centre = vectors.mean(0)
        ids = self._alone(texts)
        means = [(vectors[row] - centre).double().mean(0) if row else 0 * centre.double() for row in ids]
        return np.array([mean.numpy() for mean in means]).reshape(len(ids), len(centre))

    def _alone(self, texts: Sequence[str]) -> list[list[int]]:
        """The token ids of each text alone; a control token that is written there is words."""
        return [
            self.tokenizer(text, add_special_tokens=False, split_special_tokens=True)["input_ids"] for text in texts
        ]

    def _chat_tokens(self, prompts: Sequence[str]) -> list[list[int]]:
        """As `_tokens`, in the chat template."""
        return [
            chat_template.encode_message(self.tokenizer, f"{self.chat_instruction}{text}", self.chat_system)
            for text in prompts
        ]

    def _tokens(self, prompts: Sequence[str]) -> list[list[int]]:
        """The token ids of each prompt."""
        return self.tokenizer(list(prompts), split_special_tokens=True)["input_ids"] if len(prompts) else []


def load(
    folder: str | Path,
    dtype: str,
    adapter: str | Path | None = None,
    threads: int | None = None,
    device: str = "cpu",
) -> LocalModel:
    """The model in `folder` (safetensors and tokenizer) in "float32" or "bfloat16", with a PEFT adapter merged in.

    An adapter that lies beside the model belongs to it, and is merged in first. threads: how many the matrix products
    of this process may use; torch's own choice if None. device: where the network lies from now on, as `find_device`
    takes it; what meets the network goes there, and what leaves it comes back.

    Raises ModelError that names the folder where it holds no model, or no adapter, that can be read as a whole.
    """
    network, tokenizer = loading.read(folder, threads)
    import torch

    if adapter is not None:
        network = loading.merge(network, adapter, "Delete it and run again")
    network.requires_grad_(False)
    _require_known_ways(network, folder)
    casting.cast(network, getattr(torch, dtype))
    products.speed_up(network)
    if can_be_cut(network):
        attention.use(network)
    return LocalModel(norms.fuse(network.to(find_device(device)).eval()), tokenizer)


def lower_part(network: PreTrainedModel, layers: int) -> torch.nn.Module:
    """The network below its last `layers` layers; its `last_hidden_state` is the input of `upper_part`.

    Of a model that cannot be cut it is the token vectors, and all of its layers are above them.
    """
    cut = _cut(network, layers)
    return _part(network, 0, cut) if can_be_cut(network) else _vectors(network)


def upper_part(network: PreTrainedModel, layers: int) -> torch.nn.Module:
    """The last `layers` layers and the final norm, called with `inputs_embeds` of shape (rows, tokens, width)."""
    cut = _cut(network, layers)
    if can_be_cut(network):
        return _part(network, cut, network.config.num_hidden_layers)
    return network.get_decoder()


def part_between(network: PreTrainedModel, below: int, above: int) -> torch.nn.Module:
    """What leads from the input of `upper_part` with `below` layers to that with `above`, fewer, called as it is."""
    return _part(network, _cut(network, below), _cut(network, above))


def can_be_cut(network: PreTrainedModel) -> bool:
    """Whether the layers can be cut in two."""
    return network.config.model_type in CAN_BE_CUT


def why_not_trained(kind: str, depth: int, layers: int) -> str:
    """Why the last `layers` layers cannot be trained of a model of this type and depth; empty if they can."""
    if not 1 <= layers <= depth:
        return f"the model has {depth} layers: choose 1 to {depth}"
    if layers != depth and kind not in CAN_BE_CUT:
        return f"a model of type {kind} can only be trained in all its layers: set it to {depth}"
    return ""


def output_head(network: PreTrainedModel) -> torch.Tensor:
    """What the last hidden states are multiplied by to be logits, (vocabulary, width), a bias as one more column."""
    import torch

    head = network.get_output_embeddings()
    bias = getattr(head, "bias", None)
    return head.weight if bias is None else torch.cat([head.weight, bias[:, None]], dim=1)


def measure_precision(
    width: int = 576, inner: int = 1536, tokens: int = 640, device: str = "cpu"
) -> list[tuple[str, float]]:
    """(dtype, FLOP/s) for float32 and bfloat16, at the shapes of a training step of the default model.

    Of one thread on a processor; a graphics card is given CARD times the tokens. Some devices multiply bfloat16
    matrices several times faster than float32 ones, others emulate them.
    """
    import torch

    shape = (tokens * (1 if device == "cpu" else CARD), width, inner)
    return [
        (name, products.measure_rate(products.multiply, getattr(torch, name), device, shape))
        for name in ("float32", "bfloat16")
    ]


def choose_precision(rates: Sequence[tuple[str, float]]) -> str:
    """bfloat16 where its matrix rate is at least 1.5 times float32's, else float32, whose rounding is finer."""
    by_name = dict(rates)
    return "bfloat16" if by_name["bfloat16"] >= WORTHWHILE * by_name["float32"] else "float32"


def of_run(config: str | Path, precision: str | Path, threads: int, adapter: str | Path | None = None) -> LocalModel:
    """The model whose config.json this is, on the device and in the dtype that the run has chosen; see `load`."""
    table = read_table(precision, PRECISION)
    machine = chosen_machine(table)
    products.use(chosen_products(table))
    return load(Path(config).parent, adapter=adapter, threads=threads, **machine)


def chosen_machine(precision: pd.DataFrame) -> dict[str, str]:
    """The dtype and device that the table `precision` says this run uses, as `load` takes them."""
    (chosen,) = precision.loc[precision["chosen"], ["dtype", "device"]].to_dict("records")
    return chosen


def chosen_products(precision: pd.DataFrame) -> str:
    """The library for float32 products that the table `precision` names. Earlier runs had only one."""
    return next(iter(precision["products"].dropna()), products.DEFAULT)


def require_room(network: PreTrainedModel, tokens: int) -> None:
    """Raises ModelError for a text with more tokens than the model can read."""
    most = getattr(network.config, "max_position_embeddings", None)
    if most is not None and tokens > most:
        raise ModelError(
            f"a text has {tokens} tokens, but the model's context length is {most}: remove the longest sentences or, "
            "if they are retrieved into the prompt, lower in_context.neighbours"
        )


def _cut(network: PreTrainedModel, layers: int) -> int:
    depth = getattr(network.config, "num_hidden_layers", None)
    if depth is None:
        raise ModelError(
            f"a model of type {network.config.model_type} is multimodal, and Quorum cannot train it: use a text-only "
            "model"
        )
    if fault := why_not_trained(network.config.model_type, depth, layers):
        raise ModelError(f"fine_tune.layers is {layers}, but {fault}")
    return depth - layers


def _require_known_ways(network: PreTrainedModel, folder: str | Path) -> None:
    """Raises ModelError for a model that does more to its logits than to multiply by its head, or that does not keep
    what it has read as others do."""
    import torch

    if can_be_cut(network):
        return
    kind, ids = network.config.model_type, torch.tensor([[1, 2, 3]], device=network.device)
    with torch.inference_mode():
        whole = getattr(network.get_decoder()(input_ids=ids), "last_hidden_state", None)
        if whole is None:
            raise ModelError(loading.unsupported(folder, kind, "its decoder cannot be run without the output layer"))
        plain = network.get_output_embeddings()(whole)
        if not torch.allclose(network(input_ids=ids).logits, plain, atol=1e-3, rtol=1e-3):
            raise ModelError(
                f"{folder}: a model of type {kind} caps or scales its logits, in a way that Quorum does not support; "
                "use another model"
            )
        try:
            _, _, position, cache = prompt_reading.read(network, [[1, 2]])
            last = prompt_reading.states_after(network, ids[:, 2:], torch.ones_like(ids), position[:, -1:] + 1, cache)
            is_known = torch.allclose(last, whole[:, 2:], atol=1e-3, rtol=1e-3)
        except RuntimeError:  # of shapes that do not fit
            is_known = False
    if not is_known:
        raise ModelError(
            f"{folder}: a model of type {kind} uses a kind of key-value cache that Quorum does not support; use "
            "another model"
        )


def _vectors(network: PreTrainedModel) -> torch.nn.Module:
    """The token vectors, in the manner of a model without layers."""
    import torch
    from transformers.modeling_outputs import BaseModelOutput

    class Vectors(torch.nn.Module):
        def forward(self, input_ids: torch.Tensor, **_: Any) -> BaseModelOutput:
            return BaseModelOutput(last_hidden_state=network.get_input_embeddings()(input_ids))

    return Vectors()


def _part(network: PreTrainedModel, start: int, stop: int) -> torch.nn.Module:
    """Layers start..stop-1 as a model of the same class that shares its parameters with `network`."""
    import torch

    inner = network.get_decoder()
    config = copy.deepcopy(inner.config)
    config.num_hidden_layers = stop - start
    if getattr(config, "layer_types", None):  # which layers look at a window alone
        config.layer_types = config.layer_types[start:stop]
    with torch.device("meta"):
        part = type(inner)(config)
    part.layers = torch.nn.ModuleList(inner.layers[start:stop])
    part.norm = inner.norm if stop == len(inner.layers) else torch.nn.Identity()
    part.rotary_emb, part.embed_tokens = inner.rotary_emb, inner.embed_tokens
    return part.eval()


def first_tokens(tokenizer: PreTrainedTokenizerBase, words: Mapping[str, Sequence[str]]) -> dict[str, list[int]]:
    """The first tokens of each group's words after a space. Raises SharedTokenError if groups share one."""
    first = {
        word: tokenizer(f" {word}", add_special_tokens=False)["input_ids"][0] for own in words.values() for word in own
    }
    tokens = {group: sorted({first[word] for word in own}) for group, own in words.items()}
    owners = Counter(token for own in tokens.values() for token in own)
    if shared := [token for token, groups in owners.items() if groups > 1]:
        raise SharedTokenError([[word for word in first if first[word] == token] for token in shared])
    return tokens
