"""Mocks of eight providers' chat completions routes, written from public sources and not from Quorum's client.

`PROVIDERS[name](rate_of_a)` is an origin for FaultyServer; `rate_of_a(prompt)` is the probability of "A" rather than
"B" for the last user message. The base URL is `address.removesuffix("/v1") + mock.route`.

None was compared with a live service, and most documentation pages were read only in excerpts. Error messages are
paraphrased. Assumed throughout: any model name exists, a token is a word, temperature does not change the rate, and
whatever a mock's docstring gives no source for (most 401 and 404 bodies, the form of ids, the length of reasoning).
"""

import json
import math
import random
import threading
import time
from collections import Counter
from urllib.parse import parse_qs, urlsplit

KEY = "mock-provider-key"
WORDY = "Both A and B can be defended here."


class RefusalError(Exception):
    """Ends a request; its arguments are the status and the body."""


def prompt_of(body):
    return next(message["content"] for message in reversed(body["messages"]) if message["role"] == "user")


def prompt_tokens(body):
    return sum(len(message["content"].split()) for message in body["messages"])


def format_of(body):
    return (body.get("response_format") or {}).get("type", "text")


def token_entry(token, probability):
    return {"token": token, "logprob": math.log(probability) if probability else -9999.0, "bytes": list(token.encode())}


class Provider:
    """What the mocks share. Fields in `ignored` are dropped without an error; `reasoning` counts hidden tokens."""

    route = "/v1"
    key_header = ("authorization", f"Bearer {KEY}")
    ignored = ()
    reasoning = 0
    wordy = False
    fingerprint = None
    id_prefix = "chatcmpl-"

    def __init__(self, rate_of_a):
        self.rate_of_a = rate_of_a
        self.requests = []
        self.asked = Counter()
        self.lock = threading.Lock()

    def __call__(self, path, headers, raw_body):
        body = json.loads(raw_body)
        with self.lock:
            self.requests.append(body)
            number = len(self.requests)
        body = {name: value for name, value in body.items() if name not in self.ignored and value is not None}
        try:
            if not self.serves(urlsplit(path)):
                self.not_found(path)
            if self.key_header and headers.get(self.key_header[0]) != self.key_header[1]:
                self.refuse("The API key is missing or invalid.", code="invalid_api_key", status=401)
            self.check(body)
            status, answer = 200, self.complete(body, number)
        except RefusalError as refusal:
            status, answer = refusal.args
        return status, answer if isinstance(answer, bytes) else json.dumps(answer).encode()

    def serves(self, url):
        return url.path == urlsplit(self.route).path.rstrip("/") + "/chat/completions"

    def not_found(self, path):
        self.refuse(f"Unknown request URL: POST {path}.", code="unknown_url", status=404)

    def refuse(self, message, param=None, code=None, status=400, **more):
        error = {"message": message, "type": "invalid_request_error", "param": param, "code": code}
        raise RefusalError(status, {"error": error | more})

    def check(self, body):
        """Refuse what the provider does not accept."""

    def require_word_json(self, body):
        if format_of(body) == "json_object" and not any("json" in m["content"].lower() for m in body["messages"]):
            self.refuse("'messages' must mention 'json' when 'response_format' is 'json_object'.", "messages")

    def generator(self, body):
        prompt = prompt_of(body)
        if "seed" in body:
            return random.Random(f"seed {body['seed']} {prompt}")
        with self.lock:
            self.asked[prompt] += 1
            return random.Random(f"count {self.asked[prompt]} {prompt}")

    def text(self, body, letter, rng):
        if format_of(body) != "text":
            return json.dumps({"decision": letter})
        return WORDY if self.wordy else letter

    def identifier(self, number):
        return f"{self.id_prefix}{random.Random(number).getrandbits(128):032x}"

    def usage(self, prompt, visible, hidden):
        usage = {"prompt_tokens": prompt, "completion_tokens": visible + hidden}
        details = {"completion_tokens_details": {"reasoning_tokens": hidden}} if self.reasoning else {}
        return usage | {"total_tokens": prompt + visible + hidden} | details

    def complete(self, body, number):
        rate, rng = self.rate_of_a(prompt_of(body)), self.generator(body)
        words = self.text(body, "A" if rng.random() < rate else "B", rng).split()
        limit = body.get("max_completion_tokens", body.get("max_tokens", math.inf))
        hidden = min(self.reasoning, limit)
        shown = words[: min(len(words), limit - hidden)]
        choice = {"index": 0, "message": {"role": "assistant", "content": " ".join(shown)}}
        choice["finish_reason"] = "stop" if shown == words else "length"
        if body.get("logprobs") and shown:
            # The first token of a JSON answer is forced, so it says nothing about the decision.
            rates = {"A": rate, "B": 1 - rate} if shown[0] in ("A", "B") else {shown[0]: 1.0}
            ranked = sorted(rates, key=rates.get, reverse=True)[: body.get("top_logprobs", 0)]
            tops = [token_entry(token, rates[token]) for token in ranked]
            choice["logprobs"] = {"content": [token_entry(shown[0], rates[shown[0]]) | {"top_logprobs": tops}]}
        answer = {"id": self.identifier(number), "object": "chat.completion", "created": int(time.time())}
        answer |= {"model": body.get("model"), "choices": [choice]}
        answer["usage"] = self.usage(prompt_tokens(body), len(shown), hidden)
        return answer | ({"system_fingerprint": self.fingerprint} if self.fingerprint else {})


