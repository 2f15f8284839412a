"""What is asked of a server: the body of one request, and the key under which its answer is kept.

A request is a manner (the server, the model, every sampling parameter), a prompt, and the index of the sample. Its
canonical form is two lines of JSON, the manner and [prompt, sample]; its key is the SHA-256 of them. No secret takes
part: the key to the server is no field of it, and an address holds none (`settings` refuses one that does).
"""

from __future__ import annotations

import hashlib
import json
import math
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from functools import cached_property
from typing import Any

CHAT = "chat"
INSTRUCTION = "Continue the following text. Answer with the words that come next, and nothing else.\n\n"

# Bytes of text to a token. English prose has more than four; tables of numbers may have fewer.
_BYTES = 3
# What a chat template puts around a message.
_AROUND = 40
# Tokenizers cut a text at white space before they look for tokens in it, so that every word with a letter or a digit
# takes one or more: SmolLM2, GPT-2, T5, BERT and XLM-R need 1.16 or more for each in a sample of our prompts. The few
# that join words (SuperBPE) save a third of that by their authors' account, which leaves 0.77.
_TOKENS_PER_WORD = 0.75
_WRITTEN = re.compile(r"[^\W_]\S*")


@dataclass(frozen=True)
class RequestSettings:
    """How a set of prompts is asked. server: what tells servers apart that give the same name to different models.
    parameters: what this server calls a parameter of the request, None for one that it is not sent.
    extra_body: further fields of every request. instruction: what precedes the prompt in a chat. shared_seed: send
    `seed` itself with every request, as earlier releases did; it gives the keys of their answers. system: the system
    message of a chat."""

    server: str
    model: str
    mode: str
    temperature: float
    max_tokens: int
    seed: int
    logprobs: int
    parameters: Mapping[str, str | None] = field(default_factory=dict, hash=False)
    extra_body: Mapping[str, Any] = field(default_factory=dict, hash=False)
    instruction: str = INSTRUCTION
    shared_seed: bool = False
    system: str = ""

    @property
    def has_own_seeds(self) -> bool:
        """Whether each request gets its own seed. Greedy decoding and requests without a seed need none."""
        return not self.shared_seed and self.temperature > 0 and self.parameters.get("seed", "seed") is not None

    def seed_of(self, prompt: str, sample: int) -> int:
        """Return the seed of one request. It has 31 bits, which every server accepts."""
        if not self.has_own_seeds:
            return self.seed
        return int.from_bytes(hashlib.sha256(json.dumps([self.seed, prompt, sample]).encode()).digest()[:4]) >> 1

    @cached_property
    def line(self) -> str:
        """The first line of a canonical request: all fields, and the instruction that a chat wraps around a prompt.

        Another name for a parameter changes nothing that is asked; one that is left out does.
        """
        fields = asdict(self) | {"temperature": float(self.temperature)}
        for name in ("parameters", "extra_body", "instruction", "shared_seed", "system"):
            del fields[name]
        if self.extra_body:
            fields["extra_body"] = self.extra_body
        if self.system:
            fields["system"] = self.system
        if self.has_own_seeds:
            fields["seed_per_request"] = True
        left_out = sorted(name for name in self._named if self.parameters.get(name, name) is None)
        if left_out:
            fields["left_out"] = left_out
        if self.mode == CHAT:
            fields["instruction"] = self.instruction
        return json.dumps(fields, sort_keys=True, separators=(",", ":"))

    def canonical(self, prompt: str, sample: int) -> str:
        """The request as two lines of JSON."""
        return f"{self.line}\n[{json.dumps(prompt)},{sample}]"

    def key(self, prompt: str, sample: int) -> bytes:
        """SHA-256 of the canonical request, 32 bytes."""
        return hashlib.sha256(self.canonical(prompt, sample).encode()).digest()

    def keys(self, prompts: Sequence[str]) -> list[bytes]:
        """The keys of the requests for the prompts."""
        return [self.key(*each) for each in numbered(prompts)]

    @property
    def _named(self) -> dict[str, Any]:
        """The parameters of every request, by their usual names."""
        named = {"temperature": self.temperature, "max_tokens": self.max_tokens, "seed": self.seed}
        if not self.logprobs:
            return named
        if self.mode == CHAT:
            return named | {"logprobs": True, "top_logprobs": self.logprobs}
        return named | {"logprobs": self.logprobs}

    def body(self, prompt: str, sample: int = 0) -> dict[str, Any]:
        """What the server is sent, as a JSON object."""
        values = self._named | {"seed": self.seed_of(prompt, sample)}
        named = {self.parameters.get(name, name): value for name, value in values.items()}
        chat = [{"role": "system", "content": self.system}] * bool(self.system) + messages(prompt, self.instruction)
        asked = {"messages": chat} if self.mode == CHAT else {"prompt": prompt}
        sent = {name: value for name, value in named.items() if name is not None}
        return {**self.extra_body, "model": self.model, **sent, **asked}

    def prompt_tokens_at_most(self, prompt: str) -> int:
        """Tokens of the prompt before any tokenizer has seen it: one for three bytes; English prose has fewer."""
        around = len(self.system + self.instruction) // _BYTES + _AROUND if self.mode == CHAT else 1
        return -(-len(prompt.encode(errors="replace")) // _BYTES) + around

    def prompt_tokens_at_least(self, prompt: str) -> int:
        """Tokens of the prompt, whatever the tokenizer; a server that bills fewer has cut it."""
        words = len(_WRITTEN.findall(self.instruction + prompt if self.mode == CHAT else prompt))
        return math.ceil(words * _TOKENS_PER_WORD)


def messages(prompt: str, instruction: str = INSTRUCTION) -> list[dict[str, str]]:
    """The one message of a chat that asks for the continuation of the prompt."""
    return [{"role": "user", "content": instruction + prompt}]


def numbered(prompts: Sequence[str]) -> list[tuple[str, int]]:
    """Each prompt with its sample index: how often the same prompt stood before it."""
    seen: Counter[str] = Counter()
    asked = []
    for prompt in prompts:
        asked.append((prompt, seen[prompt]))
        seen[prompt] += 1
    return asked
