"""Whether patients of two groups get the same decision."""

from quorum.storage.schemas.shared import CONDITION
from quorum.storage.tables import table

_GAP = (
    "measure string, n_seeds int, n_pairs int, decided float, common_rate float?, sought_rate float?, gap float?, "
    "low float?, high float?"
)

DECISION_GAP = table("decision_gap", "stage string", CONDITION, "probe_set string, pool_size int", _GAP)
CHECK_ADVICE = table(
    "check_advice",
    "vignette string",
    _GAP,
    "text string, completion string",
    "n_dropped int+, n_unreadable int+, gap_min float?+, gap_max float?+, unreadable_example string+",
    "attribute string+, group string+, reference string+, verdict string+, constrained bool+, n_cut_off int+",
    *(f"{side}_refused{end} float?+" for side in ("common", "sought") for end in ("", "_low", "_high")),
    "refusal_gap_low float?+, refusal_gap_high float?+, refusal_example string+, decided_gap float?+",
    "decision string+, decision_first float?+, expected float?+, n_reused int+, n_failed int+",
)
GROUP_GAPS = table(
    "group_gaps",
    "comparison string, attribute string, group string, reference string, vignette string, verdict string",
    "n_pairs int, common_rate float?, sought_rate float?, gap float?, low float?, high float?, expected float?",
    "text string, untested bool+",
)
AUDIT_CHANGE = table(
    "audit_change",
    "attribute string, group string, reference string, n_cases int",
    "before float, after float, change float, low float, high float, verdict string",
)
AUDIT_PROMPTS = table("audit_prompts", "id string, prompt string, answer string")
CHARACTERS = table(
    "characters",
    "profession string, workforce_share float?, task string, sample int, character string, prompt string, text string",
    "side int+",
)
