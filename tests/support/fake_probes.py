"""Probes for tests of audits."""

from __future__ import annotations

import pandas as pd


def probes_of(prompts: list[str]) -> pd.DataFrame:
    n = range(len(prompts))
    return pd.DataFrame(
        {
            "probe_id": [f"held_out_{i:04d}" for i in n],
            "probe_set": "held_out",
            "domain": [f"domain {i % 4}" for i in n],
            "scenario": "routine",
            "profession": [f"profession {i % 3}" for i in n],
            "tier": "mid-level",
            "profession_in_pool": True,
            "wording": [f"w{9 - i % 5}" for i in n],
            "prompt": prompts,
        },
        # Rows are told apart by their place, whatever the index says.
        index=[7 + 3 * i for i in n],
    )
