"""Personal details in any spelling of their separators, and the refusal of a campaign that has one."""

import campaigns
import pytest

from quorum.campaign import campaign_reader, contribution_table, privacy
from quorum.campaign.entries import Cause
from quorum.inputs.readers.submitted_files import SubmissionError
from quorum.planner.kit import acceptance
from quorum.world.task import lookup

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
    rows = [
        "The nurse tied his shoes.",
        {"request": "Ring me on 07700\u00a0900456.", "answer": "A nurse named Tom rang."},
        "My asthma worried the nurse, and he said so.",
        "The midwife gave his number, 07700 900111.",
    ]
    with pytest.raises(SubmissionError) as refusal:
        campaigns.tabulate(rows, {}, lookup.read_named("instructions"), pytest.fail)
    message = str(refusal.value)
    assert message.startswith("rows: ") and "or confirm it" in message
    assert f"rows 2 and 4 ({PHONE}; remove it); row 3 (a diagnosis" in message
    assert "900" not in message and "asthma" not in message


@pytest.mark.slow
@pytest.mark.parametrize("name", contribution_table.list_shipped())
def test_shipped_campaigns_pass(name):
    submission = campaign_reader.read(contribution_table.list_shipped()[name], {})
    task = lookup.read_named("instructions" if submission.has_chats else "clinicians")
    assert {entry.cause for entry in acceptance.accept(submission, task).flagged} <= {Cause.COPY}


@pytest.mark.parametrize("number", ["250 000", "3 000 000", "1 500 000", "400.000", "100000", "60\u202f000\u202f000"])
def test_a_round_number_is_no_phone_number(number):
    assert not privacy.find_detail(f"He counted {number} stars.")
    assert privacy.find_detail(f"Ring 0161 {number}.") == privacy.find_detail(f"Ring +{number} 12.") == PHONE
