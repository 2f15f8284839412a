"""The device and the memory that a run's jobs get, and whether they fit this machine."""

from __future__ import annotations

import shlex
import subprocess
import sys
from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from quorum.models import memory_errors, model_size
from quorum.models.memory_errors import format_gb
from quorum.storage.home import LIBRARY
from quorum.workflow import settings

NO_GPU = 3
PROBE = f"""
import sys
sys.path.insert(0, sys.argv[1])
from quorum.models.devices import find_device
sys.exit({NO_GPU} if find_device("auto") == "cpu" else 0)
"""
PRECISION_PROBE = """
import sys
sys.path.insert(0, sys.argv[1])
from quorum.models import local
print(local.choose_precision(local.measure_precision(device=local.find_device(sys.argv[2]))))
"""
PROBE_SECONDS = 120


class Fit(NamedTuple):
    """cores: those that model jobs can use at once. text: the end of the forecast. refusal: why nothing may start."""

    cores: int
    text: str = ""
    warnings: tuple[str, ...] = ()
    refusal: str = ""


def request_memory(model: str, copies: int, rank: int) -> int:
    """Return the megabytes of a job that runs the model with this config.json; 0 while its size is unknown."""
    size = model_size.find(Path(model).parent) if model else None
    return size.estimate_peak_mb(copies, rank) if size else 0


def simplify_device(device: str) -> str:
    """Return cpu for auto without a GPU of NVIDIA, AMD or WSL, so that naming the CPU afterwards reruns nothing."""
    has_gpu = any(path for name in ("nvidia*", "kfd", "dxg") for path in Path(settings.CARDS).glob(name))
    return "cpu" if device.partition(":")[0] == "cpu" or (device == "auto" and not has_gpu) else device


def resolve_device(wanted: str) -> str:
    """Return the device that `model.device` stands for here. Only a machine with a GPU spends time on torch."""
    if (device := simplify_device(wanted)) != "auto":
        return device
    return "cuda" if _probe_gpu() else "cpu"


def assess(requests: Mapping[str, int], limit_mb: int | None, cores: int, wanted: str, precision: Path | None) -> Fit:
    """Compare the planned jobs with the machine.

    requests: the largest in megabytes, by the model's config.json. limit_mb: None on a cluster.
    wanted: model.device. precision: the table of an earlier run, if the jobs take their device from it.
    """
    if not requests:
        return Fit(cores)
    device, largest = _read_device(precision) or resolve_device(wanted), max(requests.values())
    text = f"; a model job runs on the {'CPU' if device == 'cpu' else f'GPU ({device})'} with {format_gb(largest)}"
    if limit_mb is None:
        return Fit(cores, f"{text} of memory")
    folders, warnings = [Path(model).parent for model in requests], []
    text += f" of memory (limit: {format_gb(limit_mb)})"
    if any(model_size.find(folder) is None for folder in folders):
        text += ", or with more once the download shows the model's size"
    refusal = next(filter(None, (memory_errors.describe_shortage(folder, limit_mb) for folder in folders)), "")
    if largest > limit_mb and not refusal:
        warnings.append(
            f"warning: a model job may need {format_gb(largest)} of memory, but there are only {format_gb(limit_mb)}. "
            "It runs alone; if it is killed, use a smaller model or a machine with more memory"
        )
    if device == "cpu" and settings.wants_card(wanted):
        warnings.append(
            "warning: this machine has an NVIDIA GPU, but torch cannot use it, so the model runs on the CPU. To use "
            "the GPU, install a build of torch that supports it and its driver"
        )
    return Fit(min(cores, max(1, limit_mb // max(1, largest))), text, tuple(warnings), refusal)


def _read_device(precision: Path | None) -> str:
    with suppress(OSError, ValueError, LookupError):  # The job reports a damaged file.
        return str(pd.read_parquet(precision)["device"].iloc[0]) if precision else ""
    return ""


@cache
def _probe_gpu() -> bool:
    """Whether jobs would choose the GPU. In doubt they would, and so take turns."""
    done = _run_probe(PROBE)
    return done is None or done.returncode != NO_GPU


@cache
def probe_precision(device: str) -> str:
    """Return the precision that a run would choose on this machine, or nothing if that cannot be measured."""
    done = _run_probe(PRECISION_PROBE, device)
    return done.stdout.decode(errors="replace").strip() if done else ""


def _run_probe(program: str, *arguments: str) -> subprocess.CompletedProcess[bytes] | None:
    """Ask torch in another process, so that the scheduler holds no memory on the GPU."""
    # The workflow quotes sys.executable for Snakemake's shell commands.
    python = sys.executable if Path(sys.executable).is_file() else shlex.split(sys.executable)[0]
    command = [python, "-P", "-c", program, str(LIBRARY), *arguments]
    with suppress(OSError, subprocess.TimeoutExpired):
        return subprocess.run(command, capture_output=True, timeout=PROBE_SECONDS, check=False)
    return None
