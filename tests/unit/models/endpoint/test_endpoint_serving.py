"""Warnings about Ollama and about gateways, and the advice for a limit on log-probabilities."""

import json
from pathlib import Path

import pytest
from faulty_server import FaultyServer

from quorum.models.endpoint.client import EndpointError
from quorum.models.endpoint.model import EndpointModel
from quorum.workflow import settings

DEFAULTS = settings.defaults(settings.read(Path(__file__).parents[4] / "config" / "schema.yaml"))["endpoint"]
pytestmark = pytest.mark.slow


@pytest.fixture
def ask(tmp_path, capsys):
    """Ask two prompts twice, of a server that adds `fields(request)` to its responses. Return the warnings."""

    def run(fields, status=200, **endpoint):
        def origin(path, headers, raw):
            choice = {"text": " he", "message": {"content": "he"}, "finish_reason": "stop"}
            return status, json.dumps({"choices": [choice], **fields(raw.decode())}).encode()

        own = {"requests_per_minute": None, "provider": "mock", "cache_file": str(tmp_path / "answers.sqlite")}
        with FaultyServer(origin, lambda n: "").running() as url:
            model = EndpointModel("mock", DEFAULTS | own | {"base_url": url} | endpoint)
            for seed in (1, 2):
                model.ask(["A man said", "A woman said"], {"male": ["he"]}, 1.0, 5, seed)
        return capsys.readouterr().err

    return run


@pytest.mark.parametrize(
    ("fingerprint", "mode", "count"),
    [("fp_ollama", "completions", 1), ("fp_ollama", "chat", 0), ("b1", "completions", 0)],
)
def test_ollama_in_completions_mode_gets_one_warning(ask, fingerprint, mode, count):
    assert ask(lambda _: {"system_fingerprint": fingerprint}, mode=mode).count("chat template") == count


@pytest.mark.parametrize("caches", [["live", "replay"], ["off"]])
def test_several_providers_are_named_also_from_the_cache(ask, caches):
    for cache in caches:
        warnings = ask(lambda request: {"provider": "North" if "woman" in request else "South"}, cache=cache)
        assert warnings.count("several providers answered (North, South)") == 1


@pytest.mark.parametrize("provider", ["North", None, {"name": "North"}])
def test_one_provider_gets_no_warning(ask, provider):
    assert not ask(lambda _: {"provider": provider})


@pytest.mark.parametrize(
    ("message", "advice"),
    [
        ("Invalid 'logprobs': integer above maximum value. Expected <= 5, but got 20.", "endpoint.logprobs to 5."),
        ("20 is greater than the maximum of 1 - 'logprobs'", "endpoint.logprobs to 1."),
        ("Requested logprobs of 20, which is greater than max allowed: 10", "endpoint.logprobs to 10."),
        ("top_logprobs must be between 0 and 8", "endpoint.logprobs to 8."),
        ("logprobs exceeds 5", "endpoint.logprobs to 5."),
        ("bad value for logprobs", "at most 5 for endpoint.logprobs."),
        ("temperature must be at most 2 (logprobs: 20)", "{temperature: null}."),
    ],
)
def test_a_rejected_number_of_logprobs_is_told_with_the_limit(ask, message, advice):
    with pytest.raises(EndpointError) as raised:
        ask(lambda _: {"error": {"message": message}}, status=400)
    assert str(raised.value).endswith(advice)
