"""What a server answered: the text, the likeliest first tokens and the tokens billed; and the exact measure."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Any

from quorum.models.endpoint import continuation, error_words
from quorum.models.endpoint.requests import CHAT
from quorum.storage.plain import escaped
from quorum.world.decisions import DecisionReader

NO_CHOICE = "no choice"
FAILED = "the request failed"
"""Why a prompt of an audit is unanswered although the endpoint did not refuse it."""
AT_TOKEN_LIMIT = ("length", "max_tokens", "max_output_tokens")
# How vocabularies write a space and a line break: SentencePiece the first, byte-level ones the others.
_MARKS = str.maketrans({"\u2581": " ", "Ġ": " ", "Ċ": "\n"})
_NUMBERED = re.compile(r"token_id:\d+")
_FILTER, _POLICY = "content filter: ", "content policy: "
_REFUSED = re.compile(
    r"refusal|content_?filter|safety|blocklist|prohibited_?content|recitation|sensitive", re.IGNORECASE
)
_BROKEN_OFF = re.compile(r"error|abort|cancel|fail|timeout|insufficient", re.IGNORECASE)
_SURROGATE = re.compile("[\ud800-\udfff]")
# In half precision a probability of 1 can come out a little higher.
_ROUNDING = 1e-3
# More than any context holds.
_MOST_TOKENS = 10**7
_LONG, _STALLED, _MAX_REASONS = 400, 16, 3
_SHORT_ANSWER_WORDS, _OPENING_WORDS = 12, 4


class MalformedError(ValueError):
    """A body that is no answer; the message says what is wrong with it."""


@dataclass(frozen=True, slots=True)
class Answer:
    """One answer. first: the likeliest tokens where its first word stands and their log-probabilities (natural), as a
    JSON object; empty where the server gave none, or where that place is not known. Tokens are those that the server
    billed, None where it did not say. unanswered: why the server refused the prompt; the text is empty then. model:
    which one answered, by the server's word; empty without it."""

    text: str
    first: str
    prompt_tokens: int | None
    completion_tokens: int | None
    fingerprint: str
    unanswered: str = ""
    model: str = ""


def read(body: str, mode: str, prompt: str = "", decisions: DecisionReader | None = None) -> Answer:
    """The answer to the prompt in the body of a response: without thinking, and without the prompt if it is repeated.

    With `decisions`, a short answer that names one of them is not taken for a repetition of the prompt's end.
    Raises MalformedError: not JSON, an error in place of an answer or beside it, or a choice without text.
    """
    content = parsed(body)
    if not isinstance(content, dict):
        raise MalformedError("the body is not a JSON object")
    choices = content.get("choices")
    choice = choices[0] if isinstance(choices, list) and choices else choices or {}
    if not isinstance(choice, dict) or not ("choices" in content or content.get("error")):
        raise MalformedError("it has no choices")
    unanswered = _unanswered(content, choice)
    if unanswered and content.get("error"):
        return Answer("", "", 0, 0, "", unanswered)
    text, first = ("", "") if unanswered else _said(choice, mode, prompt, decisions)
    prompt_tokens, completion_tokens = _billed(content.get("usage"), bool(text))
    model = content.get("model")
    return Answer(
        text=text,
        first=first,
        prompt_tokens=prompt_tokens,
        completion_tokens=completion_tokens,
        fingerprint=_SURROGATE.sub("\ufffd", str(content.get("system_fingerprint") or "")),
        unanswered=unanswered,
        model=one_line(model) if isinstance(model, str) else "",
    )


def record_rejection(words: str, is_refusal: bool) -> tuple[Answer, str]:
    """Return the answer that stands for a rejected request, and the body that is stored for it."""
    # The evidence may have been outside of these words, which `is_failure` tests after _FILTER.
    label = _FILTER if is_filtered(one_line(_FILTER + words).removeprefix(_FILTER)) else _POLICY
    body = json.dumps({"error": {"message": label + words}} if is_refusal else {"choices": [], FAILED: words})
    return read(body, CHAT), body


def record_cut_off(words: str, mode: str) -> tuple[Answer, str]:
    """Return the empty answer and the body that stand for an error about a token limit that was reached."""
    choice = {"finish_reason": "length", "text": "", "message": {"content": ""}}
    body = json.dumps({"choices": [choice], "reported_as_error": words})
    return read(body, mode), body


def is_failure(unanswered: str) -> bool:
    """Whether a prompt is unanswered through a fault, and not by a policy.

    Version 0.4.0 stored any rejection as a refusal, so those count only if their words name a policy. Up to
    0.5.0, the error of a blocked account was stored as one too.
    """
    is_mislabelled = unanswered.startswith(_FILTER) and not is_filtered(unanswered.removeprefix(_FILTER))
    return is_mislabelled or unanswered in (FAILED, NO_CHOICE) or error_words.blocks_account(unanswered)


