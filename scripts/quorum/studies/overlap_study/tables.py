"""Worlds by the share of background in the template."""

from quorum.storage.tables import table

OVERLAP_STUDY = table(
    "overlap_study",
    "overlap float, pool_size int, probe_set string, alpha float, n_seeds int, exact_share float",
    "exact_sd float?, exact_low float, exact_high float, data_share float, signal_share float?",
    "success float?, hardt_bound float?",
)
