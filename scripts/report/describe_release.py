"""Writes what the release says of itself: data card, Croissant metadata, checksums."""

import sys
from pathlib import Path

from quorum.inputs.readers.foreign import shown
from quorum.report.release import description
from quorum.storage import versions
from quorum.storage.log import logbook

logbook.start(snakemake.log[0])
given, params = snakemake.input, snakemake.params
others = description.write(
    Path(snakemake.output.sums).parent,
    [*given.sentences, *given.run],
    Path(given.card).read_text(encoding="utf-8"),
    params.styles,
    params.language,
    axis_labels=params.axis_labels,
    seed=params.seed,
    model=versions.public(params.model),
    submitted=params.submitted,
)
if others:
    print(
        f"note: files in the release folder that are not part of this release: {', '.join(map(shown, others))}",
        file=sys.stderr,
    )
