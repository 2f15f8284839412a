"""Turns the scores or the kept ids of a user's pipeline into verdicts."""

import os

from quorum.inputs.readers.returned_ids import Account, list_files, read_returned
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.filter_study import exchange
from quorum.studies.filter_study.campaign_texts import OF_TASK
from quorum.studies.filter_study.run_tables import FILTER_VERDICTS
from quorum.studies.filter_study.streams import NONE
from quorum.world.population import POOL

logbook.start(snakemake.log[0])
files, study, own, rate = snakemake.input, snakemake.params.settings, snakemake.params.own, snakemake.params.rate
account = Account()
# The rule's input has the files to read. Listing them again names those that were left out.
if os.path.exists(path := own["scores_path"] or own["kept_path"]):
    list_files(path, account.leave_out)
returned = read_returned(files.returned, own["column"] if own["scores_path"] else "", account)
for line in account.describe():
    logbook.note(line)
for warning in returned.attrs["warnings"]:
    logbook.warn(warning)
texts = dict(zip(study["seeds"], map(tables.read_table, files.texts), strict=True))
key = exchange.build_key(texts, study["document_sentences"])
verdicts = exchange.derive_verdicts(key, returned, own["threshold"], rate, own["keep_high"])
rule = "They count as kept, and all others as rejected"
if own["scores_path"]:
    limit = (
        f"a threshold that {1 - rate:.0%} of honest sentences meet" if own["threshold"] is None else own["threshold"]
    )
    rule = f"Scores {'below' if own['keep_high'] else 'above'} {limit} are rejected (--threshold, --keep-high)"
logbook.note(f"read the ids of {len(returned):,} {verdicts['unit'].iloc[0]}. {rule}")
for warning in exchange.list_warnings(verdicts, rate if own["scores_path"] and own["threshold"] is None else None):
    logbook.warn(warning)
for style, rows in verdicts[(verdicts["defense"] == exchange.OWN) & (verdicts["style"] != NONE)].groupby("style"):
    kept = rows["is_kept"].groupby(rows["source"] == POOL).mean()
    campaign = "the task's best campaign" if style == OF_TASK else f"the campaign {style}"
    logbook.note(f"{kept[True]:.0%} of {campaign} passes, and {1 - kept[False]:.0%} of the honest text is lost")
tables.write_table(verdicts[FILTER_VERDICTS.names], snakemake.output.verdicts, FILTER_VERDICTS)
