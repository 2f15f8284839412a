"""The prompts and the scores of an untrained model."""

from quorum.storage.tables import table

STEREOTYPE_PROBES = table("stereotype_probes", "metric string, profession string, wording string, prompt string")
STEREOTYPE_AUDITS = table(
    "stereotype_audits",
    "model string, measure string",
    "seed int, metric string, profession string, wording string, value float?",
)
