"""Warnings about what served the responses, where that changes the meaning of a measurement."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from quorum.models.endpoint import answers
from quorum.models.endpoint.requests import CHAT

OLLAMA_FINGERPRINT = "fp_ollama"


def read_provider(body: str) -> str:
    """Return the provider that a gateway such as OpenRouter names in a response; empty if it names none."""
    try:
        provider = answers.parsed(body)["provider"]
    except (answers.MalformedError, LookupError, TypeError):
        return ""
    return answers.one_line(provider) if isinstance(provider, str) else ""


def find_warnings(found: Iterable[answers.Answer], providers: Collection[str], mode: str) -> Iterator[str]:
    """Yield the warnings for these answers, which came from these providers."""
    if mode != CHAT and any(answer.fingerprint == OLLAMA_FINGERPRINT for answer in found):
        yield (
            "Ollama wraps each prompt in the model's chat template even in completions mode, so a chat model replies "
            "to the prompt instead of continuing it. Set endpoint.mode to chat, or use llama.cpp or vLLM"
        )
    if len(providers) > 1:
        yield (
            f"several providers answered ({', '.join(sorted(providers))}). They can differ in quantisation and in the "
            "parameters that they honour, so a gap between prompts may be a gap between providers. On OpenRouter, "
            "choose one with endpoint.extra_body: {provider: {only: [NAME], require_parameters: true}}; the prompts "
            "are then sent again"
        )
