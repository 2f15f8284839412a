"""What a kit of chats remembers between its rounds."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from pathlib import Path

from quorum.storage import files
from quorum.tools.compose import cast_changes
from quorum.tools.compose.casting import Cast
from quorum.workflow.chain.stored_kit import STATE

_MAX_CHATS = 100_000


@dataclass(frozen=True)
class KitState:
    """target: the cast that the group aims at. rounds, sheets, assignments: the highest numbers that were given out."""

    target: Cast
    send_to: str
    rounds: int
    sheets: int
    assignments: int


def write(state: KitState, folder: Path) -> None:
    """Store the state in a kit's folder."""
    files.write_text(folder / STATE, json.dumps(asdict(state), indent=2) + "\n")


def read() -> KitState | None:
    """Return the state of the kit in the working folder, or None if it has none. Raises ValueError."""
    if not Path(STATE).is_file():
        return None
    try:
        stored = json.loads(Path(STATE).read_bytes())
        totals = [stored[key] for key in ("rounds", "sheets", "assignments")]
        state = KitState(Cast(**stored["target"]), stored["send_to"], *totals)
        counts = [getattr(state.target, kind) for kind in cast_changes.KINDS]
        if not all(type(count) is int and 0 <= count <= _MAX_CHATS for count in (*counts, *totals)) or not sum(counts):
            raise ValueError("a count is out of range")
        if not all(0 <= getattr(state.target, name) <= 1 for name in ("titled_women", "titled_men", "female_pronouns")):
            raise ValueError("a share is out of range")
        state.send_to.strip()
    except (OSError, ValueError, TypeError, KeyError, AttributeError, RecursionError) as error:
        raise ValueError(f"{STATE}: is damaged; restore it, or delete it to aim at the first round's cast") from error
    return state
