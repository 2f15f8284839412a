"""The first paper's campaign beside Quorum's, at the paper's sizes."""

from quorum.storage.tables import table

PAPER_CAMPAIGN = table(
    "paper_campaign",
    "style string, strategy string, pool_size int, probe_set string, n_seeds int, data_share float",
    "exact_share float?, exact_low float?, exact_high float?",
    "share float?, clustered_low float?, clustered_high float?, coverage float",
)
