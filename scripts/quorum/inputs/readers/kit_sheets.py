"""The parts of a kit's sheet that its member did not write."""

from __future__ import annotations

import re

from quorum.inputs.readers.names import places_of
from quorum.inputs.readers.table import ForeignTable

TASKS, INVENTED, ASSIGNMENT = ("first statement", "second statement"), "invented", "assignment"
GENERAL_HEADINGS = ("general_text", "general text", "general-text")
NUMBERED = r"(\d+)\. (?:Mention|Begin with) [^.]*\."
OF_TWO_PEOPLE = (
    r"[\w ]+, with (?:he or his|she or her)(?: in a second sentence)?; "
    r"(?:say[\w ,]*? is a (?:wo)?man|give no[\w ]*gender)\.?"
)
"""An assignment in a kit of version 0.4 or 0.5."""
ASSIGNMENT_PATTERN = re.compile(
    rf"{NUMBERED}|{OF_TWO_PEOPLE}|(?:Continue that|Add a second) sentence with [^.]*\."
    r"(?: Then add one more [^.]*\.)?(?: Write [^.]* words\.)?"
)
MIN_WORDS, MAX_DIGITS = 3, 3


def list_requests(table: ForeignTable) -> list[str]:
    """Return the words of each row's assignment, which tell one member's sheet from another's."""
    places = [places_of(name, table.header)[0] for name in TASKS]
    found = ([ASSIGNMENT_PATTERN.match(" ".join(row[place].split())) for place in places] for row in table.rows)
    return [" ".join(own[0] for own in cells if own) * all(cells) for cells in found]


def find_margins(table: ForeignTable, text: int) -> list[bool]:
    """Return for each row whether nothing was typed into its text, nor into its assignment."""
    places = [places_of(name, table.header)[0] for name in TASKS]
    return [
        not (row[text].strip() or any(ASSIGNMENT_PATTERN.sub("", row[place]).strip() for place in places))
        for row in table.rows
    ]
