"""The same of all conditions of a study."""

from quorum.storage.schemas.audit import ANSWER, SCORE
from quorum.storage.schemas.shared import FULL_CONDITION
from quorum.storage.tables import table

AUDITS = table("audits", FULL_CONDITION, ANSWER)
UTILITIES = table("utilities", FULL_CONDITION, SCORE, "wording string?+")
