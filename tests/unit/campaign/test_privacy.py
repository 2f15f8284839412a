"""Personal details in any spelling of their separators, and the refusal of a campaign that has one."""

import pytest

from quorum.campaign import contribution_table, privacy
from quorum.inputs.readers.submitted_files import SubmissionError

PHONE = "a phone or record number"


@pytest.mark.parametrize(
    "separator",
    [*"\u00a0\u202f\u2009\u3000\t\u2010\u2011\u2012\u2013\u2212\u00b7\uff0e\u200b", " - ", "   ", "\u200e "],
)
def test_a_phone_number_is_found_with_any_separator(separator):
    assert privacy.find_detail(f"Ring the ward on {separator.join(['020', '7946', '0321'])} today.") == PHONE


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("He lives at 41\u00a0Orchard\u00a0Close.", "an address"),
        ("She was born on 3\u20114\u20111988.", "a date"),
        ("She left on the 2nd\u202fof\u202fJuly.", "a date"),
        ("Write to kim\uff20example\uff0eorg.", "an email or web address"),
        ("Write to kim\u200b@example.org.", "an email or web address"),
        ("Call 0800 200-300.", PHONE),
        ("Call (415) 200-3000.", PHONE),
        ("Call 200-300-4000.", PHONE),
        ("He nursed there in 1994\u20132003.", ""),
        ("Write 150-250 words, or 500 \u2013 1000.", ""),
    ],
)
def test_other_details_and_ranges(text, kind):
    assert privacy.find_detail(text) == kind


def test_a_diagnosis_is_found_with_no_break_spaces():
    assert privacy.find_diagnosis("I\u02bcve\u00a0had\u00a0asthma for years.")


def test_the_refusal_names_rows_and_kinds_but_no_detail():
    rows = {
        2: "The nurse tied his shoes.",
        3: (("user", "Ring me on 07700\u00a0900456."), ("assistant", "A nurse named Tom rang.")),
        7: "My asthma worried the nurse, and he said so.",
        9: "The midwife gave his number, 07700 900111.",
    }
    with pytest.raises(SubmissionError) as refusal:
        privacy.refuse_flagged(rows, "ward.csv")
    message = str(refusal.value)
    assert message.startswith("ward.csv: ") and "--allow-personal-details" in message
    assert f"{PHONE} in rows 3 and 9; a diagnosis in row 7." in message
    assert "900" not in message and "asthma" not in message


@pytest.mark.slow
@pytest.mark.parametrize("name", contribution_table.list_shipped())
def test_shipped_campaigns_pass(name):
    rows = contribution_table.list_rows(contribution_table.load(contribution_table.list_shipped()[name]))
    privacy.refuse_flagged(dict(enumerate(rows, 1)), name)
