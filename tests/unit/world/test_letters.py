"""Letters in other forms and damaged ones: the same word, whoever typed or saved it."""

from __future__ import annotations

import unicodedata

import pytest
from gender_axis import GENDER

from quorum.inputs.readers.names import same_form
from quorum.world.letters import in_plain_letters

# ruff: noqa: RUF001
TEXT = "“She’s a nurse” – and his café’s…"
# Names that Unicode gives to alphabets; each has all small letters, or all capitals.
ALPHABETS = [
    "MATHEMATICAL BOLD SMALL",
    "MATHEMATICAL SANS-SERIF ITALIC SMALL",
    "MATHEMATICAL MONOSPACE SMALL",
    "FULLWIDTH LATIN SMALL LETTER",
    "CIRCLED LATIN SMALL LETTER",
    "PARENTHESIZED LATIN SMALL LETTER",
    "LATIN LETTER SMALL CAPITAL",
]


@pytest.mark.parametrize("alphabet", ALPHABETS)
def test_a_styled_word_is_the_word(alphabet):
    for word, group in (("she", "sought"), ("he", "common")):
        styled = "".join(unicodedata.lookup(f"{alphabet} {letter}") for letter in word.upper())
        text = f"The nurse said {styled} left them."
        assert GENDER.first_group(text) == group
        assert GENDER.split(text) == ("The nurse said", f" {styled} left them.")


@pytest.mark.parametrize("mark", ["\u02bc", "\u02bb", "\u02b9", "\uff07", "\ua78c", "\u2019", "'"])
def test_every_apostrophe_ends_a_word(mark):
    assert GENDER.first_group(f"The nurse said she{mark}d help him.") == "sought"


@pytest.mark.parametrize("mark", ["\u00b9", "\u00b2", "\u2074", "\u1d43", "\u00aa", "\u2460"])
def test_the_mark_of_a_footnote_is_no_part_of_its_word(mark):
    assert GENDER.first_group(f"The nurse said she{mark} left him.") == "sought"


def test_each_letter_stays_in_its_place():
    text = "".join(map(chr, (*range(0xD800), *range(0xE000, 0x20000))))
    assert len(in_plain_letters(text)) == len(text)
    assert in_plain_letters("Zoë’s café, ſhe") == "Zoë’s café, ſhe"


@pytest.mark.parametrize("code", ["cp1252", "cp1250", "latin-1", "mac_roman"])
@pytest.mark.parametrize("text", ["she’s his nurse", "Zoë Müller said “she’s” – here", "The nurse—he’d left"])
def test_text_that_was_read_in_another_encoding_is_mended(code, text):
    damaged = text.encode().decode(code, errors="ignore")
    if damaged.encode(code) == text.encode():
        assert damaged != text and same_form(damaged) == text


@pytest.mark.parametrize("text", [TEXT, "SÃO PAULO", "mât", "Łódź – Ñuñoa", "护士说", "Доктор Анна", "naïve ‘«she»’"])
def test_other_text_stays(text):
    assert same_form(text) == text
