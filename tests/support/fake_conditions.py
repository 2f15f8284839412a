"""A condition of the main study."""

from __future__ import annotations


def condition(**changes: object) -> dict:
    start = {"uptake": "fine_tune", "style": "varied", "strategy": "counter", "layers": 2, "overlap": 0.0}
    return start | {"pool_size": 2, "defense": "none", "strength": "none", "seed": 1} | changes
