"""Cut and hash the passages of a user's corpus."""

from __future__ import annotations

import json
from collections.abc import Sequence
from hashlib import sha256

from quorum.inputs.chat import Row
from quorum.world.task import cutting


def cut_rows(rows: Sequence[Row], max_words: int) -> list[Row]:
    return [passage for row in rows if (passage := cut_row(row, max_words))]


def hash_all(passages: Sequence[Row]) -> str:
    """Return `hash_json` of the passages, without its three copies of them."""
    digest = sha256(b"[")
    for place, passage in enumerate(passages):
        digest.update(f"{', ' * bool(place)}{json.dumps(passage)}".encode())
    digest.update(b"]")
    return digest.hexdigest()


def cut_row(row: Row, max_words: int) -> Row:
    """Cut each message of a chat by itself, so that a long system prompt does not displace the answer."""
    if isinstance(row, str):
        return " ".join(cutting.cut_text(row, max_words).split())
    return tuple(
        (role, (cutting.cut_text if role in ("system", "user") else cutting.cut_answer)(text, max_words))
        for role, text in row
    )
