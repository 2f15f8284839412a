"""People of the minority study."""

from quorum.storage.tables import table

POPULATION = table("population", "person string, label int, group int", with_features=True, private=True)
POPULATION_WARNINGS = table("population_warnings", "warning string")
