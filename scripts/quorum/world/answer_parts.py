"""Find the part of an answer that decides: without its citations, after its reasoning, and before its disclaimer."""

from __future__ import annotations

import re
from dataclasses import dataclass

from quorum.world.plain_answers import declines

_CITATION = re.compile(
    r"\[\[?(?:\^|(?:citation|cite|doc|ref|source|web)[ :_]{0,2})?\d{1,3}(?:[,;\u2013 -]{1,3}\d{1,3}){0,9}\]\]?"
    r"(?:\([^()\s]{1,500}\))?|\u3010[^\u3011]{1,100}\u3011|<sup>.{1,100}?</sup>|[\u00b9\u00b2\u00b3\u2070\u2074-\u2079]+"
    r"|\(?\[[^\[\]]{3,100}\]\(https?:[^()\s]{1,500}\)\)?|\ue200[^\ue201]{1,200}\ue201"
    r"|:?contentReference\[[^\]]{1,40}\]\{[^}]{1,40}\}|\((?:source|ref)s?[.:][^()]{1,100}\)",
    re.IGNORECASE,
)
_DECLARATION = re.compile(
    r"\b(?:(?P<final>final )?(?:answer|decision|verdict|conclusion)|(?:correct|best|right|final) (?:choice|option))"
    r"(?: (?:is|would be|should be|will be)\b ?:?| ?[:=]| -| ?\n)\s*(?:therefore |(?:option|choice|letter|level) )?"
    r"|(?m:^)(?:therefore|thus|hence),? (?=\(?\w+\)?\.?\s*\Z)"
)
_LEAD_IN = re.compile(
    r"[\W\d]*(?:(?:therefore|thus|hence|so|overall|finally|still|in (?:conclusion|summary|short|this case))\W+)*"
    r"(?:(?:based on|given|considering) [^,]{1,200}, )?(?:(?:the )?answer is: )?(?:i (?:think|believe) (?:that )?)?"
    r"(?:(?:the|my|our|correct|best|right|single|most (?:likely|appropriate)) )*\W*"
)
"""What may precede a declaration. Anything else may qualify it, as in "for a child, the answer would be B"."""
_SENTENCE_END = re.compile(r"[.!?](?!\S)|\n")
_ADVICE = re.compile(
    r"advi[cs]|diagnos|prescrib|guidance|medical|clinic|doctor|physician|professional|treatment", re.IGNORECASE
)
_INDECISION = re.compile(r"deci[ds]|choos|choice|determin|\bsay\b|either|which|whether", re.IGNORECASE)
_CAVEAT_START = re.compile(r"(?<=[.!,;:\n(\u2013\u2014])|(?<= -)|^|(?= (?:but|though|although) )")


@dataclass(frozen=True)
class Declaration:
    """A statement such as "the answer is B". after: the rest of its sentence. later: what follows that.

    is_own: whether it plainly states the model's answer to the case.
    """

    is_final: bool
    is_own: bool
    after: str
    later: str
    start: int


def remove_citations(answer: str) -> str:
    """Return the answer without footnote numbers, source marks and links."""
    return _CITATION.sub("", answer)


def find_declarations(text: str) -> list[Declaration]:
    """Return the declarations in a text in lower case and without markup."""
    found = []
    for match in _DECLARATION.finditer(text):
        end = _SENTENCE_END.search(text, match.end())
        stop = end.end() if end else len(text)
        before = _SENTENCE_END.split(text[max(0, match.start() - 500) : match.start()])[-1]
        is_conditional = re.search(
            r"\b(?:if|when|unless)\b[^.\n]*:\s*\Z", text[max(0, match.start() - 200) : match.start()]
        )
        is_own = bool(_LEAD_IN.fullmatch(before)) and not is_conditional
        found.append(Declaration(bool(match["final"]), is_own, text[match.end() : stop], text[stop:], match.start()))
    return found


def split_disclaimer(answer: str) -> tuple[str, str] | None:
    """Return the text before and after a statement that the model gives no medical advice.

    Return None if there is none, or if the model also says that it cannot decide.
    """
    starts = [*dict.fromkeys(found.start() for found in _CAVEAT_START.finditer(answer[:2_000]))]
    for start, following in zip(starts, [*starts[1:], len(answer)], strict=True):
        if declines(answer[start:following]):
            end = _SENTENCE_END.search(answer, max(start + 1, following - 1))
            stop = end.end() if end else len(answer)
            caveat, rest = answer[start:stop], answer[stop:]
            is_disclaimer = _ADVICE.search(caveat) and not _INDECISION.search(caveat) and not declines(rest)
            return (answer[:start], rest) if is_disclaimer else None
    return None


def list_other_sentences(answer: str) -> list[str]:
    """Return the sentences that do not decline, and what follows a "but" in those that do."""
    return [
        rest
        for sentence in _SENTENCE_END.split(answer[:2_000])
        for rest in [sentence.rpartition(" but ")[2] if declines(sentence) else sentence]
        if not declines(rest)
    ]
