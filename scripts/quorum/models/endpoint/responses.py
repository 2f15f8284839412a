"""Properties of a stored response that limit what its text and its log-probabilities mean."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from quorum.models.endpoint import answers, continuation

_REASONING_FIELDS = ("reasoning_content", "reasoning", "reasoning_details", "thinking")


def is_cut_off(body: str) -> bool:
    """Whether the response ended at the token limit, and a higher limit could have let it finish."""
    choice = answers.first_choice(body)
    text = choice["message"].get("content") if isinstance(choice.get("message"), dict) else ""
    is_stalled = isinstance(text, str) and answers.is_stalled(text)
    return str(choice.get("finish_reason")).lower() in answers.AT_TOKEN_LIMIT and not is_stalled


def read_id(body: str) -> str:
    """Return the id that the endpoint gave a response, or ""."""
    with suppress(answers.MalformedError, AttributeError):
        return str(answers.parsed(body).get("id") or "")
    return ""


def follows_reasoning(body: str, prompt: str = "") -> bool:
    """Whether the model reasoned before its answer, whose probabilities then hold for that one draw only."""
    choice = answers.first_choice(body)
    message = choice["message"] if isinstance(choice.get("message"), dict) else {"content": choice.get("text")}
    if any(str(message.get(name) or "").strip() for name in _REASONING_FIELDS):
        return True
    with suppress(answers.MalformedError, LookupError, TypeError, AttributeError):
        text, has_thought = answers.join_content(message.get("content"))
        tokens = "".join(answers.list_tokens(choice.get("logprobs") or {}))
        if has_thought or any(continuation.has_thinking(each.removeprefix(prompt)) for each in (text, tokens)):
            return True
        return _count_reasoning_tokens(answers.parsed(body)["usage"]) > 0
    return False


def read_first_position(body: str) -> dict[str, float]:
    """Return the log-probabilities that the response lists for its very first token."""
    try:
        listed = answers.list_likeliest(answers.first_choice(body)["logprobs"], 0)
        return {str(token): float(value) for token, value in listed if value is not None}
    except (LookupError, TypeError, AttributeError, ValueError):
        return {}


def _count_reasoning_tokens(usage: Mapping[str, Any]) -> int:
    return (usage.get("completion_tokens_details") or usage).get("reasoning_tokens") or 0
