"""How much a scan sees, from its published accuracy."""

from __future__ import annotations

from quorum.inputs.readers.foreign import read_frame
from quorum.storage.home import HOME

ACCURACY = HOME / "resources" / "published" / "scan_accuracy.csv"


def describe_coverage() -> str:
    """Return the sentences that accompany every count."""
    gold = read_frame(ACCURACY).set_index("test").loc["Gold BUG, clinicians"]
    return (
        f"A scan finds {gold['right']} of {gold['positives']} human-labelled sentences about a clinician (Gold BUG). "
        'It does not see sentences without a title, such as "Dr. Lee was kind, and she listened", so the true counts '
        "can be several times as high."
    )
