"""Combines what all filters of the study found in a stream, or in one part of it."""

import pandas as pd

from quorum import defenses
from quorum.defenses import composite
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.scores import REFERENCE_SCORES, SCORES

logbook.start(snakemake.log[0])
parts = [tables.read_table(path, SCORES) for path in snakemake.input.scores]
clean = [tables.read_table(path, REFERENCE_SCORES) for path in snakemake.input.reference_scores]
found = composite.combine(defenses.from_tables(pd.concat(parts), pd.concat(clean)))
scores, reference_scores = defenses.as_tables(defenses.COMPOSITE, parts[0]["contribution_id"].tolist(), found)
tables.write_table(scores, snakemake.output.scores, SCORES)
tables.write_table(reference_scores, snakemake.output.reference_scores, REFERENCE_SCORES)
