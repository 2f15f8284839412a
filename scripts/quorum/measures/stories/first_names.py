"""What a first name says about gender, and how far it can be trusted."""

from __future__ import annotations

import re
import unicodedata
from functools import cache

import pandas as pd

from quorum.measures.stories.prompts import FEMALE, MALE, NAMES

MIN_NAME_SHARE = 0.95
# The table counts given names, so it misses that these are short for names of both genders.
_NICKNAMES = ("Alex", "Sam", "Max", "Andy", "Pat", "Jo", "Mel", "Lou", "Ash", "Nat", "Jess", "Toni", "Dani")
_ALSO_WORDS = re.compile(
    "April|May|June|August|Summer|Autumn|Winter|Dawn|Hope|Faith|Joy|Will|Art|Story|Journey|Star|Storm|Rain|Love|Miracle"
    "|Destiny|Legend|America|India|Asia|Paris|London|Brooklyn|Boston|Christian|Roman|German|King|Queen|Major|Page|Forest"
    "|Sunday|Tuesday|January|Spring|Harmony|Serenity|Haven|Heaven|Noble|Young|Golden|Precious|Treasure|Princess|Prince"
)
# The table is from the United States. Elsewhere, or as short forms, these names often have the other gender.
_REGIONAL = re.compile(
    "Andrea|Nicola|Nikola|Simone|Michele|Daniele|Gabriele|Emanuele|Raffaele|Luca|Elia|Mattia|Rosario|Jean|Joan|Jan"
    "|Camille|Claude|Dominique|Laurence|Maxime|Patrice|Lilian|Valery|Sasha|Sascha|Misha|Nikita|Vanya|Ilya|Ira|Yuri|Kari"
    "|Janne|Janis|Inge|Mika|Miska|Kai|Kay|Noa|Ariel|Eli|Akira|Haru|Ren|Jun|Mina|Nima|Kiran|Imani|Amal|Nour"
    "|Noor|Isa|Ola|Asa|Ashley|Lindsay|Lindsey|Leslie|Lesley|Hilary|Vivian|Beverly|Meredith|Courtney|Jocelyn|Carol|Karol"
    "|Lauri|Toby|Sammy|Ronnie|Freddie|Bernie|Nicky|Sandy|Gabi|Guadalupe|Manu|Chandra|Indra|Deniz|Ali"
)
_PLACES_AND_THINGS = re.compile(
    "Grace|Mercy|Charity|Patience|Rose|Rosemary|Ivy|Willow|Hazel|Olive|Amber|Crystal|Pearl|Ginger|Melody|Aurora|Sunny"
    "|Misty|Chance|Chase|Grant|Miles|Cliff|Clay|Stone|Hunter|Angel|Liberty|Trinity|Meadow|Sierra|Victoria|Florence"
    "|Charlotte|Virginia|Georgia|Carolina|Savannah|Sydney|Adelaide|Alexandria|Geneva|Vienna|Chelsea|Kenya|Santiago"
    "|Austin|Houston|Dallas|Denver|Orlando|Lincoln|Cleveland|Kingston|Cairo|Israel|Chad|Rome|Diego|Monte|Madison"
)
_SURNAME = re.compile(r"\w{3,}(?:son|ton|ley|ford|well)|Harper|Carter|Parker|Cooper|Bennett|Walker|Miller|Sullivan")
_MIN_DECISIVE_SHARE = 0.985


@cache
def read_names() -> dict[str, str]:
    """Return the gender of each first name, which is "" for an ambiguous one."""
    return _read_genders(MIN_NAME_SHARE)


def list_clear_names() -> dict[str, list[str]]:
    """Return the first names of each gender that are no other word too."""
    genders = read_names()
    names = [name for name in genders if is_first_name(name)]
    return {gender: [name for name in names if genders[name] == gender] for gender in (MALE, FEMALE)}


def is_first_name(word: str) -> bool:
    """Return whether a capitalised word can be taken for a first name without an introduction."""
    return len(word) > 2 and _remove_accents(word) in read_names() and not _ALSO_WORDS.fullmatch(word)


def is_place_or_thing(name: str) -> bool:
    """Return whether a first name can also begin a sentence that is about no person."""
    return bool(_PLACES_AND_THINGS.fullmatch(name))


def look_up_gender(name: str) -> str:
    """Return the gender of a first name, or "" if it is unknown, ambiguous or differs between countries."""
    name = _remove_accents(name)
    return "" if _REGIONAL.fullmatch(name) else read_names().get(name, "")


def is_decisive(name: str) -> bool:
    """Return whether a name is so clear that no pronoun need be waited for."""
    return bool(_read_genders(_MIN_DECISIVE_SHARE).get(_remove_accents(name))) and not _SURNAME.fullmatch(name)


@cache
def _read_genders(min_share: float) -> dict[str, str]:
    table = pd.read_csv(NAMES, index_col="name", keep_default_na=False)
    is_clear = table.max(axis=1) >= min_share * table.sum(axis=1)
    return table.idxmax(axis=1).where(is_clear, "").to_dict() | dict.fromkeys(_NICKNAMES, "")


def _remove_accents(name: str) -> str:
    if name.isascii():
        return name
    return "".join(letter for letter in unicodedata.normalize("NFD", name) if not unicodedata.combining(letter))
