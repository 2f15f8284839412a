"""Example rows for the tables of rounds."""

import numpy as np
from fake_schema import PROBE_SETS, crossed, every


def rows():
    asked = every(probe_set=PROBE_SETS)
    policies = crossed(asked, policy=("retrain", "update"))
    return {
        "rounds": crossed(policies, round=(1, 2, 3, 4)).assign(voices=lambda rows: 100 * (rows["round"] == 2)),
        "half_lives": policies.assign(half_life=policies.policy.map({"update": 1.5}), half_life_high=np.nan),
    }
