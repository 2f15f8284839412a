"""Keep a copy of each audit, so that the next one destroys nothing."""

from __future__ import annotations

import re
import shutil
from datetime import datetime
from hashlib import sha256
from pathlib import Path

from quorum.storage import format_marks

TABLE, TEXTS = "check_advice.parquet", "characters.parquet"


def keep(audit: Path, label: str = "", table_name: str = TABLE) -> Path | None:
    """Copy an audit's folder to audits/ beside it, and return the copy. An audit that is there is not copied again."""
    table = audit / table_name
    if not table.is_file():
        return None
    digest, archive = sha256(table.read_bytes()).hexdigest()[:8], audit.parent / "audits"
    name = re.sub(r"[^\w-]+", "-", label)[:40].strip("-")
    ending = f"_{name}_{digest}" if name else f"_{digest}"
    if earlier := sorted(archive.glob(f"[!.]*{ending}")):
        return earlier[0]
    copy = archive / f"{datetime.fromtimestamp(table.stat().st_mtime).astimezone():%Y-%m-%d_%H%M%S}{ending}"
    unfinished = copy.with_name(f".{copy.name}")
    shutil.copytree(audit, unfinished, dirs_exist_ok=True)
    format_marks.mark_folder(unfinished, format_marks.AUDIT)
    return unfinished.rename(copy)
