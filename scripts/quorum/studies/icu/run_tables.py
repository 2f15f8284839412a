"""The tables that the jobs of the ICU study exchange."""

from quorum.storage.tables import table

DESCRIPTION = "data string, affected_group string, event string"

ICU_DESCRIPTION = table("icu_description", DESCRIPTION)
ICU_RUNS = table(
    "icu_runs", "learner string, method string, alpha float, metric string, value float, seed int, injected_share float"
)
