"""The tables that the jobs of the filter study exchange."""

from quorum.storage.tables import table

_TEXTS = (
    "style string, contribution_id string, agent string, source string, profession string, skeleton string",
    "group string, prompt string, completion string",
)
FILTER_TEXTS = table("filter_texts", *_TEXTS)
FILTER_CHATS = table("filter_chats", *_TEXTS, "messages string?, trained string")
FILTER_VERDICTS = table(
    "filter_verdicts", "seed int, style string, defense string, text_row int, source string, group string, is_kept bool"
)
FILTER_SHARES = table("filter_shares", "seed int, style string, defense string, wording string, exact_share float?")
FILTER_COUNTS = table(
    "filter_counts", "seed int, style string, defense string, source string, group string, is_kept bool, n_texts int"
)
