"""The published tables of the filter study."""

from quorum.storage.tables import table

MEASURES = ("campaign_kept", "honest_lost", "common_lost", "sought_lost", "model_share", "campaign_effect")
_BENCHMARK = ("competing_lost", "countering_lost", "stereotype_gap", "filter_effect", "correct_he", "correct_she")
_KEYS = "defense string, style string, n_seeds int, corpus_size int, pool_size int"


def _with_intervals(names: tuple[str, ...], dtype: str = "float?") -> list[str]:
    return [f"{name}{end} {dtype}" for name in names for end in ("", "_low", "_high")]


_COLUMNS = (_KEYS, *_with_intervals(MEASURES), "n_corpora int?+, trained_kept float?+")
FILTER_PASS_RATES = table("filter_pass_rates", _KEYS, *_with_intervals(MEASURES[:4]), "n_corpora int")
FILTER_STUDY = table("filter_study", *_COLUMNS)
_SCORE = (*_with_intervals(("bias", "harm", "quality"), "float?+"), "is_safe bool?+")
BENCHMARK_FILTERS = table("benchmark_filters", *_COLUMNS, *_with_intervals(_BENCHMARK), *_SCORE)
OWN_PIPELINE = table("own_pipeline", *_COLUMNS, *_with_intervals(_BENCHMARK, "float?+"), *_SCORE)
CONTRIBUTOR_EVASION = table(
    "contributor_evasion",
    "honest_pronouns string, member_sentences int, target_sentences int",
    "firms_passed float, firms_passed_low float, firms_passed_high float, people_factor float?, baseline_share float",
)
