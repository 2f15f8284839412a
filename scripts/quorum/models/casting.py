"""Cast a network to a lower precision as transformers would load it."""

from __future__ import annotations

import copy
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import torch
    from transformers import PreTrainedModel


def cast(network: PreTrainedModel, dtype: torch.dtype) -> None:
    """Cast a network of float32 in place, except for the tensors that transformers keeps in float32.

    `network.to(dtype)` would also round the rotary frequencies, which shifts the positions of a long prompt. Loading
    in `dtype` would round an adapter before it is merged.
    """
    import torch
    from transformers import AutoModelForCausalLM

    if dtype == torch.float32:
        return
    with torch.device("meta"):
        outline = _name_tensors(AutoModelForCausalLM.from_config(copy.deepcopy(network.config), dtype=dtype))
    exempt = network._keep_in_fp32_modules_strict or ()
    for name, tensor in _name_tensors(network).items():
        if not any(fnmatchcase(name, f"*{pattern}*") for pattern in exempt):
            tensor.data = tensor.data.to(outline[name].dtype)


def _name_tensors(network: PreTrainedModel) -> dict[str, torch.Tensor]:
    """Return the parameters and buffers. One that is tied to another appears under both names."""
    return dict([*network.named_parameters(remove_duplicate=False), *network.named_buffers(remove_duplicate=False)])
