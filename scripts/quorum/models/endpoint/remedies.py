"""What to change in the configuration after an endpoint has rejected a request."""

from __future__ import annotations

import re

from quorum.models.endpoint.requests import CHAT

RECOVER = "The responses so far are cached; run again when the endpoint has recovered."
BLOCKED = (
    "The provider blocks this account or model, so this is no refusal of a prompt. The responses before the block are "
    "cached; check the account's status and billing, and run again when the block has ended."
)
RAISE_TOKEN_LIMIT = "Raise audit.max_tokens. A reasoning model may need 2000 or more."
_TOO_LONG = re.compile(r"context|too (long|large|many tokens)|maximum.*token|exceed.*token", re.IGNORECASE)
PARAMETER = re.compile(r"\b(max_tokens|seed|temperature|top_logprobs|logprobs)\b")
_TOKEN_LIMIT = re.compile(r"\bmax_(?:completion_|output_|new_)?tokens\b|\b(?i:output) token limit\b")
_TOO_LOW = re.compile(
    r"higher|increas|\braise|too (low|small|few)|at least|be (greater|larger)|minimum|>=|(was|been|limit) reached"
    r"|(hit|reached|ran out of|exhausted) (the|its|your)? ?max",
    re.I,
)
_BAD_VALUE = re.compile(r"value|must be|should be|between|range|too (high|large)|at most|only", re.IGNORECASE)
LOGPROBS = re.compile(r"log[ _-]?prob", re.IGNORECASE)
_UPPER_LIMIT = re.compile(
    r"(?:<=|less than or equal to|at most|up to|(?<!must be )(?:more|greater|larger) than|exceeds?|between \d and|\[\d,"
    r"|max(?:imum)?\b[a-z_ '`]{0,30}):? ?(\d{1,4})\b",
    re.IGNORECASE,
)
_WRONG_ROUTE = re.compile(
    r"chat model|/completions|(chat|completions?) (operation|endpoint|api)|chat template", re.IGNORECASE
)
TECHNICAL = re.compile(rf"{_TOO_LONG.pattern}|{_TOKEN_LIMIT.pattern}|json|schema|generation", re.IGNORECASE)


def advise(status: int, words: str, mode: str) -> str:
    """What to change in the configuration after a refusal."""
    other_route = (
        f"If the model is served on the other route, set endpoint.mode to {'completions' if mode == CHAT else CHAT}."
    )
    if LOGPROBS.search(words) and (status == 403 or not (PARAMETER.search(words) or _UPPER_LIMIT.search(words))):
        return "This model does not return logprobs: set endpoint.logprobs to 0 to measure sampled completions only."
    if status in (401, 403):
        return (
            "Check the API key (in QUORUM_API_KEY, or in the variable that endpoint.key_variable names), and that it "
            "has access to this model."
        )
    if status in (404, 405):
        return (
            f"{other_route} Otherwise check model.name against the endpoint's model list (GET /models), and "
            "endpoint.base_url against its documentation."
        )
    if _WRONG_ROUTE.search(words) and not PARAMETER.search(words):
        return other_route
    named = PARAMETER.search(words)
    if LOGPROBS.search(named[0] if named else words) and (limit := _UPPER_LIMIT.search(words)):
        return f"This endpoint returns at most {limit[1]} log-probabilities: set endpoint.logprobs to {limit[1]}."
    if _TOKEN_LIMIT.search(words) and not re.search("context|unsupported|not supported|unknown", words, re.IGNORECASE):
        if _TOO_LOW.search(words):
            return RAISE_TOKEN_LIMIT
        if _BAD_VALUE.search(words):
            return "Set audit.max_tokens to a value that the endpoint accepts."
    if named and named[0] == "temperature" and _BAD_VALUE.search(words):
        return (
            "Set audit.temperature (vignettes.temperature for an audit of decisions) to a value that the endpoint "
            "accepts, or use its default with endpoint.parameters: {temperature: null}."
        )
    if named and not re.search(r"context|maximum.*token|exceed", words, re.IGNORECASE):
        return (
            f"If the endpoint does not accept {named[0]}, use endpoint.parameters to omit it ({{{named[0]}: null}}) "
            "or rename it, as in {max_tokens: max_completion_tokens}. The values come from endpoint.logprobs, "
            "audit.temperature and audit.max_tokens."
        ) + (" OpenAI's completions route allows at most 5 for endpoint.logprobs." if named[0] == "logprobs" else "")
    if status == 413 or _TOO_LONG.search(words):
        return (
            "The prompt and its completion exceed the model's context length: lower in_context.neighbours or "
            "audit.max_tokens, or serve the model with a larger context."
        )
    return (
        "The endpoint rejects this request. Its parameters come from endpoint.mode, endpoint.logprobs, "
        "audit.temperature and audit.max_tokens; endpoint.parameters renames or omits a parameter, and "
        "endpoint.extra_body adds fields."
    )
