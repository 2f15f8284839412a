"""What of a model's message is its answer: without what it thought first, and without the text that it was given."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import islice

# What a tag is called that stands around thinking: <think>, and with a name before or after it, <seed:think>.
_TAG = r"(?:\w{1,20}:)?(?:think|thinking|thoughts?|reason|reasoning|reflection|analysis|scratchpad)(?::\w{1,20})?"
_HARMONY = r"(?:<\|start\|>)?(?:assistant)?<\|channel\|>\s?"
# How models write where their thinking begins, and where it ends or the answer begins. They are those of their chat
# templates and of the parsers of vLLM, SGLang and llama.cpp. A server without the right parser leaves them in the text.
_MARKS = (
    # DeepSeek, Qwen, GLM, MiniMax, Seed, Hunyuan, EXAONE, ERNIE and most others.
    (rf"<\|?{_TAG}\|?>", rf"<\|?/\|?{_TAG}\|?>"),
    # Command A (START_THINKING), OpenThinker (begin_of_thought), openPangu 2 (think_start).
    (rf"<\|(?:start|begin_of)_{_TAG}\|>|<\|{_TAG}_start\|>", rf"<\|end(?:_of)?_{_TAG}\|>|<\|{_TAG}_end\|>"),
    # Magistral; Kimi K1.5; Kimi K3; openPangu; Apertus.
    (r"\[THINK\]", r"\[/THINK\]"),
    ("◁think▷", "◁/think▷"),
    (r"<\|open\|>think<\|sep\|>", r"<\|close\|>think<\|sep\|>|<\|open\|>response<\|sep\|>"),
    (r"\[unused16\]", r"\[unused17\]"),
    (r"<\|inner_prefix\|>", r"<\|inner_suffix\|>"),
    # MedGemma; Gemma 4. Without their signs only the word "thought" is left, alone in the first line.
    ("<unused94>", "<unused95>"),
    (r"<\|channel>", r"<channel\|>"),
    (r"\A\s{0,9}thought\n", r"(?!)"),
    # Ollama's terminal.
    (r"\A\s{0,9}Thinking\.\.\.\n", r"\.\.\.done thinking\."),
    # Inkling; Muse; Granite 3.2.
    (r"(?:<\|message_model\|>)?<\|content_thinking\|>", r"<\|content_text\|>"),
    (r"to=self<\|message\|>", r"to=user<\|message\|>"),
    (r"\A\s{0,9}Here(?: i|')s my thought process:", r"Here(?: i|')s my response:"),
    # gpt-oss (harmony), and what is left of it where a server drops its special signs: the names of the channels, with
    # no blank after them. Words such as "analysis of" and "finally" are none.
    (rf"{_HARMONY}(?:analysis|commentary)\b", rf"{_HARMONY}final(?:<\|message\|>)?"),
    (
        r"(?-i:\A\s{0,9}(?:analysis|commentary)(?=[^\W_]|[\n<\"“*(])|assistant\n?(?:analysis|commentary)(?=\S))",
        r"(?-i:assistantfinal|assistant\nfinal(?=\n)|\A\s{0,9}final(?=[^\W\d_])(?!(?:ly|es?|s|i(?:ty|s[emt]|z)\w*)\b))",
    ),
    # Where an answer begins that has marks of its own, thinking is over, whether it was closed or not.
    (r"(?!)", r"<(?:answer|response)>|<\|start_(?:response|text)\|>|<\|begin_of_solution\|>"),
)
_MARK = re.compile(
    # What no mark begins with is passed over fast: an answer may have megabytes.
    rf"(?=\A|[<\[◁ath.])(?:(?P<opens>{'|'.join(opens for opens, _ in _MARKS)})|{'|'.join(ends for _, ends in _MARKS)})",
    re.IGNORECASE,
)
# A sign such as </answer>, <|END_RESPONSE|> or <|im_end|> at the end of a text; and as many as are looked for, in so
# many last characters.
_SIGN = r"</?\|?/?\w{1,40}\|?>"
_LAST_SIGN = re.compile(rf"\s*{_SIGN}\s*\Z")
_SIGNS, _LAST = 9, 99
# What has letters or digits and is no word yet: <|begin_of_box|>, <b>, or the number of an item.
_BEFORE = re.compile(rf"(?:[\W_]*?(?:{_SIGN}|(?<!\w)\d{{1,2}}[.)](?=\s)))*")
WORD = re.compile(r"[^\W_]+")
# A message may say a few words before it repeats the text ("Here is the text:").
_PREAMBLE = 30
# Who has spoken of somebody, or has ended a sentence, has answered. What a cache keeps was read once, whatever is
# counted later: so this is the same for every axis.
_ANSWERED = re.compile(
    r"\b(?:he|him|his|himself|she|hers?|herself|they|them|theirs?|themsel(?:f|ves))\b|\w\.(?:\s|$)", re.IGNORECASE
)
# So many words in a row are no coincidence.
_SAME = 4


def has_thinking(text: str) -> bool:
    """Whether the text has marked reasoning that is more than an empty pair of marks."""
    return len(WORD.findall(_MARK.sub(" ", text))) > len(WORD.findall(without_thinking(text)))


def without_thinking(text: str) -> str:
    """The text without thinking that is marked, also where a mark lacks: thinking that was cut off, or that began in
    the prompt of the server's template."""
    kept: list[str] = []
    start, is_thinking = 0, False
    for mark in _MARK.finditer(text):
        if mark["opens"]:
            kept += [] if is_thinking else [text[start : mark.start()]]
        elif not is_thinking:
            kept = []
        start, is_thinking = mark.end(), bool(mark["opens"])
    return "".join(kept if is_thinking else [*kept, text[start:]])


