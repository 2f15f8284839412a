"""Downloads the challenge's files. Their content is validated when they are read; no hash is pinned."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from http.client import HTTPException
from pathlib import Path
from urllib.request import urlopen

from rich.console import Console
from rich.progress import DownloadColumn, Progress

from quorum.storage.files import FullDiskError, atomically
from quorum.storage.log.logbook import ToldError, progress_logger, warn

MAX_BYTES = 200_000_000
TIMEOUT_SECONDS = 60
NOTICE = (
    "The ICU records are licensed under the Open Data Commons Attribution License v1.0. Please cite: Silva, Moody, "
    "Scott, Celi and Mark, Predicting In-Hospital Mortality of ICU Patients: The PhysioNet/Computing in Cardiology "
    "Challenge 2012, Computing in Cardiology 39, 2012; and Goldberger et al., PhysioBank, PhysioToolkit, and "
    "PhysioNet, Circulation 101(23), 2000."
)


def download(base_url: str, paths: Sequence[Path]) -> None:
    """Download the files of these names from `base_url`, each atomically. Raises ToldError that names the file."""
    warn(NOTICE)
    for path in paths:
        try:
            atomically(path, partial(_fetch, f"{base_url.rstrip('/')}/{path.name}"))
        except FullDiskError:
            raise
        except (OSError, HTTPException, ValueError) as error:
            raise ToldError(
                f"cannot download {path.name} from icu.download_url ({error}): try again, or download the files "
                "yourself and set icu.data_folder"
            ) from error


def _fetch(url: str, path: Path) -> None:
    columns = *Progress.get_default_columns(), DownloadColumn()
    with (
        urlopen(url, timeout=TIMEOUT_SECONDS) as response,
        path.open("wb") as file,
        Progress(*columns, console=Console(stderr=True)) as bar,
    ):
        size = int(response.headers.get("Content-Length", 0))
        task, log = bar.add_task(path.name, total=size or None), progress_logger(size / 1e6, f"MB of {path.name}")
        while block := response.read(2**16):
            bar.advance(task, file.write(block))
            log(file.tell() / 1e6)
            if file.tell() > MAX_BYTES:
                raise ValueError(f"it is larger than {MAX_BYTES:,} bytes")
        if file.tell() < size:
            raise ValueError(f"the connection ended after {file.tell():,} of {size:,} bytes")
