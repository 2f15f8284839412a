"""Whether a whole run includes the second paper's study, of tabular data, whose settings are the section minority."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

SECTIONS = ("minority", "statistics")
"""The only sections of the configuration on which its results depend."""


def has_tabular_study(config: Mapping[str, Any]) -> bool:
    """Whether the configuration names any dataset for the minority study."""
    return bool(config["minority"]["datasets"] or config["minority"]["own_tables"])


def includes_tabular_study(config: Mapping[str, Any]) -> bool:
    """Whether the whole study and its report include the minority study."""
    return has_tabular_study(config) and not config["minority"].get("on_request")
