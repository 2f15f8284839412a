"""From the firm of a run to one of another size, by the exponent that the firm study measured."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import pandas as pd

from quorum.statistics.intervals import Range

TRAININGS: Mapping[str, str] = {
    "equal_epochs": "passes over its data as often as the run's",
    "equal_steps": "trains as many steps as the run's",
}
SHIPPED_AXIS = "gender"
"""The bias axis on which the exponents of resources/firm_scaling.csv were measured."""
FORMER_LOSS = "completion"
"""The loss of runs and tables that do not record one."""


@dataclass(frozen=True)
class Transfer:
    """The run that an exponent is applied to: its loss (None: unknown), and whether its axis is another one."""

    loss: str | None = None
    other_axis: bool = False

    @classmethod
    def from_config(cls, config: Mapping[str, Any], own_scaling: bool | None = None) -> Transfer:
        """own_scaling: whether the run measured the exponents itself; by default, as the configuration says."""
        if own_scaling is None:
            own_scaling = config["planner"]["own_scaling"] and not config.get("first_look")
        loss = config.get("fine_tune", {}).get("loss", FORMER_LOSS) if config else None
        return cls(loss, not own_scaling and config.get("axis", SHIPPED_AXIS) != SHIPPED_AXIS)


@dataclass(frozen=True)
class Scaling:
    """A campaign grows as the firm to the power `exponent`, as measured with a model between two sizes of firms."""

    training: str
    model: str
    exponent: Range
    smallest: float
    largest: float
    loss: str = FORMER_LOSS

    def growth(self, start: float, size: float) -> Range:
        """How many times the campaign of a firm of `start` sentences one of `size` takes.

        Outside the measured sizes the campaign grows in proportion, as it must for a model that reproduces its data.
        The upper end there also covers the case that the power law continues. The lower end does not, because a
        campaign that grows more slowly than its corpus is diluted until it no longer changes the data.
        """
        first, last = (min(max(end, self.smallest), self.largest) for end in (start, size))
        inside = math.log(last / first)
        outside = math.log(size / start) - inside
        ends = [math.exp(k * inside + beyond * outside) for k in self.exponent for beyond in (k, 1)]
        low = min(math.exp(k * inside + outside) for k in self.exponent)
        return Range(math.exp(self.exponent.value * inside + outside), low, max(ends))

    def said(self, start: float, size: float, transfer: Transfer | None = None) -> list[str]:
        """What `growth` assumes, and where the exponent was measured under other conditions than the run's."""
        value, low, high = self.exponent
        said = [
            f"the model owner {TRAININGS[self.training]}, and a campaign grows with the corpus to the power "
            f"{value:.2f} ({low:.2f} to {high:.2f}), as measured with {self.model}, varied wording and corpora of "
            f"{self.smallest:,.0f} to {self.largest:,.0f} sentences"
        ]
        if transfer and transfer.other_axis:
            said.append(f"the exponent is borrowed from the {SHIPPED_AXIS} axis and was not measured on this one")
        if transfer and transfer.loss not in (None, self.loss):
            said.append(f"the exponent was measured with fine_tune.loss {self.loss}, and this run used {transfer.loss}")
        for whose, own in (("this corpus", size), ("the run's corpus", start)):
            if not self.smallest <= own <= self.largest:
                said.append(
                    f"{whose} is outside those sizes, where the estimate grows in proportion to the corpus and the "
                    "upper end also covers the power law"
                )
                break
        return said


def by_training(table: pd.DataFrame | None, loss: str | None = None) -> dict[str, Scaling]:
    """What table firm_scaling says of its first model; an exponent without an interval says nothing.

    Of several exponents for one way of training, the one measured with `loss` is taken, or else the first.
    """
    if table is None:
        return {}
    rows = table[table["model"].isin(table["model"].head(1)) & table["exponent_low"].notna()].to_dict("records")
    found: dict[str, Scaling] = {}
    for row in rows:
        scaling = Scaling(
            row["training"],
            row["model"],
            Range(row["exponent"], row["exponent_low"], row["exponent_high"]),
            row["smallest_firm"],
            row["largest_firm"],
            row["loss"] if pd.notna(row.get("loss")) else FORMER_LOSS,
        )
        if scaling.training not in found or scaling.loss == loss:
            found[scaling.training] = scaling
    return found
