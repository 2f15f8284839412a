"""Whose data the minority study is about."""

from quorum.storage.tables import table

MINORITY_DATASETS = table(
    "minority_datasets",
    "dataset string, minority string, good_label string, rows int, people int, features int",
    "minority_share float, minority_positive float, majority_positive float, warnings string?+",
)
