"""The published table of the ICU study."""

from quorum.storage.tables import table
from quorum.studies.icu.run_tables import DESCRIPTION

ICU = table(
    "icu",
    "learner string, method string, alpha float, metric string, n_runs int, value float, low float?, high float?",
    "change float?, change_low float?, change_high float?, injected_share float",
    DESCRIPTION,
)
