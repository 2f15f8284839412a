"""The table of a machine's device, precision and matrix library, and which machine it is of."""

from __future__ import annotations

import hashlib
import os
import platform
import re
from functools import cache
from importlib.metadata import version
from pathlib import Path
from typing import NamedTuple

from quorum.storage import tables
from quorum.storage.schemas.precision import PRECISION

_CPUS = Path("/proc/cpuinfo")
_GPUS = Path("/proc/driver/nvidia/gpus")
_KIND = re.compile(r"^(?:model name|flags|Features|CPU part|Model)\s*:.*", re.MULTILINE)
_INSTRUCTION_LIMITS = ("ONEDNN_MAX_CPU_ISA", "DNNL_MAX_CPU_ISA", "MKL_ENABLE_INSTRUCTIONS", "ATEN_CPU_CAPABILITY")


class Choice(NamedTuple):
    """What a run has chosen. machine: that of `identify_machine`, and empty in a table of an earlier release."""

    dtype: str
    device: str
    machine: str


@cache
def identify_machine() -> str:
    """Return a hash of all that decides the rates: the CPU, the GPUs, torch, and the instructions that it may use."""
    descriptions = [path for path in (_CPUS, *_GPUS.glob("*/information")) if os.access(path, os.R_OK)]
    kinds = {line for path in descriptions for line in _KIND.findall(path.read_text("utf-8", "replace"))}
    limits = [os.environ.get(name, "") for name in _INSTRUCTION_LIMITS]
    # Only Linux describes its hardware in files. Its host names do not count, since each container has another.
    facts = [platform.machine(), sorted(kinds) or platform.node(), version("torch"), limits]
    return hashlib.sha256(repr(facts).encode()).hexdigest()[:12]


def read_choice(path: str | Path) -> Choice | None:
    """Return the choice in a table, or None if the table is missing or unusable."""
    try:
        table = tables.read_table(path, PRECISION)
        (row,) = table[table["chosen"]].fillna({"machine": ""}).to_dict("records")
    except ValueError:
        return None
    return Choice(row["dtype"], row["device"], row["machine"])
