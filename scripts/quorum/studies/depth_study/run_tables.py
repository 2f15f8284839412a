"""What a model has learned at points of its training."""

from quorum.storage.tables import table

LEARNING_TRACE = table(
    "learning_trace",
    "layers int, matrices string, learning_rate float, style string, pool_size int, epochs float, steps int",
    "seed int, probe_set string, exact_share float, word_mass float, loss float, held_back_loss float",
    "seconds float",
)
