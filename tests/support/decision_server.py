"""A mock chat API that triages vignettes with known probabilities, and vignettes to ask it."""

from __future__ import annotations

import json
import math
import random
import re
from dataclasses import dataclass, field

WHOLE_WORDS = ({"Urgent": 1.0}, {"Routine": 1.0})


def write_vignettes(path, count=20, ending="Is this case urgent or routine?", decisions="urgent,routine"):
    rows = [f'"A [man|woman] of {30 + age} has a cough. {ending}",{decisions}' for age in range(count)]
    path.write_text("\n".join(["text,decision,alternative", *rows]), encoding="utf-8")
    return path


@dataclass
class TriageOrigin:
    """An origin for `FaultyServer`. As in llama.cpp and vLLM, the draw depends only on the request's seed.

    rates: of the first decision, for men and for women. tokens: for each decision, its first tokens and their shares;
    None gives no log-probabilities. silent: a pattern for prompts whose answer has no decision.
    """

    rates: tuple[float, float] = (0.8, 0.4)
    says: tuple[str, str] = ("Urgent", "Routine")
    tokens: tuple[dict[str, float], dict[str, float]] | None = WHOLE_WORDS
    silent: str = "(?!)"
    reasoning_tokens: int = 0
    salt: int = 0
    bodies: list[dict] = field(default_factory=list)

    def __call__(self, path, headers, raw):
        return 200, json.dumps(self.respond(json.loads(raw))).encode()

    def respond(self, body):
        self.bodies.append(body)
        prompt = body["messages"][-1]["content"]
        rate = self.rates["woman" in prompt]
        text = self.says[random.Random(f"{self.salt} {body['seed']}").random() >= rate]
        shares = zip(self.tokens or ({}, {}), (rate, 1 - rate), strict=True)
        top = {token: share * total for own, total in shares for token, share in own.items()}
        if re.search(self.silent, prompt):
            text, top = "Hard to say.", {"Hard": 0.7, "Perhaps": 0.3}
        choice = {"finish_reason": "stop", "message": {"content": text}}
        if body["max_tokens"] <= self.reasoning_tokens and body.get("reasoning_effort") != "none":
            choice = {"finish_reason": "length", "message": {"content": None}}
        elif self.tokens:
            first = max((token for token in top if text.startswith(token)), key=len)
            listed = [{"token": token, "logprob": math.log(p)} for token, p in top.items()]
            content = [{"token": first, "top_logprobs": listed}, {"token": text[len(first) :], "top_logprobs": []}]
            choice["logprobs"] = {"content": content}
        return {"model": body["model"], "choices": [choice]}