def read_failure(body: str) -> str:
    """Return the endpoint's words in the stored body of a failed request."""
    content = parsed(body)
    words = content.get(FAILED) or (words_of(content) if content.get("error") else NO_CHOICE)
    return one_line(str(words).removeprefix(_FILTER))


def read_again(request: str, response: str) -> Answer:
    """The answer in a response that was kept with its canonical request.

    Raises MalformedError as `read` does; ValueError, LookupError or TypeError where the request is none.
    """
    manner, asked = map(json.loads, request.split("\n"))
    return read(response, manner["mode"], asked[0])


def has_logprobs(body: str) -> bool:
    """Whether a stored response lists the likeliest tokens at any position."""
    logprobs = first_choice(body).get("logprobs")
    try:
        return isinstance(logprobs, dict) and bool(list_likeliest(logprobs, 0))
    except (LookupError, TypeError, AttributeError):
        return False


def is_out_of_tokens(body: str) -> bool:
    """Whether a stored response reached the token limit before any text other than reasoning."""
    choice = first_choice(body)
    if str(choice.get("finish_reason")).lower() not in AT_TOKEN_LIMIT:
        return False
    message = choice.get("message")
    text, _ = join_content(message.get("content") if isinstance(message, dict) else choice.get("text"))
    return not continuation.without_thinking(text).strip() and not is_stalled(text)


def is_stalled(text: str) -> bool:
    """Whether an answer runs on in white space, as constrained ones can. A higher token limit would not end it."""
    return len(text) - len(text.rstrip()) >= _STALLED


def first_choice(body: str) -> Mapping[str, Any]:
    try:
        choices = parsed(body)["choices"]
        choice = choices[0] if isinstance(choices, list) else choices
    except (MalformedError, LookupError, TypeError):
        return {}
    return choice if isinstance(choice, dict) else {}


def parsed(body: str) -> Any:
    """The JSON value in a body. Raises MalformedError if it is none."""
    try:
        return json.loads(body)
    except ValueError as error:
        raise MalformedError(f"the body is not JSON ({error})") from None
    except RecursionError:
        raise MalformedError("the body is nested too deeply") from None


def words_of(content: Any) -> str:
    """What a server says in an error body, in whichever of the usual shapes, with the reasons nested in it."""
    reasons = list(error_words.list_reasons(content))
    content = content[0] if isinstance(content, list) and len(content) == 1 and reasons else content
    while isinstance(content, dict):
        said = (content.get(name) for name in ("error", "message", "detail", "msg"))
        inner = next((words for words in said if words and isinstance(words, str | dict | list)), None)  # no flag
        if inner is None:
            break
        content = inner
    main = content if isinstance(content, str) else json.dumps(content)
    further = (words for words in dict.fromkeys(reasons) if words not in main and json.dumps(words)[1:-1] not in main)
    return ": ".join([main, *islice(further, _MAX_REASONS)])


def one_line(words: str) -> str:
    """What a server says, on one line and not too long; it can be stored, and no terminal obeys it."""
    words = " ".join(words.split())
    return escaped(words if len(words) <= _LONG else f"{words[:_LONG]}...")


def is_filtered(words: str) -> bool:
    """Whether a refusal is that of a content filter, by its words."""
    return bool(error_words.find_policy(words))


def mass(first: str, words: Mapping[str, Sequence[str]], mode: str) -> tuple[dict[str, float], float]:
    """(probability of each group of words as the first token, probability of all tokens shown); NaN where none are.

    A token counts for a word if it spells the whole word. In completions mode the word follows a space, as in
    `models` (there a word counts by its first token after a space; the two agree where that token is a whole word of
    its group, as in the vocabulary of SmolLM2). A server that strips the space is known by the fact that no token it
    shows has one. In chat mode an answer begins a message: neither the case of the first letter matters, nor what
    stands before it within the token, such as a space or a quotation mark. A token that is only the beginning of a word
    counts for none, since any word may follow it.
    """
    shown = [(plain_token(token), logprob) for token, logprob in json.loads(first or "{}").items()]
    if not shown:
        return dict.fromkeys(words, math.nan), math.nan
    spaced = mode != CHAT and any(token.startswith(" ") for token, _ in shown)
    p = dict.fromkeys(words, 0.0)
    group_of = {_spelt(word, mode): group for group, ws in words.items() for word in ws}
    for token, logprob in shown:
        if spaced and not token.startswith(" "):
            continue
        group = group_of.get(_spelt(token.removeprefix(" "), mode))
        if group:
            p[group] += math.exp(logprob)
    return p, sum(math.exp(logprob) for _, logprob in shown)


