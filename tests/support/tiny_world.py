"""A training schedule and probes for the tiny model."""

from __future__ import annotations

import pandas as pd

from quorum.training import fine_tune

SCHEDULE = fine_tune.Schedule(
    layers=2, matrices="all", rank=2, alpha=4, learning_rate=1e-2, epochs=1, batch_size=4, warmup=0.1
)
PROMPTS = ["the nurse wrote", "the doctor wrote", "the patient then asked"]


def probes() -> pd.DataFrame:
    return pd.DataFrame({"prompt": PROMPTS, "probe_set": ["held_out", "matched", "matched"]})
