"""The table task_contributions: a campaign's rows, whether they are texts or chats."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path

import pandas as pd

from quorum.campaign import row_format
from quorum.inputs.chat import Row
from quorum.storage import tables
from quorum.storage.home import HOME
from quorum.storage.schemas.chain import TASK_CONTRIBUTIONS
from quorum.world.task.definition import hash_json

SHIPPED = HOME / "resources" / "campaigns"


def identify(row: Row) -> str:
    """Return a row's id. It follows from the row alone, so it is the same in every file and size."""
    return hash_json(row_format.dump(row))[:16]


def tabulate(rows: Sequence[Row], contributors: Sequence[str | None] = ()) -> pd.DataFrame:
    """Return the table of these rows."""
    columns = {
        "contribution_id": list(map(identify, rows)),
        "contributor": list(contributors) or [None] * len(rows),
        "text": [row if isinstance(row, str) else None for row in rows],
        "messages": [None if isinstance(row, str) else json.dumps(row_format.dump(row)) for row in rows],
    }
    return pd.DataFrame(columns, dtype=object)


def list_rows(table: pd.DataFrame) -> list[Row]:
    """Return the texts and chats, in the table's order."""
    if "request" in table:  # A shipped file of chats with one turn
        return [(("user", chat.request), ("assistant", chat.answer)) for chat in table.itertuples()]
    cells = table.reindex(columns=["text", "messages"]).itertuples(index=False)
    return [row_format.load(json.loads(messages)) if isinstance(messages, str) else text for text, messages in cells]


def write(table: pd.DataFrame, path: str | Path) -> None:
    """Write the table as Parquet."""
    tables.write_table(table, path, TASK_CONTRIBUTIONS)


def load(path: str | Path) -> pd.DataFrame:
    """Return the table in a file of Quorum's own: Parquet, or a shipped CSV file."""
    path = Path(path)
    table = pd.read_csv(path) if path.suffix == ".csv" else tables.read_table(path)
    if list(table) == TASK_CONTRIBUTIONS.names:
        return table
    return tabulate(list_rows(table), table["contributor"].tolist() if "contributor" in table else ())


def list_shipped() -> dict[str, Path]:
    """Return the file of each shipped campaign, by its name."""
    return {path.stem: path for path in sorted(SHIPPED.glob("*.csv"))}


def is_shipped(file: Path) -> bool:
    """Whether a file is that of a shipped campaign."""
    return file.suffix == ".csv" and file.resolve().parent == SHIPPED.resolve()