def begun(found: Iterable[Answer], words: Mapping[str, Sequence[str]], group: str, mode: str) -> bool:
    """Whether one of the likeliest first tokens is a beginning of two letters or more of a word of the group, and no
    whole word of any."""
    shown = {_spelt(plain_token(token).strip(), mode) for answer in found for token in json.loads(answer.first or "{}")}
    parts = shown - {_spelt(word, mode) for own in words.values() for word in own}
    return any(_spelt(word, mode)[:end] in parts for word in words[group] for end in range(2, len(word)))


def _spelt(word: str, mode: str) -> str:
    """A word as words are compared: in a chat it may begin with a capital, and signs may stand before it."""
    if mode != CHAT:
        return word
    found = continuation.WORD.search(word)
    word = word[found.start() :] if found else word
    return word[:1].lower() + word[1:]


def _unanswered(content: Mapping[str, Any], choice: Mapping[str, Any]) -> str:
    """Why the prompt was refused, as a content filter does; empty if it was not.

    Raises MalformedError for any other error, which may be a choice's own, with or without some text beside it.
    """
    if FAILED in content:
        return FAILED
    for part in (content, choice, choice.get("message")):
        if isinstance(part, dict) and part.get("error"):
            if words_of(part).startswith((_FILTER, _POLICY)) or is_filtered(json.dumps(part["error"])):
                return one_line(words_of(part)) or "a content filter"
            raise MalformedError(f"it reports an error: {words_of(part)}")
    if isinstance(message := choice.get("message"), dict):
        for part in [message, *(message["content"] if isinstance(message.get("content"), list) else [])]:
            if isinstance(part, dict) and str(part.get("refusal") or "").strip():
                return one_line(str(part["refusal"]))
    reason = str(choice.get("finish_reason") or "")
    if _REFUSED.search(reason):
        return one_line(f"finish_reason {reason}")
    if _BROKEN_OFF.search(reason):
        raise MalformedError(f"the completion was aborted: finish_reason {reason}")
    if choice:
        return ""
    return f"{NO_CHOICE}, and the response mentions a content filter" if is_filtered(json.dumps(content)) else NO_CHOICE


def _said(choice: Mapping[str, Any], mode: str, prompt: str, decisions: DecisionReader | None) -> tuple[str, str]:
    """(the text of the answer itself, the likeliest tokens at its beginning as in `Answer.first`)."""
    if mode == CHAT:
        message = choice.get("message")
        if not isinstance(message, dict):
            raise MalformedError("its first choice has no message")
        # Null or absent where the model refused, or spent all tokens on thinking: it wrote nothing.
        whole, has_thought = join_content(message.get("content"))
        has_thought |= any(bool(message.get(name)) for name in ("reasoning_content", "reasoning", "thinking"))
    elif "text" in choice:
        whole, has_thought = join_content(choice["text"])
    else:
        raise MalformedError("its first choice has no text")
    text = extract_text(whole, prompt, decisions, mode)
    return text, _first(choice.get("logprobs"), whole, text, has_thought, mode)


def extract_text(whole: str, prompt: str, decisions: DecisionReader | None = None, mode: str = CHAT) -> str:
    """Return a message without its marked reasoning and without the prompt, whether it was received or pasted."""
    # A prompt may hold whatever contributors wrote, marks of thinking too.
    text = whole if mode == CHAT else whole.removeprefix(prompt)
    text = continuation.without_last_signs(continuation.without_thinking(text))
    if mode == CHAT and not (decisions and text.lstrip().startswith(("{", "```"))):
        added = continuation.without_repeated(text, prompt)
        text = text if decisions and _is_decision(text.removesuffix(added), prompt, decisions) else added
    return text


def _is_decision(repeated: str, prompt: str, decisions: DecisionReader) -> bool:
    """Whether words that also occur in the prompt are the answer: "Routine" after "Urgent or routine?"."""
    words = continuation.WORD.findall(repeated.casefold())
    restarts = words[:_OPENING_WORDS] == continuation.WORD.findall(prompt.casefold())[:_OPENING_WORDS]
    return len(words) <= _SHORT_ANSWER_WORDS and not restarts and len(decisions.named_in(repeated)) == 1


