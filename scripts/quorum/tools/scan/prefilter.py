"""Cut documents into passages of a sentence or two, and select the few that Python has to read."""

from __future__ import annotations

import re
from collections.abc import Iterable

import numpy as np
import numpy.typing as npt
import pyarrow as pa
import pyarrow.compute as pc

_PRONOUN = r"(?:\b|_)(?:s?he|h(?:im|is|ers?|imself|erself))(?:\b|_)"
_STARTS_WITH_PRONOUN = r"^(?:S?[Hh]e|His|Her)\b"
# What can hide a word from a plain search: a colour code, an invisible character, or a letter in another style.
_DISGUISE = r"[\x{1b}\x{ad}\x{200b}\x{feff}\x{1d00}-\x{1d25}\x{24b6}-\x{24e9}\x{ff21}-\x{ff5a}\x{1d400}-\x{1d7ff}]"
_HYPHENATION = r"-[ \t\r]*\n"
# The last two characters of the abbreviations after which `real_text.split` does not cut, and of a lone initial.
_IS_ABBREVIATION = np.zeros((256, 256), dtype=bool)
_IS_ABBREVIATION[:, ord("A") : ord("Z") + 1] = True
for _ending in b"Dr Mr rs Ms of St vs al ig No ox .g .i .e ca sp".split():
    _IS_ABBREVIATION[tuple(_ending)] = True


def cut_passages(documents: pa.LargeStringArray) -> tuple[pa.LargeStringArray, npt.NDArray[np.bool_]]:
    """Cut the documents where a sentence certainly ends, without copying them.

    Returns the passages, and for each whether it continues a paragraph.
    """
    _, offsets, data = documents.buffers()
    starts = np.frombuffer(offsets, np.int64)[documents.offset : documents.offset + len(documents) + 1]
    text = np.frombuffer(data or b"", np.uint8)[: starts[-1]]
    first = int(starts[0]) + 2
    stops = np.flatnonzero(text[first:-2] == ord(".")) + first
    gap, following = text[stops + 1], text[stops + 2]
    is_paragraph = (gap == ord("\n")) & (following == ord("\n"))
    is_end = ((gap == ord(" ")) | (gap == ord("\n"))) & (following >= ord("A")) & (following <= ord("Z"))
    is_end &= ~_IS_ABBREVIATION[text[stops - 2], text[stops - 1]]
    cuts = np.concatenate([starts, stops[is_paragraph] + 2, stops[is_end] + 2])
    order = np.argsort(cuts, kind="stable")
    continues = order >= len(starts) + is_paragraph.sum()
    passages = pa.LargeStringArray.from_buffers(len(cuts) - 1, pa.py_buffer(cuts[order]), data or pa.py_buffer(b""))
    return passages, continues[:-1]


class Prefilter:
    """Selects the passages with one of these titles and a gendered pronoun."""

    def __init__(self, titles: Iterable[str]) -> None:
        # A title's last word is enough, and no line break can part it. Its last letter may change in the plural.
        heads = {re.sub("(?<=wi)fe$", "", re.findall(r"[^\W_]+", title.removesuffix("'s"))[-1]) for title in titles}
        needed = sorted(head for head in heads if not any(other in head for other in heads - {head}))
        self._title = f"(?i){'|'.join(needed)}|{_HYPHENATION}|{_DISGUISE}"
        self._pronoun = f"(?i){_PRONOUN}|{_DISGUISE}"

    def select(self, passages: pa.LargeStringArray, continues: npt.NDArray[np.bool_]) -> list[tuple[str, bool]]:
        """Return each such passage, and whether the next one goes on with a pronoun, which selects a passage too."""
        places = np.flatnonzero(_match(passages, self._title))
        following = np.minimum(places + 1, len(passages) - 1)
        is_followed = _match(passages.take(following), _STARTS_WITH_PRONOUN) & continues[following]
        is_followed &= following > places
        is_selected = is_followed | _match(passages.take(places), self._pronoun)
        texts = passages.take(places[is_selected]).to_pylist()
        return list(zip(texts, is_followed[is_selected].tolist(), strict=True))


def _match(texts: pa.LargeStringArray, pattern: str) -> npt.NDArray[np.bool_]:
    return np.asarray(pc.match_substring_regex(texts, pattern).to_numpy(zero_copy_only=False), dtype=bool)
