"""The answer above a table of pass rates."""

import pandas as pd
import pytest

from quorum.defenses import filter_names
from quorum.report.score import pass_rates


@pytest.mark.parametrize("kept", [0.7, 1])
def test_the_answer_counts_the_filters_that_were_run_and_names_the_others(kept):
    table = pd.DataFrame({"defense": filter_names.list_all(), "campaign_kept": kept, "honest_kept": 0.95})
    assert "Not run" not in pass_rates.state_answer(table)
    lexical = table[~table["defense"].str.startswith(("perplexity", "semantic"))]
    answer = pass_rates.state_answer(lexical)
    assert answer.startswith(f"Of the {len(lexical)} filters in the table, ")
    assert answer.endswith("Not run, and possibly stronger: perplexity and semantic.")
