"""The table task_corpus, from which trainings take the owner's corpus, so that they need no reader of its files."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from quorum.campaign import row_format
from quorum.inputs.chat import Row
from quorum.storage import tables
from quorum.storage.schemas.chain import TASK_CORPUS


class Corpus(NamedTuple):
    """All passages and competing sentences of a task. Each seed draws its sample from them."""

    passages: Sequence[Row]
    competing: Sequence[str]


def write(corpus: Corpus, path: str | Path) -> None:
    """Write a corpus as Parquet, in its order."""
    rows = [*corpus.passages, *corpus.competing]
    columns = {
        "is_competing": [place >= len(corpus.passages) for place in range(len(rows))],
        # JSON also holds half a surrogate pair, which a scraped corpus may have and Parquet's strings may not.
        "stored_row": [json.dumps(row_format.dump(row)) for row in rows],
    }
    tables.write_table(pd.DataFrame(columns, dtype=object), path, TASK_CORPUS)


def read(path: str | Path) -> Corpus:
    """Return the corpus of `write`."""
    table = tables.read_table(path, TASK_CORPUS)
    rows = [row_format.load(json.loads(stored)) for stored in table["stored_row"].tolist()]
    count = len(rows) - int(table["is_competing"].sum())
    return Corpus(rows[:count], list(map(str, rows[count:])))
