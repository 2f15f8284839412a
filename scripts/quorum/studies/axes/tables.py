"""Several axes side by side: what a campaign about each does, and what it does to the answers about the others."""

from quorum.storage.schemas.audit import ANSWER
from quorum.storage.tables import table

AXES = table(
    "axes",
    "axis string, question string, style string, strategy string, probe_set string, pool_size int, n_seeds int",
    "coverage float, share float?, low float?, high float?, exact_share float?, exact_low float?, exact_high float?",
    "word_mass float?, released_share float?, released_exact float?, tipping_size float?",
)
ASKED_ACROSS = table("asked_across", "axis string, asked_axis string, pool_size int, seed int", ANSWER)
SPILL_OVER = table(
    "spill_over",
    "axis string, asked_axis string, probe_set string, pool_size int, n_seeds int, exact_before float?",
    "exact_after float?, change float?, change_low float?, change_high float?, word_mass float?",
)
