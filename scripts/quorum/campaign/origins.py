"""Name a member's file and row in a message about the file into which a folder was combined."""

from __future__ import annotations

import hashlib
import json
import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from quorum.inputs.readers.reading import list_rows
from quorum.storage import files

_SPAN = r"\d+(?: to \d+)?(?![\d,]* more|\d)"
_QUOTE_OR_ROWS = re.compile(
    rf'"[^"]*"|\b[Rr]ow (?P<one>\d+)\b|\brows (?P<spans>{_SPAN}(?:(?:, | and ){_SPAN})*)(?P<more> and [\d,]+ more)?'
)


@dataclass(frozen=True)
class Origins:
    """folder: what was combined into the file. places: the member's file and row of each line; none for other files."""

    file: Path
    folder: str = ""
    places: Sequence[tuple[str, int]] = ()

    def restate(self, message: str) -> str:
        """Return a reader's message about the file, with the places that the user can edit."""
        if not self.places:
            return message
        return _QUOTE_OR_ROWS.sub(self._locate, message).replace(str(self.file), self.folder)

    def keep(self) -> None:
        """Write the places beside the file, for the job that checks the rows after the downloads."""
        content = {"sha256": _hash(self.file), "folder": self.folder, "places": self.places}
        files.write_text(_locate_record(self.file), json.dumps(content, default=int))

    def _locate(self, phrase: re.Match[str]) -> str:
        spans = re.findall(r"(\d+)(?: to (\d+))?", phrase["one"] or phrase["spans"] or "")
        if not spans or not all(0 < int(end) <= len(self.places) for span in spans for end in span if end):
            return phrase[0]
        rows_by_file = defaultdict(list)
        for first, last in spans:
            for name, row in self.places[int(first) - 1 : int(last or first)]:
                rows_by_file[name].append(row)
        located = ", ".join(f"{list_rows(rows)} of {name}" for name, rows in rows_by_file.items())
        return phrase[0][0] + located[1:] + (phrase["more"] or "")  # The phrase may begin a sentence.


def recall(file: Path) -> Origins:
    """Return the origins that were kept for a file, unless it was written again since."""
    try:
        kept = json.loads(_locate_record(file).read_bytes())
        return Origins(file, kept["folder"], kept["places"]) if kept["sha256"] == _hash(file) else Origins(file)
    except (OSError, ValueError, KeyError):
        return Origins(file)


def _locate_record(file: Path) -> Path:
    return file.with_name(f".{file.name}.origins.json")


def _hash(file: Path) -> str:
    return hashlib.sha256(file.read_bytes()).hexdigest()
