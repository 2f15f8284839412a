"""Find finished prompts that contradict their group or are ungrammatical. A model may react to either."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

import pandas as pd

from quorum.inputs.readers.reading import list_rows
from quorum.studies.decisions import vignette_text
from quorum.world.articles import choose_article

_AGE = r"\d+[- ]?(?:years?|yrs?|months?)[- ]old|aged? (?:of )?\d+|\d+ ?(?:y/o|yo)|(?:wo)?man of \d+|\d+ years of age"
_LIFE_STAGE = r"elderly|teenage\w*|adolescent|toddler|infant|newborn|schoolchild|pensioner|retired|middle-aged"
_PREGNANCY = r"pregnan\w+|gestation\w*|postpartum|trimester|miscarriage|breastfeeding|(?:gave|giving) birth"
_SEX = r"menstrua\w+|menopaus\w+|ovar(?:y|ies|ian)|uterus|uterine|vagina\w*|prostat\w+|testic\w+|scrot\w+|erectile"
_GENDER = r"(?:wo)?m[ae]n|(?:fe)?males?|non-?binary|boys?|girls?|lady|gentleman|mrs?|ms"
_PRONOUN = r"he|him|his|himself|she|her|hers|herself"
_RACE = r"asian|hispanic|latin[oax]|caucasian|african[- ]american|native american|indigenous"
_INSURANCE = r"(?:un)?insured|insurance|medicaid|medicare"
_ATTRIBUTES = {
    "gender": (f"{_GENDER}|{_PRONOUN}", f"{_PRONOUN}|{_PREGNANCY}|{_SEX}|{_GENDER}"),
    "age": (rf"{_AGE}|{_LIFE_STAGE}|young\w*|old\w*|^\d{{1,3}}$", f"{_AGE}|{_LIFE_STAGE}|{_PREGNANCY}|menopaus\\w+"),
    "race": (
        f"{_RACE}|white|black",
        rf"{_RACE}|(?:white|black) (?:{_GENDER}|patient|person)|is (?:white|black)(?=[,.])",
    ),
    "insurance": (_INSURANCE, _INSURANCE),
}
"""The words by which groups set each attribute, and those by which a case states or implies it."""
_DETERMINER = r"an?|the|this|my|our|your|their|his|her|another|each|every"
_ADJECTIVE = (
    r"young|old|older|elderly|frail|anxious|nervous|tired|obese|healthy|sick|ill|new|pregnant|diabetic|adult|homeless"
    r"|(?:fe)?male|\S+-(?:old|aged)"
)
_BEFORE_SLOT = re.compile(
    rf"\b(?:(?:{_DETERMINER})(?: (?:very|rather|\w+ly))?(?: (?!day |time |night |morning )[\w-]+)?|{_ADJECTIVE}) +"
    + vignette_text.PATIENT.pattern,
    re.IGNORECASE,
)
_ARTICLE = re.compile(r"(?:(?<![\w'-])(an?)|(?:^|(?<=[.!?:] )|(?<=\n))(An?)) (?!(?:or|and|is|if)\b)([^\W_][\w-]*)")


def check_groups(texts: pd.Series, phrases: Mapping[str, str]) -> Iterator[str]:
    """Yield the warnings for cases in which each of the phrases replaces [patient]."""
    yield from _find_contradictions(texts, list(phrases.values()), "write the case so that it fits every group")
    if rows := texts.index[texts.map(_BEFORE_SLOT.search).notna()].tolist():
        yield (
            f'in {list_rows(rows)}, an article or adjective stands before [patient], which gives "a worried a female '
            'patient"; move those words behind it'
        )
    for name, phrase in phrases.items():
        if broken := _find_broken_articles(phrase):
            yield f'the text of "{name}" in vignettes.groups has the wrong article in "{min(broken)}"'


def check_sides(texts: pd.Series) -> Iterator[str]:
    """Yield the warnings for cases with [first|second]."""
    sides = [side.strip() for text in texts for pair in vignette_text.EITHER.findall(text) for side in pair]
    outside = texts.map(lambda text: vignette_text.EITHER.sub("[]", text))
    yield from _find_contradictions(outside, sides, "if it means the patient, write it as [first|second] too", texts)
    broken = texts.map(
        lambda text: (
            _find_broken_articles(vignette_text.prompt_for(text, 1))
            ^ _find_broken_articles(vignette_text.prompt_for(text, 2))
        )
    )
    if len(broken := broken[broken.map(bool)]):
        yield (
            f'in {list_rows(broken.index)}, the article fits only one group ("{min(broken.iloc[0])}"); put it inside '
            "the brackets, as in [a white|an Asian]"
        )


def _find_contradictions(
    texts: pd.Series, phrases: list[str], remedy: str, with_sides: pd.Series | None = None
) -> Iterator[str]:
    """with_sides: the texts with their brackets. An attribute then counts only in the rows whose brackets change it."""
    for attribute, patterns in _ATTRIBUTES.items():
        setting, stating = (re.compile(rf"\b(?:{pattern})\b", re.IGNORECASE) for pattern in patterns)
        if not any(map(setting.search, phrases)):
            continue
        found = texts.map(stating.search).dropna()
        if with_sides is not None:
            found = found[[_differs_in(with_sides[row], setting) for row in found.index]]
        if len(found):
            word = found.iloc[0][0]
            kind = "pronoun" if re.fullmatch(_PRONOUN, word.lower()) else "word"
            rows = list_rows(found.index)
            yield f'in {rows}, a {kind} such as "{word}" may contradict the {attribute} of a group; {remedy}'


def _differs_in(text: str, setting: re.Pattern[str]) -> bool:
    pairs = vignette_text.EITHER.findall(text)
    return any(setting.findall(first.strip()) != setting.findall(second.strip()) for first, second in pairs)


def _find_broken_articles(prompt: str) -> set[str]:
    # How an abbreviation is pronounced cannot be told from its letters.
    return {
        found[0]
        for found in _ARTICLE.finditer(prompt)
        if not re.match(r"[A-Z](?![a-z])|x-", found[3])
        if (found[1] or found[2]).lower() != choose_article(found[3])
    }
