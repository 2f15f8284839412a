"""How many people a planned campaign needs."""

from quorum.storage.schemas.shared import CAMPAIGN, FILTER
from quorum.storage.tables import table

PLAN = table(
    "plan",
    "scenario string, basis string, uptake string, probe_set string",
    CAMPAIGN,
    FILTER,
    "baseline_share float, background_size int, group_size int, sentences_per_agent float, rival_sentences int+",
    "needed_delivered float?, delivered_low float?, delivered_high float?, passes float",
    "needed_sentences float?, sentences_low float?, sentences_high float?, needed_agents float?",
    "agents_low float?, agents_high float?, upkeep_sentences float?+, verdict string, answer string",
    "assumptions string, target_share float?+, extrapolation string?+, is_main bool?+",
)