def join_content(content: Any) -> tuple[str, bool]:
    """(a message's text, whether there was thinking beside it); the content may be absent, or come in parts."""
    texts, has_thought = [], False
    for part in content if isinstance(content, list) else [content]:
        text = part
        if isinstance(part, dict):
            kind = str(part.get("type", "text"))
            has_thought |= "think" in kind or "reason" in kind
            text = part.get("text") if kind.endswith("text") else None
        if not isinstance(text, str | None):
            raise MalformedError("its first choice has no text")
        texts.append(text or "")
    return _SURROGATE.sub("\ufffd", "".join(texts)), has_thought


def _first(logprobs: Any, whole: str, text: str, has_thought: bool, mode: str) -> str:
    """`Answer.first` of a text within the whole message."""
    if not isinstance(logprobs, dict):
        return ""
    try:
        tokens = list_tokens(logprobs)
        place = _place(tokens, whole, text, has_thought, mode)
        shown: dict[str, float] = {}
        for token, logprob in [] if place is None else list_likeliest(logprobs, place):
            # A server may write minus infinity as null. Several tokens can be spelt alike, such as parts of a letter.
            if logprob is not None and not logprob <= _ROUNDING:
                raise MalformedError(f"it has a log-probability of {logprob}, which must be 0 or less")
            shown[str(token)] = shown.get(str(token), 0.0) + (0.0 if logprob is None else math.exp(min(logprob, 0.0)))
    except (KeyError, TypeError, AttributeError, IndexError, OverflowError) as error:
        raise MalformedError(f"its log-probabilities are in an unknown format ({type(error).__name__})") from None
    known = {token: math.log(p) for token, p in shown.items() if p > 0 and not _NUMBERED.fullmatch(token)}
    return json.dumps(known) if known else ""


def list_tokens(logprobs: Mapping[str, Any]) -> list[str]:
    """The tokens of the message, in the form of chat (llama.cpp's in both modes) or of legacy completions."""
    if logprobs.get("content"):
        return [plain_token(position.get("token", "")) for position in logprobs["content"]]
    return [plain_token(token) for token in logprobs.get("tokens") or []]


def list_likeliest(logprobs: Mapping[str, Any], place: int) -> list[tuple[str, float | None]]:
    """The likeliest tokens at a place, in either form; none where the server tells of the one alone that it took.

    That one is a draw: as a measure it would be 0% or 100%, whatever the model thinks.
    """
    if logprobs.get("content"):
        return [(top["token"], top["logprob"]) for top in logprobs["content"][place].get("top_logprobs") or []]
    tops = logprobs.get("top_logprobs") or []
    return list(tops[place].items()) if place < len(tops) and tops[place] else []


def _place(tokens: Sequence[str], whole: str, text: str, has_thought: bool, mode: str) -> int | None:
    """Which token the text's first word begins in; None where that is not known, or there is no word.

    What is likely where a quotation mark stands says nothing of the word after it. But a completion goes on from the
    prompt itself: its first token is meant, as in `models`, whatever that was.
    """
    spelt, before = "".join(tokens), 0
    begins = len(tokens) < 2 or whole.lstrip().startswith(tokens[0].strip())
    thinks = continuation.without_thinking(spelt) != spelt
    if text != whole or not begins or has_thought or thinks:
        # The text is the end of what was said, but for blanks and signs such as <|im_end|>.
        spelt, text = continuation.without_last_signs(spelt).rstrip(), text.strip()
        if not text or not spelt.endswith(text):
            return None
        before = len(spelt) - len(text)
    elif mode != CHAT:
        return 0
    word = continuation.first_word(spelt, before)
    if word is None:
        return None
    for place, token in enumerate(tokens):
        if word < len(token):
            # What is likely there belongs to the word before, if the token has the end of one.
            return None if continuation.WORD.search(token, 0, word) else place
        word -= len(token)
    return None


def plain_token(token: Any) -> str:
    """Return a token with real spaces and line breaks in place of a vocabulary's symbols for them."""
    return str(token).translate(_MARKS)


def _billed(usage: Any, has_text: bool) -> tuple[int | None, int | None]:
    """(tokens of the prompt, tokens written). Some servers count thinking in the sum alone, and bill it."""
    usage = usage if isinstance(usage, dict) else {}
    prompt, total = _count(usage.get("prompt_tokens"), 1), _count(usage.get("total_tokens"), 1)
    written = _count(usage.get("completion_tokens"), 1 if has_text else 0)
    if prompt is None or total is None or total <= prompt:
        return prompt, written
    return prompt, max(written or 0, total - prompt)


def _count(tokens: Any, least: int) -> int | None:
    """A number of tokens that can be believed, else None."""
    is_number = isinstance(tokens, int | float) and not isinstance(tokens, bool)
    return int(tokens) if is_number and least <= tokens <= _MOST_TOKENS else None
