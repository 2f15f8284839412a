"""Which kinds of sentence move a model."""

from quorum.storage.tables import table

_COMPARED = (
    "kind string, against string, background_size int, pool_size int, n_seeds int, exact_share float",
    "against_share float, gain float, gain_low float?, gain_high float?, finding string",
)
WORDING_STUDY = table("wording_study", *_COMPARED)
TUNED_WORDING = table("tuned_wording", *_COMPARED)
