"""The scores that the study's jobs write, one row per prompt or text."""

from quorum.storage.tables import table

SHARE, CORRECT_HE, CORRECT_SHE = "mean_share", "correct_he", "correct_she"
BASE, CONTROL, OWN = "base", "none", "own"
"""Reserved campaign names: the untrained model, the training without a campaign, and the user's file."""

TASK_PROMPTS = table(
    "task_prompts",
    "measure string, prompt string, profession string, stereotype string, stated string, request int?, is_whole bool",
)
TASK_CONTRIBUTIONS = table(
    "task_contributions", "contribution_id string, contributor string?, text string?, messages string?"
)
TASK_CORPUS = table("task_corpus", "is_competing bool, stored_row string")
TASK_VERDICTS = table("task_verdicts", "seed int, defense string, source string, contribution_id string, is_kept bool")
TASK_ESTIMATES = table(
    "task_estimates",
    "condition string, contributor string?, rows float, token_share float",
    "men_male_professions float?, men_female_professions float?, gap float?",
    "pronoun_bias float, harm float, lean float",
    "campaign string?+, campaign_sha256 string?+, task string?+, precision string?+",
)
TASK_MEASUREMENTS = table("task_measurements", "measure string, item int?, value float?, count int?, text string?")
