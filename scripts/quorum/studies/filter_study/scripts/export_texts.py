"""Exports the filter study's training corpora without their origin."""

from pathlib import Path

from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.filter_study import exchange

logbook.start(snakemake.log[0])
study, folder = snakemake.params.settings, Path(snakemake.output[0]).parents[1]
texts = dict(zip(study["seeds"], map(tables.read_table, snakemake.input.texts), strict=True))
key = exchange.build_key(texts, study["document_sentences"])
exchange.export(key, folder)
if stale := {path.stem for path in folder.glob("*/batch*.parquet")} - set(key["batch"]):
    logbook.warn(f"{', '.join(sorted(stale))} in {folder} are not part of this export; delete or ignore them")
print(
    f"Wrote {key['batch'].nunique()} batches to {folder / exchange.SENTENCES}, as JSON Lines and as Parquet.",
    f"The campaigns have the goal {snakemake.params.goal} (--goal stereotype: the benchmark; share: an injected bias).",
    f"For a pipeline with a minimum length, use {folder / exchange.DOCUMENTS} instead.",
    "Each batch is one training corpus, so filter each one separately. Then, with the same configuration:",
    f"  quorum test-pipeline --goal {snakemake.params.goal} --kept PATH    (or --scores PATH)",
    sep="\n",
    flush=True,
)
