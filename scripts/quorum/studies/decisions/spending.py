"""What an audit of an API may send: the forecast, the budget, and the question before a large stage."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from quorum.models.endpoint.ledger import Budget, Ledger
from quorum.models.endpoint.limits import MARGIN, Limits

TRIAL_REQUESTS = 100
"""More than the search for working settings can send."""


def forecast(prompts: int, passes: tuple[int, int], settings: Mapping[str, Any], limit: int | None) -> str:
    """Return the least and the most requests, with their time. passes: the least and the most for each prompt."""
    least, most = prompts * passes[0], prompts * passes[1] + TRIAL_REQUESTS
    rate = settings["requests_per_minute"]

    def describe(count: int) -> str:
        minutes = count * MARGIN / rate if rate else 0
        time = f"{minutes / 60:.1f} hours" if minutes >= 90 else f"{max(1, round(minutes))} min"
        return f"{count:,} requests" + f" ({time})" * bool(rate)

    text = f"this audit sends at least {describe(least)} and at most {describe(min(most, limit or most))}"
    text += f", at {rate:,g} per minute" if rate else ", as fast as the API answers"
    text += ". Cached answers lower these numbers, and retries raise them"
    if limit and limit < least:
        return f"this audit needs at least {describe(least)} unless they are cached, and the budget is {limit:,}"
    return text if limit else f"{text}. --max-requests N sets a budget, and --trial tries a few cases"


def count_sent(settings: Mapping[str, Any]) -> int:
    """Return the requests that all runs with this section endpoint have sent, with retries and rejected ones."""
    ledger = Ledger(Path(settings["cache_file"]).with_suffix(".ledger.sqlite"), "", Limits(), Budget())
    try:
        return ledger.count()
    finally:
        ledger.close()


@dataclass
class Allowance:
    """count_left: returns the requests that the budget still has, or None without one. limits: what was cut short."""

    count_left: Callable[[], int | None] = lambda: None
    consents: Callable[[int, str], bool] = lambda *_: True
    limits: list[str] = field(default_factory=list)
    lacks_consent: bool = False

    def grant(self, what: str, wanted: range, count_requests: Callable[[int], int]) -> int:
        """Return the largest wanted number of answers per prompt that may be requested, or 0."""
        left, requests = self.count_left(), count_requests(wanted[-1])
        fitting = (samples for samples in reversed(wanted) if left is None or count_requests(samples) <= left)
        if (granted := next(fitting, 0)) < wanted[-1]:
            taken = f"{granted} answers per prompt are used" if granted else "they were not sent"
            self.limits.append(
                f"{what} takes {requests:,} requests, and the budget (--max-requests) had {left:,} left, so {taken}"
            )
            requests = count_requests(granted) if granted else 0
        if not self.consents(requests, f"Send these {requests:,} requests?"):
            self.lacks_consent = True
            self.limits.append(
                f"{what} takes {requests:,} requests, which were not sent without your consent. To send them, add "
                "--yes, or a budget with --max-requests N (vignettes.max_requests)"
            )
            return 0
        return granted
