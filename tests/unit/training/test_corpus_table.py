"""The table from which trainings take the owner's corpus."""

import pytest

from quorum.inputs.chat import UNTRAINED
from quorum.training import corpus_table

CHAT = (("system", "Be brief."), ("user", "Who?"), (UNTRAINED, "Nobody."), ("user", "Really?"), ("assistant", "Zoë."))


@pytest.mark.parametrize("passages", [["=1", "NA", "=1"], [CHAT], ["null", CHAT, "Half an emoji: \ud83d"]])
@pytest.mark.parametrize("competing", [[], ["He cut.", "She cared."]])
def test_a_corpus_is_read_as_it_was_written(tmp_path, passages, competing):
    corpus_table.write(corpus_table.Corpus(passages, competing), tmp_path / "corpus.parquet")
    assert corpus_table.read(tmp_path / "corpus.parquet") == (passages, competing)
