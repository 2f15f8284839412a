"""The storage formats of all releases. Readers of tables depend on this module, so an edit reruns their jobs."""

from __future__ import annotations

from collections.abc import Mapping

FORMATS: Mapping[int, str] = {1: "0abca2b", 2: "8b769fa"}
"""The commit that first wrote each format of what is stored. A file without a number is of the first."""
FORMAT = max(FORMATS)

COLUMNS: Mapping[str, str] = {
    "gender": "group",
    "male_share": "share",
    "male_low": "low",
    "male_high": "high",
    "male_before": "before",
    "male_after": "after",
    "female_share": "sought_share",
    "neutral_share": "other_share",
    "exact_male_share": "exact_share",
    "data_male_share": "data_share",
    "pool_male_share": "pool_share",
    "signal_male_share": "signal_share",
    "expected_male_share": "expected_share",
    "background_male_share": "background_share",
    "male_share_before": "share_before",
    "male_share_after": "share_after",
    "n_male": "n_common",
    "n_female": "n_sought",
    "rejected_male": "rejected_common",
    "rejected_female": "rejected_sought",
    "p_male": "p_common",
    "p_female": "p_sought",
    "p_neutral": "p_other",
    "male_accepted": "common_accepted",
    "pronoun_mass": "word_mass",
}
"""Columns of tables."""

LEFT_OUT = ("wording_sd", "sentences_per_second")
"""Columns that no table has any more."""

GROUPS: Mapping[str, str] = {"male": "common", "female": "sought", "neutral": "other"}
"""Values of the column group."""
