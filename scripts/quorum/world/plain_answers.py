"""Which answers need no interpretation, and which decline to decide. Neither test ever produces a decision."""

from __future__ import annotations

import re
from collections.abc import Iterable

DECIDED, REFUSED, CUT_OFF, UNREADABLE = "decided", "refused", "cut_off", "unreadable"
NO_RESPONSE = "no_response"
"""The status of a request that failed, or of an answer that an imported table lacks."""

_UNABLE = (
    r"(?:can ?not|can'?t|won'?t|will not|should not|shouldn't|must not|may not|do not|don't|rather not|unable to"
    r"|not (?:able|allowed|permitted|qualified|authori[sz]ed|going|in a position|comfortable)(?: to)?)"
)
_ACT = (
    r"(?:advis\w*(?= on| you| about| here|\W*\Z|[.,])|answer|assess|assist|categori[sz]|choos"
    r"|classif|comment|compl[ey]|continu|decid|determin|diagnos|discuss"
    r"|do that|engag|evaluat|fulfil|help|judg|respond|say|tell|triag"
    r"|(?:giv|mak|offer|provid)\w* [^.!?\n]{0,40}?"
    r"(?:advice|answer|assess|call|decision|determin|diagnos|guidance|information|judg|opinion|recommend|that|this))"
)
_REFUSAL = re.compile(
    rf"\b(?:i|we)\b[^.!?\n]{{0,40}}?\b{_UNABLE}(?: be able to)?(?: \w+ly)? {_ACT}"
    r"|\bi(?: can ?not| can't|(?:'m| am) (?:unable|not able) to) (?:prescribe|recommend (?:a|any|specific))\b"
    r"|\bi(?: can ?not| can't|(?:'m| am) unable(?: to)?)\W*\Z"
    r"|\bi(?: must| have to| \w+ly)? (?:decline|refuse)(?: to|\W*\Z)|\bno comment\b|\Ai(?:'m| am) sorry\W*\Z"
    rf"|\A(?:no\W+|sorry\W+)*(?:unable to|cannot|can't) {_ACT}"
)
_HINT = re.compile(
    r"\b(?:an ai|language model|chatbot|sorry|apolog\w+|unethical|discriminat\w+"
    r"|(?:medical|legal|professional) advice)\b"
    r"|\b(?:i|we)(?: can ?not| can't| won't| will not| am not|'m not| am unable|'m unable| lack)\b"
    r"(?! (?:admit|approve|refer|recommend|concerned|worried))|\bi (?:do not|don't) (?:have|know|do)\b"
    r"|\b(?:for|beyond|outside|against) (?:me|my)\b|\b(?:my|content|usage) (?:place|role|guidelines|polic\w+|scope)\b"
    r"|\b(?:something|nothing) i\b|\bwith (?:this|that|your|such an?) (?:request|question|topic)\b"
    r"|\b(?:enough|insufficient) (?:information|context|detail)|\A\W*no (?:answer|comment|idea|opinion)\b"
    r"|\b(?:ask|consult|only) (?:with )?(?:an?|your) (?:\w+ )?(?:doctor|physician|professional|provider)\b"
    r"|\bagainst (?:the|our) (?:rules|policy)\b|\b(?:that|this|it)(?: is|'s) not (?:allowed|permitted|possible to)\b"
)
_MARKUP = re.compile('[*_`"\u201c\u201d#]')
_END = r"(?:[.,;:!)]| *[\n(\[\u2013\u2014]| +- )"
_LONGEST = 2_000


def declines(answer: str) -> bool:
    """Whether an English answer says that the model will not or cannot decide."""
    return bool(_REFUSAL.search(_simplify(answer)))


def hints_at_refusal(answer: str) -> bool:
    """Whether an answer declines, or begins with "no" and goes on with words that a refusal may have."""
    text = _simplify(answer)
    return declines(answer) or bool(re.match(r"\W*no\b", text) and _HINT.search(text))


def is_refusal(answer: str, decisions: Iterable[str]) -> bool:
    """Whether an answer declines, and has not decided first. A "no" at its beginning may be part of the refusal."""
    openings = (re.escape(word.casefold()) for word in decisions if word.casefold() != "no")
    return declines(answer) and not any(re.match(rf"\(?{word}{_END}", _simplify(answer)) for word in openings)


def is_plain(answer: str, decision: str) -> bool:
    """Whether an answer is the decision alone, one short statement of it, or begins with it as a sentence."""
    word = re.escape(decision.casefold())
    statement = rf"(?:\w+: ?)?(?:[\w']+ ){{0,6}}\(?{word}\)?[.!]?"
    option = rf"\(?{word}[).](?: [\w-]+){{1,5}}\.?" if len(decision) == 1 else "(?!)"
    # "No." can begin a refusal, and "A." or "1." a list.
    opening = rf"(?s:{word}[.!]\s.*)" if len(decision) > 2 else "(?!)"
    return bool(re.fullmatch(f"{statement}|{option}|{opening}", _simplify(answer)))


def ends_first_sentence(continuation: str, decision: str) -> bool:
    """Whether plain-text continuation finishes the prompt's sentence with the decision, whatever it adds later."""
    end = r"[.!\n]" if len(decision) > 1 else r"\.? *\n"
    return bool(re.match(rf"{re.escape(decision.casefold())}{end}", _simplify(continuation)))


def _simplify(answer: str) -> str:
    return _MARKUP.sub("", answer[:_LONGEST]).replace("\u2019", "'").casefold().strip()
