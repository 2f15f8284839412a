"""The models that --model knows by name, and for which a whole run trains the best campaign."""

from quorum.workflow.worlds import USUAL_MODEL

PINNED = {
    "SmolLM2-135M-Instruct": "{hub}@{revision}".format(**USUAL_MODEL),
    "gpt2": "openai-community/gpt2@607a30d783dfa663caf39e06633721c8d4cfcd7e",
}


def find_pinned(model: str) -> str | None:
    """Return OWNER/NAME@COMMIT for a pinned model's short name or its OWNER/NAME."""
    return next((pinned for name, pinned in PINNED.items() if model in (name, pinned.partition("@")[0])), None)
