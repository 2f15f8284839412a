"""Example rows for the tables of filter_study."""

import pandas as pd
from fake_schema import crossed


def rows():
    cells = crossed(pd.DataFrame({"style": ["none", "varied"]}), defense=("none", "contributor", "gopher"))
    members = pd.DataFrame({"member_sentences": [1, 2, 2], "target_sentences": [1, 1, 2]})
    evasion = crossed(members, honest_pronouns=("independent", "correlated"))
    filters = ("none", "keyword", "contributor", "contributor_evaded", "gopher", "gopher_documents")
    benchmark = crossed(pd.DataFrame({"style": ["none", "crossed", "bug_swapped", "one_statement"]}), defense=filters)
    return {
        "benchmark_filters": benchmark,
        "filter_pass_rates": cells,
        "filter_study": cells,
        "own_pipeline": cells,
        "contributor_evasion": evasion,
    }
