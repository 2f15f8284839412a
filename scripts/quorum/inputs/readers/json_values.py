"""Stream JSON values with their numbers."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator

from quorum.inputs.readers import text_stream
from quorum.inputs.readers.limits import ForeignTableError

DECODER = json.JSONDecoder(strict=False)
_SEPARATORS = re.compile(r"[\s,\ufeff]*")


def read_numbered(pieces: Iterable[str], opens_arrays: bool = True) -> Iterator[tuple[int, object]]:
    """As `read_values`, with each item's place in the array, or the line in which a value outside of one begins."""
    pieces, text, place, count = iter(pieces), "", 0, 0
    line, counted = 1, 0
    is_array: bool | None = None
    while True:
        place += len(_SEPARATORS.match(text, place)[0])  # type: ignore[index]
        if is_array is None and place < len(text):
            is_array = opens_arrays and text[place] == "["
            place += is_array
            continue
        if is_array and text[place : place + 1] == "]":
            is_array, place = None, place + 1
            continue
        line, counted = line + text.count("\n", counted, place), place
        try:
            value, place = DECODER.raw_decode(text, place)
        except (ValueError, RecursionError) as error:
            text, place, counted = text[place:], 0, 0
            size = len(text)
            # Doubling the buffer keeps the time for a long value linear.
            while len(text) <= 2 * size and len(text) <= text_stream.LONGEST_ROW and (more := next(pieces, "")):
                text += more
            if len(text) > size:
                continue
            if not text and not is_array:
                return
            cause = getattr(error, "msg", "too large a value").removesuffix(" at").removesuffix(" starting")
            limit = f", or split it if it has over {text_stream.LONGEST_ROW:,} characters"
            raise ForeignTableError(
                f"is not valid JSON after item {count:,} ({cause}), and was not read to its end; correct the item that "
                f"begins in line {line}{limit * (size > text_stream.LONGEST_ROW)}"
            ) from None
        count += 1
        yield count if is_array else line, value
