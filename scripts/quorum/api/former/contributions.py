"""What `quorum.contributions` offered at 0abca2b."""

from __future__ import annotations

from collections.abc import Iterable

import pandas as pd

from quorum.api import AXIS
from quorum.former import moved
from quorum.former.tables import with_former_names
from quorum.readers.submitted_files import read_submission
from quorum.world import submissions
from quorum.world.axis import read_axis
from quorum.world.contributions import accepted_stream, assemble_stream

__all__ = ["accepted_stream", "assemble_stream", "read_submission", "validate_submission"]

moved("contributions", "quorum.world.contributions and quorum.world.submissions")


def validate_submission(
    submission: pd.DataFrame,
    health_terms: Iterable[str],
    professions: pd.DataFrame,
    max_characters: int = submissions.MAX_CHARACTERS,
    taken: Iterable[str] = (),
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """(accepted, rejections) of a submission with a column text, about men and women."""
    axis = read_axis(AXIS / "axis.yaml")
    accepted, rejections = submissions.validate_submission(
        axis, submission, health_terms, professions, taken, max_characters=max_characters
    )
    return with_former_names(accepted), rejections
