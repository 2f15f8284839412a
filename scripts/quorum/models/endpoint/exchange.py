"""Answers as a table, to be published beside the results that they led to, and taken over by others."""

from __future__ import annotations

import hashlib
import json
import logging
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from pathlib import Path

import pandas as pd
import pyarrow.parquet as pq

from quorum.models.endpoint import answers, names
from quorum.models.endpoint.cache import Cache, Kept
from quorum.storage import tables
from quorum.storage.formats import FORMAT, FORMATS
from quorum.storage.log import logbook
from quorum.storage.schemas.answers import ANSWERS

COMMIT = "commit"
"""What the commit that asked is called among a table's attributes."""


def exported(cache: Cache, keys: Iterable[bytes]) -> pd.DataFrame:
    """Table answers: those of the keys that the cache holds, whole, in the order of their keys."""
    rows = []
    for kept in cache.kept(keys):
        manner = json.loads(kept.request.partition("\n")[0])
        rows.append(
            {
                "key": kept.key.hex(),
                "server": manner["server"],
                "model": manner["model"],
                "answered_at": datetime.fromtimestamp(kept.answered_at, UTC).isoformat(),
                "request": kept.request,
                "response": kept.response,
                "answered_by": names.published(kept.answer.model) or None,
            }
        )
    return tables.as_table(rows, ANSWERS)


def import_once(cache: Cache, path: str | Path) -> int:
    """Puts the answers of the Parquet file of table answers into the cache; returns how many were new.

    A file that was imported before is not read again. Rows whose response is no answer by today's rules are left out,
    and told of. Raises tables.TableError that names the file and the row: not a table of answers, or one whose key is
    not that of its request. Then nothing is imported.
    """
    try:
        sha256 = hashlib.sha256(Path(path).read_bytes()).hexdigest()
    except OSError as error:
        raise tables.TableError(f"{path}: cannot be read ({error}); it is named in endpoint.answers_file") from error
    if cache.has_imported(sha256):
        return 0
    frame = tables.read_table(path, ANSWERS, remedy="Download it again from where it was published.")
    found, faults = list[Kept](), list[str]()
    for number, row in enumerate(frame.to_dict("records")):
        try:
            found.append(_kept(row, f"{path}: row {number}"))
        except answers.MalformedError as error:
            faults.append(f"row {number}: {error}")
    if faults:
        logbook.warn(
            f"{path}: {len(faults)} of {len(frame)} rows have no valid response and are skipped; the first is: "
            f"{faults[0]}"
        )
    new = cache.store(found, made_by(path))
    cache.note_import(sha256)
    logging.info("%s: %d answers, %d of them new", path, len(frame), new)
    return new


def made_by(path: str | Path) -> str:
    """The commit that asked for the answers of such a file, as well as it is known; empty for one of this format."""
    written_as = tables.format_of(pq.read_schema(path))
    return tables.attributes(path).get(COMMIT) or (FORMATS[written_as] if written_as < FORMAT else "")


def _kept(row: Mapping[str, str], where: str) -> Kept:
    key = hashlib.sha256(row["request"].encode()).digest()
    if key.hex() != row["key"]:
        raise tables.TableError(f"{where}: the key does not match the request")
    try:
        answer = answers.read_again(row["request"], row["response"])
        answered_at = datetime.fromisoformat(row["answered_at"]).timestamp()
    except answers.MalformedError:
        raise
    except (ValueError, LookupError, TypeError, RecursionError) as error:
        raise tables.TableError(f"{where}: not a valid request and response ({error})") from error
    return Kept(key, row["request"], row["response"], answer, answered_at)
