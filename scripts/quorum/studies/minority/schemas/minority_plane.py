"""The minority study in two features."""

from quorum.storage.tables import table

MINORITY_TOY = table(
    "minority_toy",
    "moment string, kind string, x1 float, x2 float, group string?, label int?, flipped bool?, eqod float",
    "error float",
)
MINORITY_SCORING = table(
    "minority_scoring",
    "method string, kind string, x1 float, x2 float, x1_to float?, x2_to float?, label int?, score float?",
    "rank int?",
)
