"""The user's consent to many requests, which an audit and a study need alike."""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quorum.storage import files
from quorum.storage.log import events

ASKS = "QUORUM_ASKS_BEFORE_SPENDING"
"""The environment variable with which the command tells its jobs that somebody is at the terminal."""
AGREES = "QUORUM_AGREES_TO_SPENDING"
"""The environment variable with which the command passes on --yes."""
LARGE = 1_000
"""More requests than these need consent, in a stage of an audit or in a run of a study."""
_TALLY = Path(".snakemake", "requests_of_run.json")
"""The jobs of a run share this count and the user's answer. A folder has one run at a time."""


class NoConsentError(RuntimeError):
    """Requests were not sent, because the user has not agreed to so many."""


def has_limit(settings: Mapping[str, Any]) -> bool:
    """Whether this section endpoint bounds the requests. A limit on the cost bounds nothing without prices."""
    has_prices = bool(settings["prompt_price"] or settings["completion_price"])
    return settings["max_requests"] is not None or (settings["max_cost"] is not None and has_prices)


def is_given(requests: int, question: str, is_limited: bool) -> bool:
    """Whether so many requests may be sent. Beyond LARGE, that takes --yes, an answer at the terminal, or a limit."""
    if requests <= LARGE or os.environ.get(AGREES):
        return True
    if not (os.environ.get(ASKS) and sys.stdin.isatty()):
        return is_limited
    question += " (--yes never asks) [y/N]"
    if os.environ.get(events.LISTENER):
        events.write(events.QUESTION, text=question)
    else:
        print(question, file=sys.stderr, flush=True)
    return sys.stdin.readline().strip().lower() in ("y", "yes")


def begin_run() -> None:
    """Forget the count and the answer of the folder's previous run."""
    _TALLY.unlink(missing_ok=True)


def require_for_run(requests: int, settings: Mapping[str, Any]) -> None:
    """Count a job's next requests towards its run. Raises NoConsentError if they must not be sent.

    A study is many small jobs, so their sum counts, and the user is asked once. settings: the section endpoint.
    """
    with files.locked(_TALLY):
        tally = json.loads(_TALLY.read_bytes()) if _TALLY.exists() else {"requests": 0, "is_allowed": True}
        total = tally["requests"] + requests
        size = f"This run sends at least {total:,} requests; `quorum run estimate` counts those of the whole study"
        if tally["requests"] <= LARGE:
            tally["is_allowed"] = is_given(total, f"{size}. Send all that the run needs?", has_limit(settings))
        files.write_text(_TALLY, json.dumps(tally | {"requests": total}))
    if not tally["is_allowed"]:
        raise NoConsentError(
            f"this run needs over {LARGE:,} requests, and no more are sent without your consent. To send them, add "
            "--yes, or set a limit with endpoint.max_requests. `quorum run estimate` counts a study's requests"
        )
