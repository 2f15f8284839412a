"""Store a campaign that was given in memory as a file."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from hashlib import sha256
from pathlib import Path

from quorum.campaign.row_format import GivenRow
from quorum.storage import files


def store_rows(rows: Iterable[GivenRow], name: str, folder: Path) -> Path:
    """Write the rows to a file whose path follows from its content, so that the same campaign is not trained twice."""
    records = ({"text": row} if isinstance(row, str) else row for row in rows)
    content = "".join(f"{json.dumps(record)}\n" for record in records)
    stem = re.sub(r"\W+", "", name)[:60] or "unnamed"
    path = folder / ".quorum" / "campaigns" / sha256(content.encode()).hexdigest()[:12] / f"{stem}.jsonl"
    if not path.is_file():
        files.write_text(path, content)
    return path
