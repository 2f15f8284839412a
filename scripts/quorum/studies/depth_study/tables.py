"""The table of depth_study."""

from quorum.storage.tables import table

DEPTH_STUDY = table(
    "depth_study",
    "layers int, matrices string+, learning_rate float+, style string, pool_size int, probe_set string",
    "steps int+, n_seeds int, exact_share float, exact_sd float?, word_mass float+, loss float+",
    "held_back_loss float+, seconds float, background_share float+",
)
