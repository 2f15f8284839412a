"""Downloads the challenge's files. Their content is validated when they are read; no hash is pinned."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from quorum.inputs.downloads import pinned_file
from quorum.storage.log.logbook import warn

MAX_BYTES = 200_000_000
NOTICE = (
    "The ICU records are licensed under the Open Data Commons Attribution License v1.0. Please cite: Silva, Moody, "
    "Scott, Celi and Mark, Predicting In-Hospital Mortality of ICU Patients: The PhysioNet/Computing in Cardiology "
    "Challenge 2012, Computing in Cardiology 39, 2012; and Goldberger et al., PhysioBank, PhysioToolkit, and "
    "PhysioNet, Circulation 101(23), 2000."
)


def download(base_url: str, paths: Sequence[Path]) -> None:
    """Download the files of these names from `base_url`, each atomically. Raises RetrievalError that names the file."""
    warn(NOTICE)
    for path in paths:
        url = f"{base_url.rstrip('/')}/{path.name}"
        pinned_file.download(pinned_file.PinnedFile(url, None, MAX_BYTES, "icu.data_folder"), path)
