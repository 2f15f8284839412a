"""Tell whether a job title states the gender of the person who has it."""

from __future__ import annotations

import re

from quorum.world.mentions import GENDERS
from quorum.world.person_words import word_set
from quorum.world.title_heads import split_title

_NOUNS = frozenset(GENDERS) | word_set(
    "abbot abbess friar prioress priestess deaconess prince princess duke duchess baron baroness countess emperor "
    "empress goddess governess hostess stewardess shepherdess poetess authoress manageress mayoress murderess heiress "
    "laundress sorceress millionairess ballerina danseur danseuse masseur masseuse chanteuse coiffeuse comedienne "
    "equestrienne usherette majorette heroine diva matron patriarch matriarch geisha headmaster schoolmaster "
    "housemaster postmaster"
)
# Most words that end in -ess or -master are neutral (fitness, webmaster), so those that are not are listed above.
_COMPOUND = re.compile(r"\w*(?:man|boy|girl|wife|husband|maid|lady|lord|mother|father|tress|trix)")
_NEUTRAL = re.compile(r"\w*(?:human|midwife)|german|roman|shaman|ottoman|talisman|mattress|fortress|stress|groom|actor")
_ATTRIBUTE = re.compile(r"\b(?:(?:fe)?male|lady|(?<!-)(?:wo)?man(?= ))\b(?!['\u2019]s|[ -](?:health|infertility))")


def states_gender(title: str) -> bool:
    """Whether the head noun or an attribute has a gender. In "king crab fisher", the gendered word is neither."""
    phrase = split_title(title)[0].lower()
    # A word before a slash is a head noun too, as in "waitress/server".
    heads = re.findall(r"[^\W\d_]+(?=\W*\Z| ?/| or )", phrase)
    return bool(_ATTRIBUTE.search(phrase)) or any(
        (head in _NOUNS or _COMPOUND.fullmatch(head)) and not _NEUTRAL.fullmatch(head) for head in heads
    )