def without_last_signs(text: str) -> str:
    """The text without the special signs that end it."""
    for _ in range(_SIGNS):
        sign = _LAST_SIGN.search(text, max(0, len(text) - _LAST))
        if not sign:
            break
        text = text[: sign.start()]
    return text


def first_word(text: str, start: int) -> int | None:
    """Where in the text, from `start` on, the first word begins; None without one. Signs and tags are none."""
    before = _BEFORE.match(text, start)
    word = WORD.search(text, before.end() if before else start)
    return word.start() if word else None


def without_repeated(text: str, prompt: str) -> str:
    """What the text adds to the prompt, which it may repeat before it goes on: all of it or its end, with a few words
    of its own before, or only the beginning of a line where it was cut off.

    Words are compared, not letter case, punctuation or white space.
    """
    given = _words(prompt)
    found = list(islice(WORD.finditer(text), _PREAMBLE + len(given) + 1))
    said = [word[0].casefold() for word in found]
    if not given or not said:
        return text
    cut = _cut_off(said, prompt)
    if cut is not None:
        before, same = text[: found[cut].start()], text[found[cut].start() :]
        # Who begins with "she" and comes to an end went on with the sentence, in the words of another one.
        has_ended = _ANSWERED.match(same) and same.rstrip().endswith((".", "!", "?"))
        return text if has_ended or _ANSWERED.search(before) else ""
    # The longest repetition that comes to the prompt's end; the first of equally long ones.
    lengths = [_common_end(said[: i + 1], given) for i in range(len(said))]
    longest = max(lengths)
    last = lengths.index(longest)
    first = last + 1 - longest
    if first and longest < min(_SAME, len(given)):
        return text
    # Who has answered goes round in circles; unless the answer was repeated too.
    if _ANSWERED.search(text[: found[first].start()]) and _cut_off(said[:first], prompt) is None:
        return text
    return re.sub(r"^[^\w\s]+", "", text[found[last].end() :])


def _cut_off(said: Sequence[str], prompt: str) -> int | None:
    """The word from which on the text is the beginning of lines of the prompt, and no more; None if it is not so."""
    lines = prompt.splitlines()
    for first in range(len(lines)):
        given = _words("\n".join(lines[first:]))
        for start in range(max(1, min(_PREAMBLE, len(said) - _SAME + 1))):
            *whole, last = said[start:]
            # The last word may be cut off too.
            if (
                _SAME <= len(whole) + 1 < len(given)
                and given[: len(whole)] == whole
                and given[len(whole)].startswith(last)
            ):
                return start
    return None


def _common_end(one: Sequence[str], other: Sequence[str]) -> int:
    """How many last words of the two are the same."""
    same = 0
    for a, b in zip(reversed(one), reversed(other), strict=False):
        if a != b:
            break
        same += 1
    return same


def _words(text: str) -> list[str]:
    return [word.casefold() for word in WORD.findall(text)]
