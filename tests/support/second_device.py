"""A second device for tests, made of the processor's memory: it computes the same, and its tensors do not mix.

What torch refuses between a processor and a graphics card it refuses here: an operation on tensors of both, and numpy()
of what lies on the card. So code that runs here names a device for every tensor that it makes.
"""

from __future__ import annotations

import torch
from torch.utils._pytree import tree_leaves, tree_map
from torch.utils.backend_registration import _setup_privateuseone_for_python_backend

NAME = "second"
_setup_privateuseone_for_python_backend(NAME)
# Activation checkpointing restores the state of autocast, which asks for this.
getattr(torch, NAME).get_amp_supported_dtype = lambda: [torch.bfloat16, torch.float16]
_COPIES = {torch.ops.aten.copy_.default, torch.ops.aten._to_copy.default}


class Tensor(torch.Tensor):
    """A tensor of the second device; held: the one of the processor that it stands for."""

    @staticmethod
    def __new__(cls, held: torch.Tensor) -> Tensor:
        layout = {"strides": held.stride(), "storage_offset": held.storage_offset(), "dtype": held.dtype}
        return torch.Tensor._make_wrapper_subclass(cls, held.shape, device=torch.device(NAME, 0), **layout)

    def __init__(self, held: torch.Tensor):
        self.held = held

    def tolist(self) -> list:
        return self.held.tolist()

    def untyped_storage(self) -> torch.UntypedStorage:
        return self.held.untyped_storage()

    def data_ptr(self) -> int:
        return self.held.data_ptr()

    @classmethod
    def __torch_dispatch__(cls, op, types, args=(), kwargs=None):
        kwargs = kwargs or {}
        given = tree_leaves((args, kwargs))
        # As on a card, a single number may come from anywhere.
        if op not in _COPIES and any(isinstance(x, torch.Tensor) and not isinstance(x, cls) and x.ndim for x in given):
            raise RuntimeError(f"{op}: tensors on two devices")
        found = op(*tree_map(_held, args), **tree_map(_held, kwargs))
        if op._schema.is_mutable and "out" not in kwargs:
            return args[0] if op._schema.returns else None
        if torch.device("cpu") in [x for x in given if isinstance(x, torch.device)]:
            return found
        return tree_map(lambda x: cls(x) if isinstance(x, torch.Tensor) else x, found)


def _held(x: object) -> object:
    if isinstance(x, torch.device):
        return torch.device("cpu")
    return x.held if isinstance(x, Tensor) else x


def _empty(size, dtype=None, layout=None, device=None, pin_memory=None, memory_format=None):
    return Tensor(torch.empty(size, dtype=dtype, device="cpu"))


def _empty_strided(size, stride, dtype=None, layout=None, device=None, pin_memory=None):
    return Tensor(torch.empty_strided(size, stride, dtype=dtype, device="cpu"))


def _copy_from(source, target, non_blocking=False):
    _held(target).copy_(_held(source))
    return target


_LIBRARY = torch.library.Library("aten", "IMPL")
for _name, _made in {"empty.memory_format": _empty, "empty_strided": _empty_strided, "_copy_from": _copy_from}.items():
    _LIBRARY.impl(_name, _made, "PrivateUse1")