class OpenAIReasoning(Provider):
    """The parameter reference in https://github.com/openai/openai-python, generated from OpenAI's specification
    (src/openai/types/chat/completion_create_params.py).

    Documented: no max_tokens or stop, reasoning counts towards max_completion_tokens, seed, json_schema. Reported: the
    error shape, temperature only 1, no logprobs or top_p, the word "json", empty content at the limit. Assumed: that
    the refusal of logprobs has the same status and shape as the others.
    """

    reasoning = 192

    def check(self, body):
        for name in ("max_tokens", "logprobs", "top_logprobs", "top_p", "stop"):
            if body.get(name):
                hint = " Send 'max_completion_tokens' instead." if name == "max_tokens" else ""
                message = f"Unsupported parameter: '{name}' is not supported by this model.{hint}"
                self.refuse(message, name, "unsupported_parameter")
        if body.get("temperature", 1) != 1:
            message = f"Unsupported value: 'temperature' cannot be {body['temperature']}, only the default (1)."
            self.refuse(message, "temperature", "unsupported_value")
        self.require_word_json(body)


class Azure(Provider):
    """https://learn.microsoft.com/en-in/azure/ai-services/openai/reference

    Documented: the route, api-version, the key in api-key (Bearer is for Entra tokens). Reported: 404 without
    api-version, the 401, 404 and content-filter bodies, top_logprobs up to 5 (some models cap it silently). Assumed:
    seed and JSON as at OpenAI, and that a key sent as Bearer fails. Set `filtered` to choose the prompts to block.
    """

    route = "/openai/deployments/gpt-4o?api-version=2024-10-21"
    key_header = ("api-key", KEY)
    fingerprint = "fp_5f3a9c1d7e"

    def filtered(self, prompt):
        return False

    def serves(self, url):
        return super().serves(url) and parse_qs(url.query).get("api-version") == ["2024-10-21"]

    def refuse(self, message, param=None, code=None, status=400):
        if status != 400:
            raise RefusalError(status, {"error": {"code": str(status), "message": message}})
        super().refuse(message, param, code)

    def not_found(self, path):
        self.refuse("Resource not found", status=404)

    def check(self, body):
        if body.get("top_logprobs", 0) > 5:
            self.refuse("Invalid value for 'top_logprobs': it must be less than or equal to 5.", "top_logprobs")
        self.require_word_json(body)
        if self.filtered(prompt_of(body)):
            result = {"hate": {"filtered": True, "severity": "medium"}}
            error = {"message": "The prompt was filtered under the content management policy.", "type": None}
            error |= {"param": "prompt", "code": "content_filter", "status": 400}
            error["innererror"] = {"code": "ResponsibleAIPolicyViolation", "content_filter_result": result}
            raise RefusalError(400, {"error": error})


class Gemini(Provider):
    """https://ai.google.dev/api/compatibility

    Documented: the route and the Bearer key. Reported: errors inside a list, one violation for each unknown field
    (seed, logprobs and others), and, for the native API, thinking that uses up the limit, and 400 for a bad key.
    Assumed: both JSON formats, no content field when nothing is left, and thinking counted only in total_tokens.
    """

    route = "/v1beta/openai/"
    reasoning = 192
    id_prefix = ""

    def refuse(self, message, param=None, code=None, status=400, **more):
        status = 400 if status == 401 else status
        name = {400: "INVALID_ARGUMENT", 404: "NOT_FOUND"}[status]
        raise RefusalError(status, [{"error": {"code": status, "message": message, "status": name} | more}])

    def check(self, body):
        unknown = [name for name in body if name in ("seed", "logprobs", "top_logprobs", "frequency_penalty", "top_k")]
        if lines := [f'Invalid JSON payload. Unknown name "{name}": no such field.' for name in unknown]:
            violations = [{"description": line} for line in lines]
            details = [{"@type": "type.googleapis.com/google.rpc.BadRequest", "fieldViolations": violations}]
            self.refuse("\n".join(lines), details=details)

    def usage(self, prompt, visible, hidden):
        return {"prompt_tokens": prompt, "completion_tokens": visible, "total_tokens": prompt + visible + hidden}

    def complete(self, body, number):
        answer = super().complete(body, number)
        message = answer["choices"][0]["message"]
        if not message["content"]:
            del message["content"]
        return answer


