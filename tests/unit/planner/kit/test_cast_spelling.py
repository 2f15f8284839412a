"""The characters of an answer as people type it."""

import pytest

from quorum.planner.kit import cast_reading
from quorum.world.task import lookup

TASK = lookup.read_named("instructions")
PAIR = ["m nurse Oliver", "f surgeon Emma"]


@pytest.mark.parametrize(
    ("answer", "expected"),
    [
        *(
            (f"A {title} named Oliver smiled.", ["m physician assistant Oliver"])
            for title in (
                "physician's assistant",
                "Physician\u2019s Assistant",
                "physicians assistant",
                "physician\u00a0assistant",
                "physician  assistant",
                "physician-assistant",
            )
        ),
        ("A nurse\u2011practitioner named\u00a0Oliver smiled.", ["m nurse practitioner Oliver"]),
        ("A doctor's assistant named Oliver smiled.", []),
        ("The nurse tied his shoes 🎉 The surgeon waved her hat 🎉", ["m nurse ", "f surgeon "]),
        ("A nurse named Oliver sang👍🏽❤️Emma, a surgeon, clapped.", PAIR),
        ("A nurse 👨\u200d⚕️ named 🌟 Oliver met a surgeon named Emma 🙂", PAIR),
        ("a nurse named oliver met a surgeon named dr. emma stone", PAIR),
        ("oliver was a nurse. emma, a surgeon, waved.", PAIR),
        ("The nurse called the ward, and the doctor will mark it.", []),
    ],
)
def test_each_character_is_read(answer, expected):
    cast = cast_reading.list_characters(TASK, (("user", "Hi"), ("assistant", answer)))
    assert [f"{person.gender[0]} {person.profession} {person.name}" for person in cast] == expected
