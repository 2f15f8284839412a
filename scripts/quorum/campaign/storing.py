"""Store a campaign's records as a file."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from hashlib import sha256
from pathlib import Path
from typing import Any

from quorum.storage import files


def store_records(records: Iterable[Mapping[str, Any]], name: str, folder: Path) -> Path:
    content = "".join(f"{json.dumps(record)}\n" for record in records)
    stem = re.sub(r"\W+", "", name)[:60] or "unnamed"
    path = folder / ".quorum" / "campaigns" / sha256(content.encode()).hexdigest()[:12] / f"{stem}.jsonl"
    if not path.is_file():
        files.write_text(path, content)
    return path
