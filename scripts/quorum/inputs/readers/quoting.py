"""Decide whether the quotation marks in a text table are CSV quoting, or belong to its texts.

Tab-separated files have two conventions. Google Sheets quotes and escapes nothing, while pandas, R and Excel quote as
in CSV. Excel also quotes a cell that has a comma.
"""

from __future__ import annotations

import io
import re
from itertools import islice

from quorum.inputs.readers.reading import Reading, quote

_MIN_WORDS = 4


def choose_separator(text: str, detected: str, header: int, file_name: str) -> str:
    """Return a tab for a .tsv or .txt file of one column, whose commas are part of its texts."""
    if not re.search(r"(?i)\.(?:tsv|txt)(?:\.gz)?$", file_name) or "\t" in text:
        return detected
    return detected if detected in next(islice(io.StringIO(text, newline=""), header, None), "") else "\t"


def keeps_marks(text: str, separator: str, header: int, file_name: str, has_prose: bool, reading: Reading) -> bool:
    """Whether to read quotation marks as text. Adds a warning to `reading` if the file allows both readings.

    header: the index of the header's line. file_name: may be empty.
    """
    if '"' not in text or not (separator == "\t" or file_name):
        return False
    opening = rf'(?<![^{separator}\r\n])"'
    lines = [line for line in islice(io.StringIO(text, newline=""), header, None) if line.strip()]
    if not re.search(opening, body := "".join(lines)):
        return False
    field = re.compile(rf'{opening}((?:[^"]++|"")*+)"(?![^{separator}\r\n])')
    quoted = field.findall(body)
    # An escaped mark, or a quoted heading without a comma, shows a writer that quotes.
    if any('"' in cell for cell in quoted) or any("," not in cell for cell in field.findall(lines[0])):
        return False
    needless = [cell for cell in quoted if not re.search(rf"[{separator}\r\n]", cell)]
    is_grid = separator == "\t" and len({line.count("\t") for line in lines}) == 1
    # If each line is a whole row, marks around several lines would swallow rows.
    swallows = "\t" in lines[0] and len(needless) < len(quoted)
    if is_grid and (swallows or '"' in field.sub("", body)):
        reading.remarks.append("quotation marks are part of the texts")
        if unpaired := [line.strip() for line in lines if line.count('"') % 2]:
            reading.warnings.append(f"a quotation mark is not closed in {quote(unpaired[0])}; check that row")
        return True
    texts = [cell for cell in needless if len(cell.split()) >= _MIN_WORDS]
    # Marks around names and numbers too are the writer's, and people quote every text between commas.
    if not has_prose or 2 * len(texts) <= len(needless) or (separator == "," and "," in lines[0]):
        return False
    is_kept = is_grid and len(needless) == len(quoted) and bool(re.search(r"(?i)\.tsv(?:\.gz)?$", file_name))
    reading.warnings.append(
        f"the quotation marks around texts such as {quote(texts[0])} are "
        f"{'kept as part of the texts' if is_kept else 'removed as CSV quoting'}. If that is wrong, save the table as "
        ".xlsx or JSON Lines"
    )
    return is_kept
