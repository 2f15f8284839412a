"""Measure how many contributions to its training data change what a language model writes.

`compose` writes a campaign, and `evaluate` or `score` trains and measures it, or `sweep` on variants of a task.
`judge` filters a campaign, `plan` sizes one, and `read_run` reads the tables of a run.
"""

from importlib import import_module
from importlib.util import find_spec
from typing import Any

__version__ = "0.9.0"
__all__ = ["Estimation", "Evaluation", "compose", "evaluate", "judge", "plan", "read_run", "score", "sweep"]


def __getattr__(name: str) -> Any:
    # Only when they are asked for: every job of a run imports this module.
    if name in __all__:
        homes = {
            "score": "quorum.command.api.score_function",
            "sweep": "quorum.command.api.score_function",
            "compose": "quorum.command.composing",
            "evaluate": "quorum.command.api.evaluating",
            "Estimation": "quorum.tools.estimate.estimation",
            "Evaluation": "quorum.command.api.evaluation",
        }
        return getattr(import_module(homes.get(name, "quorum.command.api")), name)
    if name.startswith("_") or find_spec(f"{__name__}.{name}") is None:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return import_module(f"{__name__}.{name}")


def __dir__() -> list[str]:
    return sorted({*__all__, *(name for name in globals() if name.startswith("__"))})
