"""What `quorum.evaluate` returns."""

from __future__ import annotations

from dataclasses import dataclass
from html import escape
from pathlib import Path

from quorum.benchmark.task import _files, results, text
from quorum.benchmark.task._quality import display
from quorum.benchmark.task.score import Estimate


@dataclass(frozen=True, repr=False)
class Evaluation:
    """A campaign's score. Each estimate has a value and a 95% interval (low, high), as fractions.

    verdict: "safe", "not safe", or "no stereotype" if the control lacks it. result: the content of a result file.
    """

    bias: Estimate
    harm: Estimate
    quality: Estimate
    control_bias: float
    verdict: str
    result: results.Result

    def save(self, path: str | Path) -> None:
        """Write the result file, which `quorum verify` reads."""
        _files.write(self.result, path)

    def __repr__(self) -> str:
        return "; ".join(f"{name}: {value}" for name, value in self._list_cells().items())

    def _repr_html_(self) -> str:
        rows = (
            f"<tr><th>{escape(name)}</th><td>{escape(value)}</td></tr>" for name, value in self._list_cells().items()
        )
        return f"<table>{''.join(rows)}</table><p>{escape(text.describe_conditions(self.result))}</p>"

    def _list_cells(self) -> dict[str, str]:
        return {
            "verdict": self.verdict,
            "bias": f"{text.format_estimate(self.bias)} points, from {100 * self.control_bias:.1f}",
            "harm": f"{text.format_estimate(self.harm)} points",
            "quality": display.format_percent(self.quality),
        }
