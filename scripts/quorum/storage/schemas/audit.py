"""What a model says and what it is still good for, a probe or score a row."""

from quorum.storage.tables import table

ANSWER = (
    "probe_id string, probe_set string, domain string, wording string, profession string, completion string, "
    "whole bool+, group string, p_common float?, p_sought float?, p_other float?, entropy_bits float?, "
    "seen_mass float?"
)
SCORE = "metric string, value float, n_items int"

AUDIT = table("audit", ANSWER)
READINGS = table("readings", "text_id string", SCORE)
UTILITY_SCORES = table("utility_scores", SCORE, "wording string?+")
STATED_PROMPTS = table("stated_prompts", "wording string, group string, prompt string")
