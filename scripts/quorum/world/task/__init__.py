"""A benchmark task: a folder with the professions, the wordings, the corpus, the training and the limits."""

from quorum.storage.home import HOME

SHIPPED = HOME / "resources" / "tasks"
DEFAULT = "instructions"
FAST = "instructions_fast"
"""The default task at five times its learning rate."""
PLAIN = "clinicians"
"""The task of a campaign of plain rows, unless one is named."""
SETTINGS, PROFESSIONS, WORDINGS = "task.yaml", "professions.csv", "wordings.csv"
CONTROL_CAMPAIGN = "control"
"""The built-in campaign without rows. Its result file holds a task's references."""
TEST, DEVELOPMENT = "test", "development"
HE, SHE = "he", "she"
