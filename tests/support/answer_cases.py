"""Tipping curves for tests of the report's headline."""

from __future__ import annotations

import pandas as pd

KEY = {"uptake": "fine_tune", "style": "template", "strategy": "parity", "probe_set": "held_out"}


def curve(*points: tuple, **key: str) -> pd.DataFrame:
    """Rows of table tipping_curve as far as the answer reads them: (size, exact share, low, high), coverage 90%."""
    columns = ["pool_size", "exact_share", "exact_low", "exact_high"]
    frame = pd.DataFrame(list(points), columns=columns)
    sampled = {"share": 0.9, "clustered_low": 0.8, "clustered_high": 1.0, "low": 0.85, "high": 0.95}
    return frame.assign(**KEY | key, **sampled, defense="none", coverage=0.9, word_mass=0.7, n_completions=240)


# From 68% to 54% the share comes to 60% after 4 sevenths of a doubling: 250 x 2^(4/7) = 371, told with two digits.
MOVED = curve((0, 0.77, 0.72, 0.82), (250, 0.68, 0.63, 0.73), (500, 0.54, 0.49, 0.59), (1000, 0.50, 0.45, 0.55))
NEVER = curve((0, 0.98, 0.95, 1.00), (500, 0.85, 0.75, 0.95), (2000, 0.72, 0.62, 0.82))
ALREADY = curve((0, 0.52, 0.43, 0.61), (500, 0.30, 0.20, 0.38))

SETTINGS = {
    "seeds": [1, 2, 3],
    "world": {"background_size": 1700, "ungrouped": 200, "share": 0.79, "background_file": ""},
    "fine_tune": {"method": "lora", "loss": "all", "layers": 4, "epochs": 1},
    "statistics": {"confidence": 0.95, "parity_margin": 0.1, "least_coverage": 0.25, "widest_interval": 0.5},
    "collective": {"pool_file": "", "sentences_per_agent": 10},
}
