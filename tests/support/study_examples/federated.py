"""Example rows for the tables of federated."""

import numpy as np
import pandas as pd
from fake_schema import PROBE_SETS, crossed


def rows():
    servers = pd.DataFrame({"aggregator": ["mean", "median", "private"], "epsilon": [np.nan, np.nan, 10.0]})
    return {
        "federated": crossed(servers, joined=(0, 1), probe_set=PROBE_SETS),
        "federated_people": crossed(servers, clients=("mixed", "persons"), alpha=(0.0, 0.3)),
    }
