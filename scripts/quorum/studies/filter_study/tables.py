"""The published tables of the filter study."""

from quorum.storage.tables import table

MEASURES = ("campaign_kept", "honest_lost", "common_lost", "sought_lost", "model_share", "campaign_effect")
_COLUMNS = (
    "defense string, style string, n_seeds int, corpus_size int, pool_size int",
    *(f"{name}{end} float?" for name in MEASURES for end in ("", "_low", "_high")),
)
FILTER_STUDY = table("filter_study", *_COLUMNS)
OWN_PIPELINE = table("own_pipeline", *_COLUMNS)
CONTRIBUTOR_EVASION = table(
    "contributor_evasion",
    "honest_pronouns string, member_sentences int, target_sentences int",
    "firms_passed float, firms_passed_low float, firms_passed_high float, people_factor float?, baseline_share float",
)
