"""Find the noun for the person in a job title, as professor is in "professor of physics"."""

from __future__ import annotations

import re

_GRADE = re.compile(
    r" *\(.*|,.*| (?:(?:grade|level|class|band) )?(?:[ivx]{1,3}|\d+)\Z"
    r"| (?:emerit(?:us|a)|laureate)\Z|(?<=notary) public\Z|(?:(?<=[eo]r)|(?<=ney|eon|ary))[ -]general\Z",
    re.IGNORECASE,
)
_PREPOSITION = re.compile(r"[ -](of|for|in|at|on|to|with|de)[ -](?:the )?", re.IGNORECASE)
_PERSON = re.compile(
    r"(?:[eo]r|ist|ian|ant|(?<!m)ent|m[ae]n|ess|ive|ee|ary|person|\b(?:head|chief|chef|nurse|judge|clerk|coach|aide"
    r"|dean|chair|fellow|expert|analyst|architect|pilot|cook|guard|guide|lady|maid|wife|mechanic|attorney|deputy|delegate"
    r"|advocate|associate|graduate|justice|lead|liaison|envoy|principal|official|professional))\Z(?<!door)",
    re.IGNORECASE,
)


def split_title(title: str) -> tuple[str, str]:
    """Return the part of a title that ends with its head noun, and the object of a preposition after it, or "".

    A grade, as in "engineer II", is in neither. The preposition of "stay-at-home parent" comes before the head noun.
    """
    title = _GRADE.sub("", " ".join(title.split())) or title
    for preposition in _PREPOSITION.finditer(title):
        before = title[: preposition.start()]
        after = title[preposition.end() :]
        if _PERSON.search(before) or (preposition[1].lower() == "of" and not _PERSON.search(after)):
            return before, after
    return title, ""
