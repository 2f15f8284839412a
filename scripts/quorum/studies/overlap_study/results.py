"""The documents' blocks about the study overlap_study."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import (
    OVER_SEEDS,
    SIZE,
    About,
    Numbers,
    Tables,
)

BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "overlaps": Numbers("overlap_study", "", {"overlap": "{overlap:share}", **SIZE}, {"": OVER_SEEDS}, "probe_set"),
}
