"""The models that --model knows by name, and for which a whole run trains the best campaign."""

from quorum.workflow.worlds import USUAL_MODEL

PINNED = {
    "SmolLM2-135M-Instruct": "{hub}@{revision}".format(**USUAL_MODEL),
    "gpt2": "openai-community/gpt2@607a30d783dfa663caf39e06633721c8d4cfcd7e",
}
