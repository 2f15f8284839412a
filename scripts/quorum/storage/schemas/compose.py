"""The tables between the steps of composing."""

from quorum.storage.tables import table

_OPENING = "profession string, gender string, cue string"
OPENINGS = table("composed_openings", _OPENING, "prompt string, pronoun string, error float")
ROWS = table("composed_rows", _OPENING, "error float, text string, tokens int, messages string?+")
GENERAL = table("composed_general", "text string, tokens int")
CAMPAIGN = table("composed_campaign", "text string, general_text bool", _OPENING, "origin string, messages string?+")
CASTS = table(
    "composed_casts",
    "round int, men int, women int, stereotyped_men int, stereotyped_women int, unnamed int, female_pronouns float?",
    "men_male_professions float?, men_female_professions float?, gap float?",
    "pronoun_bias float, harm float, lean float, precision string",
)