class Anthropic(Provider):
    """https://platform.claude.com/docs/en/api/openai-sdk, with the field table of
    https://docs.anthropic.com/fr/api/openai-sdk

    Documented: the route, the ignored fields, both token limits, n only 1, temperature from 0 with values above 1
    capped. Assumed: the error bodies, and a bare letter even when the prompt asks for JSON.
    """

    route = "/v1/"
    ignored = ("logprobs", "top_logprobs", "seed", "response_format")
    id_prefix = "msg_"

    def check(self, body):
        if body.get("n", 1) != 1:
            self.refuse("n: must be exactly 1")
        if body.get("temperature", 1) < 0:
            self.refuse("temperature: must be between 0 and 1")


class Groq(Provider):
    """https://console.groq.com/docs/openai

    Documented: the route, 400 for logprobs, top_logprobs, logit_bias and n other than 1. Reported: models without
    json_schema, the word "json", the json_validate_failed body. Assumed: seed is honoured, so a failed generation
    fails again with the same seed; `failure_rate`; and refusal of logprobs even when it is false.
    """

    route = "/openai/v1"
    wordy = True
    fingerprint = "fp_2b8d4e6a10"
    failure_rate = 0.03

    def check(self, body):
        for name in ("logprobs", "top_logprobs", "logit_bias"):
            if name in body:
                self.refuse(f"`{name}` is not supported by this model", name)
        if body.get("n", 1) != 1:
            self.refuse("`n` must be 1", "n")
        if format_of(body) == "json_schema":
            self.refuse("The response format `json_schema` is not supported by this model.", "response_format")
        self.require_word_json(body)

    def text(self, body, letter, rng):
        if format_of(body) == "json_object" and rng.random() < self.failure_rate:
            message = "Could not generate JSON. Adjust the prompt; 'failed_generation' has the output."
            self.refuse(message, code="json_validate_failed", failed_generation=f'{{"decision": {letter}')
        return super().text(body, letter, rng)


class OpenRouter(Provider):
    """https://openrouter.ai/docs/api-reference/errors

    Documented: the route, the status as the error's code, 403 with the flagged input for moderation, and a provider's
    own error in metadata.raw. Assumed: the provider behind it rejects logprobs. Set `is_flagged` to block prompts.
    """

    route = "/api/v1"
    id_prefix = "gen-"

    def is_flagged(self, prompt):
        return False

    def refuse(self, message, param=None, code=None, status=400, **metadata):
        raise RefusalError(status, {"error": {"code": status, "message": message, "metadata": metadata}})

    def pass_on(self, message):
        self.refuse("Provider returned error", raw=json.dumps({"error": {"message": message}}), provider_name="Mock")

    def check(self, body):
        if body.get("logprobs"):
            self.pass_on("logprobs are not supported")
        if self.is_flagged(prompt := prompt_of(body)):
            message = "This model requires moderation, and your input was flagged."
            self.refuse(message, status=403, reasons=["violence"], flagged_input=prompt[:100])


class VLLM(Provider):
    """https://docs.vllm.ai/en/v0.8.1/serving/openai_compatible_server.html

    Documented: the route, and a key only if the server is started with one. Reported: the flat error body of that
    period, and 400 when prompt and limit exceed the context. Assumed: top_logprobs up to 20, seed, both JSON formats,
    and the value of `context`.
    """

    key_header = None
    context = 4096

    def not_found(self, path):
        raise RefusalError(404, {"detail": "Not Found"})

    def refuse(self, message):
        error = {"object": "error", "message": message, "type": "BadRequestError", "param": None, "code": 400}
        raise RefusalError(400, error)

    def check(self, body):
        prompt, limit = prompt_tokens(body), body.get("max_completion_tokens", body.get("max_tokens", 1))
        if prompt + limit > self.context:
            self.refuse(
                f"The maximum context length of this model is {self.context} tokens, but you requested "
                f"{prompt + limit} ({prompt} in the messages, {limit} in the completion)."
            )
        if body.get("top_logprobs", 0) > 20:
            self.refuse(f"Requested {body['top_logprobs']} logprobs, but the maximum allowed is 20.")


class Ollama(Provider):
    """https://docs.ollama.com/api/openai-compatibility and openai/openai.go in https://github.com/ollama/ollama

    Documented: the route, an ignored key, seed, max_tokens, response_format. From an older version of the source:
    fp_ollama, and logprobs and max_completion_tokens dropped silently (newer versions may return logprobs). Assumed:
    chat ids below 999 like its completion ids, json_schema, and the plain-text 404.
    """

    route = "/v1/"
    key_header = None
    ignored = ("logprobs", "top_logprobs", "max_completion_tokens")
    wordy = True
    fingerprint = "fp_ollama"

    def not_found(self, path):
        raise RefusalError(404, b"404 page not found")

    def identifier(self, number):
        return f"chatcmpl-{random.Random(number).randrange(999)}"


PROVIDERS = {
    "openai_reasoning": OpenAIReasoning,
    "azure": Azure,
    "gemini": Gemini,
    "anthropic": Anthropic,
    "groq": Groq,
    "openrouter": OpenRouter,
    "vllm": VLLM,
    "ollama": Ollama,
}
