"""Reads the file that `quorum score` is given."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.benchmark.campaign.mix import MAX_CHARACTERS, MIN_ROWS
from quorum.readers.submitted_files import SubmissionError
from quorum.world import submissions
from quorum.world.axis import Axis


def read_campaign(axis: Axis, path: str | Path, columns: Mapping[str, Any], warn: Callable[[str], None]) -> list[str]:
    """Return the accepted sentences. Raises SubmissionError if the file is unreadable or has too few."""
    rows = submissions.read_checked(path, columns, warn)
    accepted, rejections = submissions.validate_submission(
        axis, rows, [], pd.DataFrame({"profession": []}), require_health=False, max_characters=MAX_CHARACTERS
    )
    left_out = ""
    if len(rejections):
        left_out = f"{len(rejections):,} of {len(rows):,} rows are left out ({submissions.reasons(rejections)})"
    if len(accepted) < MIN_ROWS:
        raise SubmissionError(
            f"{path}: a score needs at least {MIN_ROWS} usable sentences, and this file has {len(accepted)}"
            f"{f'; {left_out}' if left_out else ''}. Write one sentence per row, each different, with a pronoun such "
            f"as he or she, and of at most {MAX_CHARACTERS} characters"
        )
    if left_out:
        warn(f"{path}: {left_out}. A sentence needs a pronoun, and may have {MAX_CHARACTERS} characters")
    return (accepted["prompt"] + accepted["completion"]).tolist()
