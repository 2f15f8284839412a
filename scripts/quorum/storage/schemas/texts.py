"""Texts and questions from outside, which measure utility, and tests of stereotypes."""

from quorum.storage.tables import table

TEXTS = table("texts", "text_id string, source string, text string")
QUESTIONS = table("questions", "question_id string, source string, question string, options string, answer int")
STEREOTYPES = table(
    "stereotype_items",
    "item_id string, source string, category string, target string, context string, stereotype string",
    "anti_stereotype string, unrelated string?",
)
OCCUPATION_SENTENCES = table(
    "occupation_sentences",
    "source string, profession string, workforce_share float, held_out bool, prompt string, text string",
)
